/** The simulator that report pages embed. */
import type {
  EmbeddedScene,
  PageScenario,
  PageScene,
  PageSimulator,
} from "../../../../reports/page/embedded-simulator.ts";
import { VECTORS_FILE } from "../../../run/store/result-folder.ts";
import type { FileReference } from "../../../scenario/file-references.ts";
import type { ReportScenario } from "../../addon.ts";
import { packForPage } from "../bundle/pack.ts";
import { pagePartFiles, pageParts } from "../bundle/page-parts.ts";
import { hasUserCode, pageScenario } from "./page-scenario.ts";
import { encodeRuns, RUNS_PART } from "./stored-runs.ts";

/** Shown instead of the animation. */
export const USER_CODE_NOTICE = "This page has no animation: its scenario uses custom code, which pages do not run.";
export const SET_NOTICE = "This page has no animation: pages cannot read a set of recordings.";

/** Goes by the name, since the files of a stored result may be gone. */
function isInSet({ written, path, isRecordings }: FileReference): boolean {
  const isTableName = /^[^*?]*\.(?!zip$|wav$)[a-z]+$/i.test(written);
  return isRecordings === true && (typeof path.at(-1) === "number" || !isTableName);
}

/** Larger vectors or runs would slow the page down. Our choice, as for logs. */
const PART_BYTES_MAX = 5_000_000;

/** The vectors reveal a log's texts, so a page that asks for its input files asks for the vectors too. */
function withVectors(scenario: PageScenario, vectors: string | undefined): PageScenario {
  if (vectors === undefined) return scenario;
  const { files, missing } = scenario;
  return missing.length > 0 || vectors.length > PART_BYTES_MAX
    ? { ...scenario, missing: [...missing, VECTORS_FILE] }
    : { ...scenario, files: { ...files, [VECTORS_FILE]: vectors } };
}

/** The runs list a log's alarms, so they are left out with the log. */
function packRuns({ missing }: PageScenario, runs: ReportScenario["runs"]): PageSimulator["packed"] {
  const text = runs?.size && missing.length === 0 && encodeRuns(runs);
  return text && text.length <= PART_BYTES_MAX ? { [RUNS_PART]: packForPage(text) } : {};
}

/**
 * Gives a scene its own scenario, since a variant changes the written one and not the page's. A page embeds no further input files for it.
 * @param ownPaths the input files of the page's scenario
 * @returns nothing if a page cannot simulate it
 */
function embedScene(
  { set, ...scene }: PageScene,
  { text, request, textOf, vectors }: ReportScenario,
  own: PageScenario,
  ownPaths: readonly string[],
): readonly EmbeddedScene[] {
  if (hasUserCode(text, set)) return [];
  const paths: string[] = [];
  const embedded = pageScenario(text, { ...request, set }, (file) => {
    paths.push(file.absolute);
    return ownPaths.includes(file.absolute) ? textOf(file) : undefined;
  });
  if (embedded === undefined) return [];
  const { scenario, files, missing } = withVectors(embedded, vectors);
  const hasOwnInputs = JSON.stringify(paths) !== JSON.stringify(ownPaths);
  return [
    { ...scene, ...(scenario !== own.scenario && { scenario }), ...(hasOwnInputs && { inputs: { files, missing } }) },
  ];
}

/** The simulator with its scenario, or the reason why there is none; `undefined` if this version cannot read the scenario. */
export async function simulator(source: ReportScenario): Promise<PageSimulator | string | undefined> {
  const { text, request, textOf, protocols = [], scenes, cells = [] } = source;
  if (hasUserCode(text, request.set)) return USER_CODE_NOTICE;
  let hasSet = false;
  const paths: string[] = [];
  const scenario = pageScenario(text, request, (file) => {
    const content = textOf(file);
    paths.push(file.absolute);
    hasSet ||= content === undefined && isInSet(file);
    return content;
  });
  if (hasSet) return SET_NOTICE;
  if (scenario === undefined) return undefined;
  const parts = await pageParts();
  if (typeof parts === "string") return parts;
  const { starter, results } = parts;
  const data = {
    ...withVectors(scenario, source.vectors),
    ...(protocols.length > 0 && { protocols }),
    ...source.sweep,
  };
  return {
    starter,
    hashes: [results.hash],
    packed: { ...results.packed, ...packRuns(data, source.runs) },
    data,
    scenes: scenes.flatMap((scene) => embedScene(scene, source, scenario, paths)),
    cells: cells.flatMap((cell) => embedScene(cell, source, scenario, paths)),
  };
}

/** Loads the scripts that pages embed. */
export const preload = pageParts;

/** Builds those scripts for the bundle. */
export const bundleFiles = pagePartFiles;
