/**
 * Compares protocols seed by seed until the conclusion is certain, like `sweep --until certain`. A preview from the start of the first run
 * comes first.
 */
import { ArmNames } from "../../../reports/protocols/arm-names.ts";
import { type Gauge, gaugeOf } from "../../../reports/protocols/gauge.ts";
import { amountOf } from "../../../reports/protocols/sentences.ts";
import type { Summary } from "../../../reports/protocols/summary.ts";
import { goneIn, missedWithin } from "../../../reports/protocols/words.ts";
import { sitesOf } from "../../../reports/study/sites.ts";
import { worstCaseWords } from "../../../reports/verdict/left-open.ts";
import { worded } from "../../../reports/verdict/worded.ts";
import { US_PER_S } from "../../../sim/base/units.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { buildWorld } from "../../experiment/build/world.ts";
import { lasting } from "../../experiment/explain/times.ts";
import { shareInterval } from "../../experiment/statistics/share.ts";
import type { Study } from "../../experiment/sweep/study.ts";
import { conclusionOf } from "../../features/compare/conclusion.ts";
import type { OpenedScenario } from "../../library/scenario-file.ts";
import { compareStudy } from "../../study/comparison.ts";
import { missesOf } from "../../verdict/misses.ts";
import { DAYS_A_YEAR } from "../../verdict/need.ts";
import { verdictOfStudy } from "../../verdict/verdict.ts";
import type { Asked, Judged, JudgedRow } from "../messages.ts";
import { inWords, requestOf } from "./asked.ts";
import type { Told } from "./port.ts";
import { type Simulated, sceneOf } from "./scenes.ts";
import { type Help, Worlds } from "./worlds.ts";

/** Progress, a result, a seed claimed by this worker, or `undefined` while waiting for helpers. */
export type Step =
  | { readonly kind: "progress"; readonly done: number }
  | ({ readonly kind: "judged" } & Judged)
  | { readonly kind: "takes"; readonly place: number }
  | undefined;

interface Known {
  readonly told: Map<number, Told>;
  look?: Step;
}

/** LRU cache of recent comparisons. */
const remembered = new Map<string, Known>();
/** Our choice: about as many steps as a user goes back. */
const QUESTIONS = 12;

function rememberedOf(asked: Asked, most: number): Known {
  const key = JSON.stringify([asked, most]);
  const known = remembered.get(key) ?? { told: new Map<number, Told>() };
  remembered.delete(key);
  remembered.set(key, known);
  if (remembered.size > QUESTIONS) remembered.delete(remembered.keys().next().value!);
  return known;
}

/**
 * Yields a result after each seed, in seed order regardless of worker timing.
 * @throws {ScenarioError}
 */
export function* judge(asked: Asked, most: number, help: Help): Generator<Step, void> {
  const worlds = new Worlds(asked, most);
  const { seeds } = worlds.plan;
  const known = rememberedOf(asked, most);
  help.recall(known.told);
  for (const place of known.told.keys()) yield { kind: "takes", place };
  if (!known.told.has(0)) {
    known.look ??= yield* firstLook(worlds);
    yield known.look;
  }
  const judging = new Judging(worlds, help, known.told);
  yield* judging.ready();
  while (!judging.isOver) {
    const place = help.nextOpen(seeds.length);
    if (place === undefined) yield undefined;
    else {
      yield { kind: "takes", place };
      const steps = worlds.simulate(place);
      let step = steps.next();
      for (; !step.done && !judging.isOver; step = steps.next()) {
        yield { kind: "progress", done: (help.told.size + step.value) / seeds.length };
        yield* judging.ready();
      }
      if (step.done) help.note(place, step.value);
    }
    yield* judging.ready();
  }
}

/** Total over all nodes. Our choice: about a second of computing. */
const LOOK_SAMPLES = 2000;

const NO_LOOK: Step = { kind: "progress", done: 0 };

/** @throws {Refusal} once if the world cannot be built, instead of one failure per protocol */
function worldOf(asked: Asked, opened: OpenedScenario): WorldSpec {
  try {
    return buildWorld(opened.scenario, opened.text).world;
  } catch (error) {
    throw inWords(error, { opened, request: requestOf(asked) });
  }
}

/**
 * Simulates the start of the first run. Skipped if the run is short or cannot be shortened, has faults (which the start may miss), or has a
 * warm-up (which is not measured).
 */
function* firstLook({ asked, plan }: Worlds): Generator<Step, Step> {
  const { durationUs, warmupUs, nodes, faults } = worldOf(asked, plan.opened);
  if (faults !== undefined || warmupUs !== undefined) return NO_LOOK;
  const samples = nodes.reduce((sum, { sensor }) => sum + (sensor?.count ?? 0), 0);
  if (samples < 2 * LOOK_SAMPLES) return NO_LOOK;
  const lookS = Math.ceil((durationUs / 1e6) * (LOOK_SAMPLES / samples));
  const shorter = { ...asked, set: [...(asked.set ?? []), `duration=${lookS}s`] };
  const look = new Worlds(shorter, 1);
  const steps = look.simulate(0);
  let step = steps.next();
  for (; !step.done; step = steps.next()) yield { kind: "progress", done: 0 };
  for (const answer of step.value) look.results.keep(answer);
  const { seeds } = look.plan;
  const study = look.results.study(seeds);
  if (study.failures.length > 0) return NO_LOOK;
  const judged = judgedOf(study, false, { asked: shorter, seeds });
  const headline = `First look: ${judged.headline}`;
  return { kind: "judged", ...judged, worlds: 0, isSettled: false, headline, sentences: [], digests: {} };
}

class Judging {
  isOver = false;
  readonly #worlds: Worlds;
  readonly #help: Help;
  readonly #known: Map<number, Told>;
  #complete = 0;

  /** @param known cache that receives completed seeds */
  constructor(worlds: Worlds, help: Help, known: Map<number, Told>) {
    this.#worlds = worlds;
    this.#help = help;
    this.#known = known;
  }

  /** Yields a result for each newly completed seed, until the conclusion is certain. */
  *ready(): Generator<Step, void> {
    const { results, plan } = this.#worlds;
    for (let told = this.#next(); told !== undefined; told = this.#next()) {
      for (const answer of told) results.keep(answer);
      this.#known.set(this.#complete, told);
      const seeds = plan.seeds.slice(0, ++this.#complete);
      const study = results.study(seeds);
      this.isOver = seeds.length === plan.seeds.length || verdictOfStudy(study, { isSpent: false }).isSettled;
      const simulated = { asked: this.#worlds.asked, seeds };
      yield { kind: "judged", ...judgedOf(study, this.isOver, simulated), digests: results.digests(plan.seeds[0]!) };
    }
  }

  #next(): Told | undefined {
    return this.isOver ? undefined : this.#help.told.get(this.#complete);
  }
}

/** @param isSpent no more seeds will follow */
function judgedOf(study: Study, isSpent: boolean, simulated: Simulated): Omit<Judged, "digests"> {
  const verdict = verdictOfStudy(study, { isSpent });
  const gauge = gaugeOf(study);
  const best = sitesOf(study, verdict, gauge)[0]?.best ?? [];
  // The page stops as soon as the result is certain, so only anytime-valid intervals hold.
  const comparison = compareStudy({ ...study, isUntilCertain: true });
  const conclusion = conclusionOf({ study, comparison, names: new ArmNames(study) });
  const { circumstances, confidence } = worded(study, verdict);
  return {
    worlds: study.seeds.length,
    durationS: study.durationS - (study.warmupS ?? 0),
    lasts: lasting(study.durationS * US_PER_S),
    isSettled: verdict.isSettled,
    headline: [...conclusion, ...(study.hasExampleAlarms === true ? ["The alarm limits are examples."] : [])].join(" "),
    sentences: [
      ...circumstances.flatMap(({ headline, remarks }) => [headline, ...remarks]),
      ...[worstCaseWords(best, study.leavesOpen) ?? []].flat().map((range) => `Lifetimes in the table are ${range}.`),
      ...confidence,
    ],
    compared: gauge.name,
    metric: gauge.kind,
    rows: best.map((one) => ({ ...rowOf(one, gauge), scene: sceneOf(one, best, simulated) })),
  };
}

function rowOf(one: Summary, gauge: Gauge): Omit<JudgedRow, "scene"> {
  const { arm, label, cost, missed, worstYears } = one;
  const typicalDays = gauge.kind === "life" && cost !== undefined ? cost.median * DAYS_A_YEAR : null;
  return {
    protocol: arm.protocol,
    label,
    missed: missedWithin(missed),
    alarms: missed ? { missed: missed.missed && goneIn(missed).gone, of: missed.alarms, share: missed.share } : null,
    amount: cost === undefined ? "not known" : amountOf(one, gauge),
    leastDays: typicalDays === null ? null : Math.min(typicalDays, (worstYears ?? Infinity) * DAYS_A_YEAR),
    missedRange: rangeOf(missed),
    missedIn: arm.worlds.map((world) => (world && missesOf(world)?.missed) ?? null),
    energyJ: arm.worlds.reduce((sum, world) => sum + (world?.energyJ ?? 0), 0),
    unheard: Math.max(0, ...arm.worlds.map((world) => world?.unheardAfterFaults ?? 0)),
    firstBatteryDays: typicalDays,
  };
}

/** With a single seed, alarms are treated as independent. */
function rangeOf(missed: Summary["missed"]): JudgedRow["missedRange"] {
  if (missed === undefined) return null;
  const { interval, share, alarms } = missed;
  const range = interval ?? shareInterval([{ hits: share * alarms, of: alarms }]);
  return range === undefined ? null : [range.low, range.high];
}
