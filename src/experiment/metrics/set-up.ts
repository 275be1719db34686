/** What it took before nodes understood each other: the frames of handshakes and anchors, and how alignments and joins came out. */

import { US_PER_S } from "../../../sim/base/units.ts";
import type { Fact, Protocol } from "../../../sim/host.ts";
import { SixlowpanError } from "../../../sim/net/sixlowpan/error.ts";
import { parseFragment } from "../../../sim/net/sixlowpan/fragment.ts";
import { headerLengths } from "../../../sim/net/sixlowpan/iphc.ts";
import type { Observer } from "../../../sim/observer.ts";
import { Column } from "./column.ts";

const NO_TAG = -1;
const NOT_BEGUN = -1;

export class SetUpRecord implements Observer {
  frames = 0;
  bytes = 0;
  airtimeUs = 0;
  /** How long alignments took, and how badly the spaces fit then. */
  readonly alignmentS = new Column();
  readonly residuals = new Column();
  /** How long devices took to join their network. */
  readonly joinS = new Column();
  /** Whether the last frame of each node that was no acknowledgement was of a session, and what copies of it weigh. */
  private readonly isLast: Uint8Array;
  private readonly lastBytes: Float64Array;
  /** The tag of each node's last fragmented packet, and whether that was of a session. */
  private readonly tag: Int32Array;
  private readonly isTagged: Uint8Array;
  private readonly aligningUs: Float64Array;
  private readonly joiningUs: Float64Array;

  private readonly isSetUp: Protocol["isSetUp"];
  private readonly isBare: boolean;
  private readonly warmupUs: number;

  /**
   * @param nodes how many there are, gateways included
   * @param protocol its own word on what sets something up, and whether its frames have no headers of the network around them
   * @param warmupUs frames that begin before this instant are not counted; how long alignments and joins took always is
   */
  constructor(nodes: number, { isSetUp, drivesRadio }: Pick<Protocol, "isSetUp" | "drivesRadio"> = {}, warmupUs = 0) {
    this.warmupUs = warmupUs;
    this.isSetUp = isSetUp;
    this.isBare = drivesRadio === true;
    this.isLast = new Uint8Array(nodes);
    this.lastBytes = new Float64Array(nodes);
    this.tag = new Int32Array(nodes).fill(NO_TAG);
    this.isTagged = new Uint8Array(nodes);
    this.aligningUs = new Float64Array(nodes).fill(NOT_BEGUN);
    this.joiningUs = new Float64Array(nodes).fill(NOT_BEGUN);
  }

  frameOnAir(
    node: number,
    startUs: number,
    airtimeUs: number,
    onAirBytes: number,
    to: number,
    frame: Uint8Array,
  ): void {
    // An acknowledgement belongs to what it acknowledges.
    if (frame.length === 0) this.add(to >= 0 && this.isLast[to] === 1, startUs, 1, onAirBytes, airtimeUs);
    else {
      const isSetUp = this.isOfSession(node, frame);
      this.isLast[node] = isSetUp ? 1 : 0;
      this.lastBytes[node] = onAirBytes;
      this.add(isSetUp, startUs, 1, onAirBytes, airtimeUs);
    }
  }

  copiesOnAir(node: number, startUs: number, copies: number, airtimeUs: number): void {
    this.add(this.isLast[node] === 1, startUs, copies, copies * this.lastBytes[node], airtimeUs);
  }

  noted(node: number, fact: Fact, atUs: number, amount?: number): void {
    if (fact === "aligning" && this.aligningUs[node] === NOT_BEGUN) this.aligningUs[node] = atUs;
    if (fact === "joining") this.joiningUs[node] = atUs;
    if (fact === "joined") {
      this.joinS.push((atUs - this.joiningUs[node]) / US_PER_S);
      this.joiningUs[node] = NOT_BEGUN;
    }
    if (fact !== "aligned") return;
    if (amount !== undefined) this.residuals.push(amount);
    if (this.aligningUs[node] !== NOT_BEGUN) this.alignmentS.push((atUs - this.aligningUs[node]) / US_PER_S);
    this.aligningUs[node] = NOT_BEGUN;
  }

  /** Devices that have asked to join and not been let in yet; `undefined` where none ever asked. */
  get unjoined(): number | undefined {
    const asking = this.joiningUs.reduce((sum, sinceUs) => sum + (sinceUs === NOT_BEGUN ? 0 : 1), 0);
    return asking === 0 && this.joinS.length === 0 ? undefined : asking;
  }

  private add(isSetUp: boolean, startUs: number, frames: number, bytes: number, airtimeUs: number): void {
    if (!isSetUp || startUs < this.warmupUs) return;
    this.frames += frames;
    this.bytes += bytes;
    this.airtimeUs += airtimeUs;
  }

  /** A later fragment belongs to what the first one with its tag began; they leave a node in order. */
  private isOfSession(node: number, frame: Uint8Array): boolean {
    if (this.isSetUp === undefined) return false;
    if (this.isBare) return this.isSetUp(frame);
    try {
      const fragment = parseFragment(frame);
      if (fragment === undefined) return this.isSetUp(payloadOf(frame));
      if (!fragment.isFirst) return this.tag[node] === fragment.tag && this.isTagged[node] === 1;
      this.tag[node] = fragment.tag;
      this.isTagged[node] = this.isSetUp(payloadOf(fragment.data)) ? 1 : 0;
      return this.isTagged[node] === 1;
    } catch (error) {
      if (error instanceof SixlowpanError) return false;
      throw error;
    }
  }
}

function payloadOf(packet: Uint8Array): Uint8Array {
  return packet.subarray(headerLengths(packet).compressed);
}
