/** Tracks a cluster's concurrent conversations at the first machine, which issues prompts and emits tokens. */
import type { Host } from "../../../../../sim/host.ts";
import type { InferenceNetwork } from "./cluster-config.ts";
import type { InferenceStep } from "./message.ts";

/** State of one batch of conversations. */
export type ConversationState = {
  readonly question: number;
  readonly written: number;
  /** Local time of the last token or prompt, µs. */
  readonly sinceUs: number;
};

export class ConversationTracker {
  readonly #host: Host;
  readonly #network: InferenceNetwork;
  /** By group. */
  readonly states: ConversationState[];

  constructor(host: Host, network: InferenceNetwork, states?: readonly ConversationState[]) {
    this.#host = host;
    this.#network = network;
    this.states = [...(states ?? network.groups.map(() => ({ question: 0, written: 0, sinceUs: 0 })))];
  }

  /** Starts a new prompt for each user of a group. */
  startPrompt(group: number): InferenceStep {
    const question = this.states[group].question + 1;
    this.states[group] = { question, written: 0, sinceUs: this.#host.clockUs() };
    return { group, question, written: 0 };
  }

  /** Abandons the current answer after a timeout and asks again. */
  abandon(group: number): InferenceStep {
    this.#host.note("given-up", this.#waitedUs(group));
    return this.startPrompt(group);
  }

  isCurrent({ group, question, written }: InferenceStep): boolean {
    const state = this.states[group];
    return state?.question === question && state.written === written;
  }

  /**
   * Records the next token for each user of a group.
   * @returns the next step, of this answer or of a new prompt
   */
  emitToken(group: number): InferenceStep {
    const { question, written } = this.states[group];
    const waitedUs = this.#waitedUs(group);
    for (let user = 0; user < this.#network.groups[group]; user++) {
      this.#host.note(written === 0 ? "first-token" : "token", waitedUs);
      if (written + 1 === this.#network.answerTokens) this.#host.note("answered");
    }
    if (written + 1 === this.#network.answerTokens) return this.startPrompt(group);
    this.states[group] = { question, written: written + 1, sinceUs: this.#host.clockUs() };
    return { group, question, written: written + 1 };
  }

  #waitedUs(group: number): number {
    return this.#host.clockUs() - this.states[group].sinceUs;
  }
}
