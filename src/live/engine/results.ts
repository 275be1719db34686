/** The plan and the results of a study in memory: a sweep's folder without the folder. */
import type { AlarmFate } from "../../experiment/alarm-fate.ts";
import { withIdleListeningWarning } from "../../experiment/metrics/idle-listening.ts";
import { measuresIn, type PlacedArm, parametersByArm, partedBy } from "../../experiment/sweep/arms.ts";
import { visitNumbers } from "../../experiment/sweep/flat-metrics.ts";
import { type ArmRow, inJobs } from "../../experiment/sweep/missing.ts";
import type { Arm, Study } from "../../experiment/sweep/study.ts";
import { factsOf, headerOf } from "../../library/sweep/header.ts";
import type { StudyPlan, StudyRequest } from "../../library/sweep/plan.ts";
import type { SweepAnswer, SweepJob, WorldFacts } from "../../library/sweep/port.ts";

/** Simulations that share a world at most, as in a sweep's folder. */
const ARMS_MAX = 16;
/** Results are kept by nobody, so the code that they are kept by has no name. */
const CODE = "";

interface KeptArm extends ArmRow {
  readonly key: string;
}

/** What came of an arm in one world. */
interface Result {
  readonly digest: string;
  /** By column. */
  readonly numbers: readonly number[];
  readonly readsTruth: boolean;
  readonly alarms: readonly AlarmFate[] | undefined;
}

export class Results {
  readonly #plan: StudyPlan;
  readonly #request: StudyRequest;
  readonly #arms = new Map<string, KeptArm>();
  readonly #worlds = new Map<string, { readonly id: number; readonly settings: string }>();
  readonly #placed: PlacedArm[] = [];
  /** The arms of the first combination by the names that the scenario has for them. */
  readonly #own: { readonly protocol: string; readonly arm: number }[] = [];
  readonly #columns = new Map<string, number>();
  /** By arm and seed. */
  readonly #results = new Map<string, Result>();
  readonly #failures: string[] = [];
  /** Of the first world that has told any. */
  #facts: WorldFacts | undefined;

  constructor(plan: StudyPlan, request: StudyRequest) {
    this.#plan = plan;
    this.#request = request;
    for (const { index, parameters, world, arms } of plan.cells()) {
      const { id: worldId } = this.#worldOf(world.key, world.settings);
      for (const { key, protocol, kind, entry } of arms) {
        const kept = this.#arms.get(key);
        const id = kept?.id ?? this.#arms.size;
        if (kept === undefined) {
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

  /** All simulations with a seed. */
  jobs(seed: string): readonly SweepJob[] {
    const { directory, hashes } = this.#plan.files;
    const worlds = [...this.#worlds.values()];
    const rows = [...this.#arms.values()].sort((a, b) => a.world - b.world || a.id - b.id);
    return inJobs(rows, ARMS_MAX).map((arms) => {
      const { world } = arms[0]!;
      return { seed, worldPlace: world, world: worlds[world]!.settings, arms, code: CODE, directory, hashes };
    });
  }

  keep(answer: SweepAnswer): void {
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

  /** The digests of a seed's first combination, by the names of its protocols. */
  digests(seed: string): { readonly [protocol: string]: string } {
    return Object.fromEntries(
      this.#own.flatMap(({ protocol, arm }) => {
        const result = this.#results.get(`${arm} ${seed}`);
        return result === undefined ? [] : [[protocol, result.digest]];
      }),
    );
  }

  /** Everything over these seeds, as a sweep would read it from its folder. */
  study(seeds: readonly string[]): Study {
    const facts = factsOf(this.#facts ?? {});
    const { flip, ...header } = headerOf(this.#plan, seeds, { facts, code: CODE, request: this.#request });
    const parameters = parametersByArm(this.#placed);
    const parted = partedBy(header);
    const measuresOf = measuresIn([...this.#columns.keys()]);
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
    return withIdleListeningWarning({ ...header, arms, failures: this.#failures });
  }
}
