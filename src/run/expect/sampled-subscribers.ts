/** Finds the expectations that a sample of the subscribers cannot confirm. */

import { ESTIMATION_METRICS } from "../metrics/declared/estimation-metrics.ts";
import { ALARM_DELAY } from "../metrics/registry.ts";
import type { FoundValue } from "../result/result.ts";
import type { EvaluatedSubscribers } from "../truth/evaluated-subscribers.ts";
import type { Expectation } from "./parse-expectation.ts";

export type SubscriberSample = Pick<EvaluatedSubscribers, "slots" | "members">;

/** A sample estimates a share or a mean, but one of the others may raise a count or a maximum, or break a limit of zero. */
function needsEverySubscriber({ metric, isShare, comparison, limit }: Expectation): boolean {
  const [path] = metric.paths;
  const declared = Object.entries(ESTIMATION_METRICS).find(([name]) => name === path.split(".")[0])?.[1];
  if (declared === undefined || comparison.startsWith(">")) return false;
  return limit === 0 || (!isShare && (declared.isTotal === true || path === ALARM_DELAY || path.endsWith(".max")));
}

/** Leaves a met expectation undecided if the subscribers that were not evaluated could miss it. */
export function qualifyBySample(
  found: FoundValue,
  expected: Expectation,
  { slots, members }: SubscriberSample,
): FoundValue {
  if (!found.isMet || slots === members || !needsEverySubscriber(expected)) return found;
  const why = `only ${slots} of the ${members} subscribers were evaluated; shorten the run, or limit a share or a mean`;
  return { isMet: false, value: null, why };
}
