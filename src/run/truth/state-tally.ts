/** Tallies estimated against true states, and by group. Training adds windows, and a run adds time. */
import type { SignalWindows } from "../../../models/base/signal-windows.ts";
import { sumOf } from "../../../models/base/sums.ts";
import { bisectFirst } from "../statistics/bisect.ts";
import { groupInterval } from "../statistics/group-interval.ts";

/** The name of a part of the metric `confusion`. @param estimate "" for none */
export const confusionKey = (state: string, estimate: string): string => `${state}→${estimate}`;

/** The group of the recording that holds a window. */
export function groupOfWindow({ recordings }: SignalWindows, window: number): string {
  return recordings[bisectFirst(-1, recordings.length, (at) => recordings[at].first > window) - 1].group;
}

export class StateTally {
  /** By true state, then by estimate; the last column is for no estimate. */
  readonly matrix: readonly number[][];
  /** The group that {@link add} counts for. */
  group = "";
  readonly #states: readonly string[];
  readonly #groups = new Map<string, { hits: number; of: number }>();

  constructor(states: readonly string[]) {
    this.#states = states;
    this.matrix = states.map(() => Array(states.length + 1).fill(0));
  }

  /** Adds a case, by indices into the states. Any other estimate counts as none. */
  add(state: number, estimate: number, weight: number): void {
    if (weight === 0) return;
    this.matrix[state][estimate in this.#states ? estimate : this.#states.length] += weight;
    if (!this.#groups.has(this.group)) this.#groups.set(this.group, { hits: 0, of: 0 });
    const group = this.#groups.get(this.group)!;
    group.of += weight;
    if (estimate === state) group.hits += weight;
  }

  /** The scores, without the states and pairs that never occurred; `undefined` without cases. */
  scores() {
    const interval = groupInterval([...this.#groups.values()]);
    if (interval === undefined) return undefined;
    const totals = this.matrix.map(sumOf);
    const total = sumOf(totals);
    const recalls = this.#states.flatMap((name, at) =>
      totals[at] === 0 ? [] : [[name, this.matrix[at][at] / totals[at]] as const],
    );
    const pairs = this.#states.flatMap((name, at) =>
      this.matrix[at].flatMap((weight, estimate) =>
        weight === 0 ? [] : [[confusionKey(name, this.#states[estimate] ?? ""), weight / total] as const],
      ),
    );
    return {
      accuracy: sumOf(this.matrix.map((row, at) => row[at])) / total,
      interval,
      recall: Object.fromEntries(recalls),
      confusion: Object.fromEntries(pairs),
      commonestShare: Math.max(...totals) / total,
    };
  }
}

export type StateScores = ReturnType<StateTally["scores"]>;
