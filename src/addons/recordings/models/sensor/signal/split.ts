/** Splits stretches into training and held-out data: by group, or into blocks of time if there is only one. */
import { type Diagnostic, diagnose } from "../../../../../../models/base/diagnostics/diagnostic.ts";
import { SettingError } from "../../../../../../models/base/setting-error.ts";
import { selectHeldOut } from "../../../../../../models/sensor/signal/signal-sensor.ts";
import type { SignalRows } from "../../recording/signal-rows.ts";
import { rowOfSample, type Stretch, sampleCount } from "../../recording/signal-stretches.ts";

/** A stretch on one side of the split. */
export interface Part extends Stretch {
  readonly group: string;
  readonly isHeldOut: boolean;
}

/** Our choice: few blocks, since neighbours resemble each other, but three held-out ones if possible. */
const BLOCK_COUNTS = [9, 12, 15, 18, 24, 36, 48, 6, 3];
/** Our choice: each side should have at least this share of each state. */
const MIN_STATE_SHARE = 0.15;

/**
 * @param stretches each with at least a window of `length` samples
 * @throws SettingError if a side would be empty
 */
export function splitStretches(
  rows: SignalRows,
  order: Uint32Array,
  stretches: readonly Stretch[],
  length: number,
  requested: readonly (string | number)[] | undefined,
  fileName: string,
): { readonly parts: readonly Part[]; readonly splitWarnings: Diagnostic[] } {
  const grouped = stretches.map((stretch) => ({ ...stretch, group: rows.recordingNames[stretch.recording].group }));
  const isSingle = grouped.every(({ group }) => group === grouped[0].group);
  const pieces = isSingle ? cutBlocks(rows, order, stretches, length) : grouped;
  const groups = [...new Set(pieces.map(({ group }) => group))];
  if (groups.length < 2)
    throw new SettingError({
      path: "window",
      found: `fewer than two separate labelled windows in ${fileName}`,
      expected: "some to train on and some to replay",
      hint: "Shorten it, or record and label more.",
    });
  const heldOut = selectHeldOut(groups, requested);
  const parts = pieces.map((piece) => ({ ...piece, isHeldOut: heldOut.has(piece.group) }));
  if (!isSingle) return { parts, splitWarnings: [] };
  const text = `${fileName} is read as one group, so it was split into ${groups.length} blocks of time that share no sample. The accuracy does not cover other machines, people or days; for that, record several and name them under sensor.group.`;
  const values = { file: fileName, blocks: groups.length };
  return { parts, splitWarnings: [diagnose("split-in-time", text, { path: "sensor.group", values })] };
}

/** The blocks of a recording have equal numbers of labelled windows, laid end to end: they depend neither on `every` nor on `heldOut`. */
function cutBlocks({ states }: SignalRows, order: Uint32Array, stretches: readonly Stretch[], length: number) {
  const windowStates = stretches.map((stretch) =>
    Array.from(
      { length: Math.floor(sampleCount(stretch) / length) },
      (_, at) => states[order[rowOfSample(stretch, (at + 1) * length - 1)]],
    ),
  );
  const byRecording = Map.groupBy(windowStates, (_, at) => stretches[at].recording);
  const blocks = assignBlocks(Array.from(byRecording.values(), (own) => own.flat().filter((state) => state >= 0)));
  let seen = 0;
  let block = 0;
  return stretches.flatMap((stretch, index) => {
    const starts: { readonly first: number; readonly sample: number; readonly block: number }[] = [];
    windowStates[index].forEach((state, at) => {
      if (state >= 0) block = blocks[seen++];
      if (block !== starts.at(-1)?.block)
        starts.push({ first: rowOfSample(stretch, at * length), sample: at * length, block });
    });
    return starts
      .map(({ first, sample, block }, at) => {
        const end = starts[at + 1]?.first ?? stretch.first + stretch.count;
        const positions = stretch.positions?.subarray(first - stretch.first, end - stretch.first);
        const samples = (starts[at + 1]?.sample ?? sampleCount(stretch)) - sample;
        return {
          recording: stretch.recording,
          first,
          count: end - first,
          positions,
          samples,
          group: `block-${block + 1}`,
        };
      })
      .filter(({ count }) => count > 0);
  });
}

/** Each window's block, for the first count that best puts each state on both sides when every third block is held out. */
function assignBlocks(statesByRecording: readonly (readonly number[])[]): number[] {
  const states = statesByRecording.flat();
  const windowsByState = [...Map.groupBy(states.keys(), (at) => states[at]).values()];
  let best = { score: -1, blocks: [] as number[] };
  for (const count of BLOCK_COUNTS) {
    // Recordings with fewer windows than blocks take turns.
    let turn = 0;
    const blocks = statesByRecording.flatMap((own) =>
      own.map((_, at) => (own.length < count ? turn++ % count : Math.floor((at * count) / own.length))),
    );
    const score = windowsByState.reduce((sum, windows) => {
      const share = windows.filter((at) => blocks[at] % 3 === 0).length / windows.length;
      return sum + Math.min(1, Math.min(share, 1 - share) / MIN_STATE_SHARE);
    }, 0);
    if (score > best.score) best = { score, blocks };
    if (score === windowsByState.length) break;
  }
  return best.blocks;
}
