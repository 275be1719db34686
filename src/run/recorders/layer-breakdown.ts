/** Attributes the bytes and airtime of frames to protocol layers. */
import { US_PER_S } from "../../../models/base/units.ts";
import type { Protocol } from "../../../sim/host.ts";
import { RPL_PORT } from "../../../sim/net/rpl/messages.ts";
import { FRAGN_BYTES, fragmentHeaderBytes, parseFragment } from "../../../sim/net/sixlowpan/fragmentation.ts";
import { hasIphcDispatch, peekHeader, SixlowpanError } from "../../../sim/net/sixlowpan/iphc.ts";
import type { World } from "../../../sim/world.ts";
import type { ByLayer } from "../base/metric-types.ts";

/** In result order. */
export const LAYERS = [
  "application",
  "transport",
  "network",
  "fragmentation",
  "link",
  "acknowledgements",
  "repetitions",
  "routing",
] as const satisfies readonly (keyof ByLayer)[];

/** TCP data offset: the upper nibble of this byte, in 4-byte words (RFC 9293 §3.1). */
const DATA_OFFSET_AT = 12;
const WORD_BYTES = 4;
// Indices into LAYERS.
const APPLICATION = 0;
const TRANSPORT = 1;
const NETWORK = 2;
const FRAGMENTATION = 3;
const LINK = 4;
const ACKNOWLEDGEMENTS = 5;
const REPETITIONS = 6;
const ROUTING = 7;

/**
 * Splits one transmission's bytes by layer; the sum is `onAirBytes`.
 * Padding and non-6LoWPAN frames (data requests) count as link layer. Later fragments count as application data, since the first fragment
 * holds the whole TCP header on every link in use.
 * @param frame link payload; empty for an acknowledgement
 * @param onAirBytes size including link overhead; at least the frame's length
 */
export function splitFrameByLayer(frame: Uint8Array, onAirBytes: number): ByLayer {
  const bytes = new Float64Array(LAYERS.length);
  writeLayers(bytes, frame, onAirBytes);
  return byLayer((layer) => bytes[layer]);
}

const SCRATCH_LAYERS = new Float64Array(LAYERS.length);

/** The application's part of {@link splitFrameByLayer}, without allocating. */
export function applicationBytesIn(frame: Uint8Array): number {
  writeLayers(SCRATCH_LAYERS, frame, frame.length);
  return SCRATCH_LAYERS[APPLICATION];
}

/** Likewise for RPL's part. */
export function routingBytesIn(frame: Uint8Array): number {
  writeLayers(SCRATCH_LAYERS, frame, frame.length);
  return SCRATCH_LAYERS[ROUTING];
}

/** Writes the counts by index in {@link LAYERS}, to avoid an allocation per frame. */
function writeLayers(
  bytes: Float64Array,
  frame: Uint8Array,
  onAirBytes: number,
  isRouting?: Protocol["isRouting"],
): void {
  bytes.fill(0);
  if (frame.length === 0) {
    bytes[ACKNOWLEDGEMENTS] = onAirBytes;
    return;
  }
  try {
    const header = fragmentHeaderBytes(frame);
    if (header === FRAGN_BYTES) bytes[APPLICATION] = frame.length - header;
    else if (header > 0) writePacket(bytes, frame.subarray(header), isRouting);
    else if (hasIphcDispatch(frame)) writePacket(bytes, frame, isRouting);
    bytes[FRAGMENTATION] = header;
  } catch (error) {
    if (!(error instanceof SixlowpanError)) throw error;
  }
  bytes[LINK] =
    onAirBytes - bytes[APPLICATION] - bytes[ROUTING] - bytes[TRANSPORT] - bytes[NETWORK] - bytes[FRAGMENTATION];
}

function writePacket(bytes: Float64Array, packet: Uint8Array, isRouting: Protocol["isRouting"]): void {
  const { compressed: network, port } = peekHeader(packet);
  const rest = packet.length - network;
  // The compressed UDP header counts as network layer.
  const transport = port === undefined ? Math.min(rest, tcpHeaderBytes(packet, network)) : 0;
  bytes[port === RPL_PORT || isRouting?.(packet.subarray(network)) ? ROUTING : APPLICATION] = rest - transport;
  bytes[TRANSPORT] = transport;
  bytes[NETWORK] = network;
}

/** The length of the TCP header that begins at `from`. */
export function tcpHeaderBytes(packet: Uint8Array, from: number): number {
  const at = from + DATA_OFFSET_AT;
  return at < packet.length ? (packet[at] >>> 4) * WORD_BYTES : packet.length;
}

/** Returns the function that counts the application's bytes in a frame; `undefined` if frames are 6LoWPAN. */
export function payloadReaderOf(
  protocol: Pick<Protocol, "payloadBytesIn" | "drivesRadio" | "usesPhy">,
  linkLayer: World["linkLayer"],
): Protocol["payloadBytesIn"] {
  const wholeFrame = ({ length }: Uint8Array): number => length;
  if (protocol.usesPhy) return protocol.payloadBytesIn ?? linkLayer.payloadBytesIn ?? wholeFrame;
  if (!linkLayer.isDriven) return undefined;
  return protocol.payloadBytesIn ?? (protocol.drivesRadio ? () => 0 : wholeFrame);
}

/** Totals per layer, in whole bytes and microseconds so that they add up exactly. */
export class LayerTally {
  private readonly bytes = new Float64Array(LAYERS.length);
  private readonly airtimeUs = new Float64Array(LAYERS.length);
  /**
   * Cache of the last frame's split: over links, a broadcast repeats the same frame. Valid for one instant only, since buffers are reused.
   */
  private latestFrame: Uint8Array | undefined;
  private latestUs = -0.5;
  private latestOnAirBytes = 0;
  private readonly latestLayers = new Float64Array(LAYERS.length);
  /** For protocols with custom headers: returns a frame's application bytes, or `undefined` for the usual split. */
  payloadBytesIn: ((frame: Uint8Array) => number | undefined) | undefined;
  isRouting: Protocol["isRouting"];
  /** Fragmented routing packets, by size and tag. */
  private readonly routingPackets = new Set<number>();

  /** Splits later frames as a protocol lays them out on this link layer. */
  followLayoutOf(protocol: Protocol, linkLayer: World["linkLayer"]): void {
    this.isRouting = protocol.isRouting;
    const inFrame = payloadReaderOf(protocol, linkLayer);
    this.payloadBytesIn = protocol.usesPhy ? (frame) => (frame.length === 0 ? undefined : inFrame!(frame)) : inFrame;
  }

  /** Adds a transmission. Its airtime is split in proportion to bytes, rounded so that the total is preserved. */
  add(frame: Uint8Array, startUs: number, onAirBytes: number, airtimeUs: number): void {
    if (frame !== this.latestFrame || startUs !== this.latestUs || onAirBytes !== this.latestOnAirBytes) {
      this.latestFrame = frame;
      this.latestUs = startUs;
      this.latestOnAirBytes = onAirBytes;
      this.readLayers(frame, onAirBytes);
    }
    const { latestLayers } = this;
    let bytesBefore = 0;
    let usBefore = 0;
    for (let i = 0; i < LAYERS.length; i++) {
      const bytes = latestLayers[i];
      if (bytes === 0) continue;
      bytesBefore += bytes;
      const us = Math.floor((airtimeUs * bytesBefore) / onAirBytes);
      this.bytes[i] += bytes;
      this.airtimeUs[i] += us - usBefore;
      usBefore = us;
    }
  }

  private readLayers(frame: Uint8Array, onAirBytes: number): void {
    const application = this.payloadBytesIn?.(frame);
    if (application === undefined) {
      writeLayers(this.latestLayers, frame, onAirBytes, this.isRouting);
      if (this.latestLayers[FRAGMENTATION] > 0) this.followFragments(frame);
      return;
    }
    this.latestLayers.fill(0);
    this.latestLayers[this.isRouting?.(frame) ? ROUTING : APPLICATION] = application;
    this.latestLayers[LINK] = onAirBytes - application;
  }

  /** Counts a later fragment as routing if the first one did. */
  private followFragments(frame: Uint8Array): void {
    const { latestLayers: layers, routingPackets } = this;
    if (layers[ROUTING] === 0 && routingPackets.size === 0) return;
    const { size, tag, isFirst } = parseFragment(frame)!;
    const key = (size << 16) | tag;
    if (layers[ROUTING] > 0) routingPackets.add(key);
    else if (isFirst) routingPackets.delete(key);
    else if (routingPackets.has(key)) [layers[ROUTING], layers[APPLICATION]] = [layers[APPLICATION], 0];
  }

  /** Adds copies of transmissions already counted. */
  addRepetitions(bytes: number, airtimeUs: number): void {
    this.bytes[REPETITIONS] += bytes;
    this.airtimeUs[REPETITIONS] += airtimeUs;
  }

  bytesByLayer(): ByLayer {
    return byLayer((layer) => this.bytes[layer]);
  }

  airtimeByLayerS(): ByLayer {
    return byLayer((layer) => this.airtimeUs[layer] / US_PER_S);
  }
}

function byLayer(amountOf: (layer: number) => number): ByLayer {
  return Object.fromEntries(LAYERS.map((name, layer) => [name, amountOf(layer)])) as unknown as ByLayer;
}
