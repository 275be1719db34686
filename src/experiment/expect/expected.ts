/** What a scenario expects, understood, or what is wrong with it. */
import type { Expectation } from "./expectation.ts";
import { RECOVERY, UNHEARD } from "./named-metrics.ts";
import { type ExpectationError, readExpectation } from "./read.ts";

/** An error with the index of its `expect` entry. */
export interface IndexedExpectationError extends ExpectationError {
  readonly index: number;
}

/** Validates all expectations against the scenario's protocols. */
export function expectationErrors(
  texts: readonly string[] = [],
  protocols: readonly string[],
): readonly IndexedExpectationError[] {
  return texts.flatMap((text, index) => {
    const read = readExpectation(text, protocols);
    return "expected" in read ? [{ ...read, index }] : [];
  });
}

/** The result metrics that the expectations need. */
export function metricsRead(texts: readonly string[] = []): readonly string[] {
  const paths = parseExpectations(texts).flatMap(({ metric }) => [
    ...metric.paths,
    ...(metric.among === undefined ? [] : [metric.among]),
    ...(metric.atWorst === undefined ? [] : [metric.atWorst]),
    ...(metric === RECOVERY ? [UNHEARD] : []),
  ]);
  return [...new Set(paths.map((path) => path.split(".")[0]!))];
}

/** Parses entries that were validated earlier, skipping any from a later version that this one cannot parse. */
export function parseExpectations(texts: readonly string[] = []): readonly Expectation[] {
  return texts.flatMap((text) => {
    const read = readExpectation(text);
    return "expected" in read ? [] : [read];
  });
}
