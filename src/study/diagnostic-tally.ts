/** Counts the runs of each arm that had each diagnostic, so that memory does not grow with the seeds. */

import { type Diagnostic, type DiagnosticCode, definitionOf } from "../../models/base/diagnostics/diagnostic.ts";

/** What `run --cell --seed` needs to repeat a run. */
interface RunAddress {
  /** The first cell that has the run's arm on this seed. */
  readonly cell: number;
  readonly seed: string;
}

/** A diagnostic of one arm. */
export interface Occurrence {
  /** The one with the longest warm-up, and then from the earliest seed, whatever the order of the results. */
  example: Diagnostic;
  seedIndex: number;
  /** The run of the example, unless it concerns the runs as a whole. */
  run?: RunAddress;
  /** `Infinity` if it concerns the runs as a whole. */
  runs: number;
  /** Whether the runs' texts differ. */
  isVaried: boolean;
}

/** These depend on which protocols run together. Only the first seed's jobs are the same with any number of workers. */
const COMPANY_CODES: readonly DiagnosticCode[] = [
  "mixed-networks",
  "unequal-roles",
  "rpl-unused",
  "probing-load",
  "bypassed-by-own-mac",
];

/**
 * A level may depend on the question through `unsound` or the reason `trickle`, so those must not be merged away, nor a `cause`.
 * The level of a prediction depends on all runs of its arm.
 */
const subjectOf = ({ code, level, path, values: { unsound = "", cause = "", reason } }: Diagnostic) =>
  `${code} ${definitionOf(code).predicts ?? level} ${path}${unsound}${cause}${reason === "trickle" ? reason : ""}`;

/** The warm-up that a diagnostic suggests, or 0. Of several, only the longest serves all their runs. */
export const warmupOf = ({ values }: Diagnostic): number => Number(values.suggestedWarmupS ?? 0);

export class DiagnosticTally {
  /** By the arm's key, then by what the diagnostic is about. */
  readonly #byArm = new Map<string, Map<string, Occurrence>>();
  /** The cell that repeats each arm's runs, by the arm's key. */
  readonly cells = new Map<string, number>();

  /** Adds the diagnostics of one run. */
  add(arm: string, seedIndex: number, run: RunAddress, diagnostics: readonly Diagnostic[]): void {
    const occurrences = this.of(arm);
    if (!this.cells.has(arm)) this.cells.set(arm, run.cell);
    const { company = [], counted = [] } = Object.groupBy(diagnostics, ({ code }) =>
      COMPANY_CODES.includes(code) ? "company" : "counted",
    );
    if (seedIndex === 0) for (const diagnostic of company) this.addForAllRuns(arm, diagnostic);
    for (const [subject, alike] of Map.groupBy(counted, subjectOf))
      for (const [place, example] of alike.entries()) {
        const key = `${subject} ${place}`;
        const known = occurrences.getOrInsert(key, { example, seedIndex, run, runs: 0, isVaried: false });
        known.runs++;
        known.isVaried ||= example.text !== known.example.text;
        const lead = warmupOf(example) - warmupOf(known.example) || known.seedIndex - seedIndex;
        if (lead > 0) Object.assign(known, { example, seedIndex, run });
      }
  }

  /** Adds a diagnostic that concerns an arm's runs as a whole. */
  addForAllRuns(arm: string, example: Diagnostic): void {
    this.of(arm).set(subjectOf(example), { example, seedIndex: 0, runs: Number.POSITIVE_INFINITY, isVaried: false });
  }

  /** An arm's diagnostics. Those of different arms have the same key if they can be merged. */
  of(arm: string): Map<string, Occurrence> {
    return this.#byArm.getOrInsert(arm, new Map());
  }
}
