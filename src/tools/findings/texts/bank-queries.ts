/** Prepares the study of people's texts: invented logs of Banking77's queries, each with thresholds from other topics. */
import { readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { parse, stringify } from "yaml";
import type { Encoder } from "../../../../models/base/encoder.ts";
import { deriveKey, streamKey } from "../../../../models/base/random.ts";
import { train } from "../../../features/train/index.ts";
import { loadScenario } from "../../../platform/node/load-scenario.ts";
import { buildWorld } from "../../../run/setup/world.ts";
import { builtInCatalogues } from "../../../scenario/built-in-catalogues.ts";
import { meanEstimate } from "../../../study/estimate.ts";
import { toValue } from "../contest.ts";
import { type ByFilter, ENCODERS, mapFilters, pooledShare } from "./filter-results.ts";
import {
  type Distance,
  fitThreshold,
  inventIncidents,
  judgePairs,
  type Lengths,
  splitTopics,
  type TextGroup,
} from "./invented-logs.ts";
import { readColumn, writeEarlierTexts, writeLog } from "./text-files.ts";

export const BANKING77 = {
  variable: "RESONANCE_DATA",
  file: "messages/banking77-test.csv",
  companion: "messages/banking77-earlier.csv",
} as const;

/** These values are our choice. */
export const DESIGN = {
  seed: "bank-queries",
  lengths: [{ mean: 2, isFixed: true }, ...[2, 4, 8].map((mean) => ({ mean, isFixed: false }))],
  judgedOrders: 6,
  /** The orders of the other topics to which each judged order's thresholds are fitted. */
  fittedOrders: 5,
  periodS: 600,
  mayMissIncidents: 0.02,
  mayLoseChanges: 0.05,
};

const KEY = streamKey(DESIGN.seed, "sensor");

/** The start of the names of the logs with these lengths. */
export const logPrefix = ({ mean, isFixed }: Lengths): string => `${isFixed ? "fixed" : "random"}-${mean}-`;

function readTopics(file: string): readonly TextGroup[] {
  const topics = readColumn(file, "category");
  const groups = Map.groupBy(readColumn(file, "text"), (_, row) => topics[row]);
  return Array.from(groups, ([topic, texts]) => ({ topic, texts }));
}

/** Builds the scenario's own encoders for the texts of its log. */
function openEncoders(scenarioFile: string) {
  // The file names its radios only in its sweep, and the encoders depend on none.
  const { scenario, text } = loadScenario(scenarioFile, { set: ["radio.listening=sleepy-leaf"] });
  const { encoding } = buildWorld(scenario, text);
  return mapFilters(ENCODERS, (name) => {
    const settings = scenario.settings.protocols[name].encoder as { kind: "minilm" };
    const encoder: Encoder = builtInCatalogues.encoders[settings.kind].build(settings as never, encoding);
    const encode = (sentence: string) => encoder.encode(encoding.texts!.numberOf(sentence)!, 0);
    return { work: encoder.work, distance: (a: string, b: string) => encoder.distance(encode(a), encode(b)) };
  });
}

/** Writes the logs, and returns the settings with which each is simulated. */
function inventLogs(folder: string, topics: readonly TextGroup[], distances: ByFilter<Distance>) {
  return DESIGN.lengths.flatMap((lengths) =>
    Array.from({ length: DESIGN.judgedOrders }, (_, order): { readonly [path: string]: string | number } => {
      const file = `${logPrefix(lengths)}${order}.csv`;
      const key = deriveKey(KEY, file);
      const [judged, others] = splitTopics(topics, key);
      writeLog(join(folder, file), inventIncidents(judged, lengths, deriveKey(key, "judged")), DESIGN.periodS);
      const fitted = Array.from({ length: DESIGN.fittedOrders }, (_, at) =>
        inventIncidents(others, lengths, deriveKey(key, `fitted ${at}`)),
      ).flat();
      const thresholds = ENCODERS.map((name) => [
        `protocols.${name}.threshold`,
        fitThreshold(fitted, distances[name], DESIGN.mayMissIncidents),
      ]);
      return { "sensor.file": file, ...Object.fromEntries(thresholds) };
    }),
  );
}

/** Makes the scenario sweep each log on each of its radios. */
function addToSweep(scenarioFile: string, logs: ReturnType<typeof inventLogs>): void {
  const scenario = parse(readFileSync(scenarioFile, "utf8"));
  const radios: { readonly [path: string]: readonly unknown[] } = scenario.sweep.together;
  scenario.sweep.together = Object.fromEntries([
    ...Object.entries(radios).map(([path, values]) => [path, logs.flatMap(() => values)]),
    ...Object.keys(logs[0]).map((path) => [path, logs.flatMap((log) => radios.radio.map(() => log[path]))]),
  ]);
  writeFileSync(scenarioFile, stringify(scenario, { aliasDuplicateObjects: false }));
}

function measurePairs(topics: readonly TextGroup[], distances: ByFilter<Distance>) {
  const counts = mapFilters(ENCODERS, (name) => judgePairs(topics, distances[name], DESIGN.mayLoseChanges, KEY));
  return mapFilters(ENCODERS, (name) => {
    const gains = counts[name].map(({ repeats }, at) => (repeats.hits - counts.letters[at].repeats.hits) / repeats.of);
    return {
      suppressed: pooledShare(counts[name].map(({ repeats }) => repeats)),
      lost: pooledShare(counts[name].map(({ changes }) => changes)),
      gain: toValue(meanEstimate(gains, "student")),
    };
  });
}

/** Writes the study's inputs, and measures the encoders on pairs of texts. */
export async function prepareBankQueries(scenarioFile: string, dataFolder: string) {
  const folder = dirname(scenarioFile);
  const topics = readTopics(join(dataFolder, BANKING77.file));
  const texts = topics.flatMap((topic) => topic.texts);
  const earlier = readColumn(join(dataFolder, BANKING77.companion), "text").filter((text) => !texts.includes(text));
  writeEarlierTexts(scenarioFile, earlier);
  writeLog(join(folder, "messages.csv"), topics, DESIGN.periodS);
  await train(scenarioFile);
  const encoders = openEncoders(scenarioFile);
  const distances = mapFilters(ENCODERS, (name) => encoders[name].distance);
  addToSweep(scenarioFile, inventLogs(folder, topics, distances));
  return {
    topics: topics.length,
    texts: texts.length,
    earlierTexts: earlier.length,
    works: mapFilters(ENCODERS, (name) => encoders[name].work),
    pairs: measurePairs(topics, distances),
  };
}
