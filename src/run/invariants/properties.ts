/** Sums up a protocol's own assertions at the end of a checked run. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { formatInUnit } from "../../../models/base/durations.ts";
import type { Assertions, Verdict, Wait } from "../../../sim/node/assertions.ts";
import { formatClock } from "../text/time-format.ts";
import type { CheckResult } from "./violation.ts";

/** The fields of a result. If an `always` and an `eventually` share a name, the worse verdict counts. */
export function propertyFields({ verdicts, timesTrue }: Assertions): Pick<CheckResult, "properties" | "sometimes"> {
  const violated = [...verdicts.always].filter(([, verdict]) => verdict === "violated");
  const all = [...verdicts.always, ...verdicts.eventually, ...violated];
  return {
    ...(all.length > 0 && { properties: Object.fromEntries(all) }),
    ...(timesTrue.size > 0 && { sometimes: Object.fromEntries(timesTrue) }),
  };
}

/** Whether properties decide their invariant: one is violated, or all are met. */
export function areDecisive(verdicts: readonly Verdict[]): boolean {
  return verdicts.includes("violated") || (verdicts.length > 0 && !verdicts.includes("undecided"));
}

/** Warns of each undecided property, and of each `sometimes` that was never true. */
export function propertyWarnings({ verdicts, waits, timesTrue, firstSkippedUs }: Assertions): Diagnostic[] {
  const undecided = Object.entries(verdicts).flatMap(([kind, byName]) =>
    [...byName].flatMap(([name, verdict]) => (verdict === "undecided" ? { kind, name } : [])),
  );
  const neverTrue = [...timesTrue].filter(([, times]) => times === 0);
  const skipped = firstSkippedUs === undefined ? undefined : describeSkipping(firstSkippedUs);
  return [
    ...undecided.map(({ kind, name }) => {
      const wait = kind === "eventually" ? waits.get(name) : undefined;
      const isOverdue = wait?.dueUs === Number.POSITIVE_INFINITY;
      const overdue = isOverdue ? `each check from ${formatClock(wait.sinceUs)} on found it false, but ` : "";
      const text = `${kind}(${JSON.stringify(name)}) is undecided: ${skipped ? overdue + skipped : describeWait(wait)}`;
      return diagnose("property-undecided", text, { values: { name, ...(wait?.excuse && { excuse: wait.excuse }) } });
    }),
    ...neverTrue.map(([name]) => {
      const text = `sometimes(${JSON.stringify(name)}) was never true in this run${skipped ? `, but ${skipped}` : ". Try a longer run, faults or other seeds."}`;
      return diagnose("never-true", text, { values: { name } });
    }),
  ];
}

function describeSkipping(firstSkippedUs: number): string {
  return `check() spent its budget of work after ${formatInUnit(firstSkippedUs, 3, ["s", "ms"])}, and then did not run after every callback. Use fewer nodes or a shorter run, or assert in the node.`;
}

function describeWait(wait: Wait | undefined): string {
  if (wait === undefined) return "it was never true, and check() stopped calling it. Call it in every check.";
  const start = `it was false from ${formatClock(wait.sinceUs)} to the end`;
  return wait.excuse === undefined
    ? `${start}, which came before its deadline. Lengthen the run.`
    : `${start}, but a fault (${wait.excuse}) excused that. End the fault earlier, or pass { excusedBy: [kinds] } without this kind.`;
}
