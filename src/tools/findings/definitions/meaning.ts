/** The studies of filters on texts. Each runs every setting on both halves of a log. */
import { meanOf } from "../../../run/statistics/averages.ts";
import { valuesBySeed } from "../../../study/estimate.ts";
import type { Arm, Study } from "../../../study/study.ts";
import { listWarnings } from "../conclusion-summary.ts";
import type { Studies } from "../definition.ts";
import { crossValidate, type FilterRun } from "../held-out.ts";

/** From little more than exact repeats to nearly unrelated texts, with the published 0.35. */
export const THRESHOLDS = [0.001, 0.05, 0.1, 0.2, 0.35, 0.5, 0.65, 0.8];

const thresholdsOf = (...protocols: string[]) => protocols.map((name) => `protocols.${name}.threshold=${THRESHOLDS}`);
const halves = (middle: string, end: string) => `sensor.parts=[[0 s, ${middle}]],[[${middle}, ${end}]]`;

function toRun(arm: Arm): FilterRun {
  const mean = (metric: string) => meanOf(valuesBySeed(arm, metric).map((value) => value ?? Number.NaN));
  return {
    setting: String(arm.choices[`protocols.${arm.protocol}.threshold`] ?? arm.protocol),
    texts: mean("samples"),
    sent: mean("transmissions"),
    delivered: mean("deliveries"),
    alarms: mean("events"),
    missed: mean("missedEvents"),
    energyJ: mean("energyJ"),
  };
}

/** The held-out result of the protocols whose names begin with `prefix`. @param only the one setting to consider */
function resultOf({ arms }: Study, prefix: string, only?: string) {
  const own = arms.filter(
    (arm) => arm.protocol.startsWith(prefix) && (only === undefined || toRun(arm).setting === only),
  );
  const [first, second] = Map.groupBy(own, ({ circumstances }) => JSON.stringify(circumstances)).values();
  return crossValidate(first.map(toRun), second.map(toRun));
}

const measure = (study: Study) => ({
  plain: resultOf(study, "plain"),
  letters: resultOf(study, "letters"),
  model: resultOf(study, "meaning-text"),
  published: resultOf(study, "meaning-text", "0.35"),
  warnings: listWarnings(study),
});

const realLog = (file: string, set: readonly string[]) => ({
  file: "src/tools/findings/scenarios/message-log.yaml",
  recording: { variable: "RESONANCE_DATA", file: `messages/${file}`, setting: "sensor.file" } as const,
  set: [...set, ...thresholdsOf("letters", "meaning-text")],
  measure,
});

const INCIDENTS = "scenarios/studies/incidents.yaml";
/** Eight incidents each, after a pause that holds the warm-up. */
const INCIDENT_HALVES = halves("169 min", "331 min");

export const MEANING_STUDIES = {
  incidents: {
    file: INCIDENTS,
    set: [
      INCIDENT_HALVES,
      "protocols.plain-hourly={ kind: mqtt-sn, delta: 0, within: 1 h, payload: compact }",
      "protocols.plain-masked-hourly={ kind: mqtt-sn, delta: 0, within: 1 h, numbers: false, payload: compact }",
      ...thresholdsOf("letters-dedup", "meaning-text", "meaning-dedup"),
    ],
    only: ["plain-hourly", "plain-masked-hourly", "letters-dedup", "meaning-text", "meaning-dedup"],
    seeds: 2,
    measure: (study) => ({ ...measure(study), deduplicated: resultOf(study, "meaning-dedup") }),
  },
  // The halves of the real logs have about equally many lines.
  turbine: realLog("Status_Kelmarsh_1_excerpt.csv", [
    "sensor.timestamp=Timestamp start",
    "sensor.text=Message",
    "sensor.event=Status",
    "sensor.eventValues=[Stop, Warning]",
    "sensor.format={ names: 10, data: 11 }",
    halves("857 h", "4141168 s"),
  ]),
  supercomputer: realLog("BGL_2k.log_structured.csv", [
    "sensor.timestamp=Timestamp",
    "sensor.text=Content",
    "sensor.event=Label",
    halves("62663 min", "18462620 s"),
  ]),
} satisfies Studies;
