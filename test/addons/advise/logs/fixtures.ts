/** Synthetic logs and questions for the tests of recommendations. */
import { BATTERIES } from "../../../../src/addons/advise/logs/power-plan.ts";
import type { AdviceQuestion } from "../../../../src/addons/advise/logs/question.ts";
import type { LogAlarm, Readings } from "../../../../src/addons/advise/logs/readings.ts";

const MINUTE_US = 60e6;
export const DAY_US = 86_400e6;

/** A log of one sensor with one reading a minute; readings above the limit are alarms. */
export function logOf(values: readonly number[], above = 24): Readings {
  const timesUs = Float64Array.from(values, (_, i) => i * MINUTE_US);
  const alarm = { above } as never; // the rule's other members are optional
  const alarms = values.flatMap((value, i): readonly LogAlarm[] =>
    value > above && !((values[i - 1] ?? 0) > above)
      ? [{ series: 0, startUs: i * MINUTE_US, endUs: (i + 1) * MINUTE_US }]
      : [],
  );
  const series = [{ timesUs, values: Float64Array.from(values), alarm }];
  return { series, alarms, samples: values.length, durationUs: values.length * MINUTE_US, graceUs: 0 };
}

/** A minimal question: the protocols, with thresholds of 0.2 and 0.5 for all but MQTT. */
export function questionFor(protocols: readonly string[], more: Partial<AdviceQuestion> = {}): AdviceQuestion {
  const quiet = protocols.filter((name) => name !== "mqtt");
  return {
    protocols: Object.fromEntries(protocols.map((name) => [name, {}])),
    choices: [
      BATTERIES.radio,
      ...quiet.map((name) => ({ path: `protocols.${name}.delta`, values: [0.2, 0.5], deltas: [0.2, 0.5] })),
    ],
    power: BATTERIES,
    readings: logOf([20, 25, 20]),
    mayMiss: 0.01,
    sensorUnit: "°C",
    nodes: 8,
    ...more,
  } as AdviceQuestion;
}
