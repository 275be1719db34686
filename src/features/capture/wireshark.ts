/** The options with which Wireshark and tshark decode a protocol's capture. */
import { SERVICE_PORT, UDP_PORT_BASE } from "../../../sim/net/sixlowpan/iphc.ts";
import type { BuiltProtocol } from "../../run/setup/protocol.ts";
import { protocolFamilies } from "../../scenario/built-in-catalogues.ts";

/** Wireshark's dissector for the datagrams of a kind of protocol. All kinds use the same ports. */
const UDP_DISSECTORS: { readonly [kind: string]: string } = { coap: "coap", "mqtt-sn": "mqttsn" };

/** The options beside the file and the Lua dissector. */
export function decodingOptions({ kind, protocol }: BuiltProtocol, usesTls: boolean): readonly string[] {
  if (protocol.drivesRadio || protocol.usesPhy) return [];
  const ip = ["-o", "6lowpan.context0:2001:db8::/64", "-d", "loratap.syncword==0,resonance_link"];
  // A truncated TLS record cannot be distinguished from padding.
  if (!usesTls) ip.push("-d", "wpan.panid==0-65534,resonance_link");
  const udp = Object.hasOwn(protocolFamilies.resonance, kind) ? "resonance" : (UDP_DISSECTORS[kind] ?? "data");
  // Wireshark takes a forwarded segment for a retransmission, and would not decode it.
  if (protocol.streamPort !== undefined || kind === "program") ip.push("-o", "tcp.analyze_sequence_numbers:FALSE");
  if (protocol.streamPort === undefined) return [...ip, "-d", `udp.port==${UDP_PORT_BASE}-${SERVICE_PORT},${udp}`];
  return [...ip, "-d", `tcp.port==${protocol.streamPort},${usesTls ? "tls" : "mqtt"}`];
}
