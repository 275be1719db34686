/** Evaluates each quantity of a node by the rules for a single one. The errors stay apart, and the alarms are counted together. */

import type { EstimateRecord } from "../recorders/estimate-record.ts";
import type { RunRecord } from "../recorders/run-record.ts";
import type { EvaluationInput } from "../truth/evaluation-rules.ts";
import { quantityViews, withEvents } from "../truth/quantity-views.ts";
import { type AlarmOutcome, MAX_ALARMS } from "./alarm-outcomes.ts";
import { evaluateEstimates } from "./evaluate.ts";
import type { Evaluation } from "./evaluation-result.ts";

type QuantityEvaluation = Evaluation & Pick<EvaluationInput, "rules">;

/** See {@link evaluateEstimates}. */
export function evaluateQuantities(record: EstimateRecord, input: EvaluationInput, traffic?: RunRecord): Evaluation {
  if (input.rules.others === undefined) return evaluateEstimates(record, input, traffic);
  const all = quantityViews(input).map((view) => ({ ...evaluateEstimates(record, view), rules: view.rules }));
  const [first, ...others] = all;
  const counted = withEvents(all);
  const { totals } = first;
  totals.others = new Map(others.map((other) => [other.rules.quantity!.name, other.totals]));
  if (counted.some((evaluation) => evaluation !== first)) totals.countAlarmsOf(counted.map((own) => own.totals));
  const { slowestAlarm, events, missedEvents, falseAlarms } = totals;
  return { ...first, slowestAlarm, events, missedEvents, falseAlarms, alarms: joinOutcomes(counted) };
}

/** The quantity's name is part of an alarm's source. A list that lacked the alarms of a generated sensor would mislead. */
function joinOutcomes(counted: readonly QuantityEvaluation[]): readonly AlarmOutcome[] | undefined {
  if (counted.some(({ alarms }) => alarms === undefined)) return undefined;
  const all = counted.flatMap(({ alarms, rules: { quantity } }) =>
    alarms!.map((alarm) => ({ ...alarm, source: [alarm.source, quantity?.name].filter(Boolean).join(", ") })),
  );
  return all.length <= MAX_ALARMS ? all : undefined;
}
