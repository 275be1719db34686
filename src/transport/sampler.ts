/** Feeds a sensor's samples to a node as they become due. */
import type { ProtocolNode, SampleBlock } from "../../sim/host.ts";
import type { ClockTimer, Clock } from "./clock/clock.ts";

/** A node's samples in time order, as provided by a sensor model. */
export interface SampleSource {
  readonly count: number;
  /** Time of a sample since the start of the run. */
  timeUs(ordinal: number): number;
  /** Number of samples strictly before an instant. */
  countBefore(runUs: number): number;
  /** Fills the arrays from index 0 with the samples [from, to). */
  read(from: number, to: number, values: Float64Array, labels: Uint8Array): void;
}

export interface SamplerOptions {
  readonly clock: Clock;
  readonly source: SampleSource;
  /** Extra processing delay per sample. */
  readonly sampleUs: number;
  react(reaction: (node: ProtocolNode) => void): void;
}

export class Sampler {
  readonly #parts: SamplerOptions;
  #next: ClockTimer | undefined;

  constructor(options: SamplerOptions) {
    this.#parts = options;
  }

  start(): void {
    this.#await(0);
  }

  stop(): void {
    this.#next?.cancel();
  }

  /** Skips samples that are already past, as after the machine has slept. */
  #await(after: number): void {
    const { clock, source } = this.#parts;
    const ordinal = Math.max(after, source.countBefore(clock.runUs()));
    if (ordinal < source.count) this.#next = clock.at(source.timeUs(ordinal), () => this.#take(ordinal));
  }

  #take(ordinal: number): void {
    const { clock, source, sampleUs, react } = this.#parts;
    const block: SampleBlock = { firstOrdinal: ordinal, values: new Float64Array(1), labels: new Uint8Array(1) };
    source.read(ordinal, ordinal + 1, block.values, block.labels as Uint8Array);
    const decide = () => {
      const takenAtUs = clock.localUsAt(source.timeUs(ordinal));
      react((node) => {
        if (node.scanSamples(block, 0, 1) === 0) node.onSample(block, 0, takenAtUs);
      });
      this.#await(ordinal + 1);
    };
    if (sampleUs === 0) decide();
    else this.#next = clock.at(clock.runUs() + sampleUs, decide);
  }
}
