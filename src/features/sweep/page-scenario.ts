/** The scenario and the stored runs that a sweep's page simulates from. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { stringify } from "yaml";
import { CELLS_MAX, WHAT_IF_SEEDS_MAX } from "../../../reports/page/embedded-simulator.ts";
import type { ReportScenario } from "../../addons/addon.ts";
import { ScenarioLoader } from "../../loader/load.ts";
import { readInputFile } from "../../platform/node/scenario-file.ts";
import { locateCopy } from "../../platform/node/sweep-copies.ts";
import type { CopyList } from "../../platform/node/sweep-inputs.ts";
import { tryRead } from "../../platform/node/try-read.ts";
import { VECTORS_FILE } from "../../run/store/result-folder.ts";
import { parseModelReference } from "../../run/store/stored-vectors.ts";
import { upgradeOverrides, upgradeScenario } from "../../run/store/upgrade-scenario.ts";
import { VERSION } from "../../run/version.ts";
import { usesCustomCode } from "../../scenario/custom-modules.ts";
import type { FreeSettings } from "../../scenario/description.ts";
import type { FileReference } from "../../scenario/file-references.ts";
import { SCENARIO_FILE } from "../../study/store/study-files.ts";
import { type Arm, ownSettings, type Study } from "../../study/study.ts";
import { pickAnimatedProtocols } from "../../views/charts/animated-protocols.ts";
import type { ArmSummary } from "../../views/protocols/arm-summary.ts";
import { SettingNames } from "../../views/study/setting-names.ts";
import type { StudyView } from "../../views/study/view.ts";
import { chosenRunOverrides, findMissedAlarmScene } from "../answer/index.ts";
import { loadCopies, loadCurrentRuns, loadStoredSettings } from "../stored-sweep/index.ts";

/** Larger logs are not embedded, to keep the page fast. Our choice, as for the copies in a run's folder. */
const LOG_BYTES_MAX = 5_000_000;

export interface EmbeddedLogs {
  /** The scenario file whose logs are embedded in the page, if any. */
  readonly logsOf?: string | undefined;
  /** The folder's copies of the logs, to embed them instead. */
  readonly copies?: CopyList | undefined;
}

type Row = Pick<ArmSummary, "arm">;

/** Builds the page's scenario, with the first seed and the headline's settings; `undefined` if the folder has none. */
export async function studyPageScenario(
  folder: string,
  { study, sites, animation }: StudyView,
  { logsOf, copies }: EmbeddedLogs,
): Promise<ReportScenario | undefined> {
  const file = logsOf ?? join(folder, SCENARIO_FILE);
  const chosen = sites[0]?.best ?? [];
  const text = tryRead(() => readFileSync(join(folder, SCENARIO_FILE), "utf8"));
  if (text === undefined) return undefined;
  const set = [...(study.set ?? []), ...(animation?.set ?? chosenRunOverrides(chosen))];
  const inSweep = (cellSet: readonly string[]) => [...cellSet, ...sharedWarmup(study, text, file, cellSet)];
  const arms = animation?.arms ?? chosen.map(({ arm }) => arm);
  const best = sites.flatMap((site) => site.best);
  const cells = listCells(sites);
  const vectors = tryRead(() => readFileSync(join(folder, VECTORS_FILE), "utf8"));
  const stored = copies ?? (vectors === undefined ? undefined : await loadCopies(folder));
  const written: PageSettings = {
    text,
    request: { file, set: inSweep(set), seed: study.seeds[0] },
    overridesOf(shown) {
      const others = sites.find(({ best, arms }) =>
        [...best.map(({ arm }) => arm), ...arms].includes(shown[0].arm),
      )!.best;
      const isShown = ({ arm }: Row) => shown.some((row) => row.arm.protocol === arm.protocol);
      return inSweep([
        ...(study.set ?? []),
        ...chosenRunOverrides([...shown, ...others.filter((row) => !isShown(row))]),
      ]);
    },
  };
  // What another version left out may have another meaning today, or be asked for.
  const { overridesOf, ...scenario } =
    study.version === VERSION || arms.length === 0
      ? written
      : await asStored(folder, study, written, arms, [...best, ...cells.flat()]);
  const sceneSettings = (rows: readonly Row[]) => {
    const shown = rows.map(({ arm }) => arm);
    return { set: overridesOf(rows), ...nameCell(study, shown) };
  };
  return {
    ...scenario,
    vectors,
    textOf(log) {
      if (logsOf !== undefined) return readSmallLog(log);
      const absolute = stored && locateCopy(folder, stored, log.absolute);
      const content = absolute && readSmallLog({ ...log, absolute });
      // The reference to a model holds none of the user's data.
      return copies || parseModelReference(content ?? "") ? content : undefined;
    },
    protocols: animation?.animated ?? pickAnimatedProtocols(chosen),
    sweep: { seeds: study.seeds.length, ...nameCell(study, arms) },
    runs: await loadCurrentRuns(folder, study, arms, study.seeds.slice(0, WHAT_IF_SEEDS_MAX)),
    scenes: best.flatMap((summary) => findMissedAlarmScene(summary, best, study.seeds, sceneSettings) ?? []),
    cells: cells.map((rows) => ({ arm: rows[0].arm.id, seed: study.seeds[0], protocols: [], ...sceneSettings(rows) })),
  };
}

/** The rows of each of the first cells; none unless there is a choice. */
function listCells(sites: StudyView["sites"]): readonly (readonly Row[])[] {
  const rows = sites.flatMap(({ arms }) => arms.flatMap((arm) => (arm.cell === undefined ? [] : { arm })));
  const cells = [...Map.groupBy(rows, ({ arm }) => arm.cell!)].sort(([a], [b]) => a - b);
  return cells.length < 2 ? [] : cells.slice(0, CELLS_MAX).map(([, own]) => own);
}

/** The swept values of some arms, in the words of the page's tables; nothing if they have none. */
function nameCell(study: Study, arms: readonly Arm[]): { readonly cell?: string } {
  const values = arms.flatMap((arm) => Object.entries({ ...arm.circumstances, ...ownSettings(arm) }));
  return values.length === 0 ? {} : { cell: new SettingNames(study).list(Object.fromEntries(values)) };
}

/** The override for a cell that would derive another warm-up on its own than the one that all cells of its sweep took. */
function sharedWarmup({ derived = [] }: Study, text: string, file: string, set: readonly string[]): readonly string[] {
  const isWarmup = ({ path }: { readonly path: string }): boolean => path === "warmup";
  const values = derived.find(isWarmup)?.values ?? [];
  const loader = new ScenarioLoader(text, { file, set });
  // Loading would run the user's code.
  if (values.length !== 1 || usesCustomCode(loader.raw())) return [];
  const loaded = loader.load();
  return loaded.ok && loaded.scenario.derived.find(isWarmup)?.value !== values[0] ? [`warmup=${values[0]}`] : [];
}

interface PageSettings extends Pick<ReportScenario, "text" | "request"> {
  /** Turns that text into the scenario of some rows. */
  readonly overridesOf: (rows: readonly Row[]) => readonly string[];
}

/** The settings that change no run, and that the store therefore lacks. */
const PRESENTATION_KEYS = ["title", "description", "show", "verdict"];

/**
 * Replaces a written scenario by the stored settings of some arms.
 * @param rows those that may be animated instead
 */
async function asStored(
  folder: string,
  study: Study,
  { text, request }: PageSettings,
  arms: readonly Arm[],
  rows: readonly Row[],
): Promise<PageSettings> {
  const settingsOf = await loadStoredSettings(folder, study, [...arms, ...rows.map(({ arm }) => arm)]);
  const written = new ScenarioLoader(text, { file: request.file, set: study.set ?? [] }).raw();
  const presentation = Object.fromEntries(PRESENTATION_KEYS.map((key) => [key, written[key]]));
  const own = settingsOf(arms);
  const origin = { version: study.version, readDiagnostics: () => study.diagnostics };
  return {
    text: upgradeScenario(stringify({ ...presentation, ...own }), origin),
    request: { ...request, set: [] },
    overridesOf(shown) {
      const other = settingsOf([...shown.map(({ arm }) => arm), ...arms]);
      const assign = (settings: FreeSettings, key: string) => `${key}=${JSON.stringify(settings[key] ?? null)}`;
      const changed = Object.keys({ ...own, ...other }).filter((key) => assign(own, key) !== assign(other, key));
      return [...changed.map((key) => assign(other, key)), ...upgradeOverrides(other, origin)];
    },
  };
}

function readSmallLog({
  absolute,
  path,
  isRecordings,
}: Pick<FileReference, "absolute" | "path" | "isRecordings">): string | undefined {
  // Pages read neither lists of recordings nor other sets.
  if (isRecordings && typeof path.at(-1) === "number") return undefined;
  const read = readInputFile(absolute, isRecordings && "recordings");
  return "text" in read && !read.isSet && typeof read.text === "string" && read.text.length <= LOG_BYTES_MAX
    ? read.text
    : undefined;
}
