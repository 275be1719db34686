/** Report rules of scalar nodes. */
import type { PlainData, SampleBlock } from "../../host.ts";
import type { Comparison } from "../mesh/comparing.ts";
import { ReportRule } from "./report-rule.ts";

export type ScalarReport = {
  readonly value: number;
  /** Estimated slope per sample; 0 if constant. */
  readonly perSample: number;
};

export interface ScalarRule {
  /** See {@link ProtocolNode.scanSamples}. */
  scan(block: SampleBlock, from: number, to: number): number;
  /** See {@link Comparing.compare}; absent if the rule depends on several samples. */
  compare?(value: number): Comparison | undefined;
  /**
   * Processes a sample and returns the report to send, if any.
   * @param isAllowed rate-limit check, called once if a report is due
   */
  take(value: number, isAllowed: () => boolean): ScalarReport | undefined;
  /** The receivers' current estimate, for heartbeats. */
  current(): ScalarReport | undefined;
  snapshot(): PlainData;
}

/** Every value, or those that differ enough from the last one sent. */
export class ValueRule extends ReportRule implements ScalarRule {
  scan(block: SampleBlock, from: number, to: number): number {
    for (let i = from; i < to; i++) if (this.isDue(block.values[i])) return i;
    return to;
  }
  take(value: number, isAllowed: () => boolean): ScalarReport | undefined {
    if (!this.isDue(value) || !isAllowed()) return undefined;
    this.published(value);
    return { value, perSample: 0 };
  }
  current(): ScalarReport | undefined {
    return this.last === undefined ? undefined : { value: this.last, perSample: 0 };
  }
}
