/** Runs what-if comparisons on the engine one at a time, and keeps their results. */

import type { ComparisonUpdate, Engine, EngineResponse, RunSpec } from "../messages.ts";
import { applyResponse, type ComparisonProgress, INITIAL_PROGRESS } from "./comparison-progress.ts";
import { baselineSpec, countSeeds } from "./what-if-state.ts";

/** Both maps go by {@link cacheKey}. */
interface KeptResults {
  readonly progress: Map<string, ComparisonProgress>;
  /** The page keeps a baseline's runs, since the next request may go to another worker. */
  readonly baselineRuns: Map<string, ComparisonUpdate["baselineRuns"]>;
}

/** These results survive closing and reopening the panel. */
const keptByEngine = new WeakMap<Engine, KeptResults>();

/** The runs that came with a page. Their keys hash their settings, so they can stand for no other scenario's. */
const storedByEngine = new WeakMap<Engine, ComparisonUpdate["baselineRuns"]>();

/** Lets an engine's comparisons use runs that were simulated earlier. */
export function offerStoredRuns(engine: Engine, runs: ComparisonUpdate["baselineRuns"]): void {
  storedByEngine.set(engine, runs);
}

/** Input files are too long for a cache key, so they are keyed by identity. */
const fileSetIds = new WeakMap<object, number>();
let lastFileSetId = 0;

function cacheKey(spec: RunSpec): string {
  const { scenario, set = [], moved = 0, seed, files } = spec;
  if (files !== undefined && !fileSetIds.has(files)) fileSetIds.set(files, ++lastFileSetId);
  return JSON.stringify([scenario, set, moved, seed, countSeeds(spec), files && fileSetIds.get(files)]);
}

export class ComparisonScheduler {
  readonly #engine: Engine;
  readonly #onProgress: () => void;
  readonly #kept: KeptResults;
  #wanted: RunSpec | undefined;
  #active: { readonly key: string; end: () => void } | undefined;

  constructor(engine: Engine, onProgress: () => void) {
    this.#engine = engine;
    this.#onProgress = onProgress;
    this.#kept = keptByEngine.get(engine) ?? { progress: new Map(), baselineRuns: new Map() };
    keptByEngine.set(engine, this.#kept);
  }

  progressFor(spec: RunSpec): ComparisonProgress {
    return this.#kept.progress.get(cacheKey(spec)) ?? INITIAL_PROGRESS;
  }

  /** Compares a scenario with its baseline, in place of the running comparison. Without a scenario, it only ends that one. */
  schedule(spec?: RunSpec): void {
    this.#wanted = spec;
    this.#next();
  }

  #next(): void {
    const next = this.#wanted && !this.progressFor(this.#wanted).isOver ? this.#wanted : undefined;
    const key = next && cacheKey(next);
    if (this.#active !== undefined) {
      // Wait for it to end, so that its warm worker runs the next one.
      if (this.#active.key !== key) this.#active.end();
    } else if (next !== undefined) this.#start(next, key!);
  }

  #start(spec: RunSpec, key: string): void {
    let isEnded = false;
    const active = { key, end: () => {} };
    this.#active = active;
    const baseline = baselineSpec(spec);
    const baselineKey = cacheKey(baseline);
    const request = {
      kind: "judge",
      asked: spec,
      worlds: countSeeds(spec),
      baseline: spec.moved ? baseline : undefined,
      baselineRuns: this.#kept.baselineRuns.get(baselineKey) ?? storedByEngine.get(this.#engine),
    } as const;
    const end = this.#engine.ask(request, (answer) => {
      const isLast = answer.kind === "done" || answer.kind === "refused";
      if (answer.kind === "judged") this.#kept.baselineRuns.set(baselineKey, answer.baselineRuns);
      if (!isEnded) this.#kept.progress.set(key, applyResponse(this.progressFor(spec), shareFiles(answer, spec)));
      if (isLast) this.#active = undefined;
      if (!isEnded) this.#onProgress();
      if (isLast) this.#next();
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
  const scenes = answer.scenes.map(({ label, scene }) => ({
    label,
    scene: { ...scene, asked: { ...scene.asked, files } },
  }));
  return { ...answer, scenes };
}
