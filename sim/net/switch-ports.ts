/** Port occupancy in a switched LAN: each machine's own port, and the switch's output port towards it. Times are fractional µs. */
import { BITS_PER_BYTE, US_PER_S } from "../base/units.ts";
import type { LinkMediumSpec, SwitchedSpec } from "./link-spec.ts";
import { PACKET_BYTES, WINDOW_BYTES, wireBytes } from "./wire.ts";

/** Over Wi-Fi, a message goes via the access point. */
const HOPS = 2;

export class SwitchPorts {
  private readonly usPerByte: number;
  private readonly bufferUs: number;
  /** Serialisation time of a full packet. */
  private readonly packetUs: number;
  private readonly sharesChannel: boolean;
  private readonly hostFreeUs: Float64Array;
  private readonly switchFreeUs: Float64Array;
  /** When the switch's backlog for each machine is drained. */
  private readonly heldUntilUs: Float64Array;
  /** The same per connection (edge), and that backlog's size. */
  private readonly connectionHeldUntilUs: Float64Array;
  private readonly connectionBytes: Float64Array;

  constructor(nodes: number, edges: number, { bitRate }: Pick<LinkMediumSpec, "bitRate">, switched: SwitchedSpec) {
    this.usPerByte = (BITS_PER_BYTE * US_PER_S) / bitRate;
    this.bufferUs = switched.bufferBytes * this.usPerByte;
    this.sharesChannel = switched.sharesChannel;
    this.packetUs = this.serialisationUs(PACKET_BYTES);
    this.hostFreeUs = new Float64Array(switched.sharesChannel ? 1 : nodes);
    this.switchFreeUs = new Float64Array(nodes);
    this.heldUntilUs = new Float64Array(nodes);
    this.connectionHeldUntilUs = new Float64Array(edges);
    this.connectionBytes = new Float64Array(edges);
  }

  /** Time for which a message occupies its sender's port or the shared channel. */
  serialisationUs(bytes: number): number {
    return wireBytes(bytes) * this.usPerByte * (this.sharesChannel ? HOPS : 1);
  }

  /** Sends a message as soon as the port is free, and returns when its last byte leaves. */
  transmit(node: number, bytes: number, nowUs: number): number {
    const port = this.sharesChannel ? 0 : node;
    this.hostFreeUs[port] = Math.max(this.hostFreeUs[port], nowUs) + this.serialisationUs(bytes);
    return this.hostFreeUs[port];
  }

  /**
   * Forwards a message whose last byte left its sender at `leftUs`.
   * @returns the number of bytes dropped because the output buffer is full
   */
  forward(to: number, edge: number, bytes: number, leftUs: number): number {
    if (this.sharesChannel) {
      this.switchFreeUs[to] = leftUs;
      return 0;
    }
    // Store and forward per packet, so forwarding starts while the rest is still arriving.
    const startUs = leftUs - this.serialisationUs(bytes);
    const firstUs = startUs + this.serialisationUs(Math.min(bytes, PACKET_BYTES));
    const lost = this.droppedBytes(to, edge, bytes, startUs, firstUs);
    if (lost < bytes) this.switchFreeUs[to] = Math.max(this.switchFreeUs[to], firstUs) + this.serialisationUs(bytes - lost);
    return lost;
  }

  /** Only one congestion window per connection can queue in the buffer; the rest is ACK-clocked at the port's rate. */
  private droppedBytes(to: number, edge: number, bytes: number, startUs: number, firstUs: number): number {
    const held = startUs < this.connectionHeldUntilUs[edge] ? this.connectionBytes[edge] : 0;
    const burst = Math.min(bytes, WINDOW_BYTES - held);
    if (burst <= 0) return 0;
    const waitsUntilUs = Math.max(this.heldUntilUs[to], firstUs);
    const excessUs = waitsUntilUs - startUs - Math.max(this.bufferUs, this.packetUs);
    // Round to whole packets: neither times nor buffer sizes are more precise.
    const lost = Math.min(burst, Math.max(0, Math.round(excessUs / this.packetUs)) * PACKET_BYTES);
    if (lost === burst) return lost;
    this.heldUntilUs[to] = waitsUntilUs + this.serialisationUs(burst - lost);
    this.connectionHeldUntilUs[edge] = this.heldUntilUs[to];
    this.connectionBytes[edge] = held + burst - lost;
    return lost;
  }

  /** When everything forwarded to a machine has arrived. */
  forwardedUs(to: number): number {
    return this.switchFreeUs[to];
  }
}
