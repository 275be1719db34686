/** Formats observables as text, dissecting frames by layer where possible. */

import { quotedText } from "../../../models/base/text-table.ts";
import { parseFragment } from "../../../sim/net/sixlowpan/fragmentation.ts";
import { decompressWithoutAddresses, SixlowpanError } from "../../../sim/net/sixlowpan/iphc.ts";
import { decodeSegmentUnchecked, FLAG, TcpError } from "../../../sim/net/tcp/segment.ts";
import { PacketDecoder } from "../../../sim/protocol/baseline/mqtt/codec.ts";
import { EventError } from "../../../sim/protocol/framework/event-error.ts";
import { decodeScalar, ScalarMessageError } from "../../../sim/protocol/gossip/scalar-message.ts";
import { decodeEventOrError } from "../../../sim/protocol/resonance/semantic-event.ts";
import { LAYERS, splitFrameByLayer } from "../../run/recorders/layer-breakdown.ts";
import type { Observable } from "./observable.ts";

/** Maximum frame bytes shown. */
const SHOWN_BYTES = 48;

/** One observable, without its time and node: "frame to gateway, 45 B on air …". */
export function formatObservable(observable: Observable): string {
  switch (observable.what) {
    case "boot":
      return "boots";
    case "death":
      return "dies: its battery is empty";
    case "copies on air":
      return `has repeated its transmission ${observable.copies} times (${observable.airtimeUs} µs in all)`;
    case "frame outcome":
      return formatOutcome(observable);
    case "delivery": {
      const { origin, timestampMs, value, said, hops } = observable;
      const valueText =
        said !== undefined ? quotedText(said) : value === null ? "no value" : `value ${withSign(value)}`;
      return `receives ${origin}:${timestampMs} (${valueText}, ${hops} hops)`;
    }
    case "frame on air":
      return formatFrame(observable);
  }
}

function withSign(value: number): string {
  return Object.is(value, -0) ? "-0" : String(value);
}

function formatOutcome({ node, from, outcome }: Extract<Observable, { what: "frame outcome" }>): string {
  if (from === node) return `drops a frame (${outcome})`;
  return outcome === "received"
    ? `receives a frame from ${from}`
    : `does not receive a frame from ${from} (${outcome})`;
}

function formatFrame({ to, onAirBytes, frame }: Extract<Observable, { what: "frame on air" }>): string {
  const layers = splitFrameByLayer(frame, onAirBytes);
  const bytes = LAYERS.flatMap((layer) => (layers[layer] === 0 ? [] : [`${layer} ${layers[layer]}`]));
  const head = `sends ${onAirBytes} B to ${to ?? "all in range"} (${bytes.join(", ")})`;
  return frame.length === 0 ? head : `${head}: ${dissectFrame(frame)} [${formatHex(frame)}]`;
}

/** Dissects layer by layer until one cannot be parsed. */
function dissectFrame(frame: Uint8Array): string {
  try {
    const fragment = parseFragment(frame);
    if (fragment !== undefined) {
      const part = fragment.isFirst ? "first fragment" : `fragment at ${fragment.offset * 8} B`;
      return `${part} of a packet of ${fragment.size} B (tag ${fragment.tag})`;
    }
    const packet = decompressWithoutAddresses(frame);
    if (packet.kind === "udp")
      return `UDP ${packet.sourcePort} > ${packet.destinationPort}, ${dissectMessage(packet.payload)}`;
    const segment = decodeSegmentUnchecked(packet.payload);
    const flags = Object.entries(FLAG).flatMap(([name, bit]) =>
      (segment.flags & bit) === 0 ? [] : [name.toUpperCase()],
    );
    const numbers = `seq ${segment.seq}, ack ${segment.ack}`;
    const ports = `TCP ${segment.sourcePort} > ${segment.destinationPort} ${flags.join("+")}`;
    return `${ports}, ${numbers}${segment.payload.length === 0 ? "" : `, ${dissectMqtt(segment.payload)}`}`;
  } catch (error) {
    if (error instanceof SixlowpanError || error instanceof TcpError) return dissectMessage(frame);
    throw error;
  }
}

/** A datagram's payload. */
function dissectMessage(bytes: Uint8Array): string {
  const event = decodeEventOrError(bytes);
  if (!(event instanceof EventError)) {
    const { nodeId, timestampMs, dimensions, vector, label, ttl } = event;
    const content =
      dimensions === 0 && label !== "" ? quotedText(label) : `${dimensions} dimensions in ${vector.length} B`;
    return `event ${nodeId}:${timestampMs}, ${content}, ttl ${ttl}`;
  }
  try {
    const { nodeId, timestampMs, value, ttl } = decodeScalar(bytes);
    return `value ${value} of ${nodeId}:${timestampMs}, ttl ${ttl}`;
  } catch (error) {
    if (error instanceof ScalarMessageError) return `${bytes.length} B`;
    throw error;
  }
}

/** MQTT packets that begin in a segment; a stream may split them anywhere. */
function dissectMqtt(bytes: Uint8Array): string {
  const { packets } = new PacketDecoder().push(bytes);
  if (packets.length === 0) return `${bytes.length} B of the stream`;
  return packets
    .map((packet) =>
      packet.cmd === "publish" ? `PUBLISH ${packet.topic} (${packet.payload.length} B)` : packet.cmd.toUpperCase(),
    )
    .join(", ");
}

function formatHex(bytes: Uint8Array): string {
  const shown = Buffer.from(bytes.subarray(0, SHOWN_BYTES)).toString("hex");
  return bytes.length > SHOWN_BYTES ? `${shown}…` : shown;
}
