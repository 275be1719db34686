/** Fast path for frames without interference: their outcome is known at the start, so receivers need no tracking. */
import { frameOutcomeIndex } from "../outcome.ts";
import { type WirelessChannelOptions, RADIO_MODE } from "./air-contract.ts";
import { type EndedReceptions, allocateEndedReceptions } from "./finished.ts";
import type { FrameErrorModel } from "./frame-chance.ts";
import { NOBODY } from "./receiver-state.ts";
import type { Receptions } from "./receptions.ts";
import { findLink } from "./rows.ts";

const RECEIVED = frameOutcomeIndex("received");

export class InterferenceFreePath {
  /** Sender of the frame on air, or {@link NOBODY}. */
  transmitter = NOBODY;
  private readonly options: WirelessChannelOptions;
  private readonly errorModel: FrameErrorModel;
  private readonly receptions: Receptions;
  /** Each node's last used link, or −1; most nodes always send to the same neighbour. */
  private readonly links: Int32Array;
  /** The single reception that is reported. */
  private readonly finished = allocateEndedReceptions(1);

  constructor(options: WirelessChannelOptions, chance: FrameErrorModel, receptions: Receptions) {
    this.options = options;
    this.errorModel = chance;
    this.receptions = receptions;
    this.links = new Int32Array(options.rows.nodes).fill(-1);
  }

  /** Whether a frame starting now reaches its destination, assuming no other event until it ends. */
  reaches(transmitter: number, destination: number, frameBytes: number): boolean {
    const { receptions } = this;
    const isHeard = receptions.mode[destination] === RADIO_MODE.listening && !receptions.isAnyDeaf();
    return isHeard && this.willArrive(transmitter, destination, 0, frameBytes);
  }

  /** Whether a frame starting after `afterUs` will be received; its draw is known in advance. */
  willArrive(transmitter: number, receiver: number, afterUs: number, frameBytes: number): boolean {
    const { finished, errorModel: chance, receptions } = this;
    const { clock, isTaken } = this.options;
    const link = this.linkOf(transmitter, receiver);
    if (link < 0) return false;
    const startUs = clock.nowUs + afterUs;
    finished.nodes[0] = receiver;
    finished.links[0] = link;
    finished.sinceUs[0] = startUs;
    finished.logs[0] = receptions.noiseOnlyLogSuccess(link, frameBytes);
    chance.decideAll(transmitter, finished, 0, 1);
    return finished.isClear[0] === 1 && isTaken?.(transmitter, receiver, startUs) !== true;
  }

  private linkOf(transmitter: number, receiver: number): number {
    const { links } = this;
    const { rows } = this.options;
    const link = links[transmitter];
    if (link < 0 || rows.receiver[link] !== receiver) links[transmitter] = findLink(rows, transmitter, receiver);
    return links[transmitter];
  }

  /** Adds an ended frame's duration to all listeners in range. */
  keepBusy(transmitter: number, durationUs: number): void {
    this.receptions.addLockedTime(transmitter, durationUs);
  }

  /** Ends the frame on air and returns its reception. */
  end(destination: number, durationUs: number): EndedReceptions {
    const { finished } = this;
    this.keepBusy(this.transmitter, durationUs);
    this.transmitter = NOBODY;
    finished.nodes[0] = destination;
    finished.outcomes[0] = RECEIVED;
    return finished;
  }
}
