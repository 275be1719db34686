/** In-memory counterpart of a sweep's result store, for pages. */

import { buildStudyHeader, pickRunMetadata } from "../../features/sweep/study-header.ts";
import type { StudyPlan, StudyRequest } from "../../features/sweep/study-plan.ts";
import type { RunMetadata, SweepAnswer, SweepJob } from "../../features/sweep/worker-messages.ts";
import type { AlarmFate } from "../../run/result.ts";
import {
  createMeasuresReader,
  createParameterSplitter,
  type PlacedArm,
  parametersByArm,
} from "../../study/store/arms.ts";
import { visitNumbers } from "../../study/store/flat-metrics.ts";
import { type ArmRow, groupIntoJobs } from "../../study/store/missing-jobs.ts";
import type { Arm, Study } from "../../study/study.ts";
import { withStudyWarnings } from "../../study/warnings.ts";

/** As in a sweep on disk. */
const MAX_ARMS_PER_JOB = 16;
/** These results are not persisted, so they need no code hash. */
const NO_CODE_HASH = "";

interface KeyedArm extends ArmRow {
  readonly key: string;
}

/** The result of one arm and seed. */
interface RunRecord {
  readonly digest: string;
  /** By column. */
  readonly numbers: readonly number[];
  readonly readsTruth: boolean;
  readonly alarms: readonly AlarmFate[] | undefined;
}

export class MemoryResultStore {
  readonly #plan: StudyPlan;
  readonly #request: StudyRequest;
  readonly #arms = new Map<string, KeyedArm>();
  readonly #worlds = new Map<string, { readonly id: number; readonly settings: string }>();
  readonly #placed: PlacedArm[] = [];
  /** The arms of the first cell, with their protocol names. */
  readonly #own: { readonly protocol: string; readonly arm: number }[] = [];
  readonly #columns = new Map<string, number>();
  /** By arm and seed. */
  readonly #results = new Map<string, RunRecord>();
  readonly #failures: string[] = [];
  /** From the first run that reported any. */
  #facts: RunMetadata | undefined;

  constructor(plan: StudyPlan, request: StudyRequest) {
    this.#plan = plan;
    this.#request = request;
    for (const { index, parameters, world, arms } of plan.cells()) {
      const { id: worldId } = this.#worldOf(world.key, world.settings);
      for (const { key, protocol, kind, entry } of arms) {
        const existing = this.#arms.get(key);
        const id = existing?.id ?? this.#arms.size;
        if (existing === undefined) {
          this.#arms.set(key, { key, id, protocol, kind, entry: JSON.stringify(entry), world: worldId, own: 1 });
        }
        this.#placed.push({ arm: id, protocol, parameters: () => parameters });
        if (index === 0) this.#own.push({ protocol, arm: id });
      }
    }
  }

  #worldOf(key: string, settings: object) {
    const world = this.#worlds.get(key) ?? { id: this.#worlds.size, settings: JSON.stringify(settings) };
    this.#worlds.set(key, world);
    return world;
  }

  /** Returns all jobs for a seed. */
  jobs(seed: string): readonly SweepJob[] {
    const { directory, hashes } = this.#plan.files;
    const worlds = [...this.#worlds.values()];
    const rows = [...this.#arms.values()].sort((a, b) => a.world - b.world || a.id - b.id);
    return groupIntoJobs(rows, MAX_ARMS_PER_JOB).map((arms) => {
      const { world } = arms[0]!;
      return { seed, worldPlace: world, world: worlds[world]!.settings, arms, code: NO_CODE_HASH, directory, hashes };
    });
  }

  add(answer: SweepAnswer): void {
    if (answer.kind !== "finished") return;
    this.#facts ??= answer.about;
    for (const one of answer.finished) {
      if ("failure" in one) {
        const { protocol } = [...this.#arms.values()][one.arm]!;
        this.#failures.push(`${protocol}, seed ${one.seed}: ${one.failure}`);
        continue;
      }
      const { digest, metrics, readsTruth, alarms } = one;
      this.#results.set(`${one.arm} ${one.seed}`, { digest, numbers: this.#numbersOf(metrics), readsTruth, alarms });
    }
  }

  #numbersOf(metrics: object): readonly number[] {
    const numbers: number[] = [];
    visitNumbers(metrics, (path, value) => {
      const column = this.#columns.get(path) ?? this.#columns.size;
      this.#columns.set(path, column);
      numbers[column] = value;
    });
    return numbers;
  }

  /** Returns the first cell's digests for a seed, by protocol. */
  digests(seed: string): { readonly [protocol: string]: string } {
    return Object.fromEntries(
      this.#own.flatMap(({ protocol, arm }) => {
        const result = this.#results.get(`${arm} ${seed}`);
        return result === undefined ? [] : [[protocol, result.digest]];
      }),
    );
  }

  /** Builds the study over these seeds. */
  study(seeds: readonly string[]): Study {
    const facts = pickRunMetadata(this.#facts ?? {});
    const { flip, ...header } = buildStudyHeader(this.#plan, seeds, {
      facts,
      code: NO_CODE_HASH,
      request: this.#request,
    });
    const parameters = parametersByArm(this.#placed);
    const parted = createParameterSplitter(header);
    const measuresOf = createMeasuresReader([...this.#columns.keys()]);
    const arms = Array.from(this.#arms.values(), ({ id, key, protocol, kind }): Arm => {
      const results = seeds.map((seed) => this.#results.get(`${id} ${seed}`));
      const hasFates = results.some((one) => one?.alarms !== undefined);
      return {
        id: key,
        protocol,
        kind,
        readsTruth: results.some((one) => one?.readsTruth === true),
        ...parted(parameters.get(id)),
        worlds: results.map((one) => one && measuresOf(one.numbers)),
        ...(hasFates && { fates: results.map((one) => one?.alarms) }),
      };
    });
    return withStudyWarnings({ ...header, arms, failures: this.#failures });
  }
}
