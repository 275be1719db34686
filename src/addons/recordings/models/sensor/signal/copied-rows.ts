/**
 * Finds rows that occur on both sides of the split, at any offset and in linear time: blocks of the training data are indexed by their hash,
 * and a rolling hash looks them up along the held-out data.
 */
import { type Diagnostic, diagnose } from "../../../../../../models/base/diagnostics/diagnostic.ts";
import { avalanche } from "../../../../../../models/base/random.ts";
import { sumBy } from "../../../../../../models/base/sums.ts";
import { shortList } from "../../../../../../models/data/table/name-text.ts";
import { locateRows, type SignalRows } from "../../recording/signal-rows.ts";
import { lastAtMost, sampleCount } from "../../recording/signal-stretches.ts";
import type { Part } from "./split.ts";

/**
 * Our choice, against matches by chance in coarse or quiet signals: a copy has two blocks of 16 runs and a quarter of a window, or is a whole
 * stretch. One of its blocks has ten different transitions, which flat and toggling signals lack.
 */
const BLOCK = 16;
const MIN_WINDOW_SHARE = 0.25;
const MIN_TRANSITIONS = 10;
const MAX_NAMED = 3;

/** One side's runs of equal rows. */
interface Runs {
  readonly parts: readonly Part[];
  /** Each part's first run, and the number of runs. */
  readonly bounds: readonly number[];
  /** Of each run's values and length. */
  readonly hashes: Int32Array;
  /** Indices into `order`. */
  readonly firstRows: Uint32Array;
}

interface Copy {
  readonly heldOut: { readonly group: string; readonly at: number };
  readonly training: Copy["heldOut"];
  readonly count: number;
}

/** Warns of held-out rows that repeat training rows. */
export function copyWarnings(
  rows: SignalRows,
  order: Uint32Array,
  parts: readonly Part[],
  length: number,
  fileName: string,
): Diagnostic[] {
  const side = (isHeldOut: boolean) =>
    hashRuns(
      rows,
      order,
      parts.filter((part) => part.isHeldOut === isHeldOut),
    );
  const replayed = side(true);
  const copies = findCopies(replayed, side(false), length).sort((a, b) => b.count - a.count);
  if (copies.length === 0) return [];
  const rowsOf = (all: readonly { readonly count: number }[]) => sumBy(all, ({ count }) => count);
  const pairs = [...new Set(copies.map(({ heldOut, training }) => `"${heldOut.group}" repeats "${training.group}"`))];
  const { heldOut, training } = copies[0];
  const text = `${rowsOf(copies)} of the ${rowsOf(replayed.parts)} held-out rows of ${fileName} are also trained on, which inflates the accuracy: ${shortList(pairs, MAX_NAMED)}. The longest copy begins on ${locateRows(rows, [order[heldOut.at]])} and ${locateRows(rows, [order[training.at]])}. Remove the copies, or put such groups on one side with sensor.heldOut.`;
  const groupsOf = (key: "heldOut" | "training") => [...new Set(copies.map((copy) => copy[key].group))];
  const values = { file: fileName, rows: rowsOf(copies), heldOut: groupsOf("heldOut"), training: groupsOf("training") };
  return [diagnose("copied-recordings", text, { path: "sensor.heldOut", values })];
}

function hashRuns({ copyRow, width }: SignalRows, order: Uint32Array, parts: readonly Part[]): Runs {
  const hashes = new Int32Array(sumBy(parts, ({ count }) => count));
  const firstRows = new Uint32Array(hashes.length);
  const cells = new Float32Array(width);
  const words = new Int32Array(cells.buffer);
  const bounds = [0];
  let runs = 0;
  for (const { first, count } of parts) {
    for (let at = first, previous = 0; at < first + count; at++) {
      copyRow(order[at], cells, 0);
      let hash = 1;
      // Saving a file again may turn −0 into 0.
      for (let channel = 0; channel < width; channel++)
        hash = avalanche(hash ^ (cells[channel] === 0 ? 0 : words[channel]));
      if (at === first || hash !== previous) firstRows[runs++] = at;
      hashes[runs - 1] = avalanche((hashes[runs - 1] + hash) | 0);
      previous = hash;
    }
    bounds.push(runs);
  }
  return { parts, bounds, hashes, firstRows };
}

/** After a block's 16 steps, a run has been shifted out of the hash. */
function roll(hash: number, run: number): number {
  return ((hash << (32 / BLOCK)) + run) | 0;
}

/** The last run of each block, by the block's hash. */
function indexBlocks({ parts, bounds, hashes }: Runs): Map<number, number> {
  const index = new Map<number, number>();
  for (let part = 0; part < parts.length; part++)
    for (let end = bounds[part] + BLOCK; end <= bounds[part + 1]; end += BLOCK) {
      let hash = 0;
      for (let run = end - BLOCK; run < end; run++) hash = roll(hash, hashes[run]);
      index.set(hash, end - 1);
    }
  return index;
}

function isVaried(hashes: Int32Array, last: number): boolean {
  const transitions = new Set<number>();
  for (let run = last - BLOCK + 1; run < last; run++) transitions.add(roll(hashes[run], hashes[run + 1]));
  return transitions.size >= MIN_TRANSITIONS;
}

function findCopies(heldOut: Runs, training: Runs, length: number): Copy[] {
  const index = indexBlocks(training);
  const { hashes, bounds, firstRows } = heldOut;
  const copies: Copy[] = [];
  heldOut.parts.forEach((part, at) => {
    const end = bounds[at + 1];
    const minRows = (MIN_WINDOW_SHARE * length * part.count) / sampleCount(part);
    // Runs before `done` belong to an earlier match, and are not compared again.
    for (let run = bounds[at], done = run, hash = 0; run < end; run++) {
      hash = roll(hash, hashes[run]);
      const twin = run - done >= BLOCK - 1 ? index.get(hash) : undefined;
      if (twin === undefined || !isVaried(hashes, run)) continue;
      const source = lastAtMost(training.bounds, twin);
      const shift = twin - run;
      const low = training.bounds[source] - shift;
      const high = training.bounds[source + 1] - shift;
      const matches = (position: number) =>
        position >= low && position < high && hashes[position] === training.hashes[position + shift];
      let from = run + 1;
      let to = run + 1;
      while (from > done && matches(from - 1)) from--;
      if (to - from < BLOCK) continue;
      while (to < end && matches(to)) to++;
      done = to;
      const count = (to < end ? firstRows[to] : part.first + part.count) - firstRows[from];
      if (count === part.count || (to - from >= 2 * BLOCK && count >= minRows))
        copies.push({
          heldOut: { group: part.group, at: firstRows[from] },
          training: { group: training.parts[source].group, at: training.firstRows[from + shift] },
          count,
        });
    }
  });
  return copies;
}
