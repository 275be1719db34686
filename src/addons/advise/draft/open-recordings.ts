/** Opens labelled recordings as a drafted study will, so that `init` and `inspect` report what it will read. */
import { basename, join, resolve } from "node:path";
import type { Diagnostic } from "../../../../models/base/diagnostics/diagnostic.ts";
import { count, duration, formatCountOf } from "../../../../models/base/number-format.ts";
import { sumBy } from "../../../../models/base/sums.ts";
import { shortList } from "../../../../models/data/table/name-text.ts";
import type { Sensor } from "../../../../models/sensor/sensor.ts";
import { openLog } from "../../../platform/node/open-log.ts";
import { openScenarioText } from "../../../platform/node/scenario-file.ts";
import { SetupError } from "../../../run/base/setup-error.ts";
import { InputError, inputErrorLines } from "../../../run/input-error.ts";
import { buildSensor } from "../../../run/site/sensor.ts";
import {
  describeRecordings,
  detectAnyLog,
  OpenQuestionsError,
  type RecordingHints,
  type RecordingsDescription,
} from "../../importers/api.ts";
import { scenarioPath } from "./draft-scenario.ts";
import { suggestWindow, type WindowSettings } from "./signal-settings.ts";
import { renderSignalSensor } from "./signal-template.ts";

/** The windows of a state or a group on each side of the split. */
export interface WindowCount {
  readonly name: string;
  readonly training: number;
  readonly heldOut: number;
}

export interface OpenedRecordings extends RecordingsDescription {
  readonly name: string;
  readonly window: WindowSettings;
  readonly states: readonly WindowCount[];
  readonly groups: readonly WindowCount[];
  readonly diagnostics: readonly Diagnostic[];
  /** The `sensor` section that reads them. */
  readonly yaml: string;
}

/**
 * Reads and cuts the recordings; `undefined` for a log of single readings.
 * @param folder the one that will hold the scenario
 * @throws {SettingError | InputError} if they are unreadable or ambiguous
 */
export function openRecordings(
  sources: readonly string[],
  hints: RecordingHints,
  folder: string,
): OpenedRecordings | undefined {
  const described = describeRecordings(sources, hints);
  if (described === undefined) return undefined;
  const toPath = (file: string) => scenarioPath(folder, file) || ".";
  const { labels } = described.sensor;
  const window = suggestWindow(described);
  const yaml = renderSignalSensor(
    sources.map(toPath),
    { ...described.sensor, labels: labels && toPath(labels) },
    window,
  );
  let sensor: Sensor;
  try {
    sensor = openSensor(yaml, folder);
  } catch (error) {
    // A log that merely has a column of states stays a log.
    const isGuess = sources.length === 1 && Object.values(hints).every((hint) => hint === undefined);
    if (isGuess && error instanceof InputError && isLog(sources[0])) return undefined;
    throw error;
  }
  const name = `${basename(resolve(sources[0]))}${sources.length > 1 ? ` and ${sources.length - 1} more` : ""}`;
  const notes = [...described.notes];
  if (window.isShortened) {
    const shortest = described.recordings.reduce((best, recording) =>
      recording.durationS < best.durationS ? recording : best,
    );
    notes.push(
      `Short recordings limit the window to ${count(window.samples)} samples; the shortest is ${shortest.name} (${duration(shortest.durationS)}).`,
    );
  }
  return { ...described, notes, name, window, ...countWindows(sensor), diagnostics: sensor.diagnostics, yaml };
}

/** Whether a source can be read as a log, if need be after some questions. */
function isLog(source: string): boolean {
  try {
    detectAnyLog(openLog(source), basename(source), {});
    return true;
  } catch (error) {
    if (inputErrorLines(error) === undefined) throw error;
    return error instanceof OpenQuestionsError;
  }
}

function openSensor(yaml: string, folder: string): Sensor {
  const request = { file: join(folder, "scenario.yaml"), set: [], seed: undefined };
  const opened = openScenarioText(
    `title: draft\nnodes: { count: 1 }\ntopology: { kind: line }\nprotocols: { send-all: }\n${yaml}`,
    request,
  );
  // The user has no scenario yet, so a line number in it would mislead.
  const refusal = ({ found, expected, hint }: { found: string; expected: string; hint?: string | undefined }) =>
    new InputError(`Found ${found}; expected ${expected}.`, ...(hint === undefined ? [] : [hint]));
  if (!opened.ok) throw refusal(opened.problems[0]);
  try {
    const sensor = buildSensor(opened.scenario.settings.sensor, opened.text);
    return { ...sensor, diagnostics: [...(opened.text.encodingWarnings ?? []), ...sensor.diagnostics] };
  } catch (error) {
    throw error instanceof SetupError ? refusal(error) : error;
  }
}

function countWindows({ signal, signalLabels }: Sensor): Pick<OpenedRecordings, "states" | "groups"> {
  const empty = (name: string) => ({ name, training: 0, heldOut: 0 });
  const states = signal!.states.map(empty);
  const groups = new Map(signal!.recordings.map(({ group }) => [group, empty(group)]));
  for (const { group, isHeldOut, first, count } of signal!.recordings) {
    const side = isHeldOut ? "heldOut" : "training";
    groups.get(group)![side] += count;
    for (let window = first; window < first + count; window++) {
      const state = signalLabels!.stateOf(window);
      if (state >= 0) states[state][side]++;
    }
  }
  return { states, groups: [...groups.values()] };
}

/** "fans: 12 recordings of 4 min in all, with 3 channels (x, y, z) at 50 Hz and 2 states (off, on)." */
export function summariseRecordings({ name, recordings, sensor, states }: OpenedRecordings): string {
  const totalS = sumBy(recordings, ({ durationS }) => durationS);
  const list = (names: readonly string[], noun: string) => `${formatCountOf(names.length, noun)} (${shortList(names)})`;
  const stateNames = states.map((state) => state.name);
  return `${name}: ${formatCountOf(recordings.length, "recording")} of ${duration(totalS)} in all, with ${list(sensor.channels, "channel")} at ${sensor.rateHz} Hz and ${list(stateNames, "state")}.`;
}

/** The number of windows on one side of the split. */
export function windowsOn(side: "training" | "heldOut", { groups }: OpenedRecordings): number {
  return sumBy(groups, (group) => group[side]);
}

/** "Windows of 2 s: 64 in 4 groups for training, and 32 in 2 groups held out (ann, dan)." */
export function summariseSplit(opened: OpenedRecordings): string {
  const [training, heldOut] = (["training", "heldOut"] as const).map((side) => {
    const groups = opened.groups.filter((group) => group[side] > 0);
    return `${count(windowsOn(side, opened))} in ${formatCountOf(groups.length, "group")}`;
  });
  const names = opened.groups.filter((group) => group.heldOut > 0).map(({ name }) => name);
  return `Windows of ${duration(opened.window.windowS)}: ${training} for training, and ${heldOut} held out (${shortList(names, 4)}).`;
}
