/** `--pcap`: writes a folder with a capture per protocol, the Lua dissector, and the options that decode each capture. */

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { formatCountOf } from "../../../models/base/number-format.ts";
import { shellCommand } from "../../../models/base/shell-command.ts";
import { SERVICE_PORT, UDP_PORT_BASE } from "../../../sim/net/sixlowpan/iphc.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { PACKAGE_ROOT } from "../../bundle/bundled.mjs";
import { withSlashes } from "../../platform/node/display-path.ts";
import { makeFolder } from "../../platform/node/fs-helpers.ts";
import { InputError } from "../../run/input-error.ts";
import { observing } from "../../run/phases/observers.ts";
import type { BuiltProtocol } from "../../run/plan/built-protocol.ts";
import { CAPTURE_INDEX_FILE, DISSECTOR_FILE } from "../../run/store/result-folder.ts";
import { profileOf } from "../../scenario/protocol-profile.ts";
import { didYouMean } from "../../scenario/value-error.ts";
import { type CaptureSelection, CaptureWriter } from "./capture-writer.ts";

export interface CaptureRequest extends CaptureSelection {
  /** The staging folder to write to. The caller publishes or removes it. */
  readonly staging: string;
  /** Its final path, for messages. */
  readonly folder: string;
}

/** The captures of one run, whose protocols run one after the other in this thread. */
export class Captures {
  private readonly request: CaptureRequest;
  private readonly files: { name: string; writer: CaptureWriter; options: readonly string[] }[] = [];
  /** Read before simulating: by the end of a long run the program on disk may have changed or gone. */
  private readonly dissector = readFileSync(join(PACKAGE_ROOT, "src/features/capture", DISSECTOR_FILE));

  constructor(request: CaptureRequest) {
    this.request = request;
  }

  /** The `observe` option of the run. */
  readonly observe: ReturnType<typeof observing> = (spec, builtProtocol) => {
    checkSelection(this.request, spec);
    return observing((context) => {
      const name = `${builtProtocol.name}.pcapng`;
      const usesTls = spec.security === "tls";
      makeFolder(this.request.staging);
      const writer = new CaptureWriter(join(this.request.staging, name), context, this.request, usesTls);
      this.files.push({ name, writer, options: decodingOptions(builtProtocol, usesTls) });
      return writer;
    })(spec, builtProtocol);
  };

  /** Completes the folder, and returns the lines that show how to open each capture. */
  finish(): readonly string[] {
    const { staging, folder } = this.request;
    const index = Object.fromEntries(this.files.map(({ name, options }) => [name, options]));
    writeFileSync(join(staging, CAPTURE_INDEX_FILE), `${JSON.stringify(index, undefined, 2)}\n`);
    writeFileSync(join(staging, DISSECTOR_FILE), this.dissector);
    const script = ["-X", `lua_script:${withSlashes(join(folder, DISSECTOR_FILE))}`];
    return this.files.flatMap(({ name, writer, options }) => [
      `Captured ${formatCountOf(writer.packets, "packet")} in ${name}:`,
      `  ${shellCommand("wireshark -r", withSlashes(join(folder, name)), ...script, ...options)}`,
    ]);
  }
}

/** @throws InputError if a node or the start lies outside the run */
function checkSelection({ nodes: selected = [], fromUs = 0 }: CaptureSelection, { nodes, durationUs }: WorldSpec) {
  const names = nodes.map(({ name }) => name);
  const unknown = selected.find((name) => !names.includes(name));
  if (unknown !== undefined) {
    const hint = didYouMean(unknown, names) ?? `expected one such as ${names[0]}.`;
    throw new InputError(`--pcap-nodes: found no node ${JSON.stringify(unknown)}; ${hint}`);
  }
  if (fromUs >= durationUs) throw new InputError("--pcap-from must be before the end of the run.");
}

/** The options beside the file and the Lua dissector. */
function decodingOptions({ kind, protocol }: BuiltProtocol, usesTls: boolean): readonly string[] {
  if (protocol.drivesRadio || protocol.usesPhy) return [];
  const ip = ["-o", "6lowpan.context0:2001:db8::/64", "-d", "loratap.syncword==0,resonance_link"];
  // A truncated TLS record cannot be distinguished from padding.
  if (!usesTls) ip.push("-d", "wpan.panid==0-65534,resonance_link");
  // All kinds use the same ports.
  const { dissector = "data", transport } = profileOf(kind);
  // Wireshark takes a forwarded segment for a retransmission, and would not decode it.
  if (protocol.streamPort !== undefined || transport === "sockets") ip.push("-o", "tcp.analyze_sequence_numbers:FALSE");
  if (protocol.streamPort === undefined)
    return [...ip, "-d", `udp.port==${UDP_PORT_BASE}-${SERVICE_PORT},${dissector}`];
  return [...ip, "-d", `tcp.port==${protocol.streamPort},${usesTls ? "tls" : "mqtt"}`];
}
