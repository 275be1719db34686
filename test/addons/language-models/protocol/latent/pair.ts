/** A sensor node and a gateway, connected by a channel that a test can impair. */
import type { Values } from "../../../../../models/base/parameters.ts";
import type { PlainData, Protocol, ProtocolNode } from "../../../../../sim/host.ts";
import { latentStream } from "../../../../../src/addons/language-models/protocol/latent/latent-stream.ts";
import { blockOf } from "../../../../sim/protocol/resonance/support.ts";
import { FakeHost } from "../../../../support/fake-host.ts";

export type Settings = Values<typeof latentStream.parameters>;

export const SETTINGS: Settings = {
  state: "think",
  dimensions: 512,
  precision: "f16",
  tokens: 4,
  frame: 640,
  parity: "none",
  retransmit: true,
  transport: "udp",
  answerAfter: 200_000,
  retryAfter: 1_000_000,
  attempts: 6,
  streams: 2,
  compress: false,
  seal: false,
};

export const protocolOf = (settings: Partial<Settings> = {}): Protocol =>
  latentStream.build({ ...SETTINGS, ...settings }, { encoder: undefined, epochMs: 0, audience: "sink" });

interface Transmission {
  readonly to: 0 | 1;
  readonly frame: Uint8Array;
}

/** The channel's effect on a frame: the number of copies that arrive, and whether it is reordered. */
export type Impairment = { readonly copies: 0 | 1 | 2; readonly isLate: boolean };

const AIRTIME_US = 20_000;
const STEPS_MAX = 20_000;
const UNIMPAIRED: Impairment = { copies: 1, isLate: false };

/** Position 0 is the gateway, position 1 the sensor node. */
export class Pair {
  readonly hosts = [
    new FakeHost({ name: "gateway", isGateway: true, neighbours: [1], sharedMedium: false, draws: DRAWS }),
    new FakeHost({
      name: "node-1",
      neighbours: [0],
      nextHopToGateway: 0,
      sharedMedium: false,
      draws: DRAWS.toReversed(),
    }),
  ] as const;
  readonly nodes: [ProtocolNode, ProtocolNode];
  /** Every frame passed to the channel, in order. */
  readonly transmitted: Transmission[] = [];
  /** Selects the frames that are lost. */
  loses: (frame: Uint8Array) => boolean = () => false;
  /** Simulates full transmit queues, which drop stream frames. */
  isDropping = false;
  readonly #protocol: Protocol;
  readonly #impairments: readonly Impairment[];
  readonly #taken = [0, 0];
  #inFlight: Transmission[] = [];
  #samples = 0;

  /** @param impairments applied to the first frames in order; later frames arrive unimpaired */
  constructor(protocol: Protocol, impairments: readonly Impairment[] = []) {
    this.#protocol = protocol;
    this.#impairments = impairments;
    this.nodes = [protocol.create(this.hosts[0]), protocol.create(this.hosts[1])];
    for (const node of this.nodes) node.start();
  }

  sample(): void {
    this.nodes[1].onSample(blockOf([1], [], this.#samples++), 0, this.hosts[1].nowUs);
    this.#collect();
  }

  /** Restarts a node from its snapshot, transformed by `through`, or from scratch unless `keepsState`. */
  restart(position: 0 | 1, keepsState: boolean, through: (state: PlainData) => PlainData = structuredClone): void {
    const host = this.hosts[position];
    const state = through(this.nodes[position].snapshot());
    host.timers.clear();
    this.nodes[position] = keepsState ? this.#protocol.restore(host, state) : this.#protocol.create(host);
    this.nodes[position].start();
    this.#collect();
  }

  /** Delivers a frame directly, bypassing the channel. */
  inject(to: 0 | 1, frame: Uint8Array): void {
    this.nodes[to].onFrame(frame, 1 - to);
    this.#collect();
  }

  /** Runs until no event is pending, or for at most `steps` steps. */
  run(steps = STEPS_MAX): void {
    for (let step = 0; step < steps; step++) if (!this.#step()) return;
    if (steps === STEPS_MAX) throw new Error("The step limit was reached.");
  }

  #step(): boolean {
    const transmission = this.#inFlight.shift();
    if (transmission !== undefined) {
      this.pass(AIRTIME_US);
      this.nodes[transmission.to].onFrame(transmission.frame, 1 - transmission.to);
      this.#collect();
      return true;
    }
    const due = this.hosts.map((host) => host.earliestTimer()?.dueUs ?? Number.POSITIVE_INFINITY);
    const next = Math.min(...due);
    if (next === Number.POSITIVE_INFINITY) return false;
    this.pass(Math.max(0, next - this.hosts[0].nowUs));
    return true;
  }

  /** Advances both clocks, and fires the timers that are due. */
  pass(us: number): void {
    this.hosts.forEach((host, i) => {
      host.advance(us, this.nodes[i]);
    });
    this.#collect();
  }

  #collect(): void {
    for (let hasNewFrames = true; hasNewFrames;) {
      hasNewFrames = false;
      for (const from of [0, 1] as const)
        for (const { frame, token } of this.hosts[from].sent.slice(this.#taken[from])) {
          hasNewFrames = true;
          this.#taken[from]++;
          const isDropped = this.isDropping && token !== 0;
          this.#handOver({ to: (1 - from) as 0 | 1, frame }, isDropped || this.loses(frame));
          this.nodes[from].onSendOutcome(token, isDropped ? "dropped" : "sent");
        }
    }
  }

  #handOver(transmission: Transmission, isLost: boolean): void {
    const { copies, isLate } = this.#impairments[this.transmitted.length] ?? UNIMPAIRED;
    this.transmitted.push(transmission);
    if (isLost) return;
    const before = isLate ? this.#inFlight.splice(0) : [];
    for (let copy = 0; copy < copies; copy++) this.#inFlight.unshift(transmission);
    this.#inFlight = isLate ? [...this.#inFlight, ...before] : this.#ordered(copies);
  }

  /** Moves the new frames to the back of the queue. */
  #ordered(copies: number): Transmission[] {
    return [...this.#inFlight.slice(copies), ...this.#inFlight.slice(0, copies)];
  }
}

const DRAWS = [0.11, 0.93, 0.42, 0.77, 0.05, 0.61, 0.29];
