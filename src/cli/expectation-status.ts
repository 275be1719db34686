/** Turns a scenario's expectation outcomes into the command's exit status. */
import * as Effect from "effect/Effect";
import { formatCountOf } from "../../models/base/number-format.ts";
import type { ExpectedOutcome } from "../study/conclusion/index.ts";
import { type Failure, wrongResult } from "./failure.ts";

const OUTCOME_LABELS = { "not met": "not met", open: "not certain yet" } as const;

/**
 * Fails unless every expectation is certainly met.
 * @param isInSummary whether a text summary has given the verdicts, so that the failure does not repeat them
 */
export function requireExpectationsMet(
  outcomes: readonly ExpectedOutcome[],
  isInSummary: boolean,
): Effect.Effect<void, Failure> {
  const phrases = (["not met", "open"] as const).flatMap((outcome) => {
    const count = outcomes.filter((judged) => judged === outcome).length;
    return count === 0 ? [] : [`${count} ${count === 1 ? "is" : "are"} ${OUTCOME_LABELS[outcome]}`];
  });
  if (phrases.length === 0) return Effect.void;
  if (isInSummary) return Effect.fail(wrongResult());
  const totalText = formatCountOf(outcomes.length, "expectation");
  return Effect.fail(wrongResult(`Of ${totalText}, ${phrases.join(" and ")}.`));
}
