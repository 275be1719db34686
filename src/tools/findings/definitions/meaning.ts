/** The studies of filters on texts. */
import { join } from "node:path";
import { train } from "../../../features/train/index.ts";
import { parametersOf, type Study } from "../../../study/study.ts";
import { listWarnings } from "../conclusion-summary.ts";
import type { Studies } from "../definition.ts";
import { BANKING77, DESIGN, logPrefix, prepareBankQueries } from "../texts/bank-queries.ts";
import { compareFilters, ENCODERS, isOnLora, mapFilters, runsByPart } from "../texts/filter-results.ts";
import { crossValidate, findBest, totalOf } from "../texts/held-out.ts";
import { readColumn, writeEarlierTexts } from "../texts/text-files.ts";

/** From little more than exact repeats to nearly unrelated texts, with the published 0.35. */
export const THRESHOLDS = [0.001, 0.05, 0.1, 0.2, 0.35, 0.5, 0.65, 0.8];

const MESSAGE_LOG = "src/tools/findings/scenarios/message-log.yaml";
const BGL = "messages/BGL_2k.log_structured.csv";
const BGL_COLUMNS = ["sensor.timestamp=Timestamp", "sensor.text=Content", "sensor.event=Label"];
/** The supercomputer's log has eight parts of 250 lines. The first two hold just enough distinct texts to fit a table. */
export const BGL_EARLIER = { parts: 2, lines: 500 };
const BGL_ENDS_S = [932_040, 2_375_000, 3_119_900, 3_759_780, 6_077_000, 11_600_000, 14_200_000, 18_462_620];
/** The turbine's log has four parts of about 50 lines. */
const TURBINE_ENDS_S = [2_000_000, 3_085_200, 3_900_000, 4_141_168];

const thresholdsOf = (...protocols: string[]) => protocols.map((name) => `protocols.${name}.threshold=${THRESHOLDS}`);
const partsEndingAt = (endsS: readonly number[]) =>
  `sensor.parts=${endsS.map((endS, at) => `[[${endsS[at - 1] ?? 0} s, ${endS} s]]`)}`;
const logIn = (file: string) => ({ variable: "RESONANCE_DATA", file, setting: "sensor.file" }) as const;
const MASKED_HOURLY =
  "protocols.masked-hourly={ kind: mqtt-sn, qos: 0, delta: 0, within: 1 h, numbers: false, payload: compact }";

/** @param earlierParts the first parts, which are not judged */
function measureLog(study: Study, earlierParts: number) {
  const heldOut = compareFilters(study.arms, "masked", (parts) => crossValidate(parts).slice(earlierParts));
  const arms = study.arms.filter((arm) => !isOnLora(arm));
  const protocols = [...new Set(arms.map(({ protocol }) => protocol))];
  return {
    ...heldOut,
    parts: runsByPart(arms, "masked").length - earlierParts,
    hindsight: mapFilters(protocols, (name) => findBest(runsByPart(arms, name).slice(earlierParts).flat())),
    wholeLog: mapFilters(["masked", "minilm"], (name) => findBest(runsByPart(arms, name).flat())),
    warnings: listWarnings(study),
  };
}

export const MEANING_STUDIES = {
  incidents: {
    file: "scenarios/studies/incidents.yaml",
    set: [
      // Each half has eight incidents, after a pause that holds the warm-up.
      partsEndingAt([169 * 60, 331 * 60]),
      MASKED_HOURLY,
      ...thresholdsOf("letters-dedup", "meaning-dedup"),
    ],
    only: ["masked-hourly", "letters-dedup", "meaning-dedup"],
    seeds: 2,
    measure: (study) => ({
      filters: mapFilters(["masked", "letters", "meaning"], (name) =>
        totalOf(crossValidate(runsByPart(study.arms, name))),
      ),
      warnings: listWarnings(study),
    }),
  },
  turbine: {
    file: MESSAGE_LOG,
    recording: logIn("messages/Status_Kelmarsh_1_excerpt.csv"),
    set: [
      "sensor.timestamp=Timestamp start",
      "sensor.text=Message",
      "sensor.event=Status",
      "sensor.eventValues=[Stop, Warning]",
      "sensor.format={ names: 10, data: 11 }",
      partsEndingAt(TURBINE_ENDS_S),
      MASKED_HOURLY,
      ...thresholdsOf("letters", "ternary", "minilm"),
    ],
    // The whole log has too few distinct texts to fit a table.
    only: ["masked", "masked-hourly", "letters", "ternary", "minilm"],
    measure: (study) => measureLog(study, 0),
  },
  supercomputer: {
    file: MESSAGE_LOG,
    recording: logIn(BGL),
    derivation: {
      folder: "out/findings/inputs/supercomputer",
      design: BGL_EARLIER,
      async write(scenarioFile, dataFolder) {
        writeEarlierTexts(scenarioFile, readColumn(join(dataFolder, BGL), "Content").slice(0, BGL_EARLIER.lines));
        await train(scenarioFile, { set: [`sensor.file=${join(dataFolder, BGL)}`, ...BGL_COLUMNS] });
        return {};
      },
    },
    set: [
      ...BGL_COLUMNS,
      partsEndingAt(BGL_ENDS_S),
      MASKED_HOURLY,
      "protocols.unmasked={ kind: resonance, route: tree, payload: text, encoder: letter-grams }",
      ...thresholdsOf(...ENCODERS, "unmasked"),
    ],
    measure: (study) => measureLog(study, BGL_EARLIER.parts),
  },
  "bank-queries": {
    file: MESSAGE_LOG,
    recording: BANKING77,
    derivation: { folder: "out/findings/inputs/bank-queries", design: DESIGN, write: prepareBankQueries },
    measure: (study) => ({
      logs: DESIGN.lengths.map((lengths) => {
        const arms = study.arms.filter((arm) => String(parametersOf(arm)["sensor.file"]).includes(logPrefix(lengths)));
        return { lengths, ...compareFilters(arms, "letters", (orders) => orders.flat()) };
      }),
      warnings: listWarnings(study),
    }),
  },
} satisfies Studies;
