/** Measures the token rate and response time of language models. */
import { US_PER_S } from "../../../models/base/units.ts";
import type { Fact } from "../../../sim/host.ts";
import type { InferenceWorkload } from "../../../sim/protocol/framework/protocol-model.ts";
import { NumberColumn } from "../base/number-column.ts";

/** A token is considered lost after this multiple of the longest wait so far. Our choice. */
const TOKEN_TIMEOUT_FACTOR = 10;

export class TokenThroughput {
  /** `undefined` if no language model runs. */
  readonly workload: InferenceWorkload | undefined;
  /** Time to first token. */
  readonly firstTokenS = new NumberColumn();
  /** Tokens generated, including first tokens. */
  tokens = 0;
  /** Tokens after the first of each answer. */
  private laterTokens = 0;
  /** Time during which any answer was being generated, µs. */
  private generatingUs = 0;
  private maxWaitUs = 0;
  private lastUs = 0;

  constructor(workload?: InferenceWorkload) {
    this.workload = workload;
  }

  /** @param amount duration, µs */
  noted(fact: Fact, atUs: number, amount = 0): void {
    if (fact === "first-token") {
      this.tokens++;
      this.firstTokenS.push(amount / US_PER_S);
    } else if (fact === "token") {
      this.tokens++;
      this.laterTokens++;
    } else if (fact !== "given-up") return;
    // Overlapping conversations count their time once.
    if (fact !== "first-token") this.generatingUs += Math.min(amount, atUs - this.lastUs);
    this.maxWaitUs = Math.max(this.maxWaitUs, amount);
    this.lastUs = atUs;
  }

  /** Tokens per second of generation time, over all users; null if there were none. */
  tokensPerS(endUs: number): number | null {
    if (this.laterTokens === 0) return null;
    const silentUs = endUs - this.lastUs;
    const lostUs = silentUs > TOKEN_TIMEOUT_FACTOR * this.maxWaitUs ? silentUs : 0;
    return (this.laterTokens * US_PER_S) / (this.generatingUs + lostUs);
  }

  /** Time from a question to its last token, s, extrapolated at the measured rate; null if no answer got past its first token. */
  responseS(endUs: number): number | null {
    const rate = this.tokensPerS(endUs);
    const firstS = this.firstTokenS.quantiles()?.p50;
    if (this.workload === undefined || rate === null || firstS === undefined) return null;
    return firstS + ((this.workload.tokens - 1) * this.workload.users) / rate;
  }

  /** {@link responseS} per token, over all users, s; null in the same cases. */
  responsePerTokenS(endUs: number): number | null {
    const responseS = this.responseS(endUs);
    return responseS && responseS / (this.workload!.users * this.workload!.tokens);
  }
}
