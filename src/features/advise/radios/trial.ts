/** Evaluates one radio on a log: finds its best protocol, then varies one assumption at a time. */

import { builtInCatalogues } from "../../../scenario/built-in-catalogues.ts";
import type { FreeSettings } from "../../../scenario/description.ts";
import { parseQuantity } from "../../../scenario/quantity.ts";
import type { RadioOption } from "../../../scenario/radio-options.ts";
import type { Parameters } from "../../../scenario/sweep/axis.ts";
import type { Arm } from "../../../study/study.ts";
import type { ArmSummary } from "../../../views/protocols/arm-summary.ts";
import { bestPerProtocol } from "../best-settings.ts";
import { boardName } from "../board-text.ts";
import type { Choice } from "../choice.ts";
import { planConfirmation } from "../evaluation.ts";
import type { Question } from "../question.ts";
import type { Recommendation } from "../recommendation.ts";
import { recommend } from "../recommendation.ts";
import { renderScenario } from "../scenario.ts";
import { searchSettings } from "../search.ts";
import type { StageRunner } from "../stages.ts";
import { safeThresholds } from "../thresholds.ts";
import type { Lifetime } from "./lifetime.ts";
import { armLifetime, compareLifetimes, NO_LIFETIME } from "./lifetime.ts";

// A change to one assumption of the comparison, for sensitivity analysis.

interface Variation {
  /** Whether it applies to all radios alike. */
  readonly isOfAll: boolean;
  /** The setting, with its assumed value and the alternative. */
  readonly axis: Choice;
  /** "on Heltec V3 boards". */
  readonly words: string;
  /** What the radio needs then, and did not before: ", if relays are mains-powered". */
  readonly proviso?: string;
}

/** Lists the variations: another board, twice the distance, and other device settings. */
function changesOf(way: RadioOption, { world, plant }: Question, fixed: Parameters): readonly Variation[] {
  const { board, placement } = world.nodes as FreeSettings;
  const other = Object.entries(builtInCatalogues.boards).find(
    ([name, { radios }]) => name !== board && way.radio in radios,
  );
  const spacing = String((placement as FreeSettings).spacing);
  const apart = parseQuantity("length", spacing);
  const twice = apart.ok ? `${2 * apart.value} m` : undefined;
  const listening = fixed[plant.radio.path]!;
  const next = plant.radio.values.indexOf(listening) + 1;
  return [
    ...(other === undefined
      ? []
      : [
          {
            isOfAll: false,
            axis: { path: "nodes.board", values: [String(board), other[0]] },
            words: `on ${boardName(other[0])} boards`,
          },
        ]),
    ...(next === 0 || next >= plant.radio.values.length
      ? []
      : [
          {
            isOfAll: false,
            axis: { path: plant.radio.path, values: [listening, plant.radio.values[next]!] },
            words: `if nodes ${plant.radio.words![next]}`,
          },
        ]),
    ...(way.others ?? []).map(({ path, usual, value, words }) => ({
      isOfAll: false,
      axis: { path, values: [usual, value] },
      words,
    })),
    ...(twice === undefined
      ? []
      : [
          {
            isOfAll: true,
            axis: { path: "nodes.placement.spacing", values: [spacing, twice] },
            words: `with nodes ${twice} apart`,
            ...(way.devices === undefined && plant.kind === "direct" && { proviso: ", if relays are mains-powered" }),
          },
        ]),
  ];
}

/** Exclusion conditions that allow only one variation at a time. */
function oneAtATime(changes: readonly Variation[]): readonly string[] {
  const differs = ({ axis: { path, values } }: Variation) => `${path} != ${values[0]}`;
  return changes.flatMap((a, i) => changes.slice(i + 1).map((b) => `${differs(a)} and ${differs(b)}`));
}

/** Sample budgets per search round (all nodes, settings and seeds) and per confirmation run; a comparison takes about 20 s. Our choices. */
const SAMPLES = { round: 20_000, world: 10_000 };
/** Seeds that confirm the best protocol, the same for all radios. Our choice. */
const SEEDS = 4;

/** Reduced search space for battery-powered relays, which are slow to simulate. Our choices. */
const RELAYING = { protocols: ["mqtt", "mqtt-deadband", "deadband", "resonance"], intervals: 3, worlds: 2 };

/** A radio that can carry the log's readings. */
export interface RadioCandidate {
  readonly way: RadioOption;
  readonly question: Question;
  readonly reachM: number;
}

export interface RadioTrial extends RadioCandidate {
  /** The best protocol according to the confirmation runs. */
  readonly told: Recommendation;
  readonly one: ArmSummary;
  readonly life: Lifetime;
  /** The lifetime in each of those runs. */
  readonly lives: readonly Lifetime[];
  /** Single-run lifetimes, unchanged and under each variation. */
  readonly asIs: Lifetime;
  readonly changed: readonly { readonly change: Variation; readonly life: Lifetime }[];
  /** Scenario file for follow-up runs. */
  readonly scenario: string;
}

/**
 * Runs the search, the confirmation and the variations for one radio.
 * @returns `undefined` if time ran out or nothing could be simulated
 */
export async function runRadioTrial(
  candidate: RadioCandidate,
  mayMiss: number,
  runs: StageRunner,
): Promise<RadioTrial | undefined> {
  const { way } = candidate;
  const asked = candidate.question.plant.kind === "batteries" ? narrowSearch(candidate.question) : candidate.question;
  let best = await findBest(way, asked, runs);
  // Missed alarms may be due to the threshold, not the radio: retry with finer ones, then the finest.
  for (const isLast of [false, true]) {
    if (best === undefined || armLifetime(best.one.arm, mayMiss).doesWork) break;
    const { change } = best.told.adviceFor(best.one);
    if (change !== undefined) best = await findBest(way, refineBelow(isLast ? 0 : change, asked), runs);
  }
  if (best === undefined) return undefined;
  const { question, part, told, one } = best;
  const changes = changesOf(way, question, part.fixed);
  const varied = await runs.run(
    "vary",
    renderScenario(question, {
      ...part,
      worlds: 1,
      varied: changes.map(({ axis }) => axis),
      except: oneAtATime(changes),
    }),
  );
  const lifeWith = (change: Variation | undefined): Lifetime => {
    const arm = varied.study.arms.find(({ circumstances, choices }) => {
      const settings = { ...circumstances, ...choices };
      return changes.every(({ axis }) => settings[axis.path] === axis.values[axis === change?.axis ? 1 : 0]);
    });
    return arm === undefined ? NO_LIFETIME : armLifetime(arm, mayMiss);
  };
  return {
    ...candidate,
    question,
    told,
    one,
    life: armLifetime(one.arm, mayMiss),
    lives: told.study.seeds.map((_, world) => armLifetime(one.arm, mayMiss, world)),
    asIs: lifeWith(undefined),
    changed: varied.isWhole ? changes.map((change) => ({ change, life: lifeWith(change) })) : [],
    scenario: runs.fileOf("judge"),
  };
}

/** Searches for the best protocol and settings, and confirms them on other seeds. */
async function findBest(way: RadioOption, question: Question, runs: StageRunner) {
  const isRelaying = question.plant.kind === "batteries";
  const looked = await searchSettings(question, (text, isNeeded) => runs.run("look", text, { isNeeded }), {
    samples: SAMPLES.round,
    // One seed is enough when radios sleep.
    worlds: isRelaying ? RELAYING.worlds : 1,
    // Near ties may differ in poor conditions. With relays they seldom do, and there is more to search.
    isThorough: way.devices !== undefined,
  });
  const [first, ...others] = bestPerProtocol(looked.arms, question);
  if (first === undefined || !looked.isWhole) return undefined;
  const lifeIn = (arm: Arm): Lifetime => armLifetime(arm, question.mayMiss);
  const chosen = others.reduce((best, arm) => (compareLifetimes(lifeIn(arm), lifeIn(best)) < 0 ? arm : best), first);
  const part = { ...planConfirmation(question, [chosen], SAMPLES.world), varied: [], worlds: SEEDS };
  const { study, isWhole } = await runs.run("judge", renderScenario(question, part));
  const told = recommend(study, { question, fixed: part.fixed, isSpent: true });
  const [one] = told.best;
  return one === undefined || !isWhole ? undefined : { question, part, told, one };
}

/** Keeps the thresholds below `change` that report all of the log's alarms, or else the finest. */
function refineBelow(change: number, question: Question): Question {
  const choices = question.choices.map((choice) => {
    if (choice.tried === undefined) return choice;
    const finer = choice.tried.filter((one, place) => place === 0 || one.change < change);
    const changes = safeThresholds(finer, question.measure, question.mayMiss).map((one) => one.change);
    return { ...choice, changes, values: choice.written ? changes.map(choice.written) : changes };
  });
  return { ...question, choices };
}

/** Reduces the protocols and settings to choose from. */
function narrowSearch({ plant, choices, protocols, ...question }: Question): Question {
  const { values, words } = plant.radio;
  const step = Math.ceil(values.length / RELAYING.intervals);
  const isKept = (_: unknown, place: number) => place % step === step - 1;
  const radio = { ...plant.radio, values: values.filter(isKept), words: words!.filter(isKept) };
  return {
    ...question,
    plant: { ...plant, radio, signsUs: plant.signsUs.filter(isKept) },
    choices: choices.flatMap((one) => (one === plant.radio ? [radio] : one.path.endsWith(".batch") ? [] : [one])),
    protocols: Object.fromEntries(Object.entries(protocols).filter(([name]) => RELAYING.protocols.includes(name))),
  };
}

/** The board name in a question's scenario. */
export function questionBoard({ world }: Question): string {
  return String((world.nodes as FreeSettings).board);
}
