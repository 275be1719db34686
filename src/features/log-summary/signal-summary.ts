/** Summarises a sensor's windows for `validate` and `run`, so that a misread file or a poor split shows at once. */

import { count, formatCountOf } from "../../../models/base/number-format.ts";
import { sumBy } from "../../../models/base/sums.ts";
import { baseName, shortList } from "../../../models/data/table/name-text.ts";
import type { TimeReading } from "../../../models/data/table/time-format.ts";
import { printable } from "../../../reports/terminal-text.ts";
import type { FileTexts } from "../../run/site/file-texts.ts";
import { buildSensor } from "../../run/site/sensor.ts";
import type { Scenario } from "../../scenario/resolved.ts";

export interface SignalSummary {
  /** `null` for synthetic data. */
  readonly file: string | null;
  readonly channels: readonly string[];
  readonly samplesPerWindow: number;
  readonly windows: number;
  readonly groups: number;
  readonly heldOutGroups: readonly string[];
  readonly heldOutWindows: number;
  /** Each state's number of windows, over all groups. */
  readonly states: readonly { readonly name: string; readonly windows: number }[];
  readonly unlabelledWindows: number;
  /** Empty if only the rate gives the times. */
  readonly timeColumns: readonly TimeReading[];
}

/** `undefined` unless the sensor samples windows of a signal. */
export function summariseSignalSensor({ settings: { sensor } }: Scenario, text: FileTexts): SignalSummary | undefined {
  if (!["windows", "bearing"].includes(sensor.kind)) return undefined;
  const { file } = sensor as { readonly file?: string };
  const { signal, signalLabels, timeColumns = [] } = buildSensor(sensor, text);
  const { channels, length, count: windows, recordings, states } = signal!;
  const counts = new Float64Array(states.length + 1);
  for (let window = 0; window < windows; window++) counts[signalLabels!.stateOf(window) + 1]++;
  const heldOut = recordings.filter(({ isHeldOut }) => isHeldOut);
  return {
    file: file === undefined ? null : baseName(file),
    channels,
    samplesPerWindow: length,
    windows,
    groups: new Set(recordings.map(({ group }) => group)).size,
    heldOutGroups: [...new Set(heldOut.map(({ group }) => group))],
    heldOutWindows: sumBy(heldOut, (recording) => recording.count),
    states: states.map((name, state) => ({ name, windows: counts[state + 1] })),
    unlabelledWindows: counts[0],
    timeColumns,
  };
}

/** The summary in one line. */
export function formatSignalSummary(summary: SignalSummary): string {
  const { file, channels, samplesPerWindow, windows, groups, heldOutGroups, heldOutWindows, unlabelledWindows } =
    summary;
  const states = shortList(summary.states.map((state) => `${state.name} ${count(state.windows)}`));
  const shape = `${formatCountOf(samplesPerWindow, "sample")} × ${formatCountOf(channels.length, "channel")}`;
  const unlabelled = unlabelledWindows === 0 ? "" : `; ${count(unlabelledWindows)} unlabelled`;
  return printable(
    `${file ?? "Synthetic data"}: ${count(windows)} windows of ${shape} (${states}${unlabelled}). Nodes replay ${count(heldOutWindows)} of them, from ${count(heldOutGroups.length)} of the ${count(groups)} groups.`,
  );
}
