/** Attributes the bytes and airtime of frames to protocol layers. */
import { US_PER_S } from "../../../models/base/units.ts";
import { FRAGN_BYTES, fragmentHeaderBytes } from "../../../sim/net/sixlowpan/fragmentation.ts";
import { hasIphcDispatch, headerLengths, SixlowpanError } from "../../../sim/net/sixlowpan/iphc.ts";
import type { ByLayer } from "./metric-types.ts";

/** In display order. */
export const LAYERS = [
  "application",
  "transport",
  "network",
  "fragmentation",
  "link",
  "acknowledgements",
  "repetitions",
] as const satisfies readonly (keyof ByLayer)[];

/** TCP data offset: the upper nibble of this byte, in 4-byte words (RFC 9293 §3.1). */
const DATA_OFFSET_AT = 12;
const WORD_BYTES = 4;
/** IPHC NH bit: UDP is compressed (its header counts as network layer), TCP is not (RFC 6282 §3.1.1). */
const NH_COMPRESSED = 0x04;
// Indices into LAYERS.
const APPLICATION = 0;
const TRANSPORT = 1;
const NETWORK = 2;
const FRAGMENTATION = 3;
const LINK = 4;
const ACKNOWLEDGEMENTS = 5;
const REPETITIONS = 6;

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

/** Writes the counts by index in {@link LAYERS}, to avoid an allocation per frame. */
function writeLayers(bytes: Float64Array, frame: Uint8Array, onAirBytes: number): void {
  bytes.fill(0);
  if (frame.length === 0) {
    bytes[ACKNOWLEDGEMENTS] = onAirBytes;
    return;
  }
  try {
    const header = fragmentHeaderBytes(frame);
    if (header === FRAGN_BYTES) bytes[APPLICATION] = frame.length - header;
    else if (header > 0) writePacket(bytes, frame.subarray(header));
    else if (hasIphcDispatch(frame)) writePacket(bytes, frame);
    bytes[FRAGMENTATION] = header;
  } catch (error) {
    if (!(error instanceof SixlowpanError)) throw error;
  }
  bytes[LINK] = onAirBytes - bytes[APPLICATION] - bytes[TRANSPORT] - bytes[NETWORK] - bytes[FRAGMENTATION];
}

function writePacket(bytes: Float64Array, packet: Uint8Array): void {
  const network = headerLengths(packet).compressed;
  const isTcp = (packet[0] & NH_COMPRESSED) === 0;
  const rest = packet.length - network;
  const transport = isTcp ? Math.min(rest, tcpHeaderBytes(packet, network)) : 0;
  bytes[APPLICATION] = rest - transport;
  bytes[TRANSPORT] = transport;
  bytes[NETWORK] = network;
}

function tcpHeaderBytes(packet: Uint8Array, from: number): number {
  const at = from + DATA_OFFSET_AT;
  return at < packet.length ? (packet[at] >>> 4) * WORD_BYTES : packet.length;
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
  /** For protocols with custom headers: returns a frame's application bytes. */
  payloadBytesIn: ((frame: Uint8Array) => number) | undefined;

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
    if (this.payloadBytesIn === undefined) {
      writeLayers(this.latestLayers, frame, onAirBytes);
      return;
    }
    const application = this.payloadBytesIn(frame);
    this.latestLayers.fill(0);
    this.latestLayers[APPLICATION] = application;
    this.latestLayers[LINK] = onAirBytes - application;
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
