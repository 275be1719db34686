/** A small network of fake hosts with a shared clock, a latency of 1 ms and no loss unless a test sets `carries`. */
import type { Protocol, ProtocolNode } from "../../sim/host.ts";
import { EPOCH_US, FakeHost, type FakeHostOptions } from "./fake-host.ts";

const LATENCY_US = 1000;

interface InFlight {
  readonly dueUs: number;
  readonly from: number;
  readonly to: number;
  /** If omitted, this entry is the send confirmation for the sender. */
  readonly frame?: Uint8Array;
  readonly token: number;
}

export class FakeNetwork {
  readonly hosts: readonly FakeHost[];
  readonly nodes: ProtocolNode[];
  readonly #neighbours: readonly (readonly number[])[];
  readonly #inFlight: InFlight[] = [];
  nowUs = EPOCH_US;
  /** Whether a frame is delivered. */
  carries: (from: number, to: number, frame: Uint8Array) => boolean = () => true;

  /**
   * @param neighbours for each node, the indices of its neighbours
   * @param optionsOf each host's options, in addition to its name and neighbours
   */
  constructor(
    protocol: Protocol,
    neighbours: readonly (readonly number[])[],
    optionsOf: (index: number) => FakeHostOptions = () => ({}),
  ) {
    this.#neighbours = neighbours;
    this.sentUs = neighbours.map(() => []);
    this.hosts = neighbours.map((of, i) => new FakeHost({ name: `node-${i}`, neighbours: of, ...optionsOf(i) }));
    this.nodes = this.hosts.map((host) => protocol.create(host));
    for (const node of this.nodes) node.start();
  }

  /** Takes a sample with ordinal 0 at this node now. */
  sample(index: number, value: number): void {
    const block = { firstOrdinal: 0, values: Float64Array.of(value), labels: Uint8Array.of(0) };
    if (this.nodes[index].scanSamples(block, 0, 1) === 0) this.nodes[index].onSample(block, 0, this.nowUs);
    this.#collect(index);
  }

  /** Runs until no frame or timer is pending. @throws Error if that takes more than `steps` events */
  settle(steps = 100_000): void {
    for (let step = 0; step < steps; step++) if (!this.#step()) return;
    throw new Error(`The network has not come to rest after ${steps} steps.`);
  }

  /** Runs for the given duration. */
  pass(durationUs: number): void {
    const endUs = this.nowUs + durationUs;
    while (this.#step(endUs));
    this.nowUs = endUs;
  }

  /** The total number of frames that a node has sent. */
  transmissionsOf(index: number): number {
    return this.hosts[index].sent.length;
  }

  /** Call this after clearing the hosts' `sent` lists. */
  forget(): void {
    this.#collected.clear();
  }

  /** Each node's transmission times. */
  readonly sentUs: readonly number[][];
  readonly #collected = new Map<number, number>();

  /** Schedules the delivery of the frames that a node has sent since the last call. */
  #collect(index: number): void {
    const host = this.hosts[index];
    for (const { to, frame, token, except } of host.sent.slice(this.#collected.get(index) ?? 0)) {
      const receivers = to === undefined ? this.#neighbours[index] : [to];
      const dueUs = this.nowUs + LATENCY_US;
      this.sentUs[index].push(this.nowUs);
      for (const one of receivers)
        if (host.sharedMedium || one !== except || to !== undefined)
          this.#inFlight.push({ dueUs, frame, from: index, to: one, token });
      this.#inFlight.push({ dueUs, from: index, to: index, token });
    }
    this.#collected.set(index, host.sent.length);
  }

  #step(endUs = Number.MAX_VALUE): boolean {
    const arrival = this.#inFlight.reduce<InFlight | undefined>(
      (first, one) => (first === undefined || one.dueUs < first.dueUs ? one : first),
      undefined,
    );
    const timers = this.hosts.map((host) => host.earliestTimer()?.dueUs ?? Number.POSITIVE_INFINITY);
    const timerUs = Math.min(...timers);
    const nextUs = Math.min(timerUs, arrival?.dueUs ?? Number.POSITIVE_INFINITY);
    if (nextUs > endUs) return false;
    this.nowUs = Math.max(this.nowUs, nextUs);
    for (const host of this.hosts) host.nowUs = this.nowUs;
    if (arrival !== undefined && arrival.dueUs <= timerUs) {
      this.#inFlight.splice(this.#inFlight.indexOf(arrival), 1);
      const { from, to, frame, token } = arrival;
      if (frame === undefined) this.nodes[to].onSendOutcome(token, "sent");
      else if (this.carries(from, to, frame)) this.nodes[to].onFrame(frame, from);
      this.#collect(to);
    } else {
      const index = timers.indexOf(timerUs);
      this.hosts[index].advance(0, this.nodes[index]);
      this.#collect(index);
    }
    return true;
  }
}

/** Adjacency lists of a line topology. */
export function lineOf(length: number): number[][] {
  return Array.from({ length }, (_, i) => [i - 1, i + 1].filter((j) => j >= 0 && j < length));
}
