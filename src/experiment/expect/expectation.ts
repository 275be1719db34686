import type { NamedMetric } from "./named-metrics.ts";

export type ComparisonOperator = "<" | "<=" | ">" | ">=" | "=";

/** A unit converts as `amount × times / per`; two integers make 1 % exactly 0.01. */
export interface UnitWord {
  readonly word: string;
  readonly times: number;
  readonly per: number;
}

/** A parsed `expect` entry. */
export interface Expectation {
  /** As written in the scenario. */
  readonly text: string;
  /** The protocols that it applies to; `undefined`: all. */
  readonly about: readonly string[] | undefined;
  /** The text without the protocol list. */
  readonly claim: string;
  readonly metric: NamedMetric;
  /** Whether the count is compared as a share of its total. */
  readonly isShare: boolean;
  readonly comparison: ComparisonOperator;
  /** In the unit written. */
  readonly limit: number;
  readonly unit: UnitWord;
  /** The fraction of a sweep's seeds in which it must hold. */
  readonly worlds: number;
}
