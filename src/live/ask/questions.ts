/** Runs comparisons on the engine one at a time, alternating between the changed scenario and the baseline, and caches their results. */
import type { EngineResponse, RunSpec, Engine } from "../messages.ts";
import { INITIAL_PROGRESS, type ComparisonProgress, applyResponse, latestUpdate } from "./course.ts";

/** As in `npm start`. */
const MAX_SEEDS = 20;

/** Seed counts at which the next comparison gets its turn. Our choice: doubling, since each switch discards work in progress. */
const TURN_BOUNDARIES = [0, 2, 4, 8, 16];

function turnsTaken(progress: ComparisonProgress): number {
  const worlds = latestUpdate(progress)?.worlds ?? -1;
  // Without a preview, there is nothing to compare until the other comparison catches up.
  const isAhead = worlds > 0 && !progress.answers.has(0);
  return TURN_BOUNDARIES.filter((turn) => turn <= worlds).length + (isAhead ? 1 : 0);
}

/** Survives closing and reopening the panel. */
const cacheByEngine = new WeakMap<Engine, Map<string, ComparisonProgress>>();

/** Input files are too long for a cache key, so they are keyed by identity. */
const fileSetIds = new WeakMap<object, number>();
let lastFileSetId = 0;

function cacheKey({ scenario, set = [], seed, files }: RunSpec): string {
  if (files !== undefined && !fileSetIds.has(files)) fileSetIds.set(files, ++lastFileSetId);
  return JSON.stringify([scenario, set, seed, files && fileSetIds.get(files)]);
}

export class ComparisonScheduler {
  readonly #engine: Engine;
  readonly #onCourse: () => void;
  readonly #courses: Map<string, ComparisonProgress>;
  /** Highest priority first. */
  #wanted: readonly RunSpec[] = [];
  #active: { readonly key: string; end: () => void } | undefined;

  constructor(engine: Engine, onProgress: () => void) {
    this.#engine = engine;
    this.#onCourse = onProgress;
    this.#courses = cacheByEngine.get(engine) ?? new Map();
    cacheByEngine.set(engine, this.#courses);
  }

  progressFor(spec: RunSpec): ComparisonProgress {
    return this.#courses.get(cacheKey(spec)) ?? INITIAL_PROGRESS;
  }

  /** Replaces the scheduled comparisons, highest priority first. They take turns, so that partial results can be compared. */
  schedule(...specs: readonly RunSpec[]): void {
    this.#wanted = specs;
    this.#next();
  }

  #next(): void {
    const open = this.#wanted.filter((spec) => !this.progressFor(spec).isOver);
    const stages = open.map((spec) => turnsTaken(this.progressFor(spec)));
    const next = open[stages.indexOf(Math.min(...stages))];
    const key = next && cacheKey(next);
    if (this.#active !== undefined) {
      // Wait for it to end, so that its warm worker runs the next one.
      if (this.#active.key !== key) this.#active.end();
    } else if (next !== undefined) this.#ask(next, key!);
  }

  #ask(spec: RunSpec, key: string): void {
    let isEnded = false;
    const active = { key, end: () => {} };
    this.#active = active;
    const end = this.#engine.ask({ kind: "judge", asked: spec, worlds: MAX_SEEDS }, (answer) => {
      const isLast = answer.kind === "done" || answer.kind === "refused";
      if (!isEnded) this.#courses.set(key, applyResponse(this.progressFor(spec), shareFiles(answer, spec)));
      if (isLast) this.#active = undefined;
      if (!isEnded) this.#onCourse();
      if (isLast || !isEnded) this.#next();
    });
    active.end = () => {
      if (isEnded) return;
      isEnded = true;
      end();
    };
  }
}

/** Replaces each scene's copy of the input files with one shared reference. */
function shareFiles(answer: EngineResponse, { files }: RunSpec): EngineResponse {
  if (answer.kind !== "judged" || files === undefined) return answer;
  const rows = answer.rows.map((row) =>
    row.scene === null ? row : { ...row, scene: { ...row.scene, asked: { ...row.scene.asked, files } } },
  );
  return { ...answer, rows };
}
