import type { BuiltWorld } from "../../experiment/build/world.ts";
import type { FreeSettings } from "../../scenario/description.ts";
import { builtInCatalogues } from "../../scenario/known-catalogues.ts";
import type { Request } from "../command.ts";
import type { OpenedScenario } from "../scenario-file.ts";
import type { Choice } from "./choice.ts";
import { rankingSettings } from "./deployment.ts";
import { isCodable, filterLog, type TextTrial, trafficLines } from "./message-traffic.ts";
import { type Readings, loadReadings, type Series } from "./readings.ts";
import { extraChoices, type SearchSpace } from "./rivals.ts";
import { type SignalStats, safeThresholds } from "./thresholds.ts";

/** Thresholds to try, finest first. Our choice: nine steps of 0.1. */
const THRESHOLDS = [0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9];
/** The scenario default; it needs no package. */
const ENCODER = { kind: "letter-grams", dimensions: 384, form: "ternary", numbers: undefined } as const;
/** Texts are sent verbatim. */
const IN_FULL = { payload: "compact" };
/** One number per text, as in a hand-made codebook. */
const CODED = { payload: "code" };
/** Protocols that use codes if possible. MQTT keeps full texts, as in most deployments, to show what suppression alone saves. */
const CODING = ["mqtt-sn", "coap", "mqtt-urgent"];
/** Protocols that suppress repeated texts. */
const QUIET = ["mqtt-deadband", "mqtt-sn", "coap"];
/** Texts have no noise and no distance to a limit. */
const MEASURE: SignalStats = { digit: 0, noise: 0, toAlarm: 0 };

/** The search space and statistics derived from a log. */
export interface LogAnalysis extends SearchSpace {
  readonly readings: Readings;
  readonly measure: SignalStats;
  /** No events are defined, so the cost of suppression is unknown. */
  readonly isWithoutEvents?: true;
  /** For text logs: sentences on the messages and bytes under each filter. */
  readonly traffic?: readonly string[];
}

/**
 * Derives the protocols and settings to try for a log of text messages.
 * @throws {ScenarioError} if the world cannot be built
 */
export function analyzeTexts(opened: OpenedScenario, request: Request, mayMiss: number): LogAnalysis {
  const { encoding, periodUs, ...log } = loadReadings(opened, request);
  // A long gap between texts is no outage, and no numeric limit makes a text an alarm.
  const series = log.series.map(({ timesUs, values }): Series => ({ timesUs, values, alarm: undefined }));
  const readings = { ...log, series };
  const texts = encoding.texts!;
  const coded = isCodable(texts, series) ? CODED : IN_FULL;
  const codes = coded === CODED ? CODING.map(codeChoice) : [];
  if (log.alarms.length === 0) {
    const protocols = { mqtt: IN_FULL, "mqtt-sn": coded, coap: coded };
    return {
      protocols,
      choices: [...codes, ...extraChoices(Object.keys(protocols), periodUs)],
      readings,
      measure: MEASURE,
      isWithoutEvents: true,
      traffic: trafficLines(texts, readings, undefined),
    };
  }
  const tried = tryTextThresholds(encoding, readings);
  const changes = safeThresholds(tried, MEASURE, mayMiss).map(({ change }) => change);
  return {
    protocols: {
      mqtt: IN_FULL,
      ...Object.fromEntries(QUIET.map((name) => [name, { delta: 0, ...(CODING.includes(name) ? coded : IN_FULL) }])),
      ...(texts.urgent && { "mqtt-urgent": { kind: "mqtt", only: "urgent", ...coded } }),
      resonance: { threshold: changes[0], route: "tree" },
    },
    choices: [
      { path: "protocols.mqtt-deadband.delta", values: [0], changes: [0] },
      // Without a delta, these send every message, like MQTT.
      ...["mqtt-sn", "coap"].map((name) => ({
        path: `protocols.${name}.delta`,
        values: [null, 0],
        changes: [undefined, 0],
      })),
      { path: "protocols.resonance.threshold", values: changes, changes, tried },
      { path: "protocols.mqtt-urgent.only", values: ["urgent"], words: ["of an urgent priority"] },
      ...codes,
      ...extraChoices(["mqtt", ...QUIET], periodUs),
    ],
    readings,
    measure: MEASURE,
    traffic: trafficLines(texts, readings, coarsestSafe(tried, mayMiss)),
  };
}

function codeChoice(protocol: string): Choice {
  return { path: `protocols.${protocol}.payload`, values: [CODED.payload], words: ["(codes of 1 byte)"] };
}

/** Finds the events reported at each threshold, assuming instant, lossless delivery. */
function tryTextThresholds(encoding: BuiltWorld["encoding"], readings: Readings): readonly TextTrial[] {
  const encoder = builtInCatalogues.encoders[ENCODER.kind].build(ENCODER, encoding);
  const distance = (a: number, b: number) => encoder.distance(encoder.encode(a), encoder.encode(b));
  return THRESHOLDS.map((change) => {
    const isNews = (text: number, last: number | undefined) =>
      last === undefined || (text !== last && distance(text, last) > change);
    const { texts, noticed, staleUs } = filterLog(readings, isNews);
    return { change, reports: texts.length, noticed, staleUs };
  });
}

/** The coarsest threshold that misses no more than allowed, else the finest. */
function coarsestSafe(tried: readonly TextTrial[], mayMiss: number): TextTrial {
  const missed = ({ noticed }: TextTrial) => noticed.filter((isNoticed) => !isNoticed).length;
  return tried.findLast((one) => missed(one) <= mayMiss * one.noticed.length) ?? tried[0]!;
}

/** Adds the text encoder and ranking criteria to a drafted scenario. */
export function textSettings(world: FreeSettings, mayMiss: number): FreeSettings {
  const { kind } = ENCODER;
  return { ...world, encoder: { kind }, verdict: rankingSettings(mayMiss) };
}
