/** The problem to solve for a log: its network and the settings that protocols can tune. */

import type { Request } from "../../../platform/node/command.ts";
import { requireOpened, ScenarioError } from "../../../platform/node/load-scenario.ts";
import { type OpenedScenario, openScenarioText, setupProblem } from "../../../platform/node/scenario-file.ts";
import { SetupError } from "../../../run/base/setup-error.ts";
import { countMultiHopNodes } from "../../../run/plan/connectivity.ts";
import { buildSensor } from "../../../run/site/sensor.ts";
import type { FreeSettings } from "../../../scenario/description.ts";
import { withValue } from "../../../scenario/shape.ts";
import { boardName } from "./assumptions.ts";
import { applyDeployment, type Deployment, rankingSettings } from "./deployment.ts";
import { levelFilters } from "./level-filter.ts";
import {
  applyPowerPlan,
  choosePowerPlan,
  countInWorstSeed,
  countRelays,
  type PowerPlan,
  starPowerPlan,
  topologyScenario,
} from "./power-plan.ts";
import { keepFeasible } from "./radios/feasibility.ts";
import { loadReadings } from "./readings.ts";
import { buildSearchSpace } from "./search-space.ts";
import { analyzeTexts, type LogAnalysis } from "./text-question.ts";
import { holdoutStartUs, signalStats } from "./thresholds.ts";

/** The user's options, reconciled with the log. */
export interface LogQuestion extends Pick<AdviceQuestion, "mayMiss"> {
  /** A scenario for the log, as written. */
  readonly drafted: FreeSettings;
  readonly deployment: Deployment;
}

export interface AdviceQuestion extends LogAnalysis {
  /** The scenario without protocols. */
  readonly world: FreeSettings;
  /** Power supply. Its radio options are the first of `choices`. */
  readonly power: PowerPlan;
  /** Relays needed, each of which would need mains power; `undefined` if unknown. */
  readonly relays: number | undefined;
  /** Share of the alarms that may be missed. */
  readonly mayMiss: number;
  /** Start of the held-out part of the log, which validates settings tuned on the earlier part; `undefined`: the whole log serves both. */
  readonly holdoutFromUs: number | undefined;
  readonly sensorUnit: string | undefined;
  readonly nodes: number;
  /** The log holds texts instead of readings. */
  readonly isTextLog?: true;
  /** Link technology per protocol, if the radio has several. */
  readonly over?: { readonly [protocol: string]: string };
}

/** Seed for validating the scenario and for the search. Confirmation uses other seeds. */
export const SEARCH_SEED = "first look";
/** The default for texts; it needs no download. */
const TEXT_ENCODER = { kind: "letter-grams" };

/**
 * Validates the scenario and analyses the log.
 * @param drafted scenario for the log; its protocols and duration are ignored
 * @param file its future path, to which file names are relative
 * @throws {ScenarioError}
 */
export function buildQuestion(
  drafted: FreeSettings,
  deployment: Deployment,
  file: string,
  mayMiss: number,
): AdviceQuestion {
  const question = analyzeDraft(drafted, deployment, file, mayMiss);
  const { technologies } = deployment;
  if (technologies === undefined) return question;
  return keepFeasible(technologies, question, { file, seed: SEARCH_SEED, set: [] });
}

function analyzeDraft(drafted: FreeSettings, deployment: Deployment, file: string, mayMiss: number): AdviceQuestion {
  const { protocols: _protocols, compare: _compare, duration: _duration, ...draft } = drafted;
  const request = { file, seed: SEARCH_SEED, set: [] };
  const count = deployment.nodes ?? nodeCount(openDraft(draft, request));
  const deployed = applyDeployment(draft, deployment, count);
  const { sockets, technologies = [] } = deployment;
  const devices = technologies[0]?.devices;
  const relays = devices === undefined ? countRelays(deployed, count, request) : 0;
  const board = boardName(String((deployed.nodes as FreeSettings).board));
  const hardware = `${board} boards with ${technologies.map(({ name }) => name).join(" or ")}`;
  const power = devices === undefined ? choosePowerPlan(sockets, relays) : starPowerPlan(devices, hardware);
  const powered = applyPowerPlan(power, deployed);
  const world = devices === undefined ? powered : withValue(powered, devices.path.split("."), devices.value);
  const opened = openDraft(world, request);
  // If most devices of a star network are out of reach, building the world reports it.
  const unreachable = devices && countInWorstSeed(countMultiHopNodes, topologyScenario(world, count), request);
  if (unreachable) {
    const expected = "a gateway in range of each, since no node relays here";
    const error = new SetupError(["nodes", "placement"], `${unreachable} of ${count} nodes out of reach`, expected);
    throw new ScenarioError([setupProblem(request, opened.scenario, error)]);
  }
  const { sensorUnit } = opened.scenario;
  const common = { power, relays, mayMiss, sensorUnit, nodes: count };
  if (opened.scenario.settings.sensor.kind === "text") {
    const encoding = { ...request, set: [`encoder=${deployment.encoder ?? TEXT_ENCODER.kind}`] };
    const encoded = openDraft(world, encoding);
    const { choices, ...texts } = analyzeTexts(encoded, encoding, mayMiss);
    // The resolved form has the model's commit, and paths relative to the scenario.
    const encoder = deployment.encoder === undefined ? TEXT_ENCODER : encoded.scenario.readable.encoder;
    return {
      ...common,
      ...texts,
      choices: [power.radio, ...choices],
      world: { ...world, encoder, verdict: rankingSettings(mayMiss) },
      holdoutFromUs: undefined,
      isTextLog: true,
    };
  }
  const readings = loadReadings(opened, request);
  const signal = signalStats(readings);
  const holdoutFromUs = holdoutStartUs(readings);
  const { protocols, choices } = buildSearchSpace(readings, {
    ...{ signal, mayMiss, sensorUnit, levelFilterFor: levelFilters(world, sensorUnit, request) },
    isForTuning: (alarm) => holdoutFromUs === undefined || readings.alarms[alarm].startUs < holdoutFromUs,
  });
  const ranked = { ...world, verdict: rankingSettings(mayMiss) };
  return { ...common, world: ranked, protocols, choices: [power.radio, ...choices], readings, signal, holdoutFromUs };
}

/** Whether a log of readings comes without an alarm, so that the answer has no word on one. */
export function namesNoAlarm({ isTextLog, readings }: AdviceQuestion): boolean {
  return !isTextLog && readings.series.every(({ alarm }) => alarm === undefined);
}

/** The same question with another power plan. */
export function withPowerPlan(question: AdviceQuestion, power: PowerPlan): AdviceQuestion {
  const otherChoices = question.choices.filter((choice) => choice !== question.power.radio);
  return { ...question, power, world: applyPowerPlan(power, question.world), choices: [power.radio, ...otherChoices] };
}

/** Opens a scenario without protocols. @throws {ScenarioError} */
function openDraft(world: FreeSettings, request: Request): OpenedScenario {
  return requireOpened(openScenarioText(JSON.stringify({ ...world, protocols: { mqtt: {} } }), request));
}

/** The scenario's node count, or else the number of sensors in its log. */
function nodeCount({ scenario: { settings }, text }: OpenedScenario): number {
  return settings.nodes.count ?? buildSensor(settings.sensor, text).nodeNames?.length ?? 1;
}
