/** What a scenario expects, understood, or what is wrong with it. */
import type { Expectation } from "./expectation.ts";
import { RECOVERY, UNHEARD } from "./named-metrics.ts";
import { type ExpectationFault, readExpectation } from "./read.ts";

/** An error with the index of its `expect` entry. */
export interface PlacedExpectationFault extends ExpectationFault {
  readonly index: number;
}

/** Validates all expectations against the scenario's protocols. */
export function expectationFaults(
  texts: readonly string[] = [],
  protocols: readonly string[],
): readonly PlacedExpectationFault[] {
  return texts.flatMap((text, index) => {
    const read = readExpectation(text, protocols);
    return "expected" in read ? [{ ...read, index }] : [];
  });
}

/** The result metrics that the expectations need. */
export function metricsRead(texts: readonly string[] = []): readonly string[] {
  const paths = understood(texts).flatMap(({ metric }) => [
    ...metric.paths,
    ...(metric.among === undefined ? [] : [metric.among]),
    ...(metric.atWorst === undefined ? [] : [metric.atWorst]),
    ...(metric === RECOVERY ? [UNHEARD] : []),
  ]);
  return [...new Set(paths.map((path) => path.split(".")[0]!))];
}

/** Parses entries that were validated earlier, skipping any from a later version that this one cannot parse. */
export function understood(texts: readonly string[] = []): readonly Expectation[] {
  return texts.flatMap((text) => {
    const read = readExpectation(text);
    return "expected" in read ? [] : [read];
  });
}
