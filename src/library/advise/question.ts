/** The problem to solve for a log: its network and the settings that protocols can tune. */
import { buildSensor } from "../../experiment/build/sensor.ts";
import { SetupError } from "../../experiment/build/setup-error.ts";
import type { FreeSettings } from "../../scenario/description.ts";
import type { KnownWay } from "../../scenario/radio-ways.ts";
import type { Written } from "../../scenario/sweep/axis.ts";
import type { Request } from "../command.ts";
import { extremesOf } from "../draft/suggest.ts";
import { required, ScenarioError } from "../load-scenario.ts";
import { type OpenedScenario, openScenarioText, setupProblem } from "../scenario-file.ts";
import { boardName } from "./boards.ts";
import { middleOf } from "./choice.ts";
import { type Deployment, deployed, judgedBy } from "./deployment.ts";
import { type Plant, plantOf, plantOfDevices, relaysIn, straysIn, worldIn } from "./plant.ts";
import { carriedOver } from "./radios/carried.ts";
import { type Readings, readingsOf } from "./readings.ts";
import { rivalsOn } from "./rivals.ts";
import { type AboutLog, aboutTexts, worldOfTexts } from "./text-question.ts";
import { measureOf } from "./thresholds.ts";

export interface Question extends AboutLog {
  /** The scenario without protocols. */
  readonly world: FreeSettings;
  /** Power supply. Its radio options are the first of `choices`. */
  readonly plant: Plant;
  /** Relays needed, each of which would need mains power; `undefined` if unknown. */
  readonly relays: number | undefined;
  /** Share of the alarms that may be missed. */
  readonly mayMiss: number;
  /** Start of the held-out part of the log, which validates settings tuned on the earlier part; `undefined`: the whole log serves both. */
  readonly judgingFromUs: number | undefined;
  readonly sensorUnit: string | undefined;
  readonly nodes: number;
  /** The log holds texts instead of readings. */
  readonly isOfTexts?: true;
  /** Link technology per protocol, if the radio has several. */
  readonly over?: { readonly [protocol: string]: string };
}

/** Seed for validating the scenario and for the search. Confirmation uses other seeds. */
export const LOOK_SEED = "first look";
/** Margin on either side of the encoder's range, as a share of the log's span. Our choice. */
const SPARE = 0.1;
/** Default encoder dimensions. */
const DIMENSIONS = 384;

/**
 * Validates the scenario and analyses the log.
 * @param drafted scenario for the log; its protocols, encoder and duration are ignored
 * @param file its future path, to which file names are relative
 * @throws {ScenarioError}
 */
export function questionOf(drafted: FreeSettings, deployment: Deployment, file: string, mayMiss: number): Question {
  const question = questionAbout(drafted, deployment, file, mayMiss);
  const { ways } = deployment;
  return ways === undefined ? question : carriedOver(ways, question, { file, seed: LOOK_SEED, set: [] });
}

function questionAbout(drafted: FreeSettings, deployment: Deployment, file: string, mayMiss: number): Question {
  const { protocols: _protocols, duration: _duration, encoder, ...draft } = drafted;
  const request = { file, seed: LOOK_SEED, set: [] };
  const count = deployment.nodes ?? nodesIn(opened(draft, request));
  const wanted = deployed(draft, deployment, count);
  const { sockets, ways } = deployment;
  const devices = ways?.[0].devices;
  const relays = devices === undefined ? relaysIn(wanted, count, request) : 0;
  const plant = devices === undefined ? plantOf(sockets, relays) : plantOfDevices(devices, hardwareOf(wanted, ways!));
  const world = worldIn(plant, wanted);
  const well = opened(world, request);
  if (devices !== undefined) checkReach(straysIn(world, count, request), { well, request, count });
  const { sensorUnit } = well.scenario;
  const common = { plant, relays, mayMiss, sensorUnit, nodes: count };
  if (isOfTexts(well)) {
    const { choices, ...texts } = aboutTexts(well, request, mayMiss);
    return {
      ...common,
      ...texts,
      choices: [plant.radio, ...choices],
      world: worldOfTexts(world, mayMiss),
      judgingFromUs: undefined,
      isOfTexts: true,
    };
  }
  const readings = readingsOf(well, request);
  const measure = measureOf(readings);
  const judgingFromUs = middleOf(readings);
  const range = rangeOf(readings);
  const { protocols, choices } = rivalsOn(readings, {
    ...{ measure, mayMiss, sensorUnit, range },
    isChoosing: (alarm) => judgingFromUs === undefined || readings.alarms[alarm]!.startUs < judgingFromUs,
    dimensions: (encoder as { readonly dimensions?: number }).dimensions ?? DIMENSIONS,
  });
  const inUnit = (value: number): Written => (sensorUnit === undefined ? value : `${value} ${sensorUnit}`);
  return {
    ...common,
    world: {
      ...world,
      encoder: { ...(encoder as FreeSettings), range: range.map(inUnit) },
      verdict: judgedBy(mayMiss),
    },
    ...{ protocols, choices: [plant.radio, ...choices], readings, measure, judgingFromUs },
  };
}

/** "Espressif ESP32 boards with Wi-Fi or ESP-NOW". */
function hardwareOf({ nodes }: FreeSettings, ways: readonly KnownWay[]): string {
  const { board } = nodes as FreeSettings;
  const names = ways.map(({ name }) => name);
  return `${boardName(String(board))} boards with ${names.join(" or ")}`;
}

/** @throws {ScenarioError} if some devices of a star network reach no gateway. If most do not, building the world reports it. */
function checkReach(
  strays: number | undefined,
  { well, request, count }: { readonly well: OpenedScenario; readonly request: Request; readonly count: number },
): void {
  if (strays === undefined || strays === 0) return;
  const found = `${strays} of ${count} nodes out of reach`;
  const error = new SetupError(["nodes", "placement"], found, "a gateway in reach of each, since none relays here");
  throw new ScenarioError([setupProblem(request, well.scenario, error)]);
}

/** The same question with another power plan. */
export function inPlant(question: Question, plant: Plant): Question {
  const own = question.choices.filter((choice) => choice !== question.plant.radio);
  return { ...question, plant, world: worldIn(plant, question.world), choices: [plant.radio, ...own] };
}

function isOfTexts({ scenario }: OpenedScenario): boolean {
  return scenario.settings.sensor.kind === "text";
}

/** Opens a scenario without protocols. @throws {ScenarioError} */
function opened(world: FreeSettings, request: Request): OpenedScenario {
  return required(openScenarioText(JSON.stringify({ ...world, protocols: { mqtt: {} } }), request));
}

/** The scenario's node count, or else the number of sensors in its log. */
function nodesIn({ scenario: { settings }, text }: OpenedScenario): number {
  return settings.nodes.count ?? buildSensor(settings.sensor, text).nodeNames?.length ?? 1;
}

/** Covers all readings and alarm limits, with a margin. */
function rangeOf({ series }: Readings): readonly [number, number] {
  const limits = series.flatMap(({ alarm }) =>
    [alarm?.above, alarm?.below, ...(alarm?.outside ?? [])].filter((limit) => limit !== undefined),
  );
  const { min, max } = extremesOf(series.map(({ values }) => values));
  const [low, high] = [Math.min(min, ...limits), Math.max(max, ...limits)];
  const spare = (high - low || Math.abs(high) || 1) * SPARE;
  return [Number((low - spare).toPrecision(4)), Number((high + spare).toPrecision(4))];
}
