/** The search space for a log of text messages, and its traffic under each filter, computed without simulation. */
import { formatCoarseDuration } from "../../../../models/base/durations.ts";
import type { Encoder } from "../../../../models/base/encoder.ts";
import { count, formatCountOf } from "../../../../models/base/number-format.ts";
import { sumBy } from "../../../../models/base/sums.ts";
import { joinList } from "../../../../models/base/text-format.ts";
import { isCodable } from "../../../../models/base/text-novelty.ts";
import type { TextTable } from "../../../../models/base/text-table.ts";
import { textDistances } from "../../../../models/encoder/text-distances.ts";
import type { Request } from "../../../platform/node/command.ts";
import { withSetupErrors } from "../../../platform/node/load-scenario.ts";
import type { OpenedScenario } from "../../../platform/node/scenario-file.ts";
import { withSetupErrors as atSetting, SetupError } from "../../../run/base/setup-error.ts";
import type { BuiltWorld } from "../../../run/plan/built-world.ts";
import { bisectFirst } from "../../../run/statistics/bisect.ts";
import { builtInCatalogues } from "../../../scenario/built-in-catalogues.ts";
import { loadReadings, type ReadingSeries, type Readings } from "./readings.ts";
import { type AdviceSpace, otherParameters } from "./search-space.ts";
import { type SignalStats, safeThresholds, type ThresholdTrial } from "./thresholds.ts";

type TextLog = Pick<Readings, "series" | "alarms" | "allClears" | "durationUs">;

/** What a filter sends of a log, assuming instant, lossless delivery. */
export interface FilteredLog {
  /** Indices of the texts sent. */
  readonly texts: readonly number[];
  /** Per alarm, whether it is reported. */
  readonly detected: readonly boolean[];
  /** The number of all-clears of which no row is sent. */
  readonly missedAllClears: number;
  /** Longest time from the end of a reported alarm to the next message. */
  readonly staleUs: number;
}

/** A Resonance threshold evaluated on the log. */
export type TextTrial = ThresholdTrial & Pick<FilteredLog, "missedAllClears" | "staleUs">;

/** The thresholds that were tried on a log, and the one chosen. */
export interface TextThreshold {
  readonly trials: readonly TextTrial[];
  readonly chosen: TextTrial;
  /** The number of the log's all-clears. */
  readonly allClears: number;
}

/**
 * Applies a send filter to a log.
 * @param isSent whether to send a text, given the last one sent (`undefined` at first) and whether its row is an all-clear
 */
export function filterLog(
  log: TextLog,
  isSent: (text: number, last: number | undefined, isAllClear: boolean) => boolean,
): FilteredLog {
  const texts: number[] = [];
  let staleUs = 0;
  let missedAllClears = 0;
  const detected = log.series.flatMap(({ timesUs, values }, node) => {
    const allClears = log.allClears?.[node] ?? [];
    const clearedUs = new Set(allClears.map(({ startUs }) => startUs));
    let last: number | undefined;
    const sentUs = Array.from(values).flatMap((text, i) => {
      if (!isSent(text, last, clearedUs.has(timesUs[i]))) return [];
      last = text;
      texts.push(text);
      return [timesUs[i]];
    });
    for (const { startUs, endUs } of allClears) {
      const firstUs = sentUs[bisectFirst(-1, sentUs.length, (at) => sentUs[at] >= startUs)];
      if (!(firstUs < endUs)) missedAllClears++;
    }
    const nodeAlarms = log.alarms.filter(({ series }) => series === node);
    // Alarms are in time order, so each search continues the previous one.
    let firstInAlarm = 0;
    return nodeAlarms.map(({ startUs, endUs }, alarm) => {
      while (sentUs[firstInAlarm] < startUs) firstInAlarm++;
      let firstAfter = firstInAlarm;
      while (sentUs[firstAfter] < endUs) firstAfter++;
      const isDetected = firstAfter > firstInAlarm;
      const nextUs = sentUs[firstAfter] ?? log.durationUs;
      const untilUs = Math.min(nextUs, nodeAlarms[alarm + 1]?.startUs ?? log.durationUs);
      if (isDetected) staleUs = Math.max(staleUs, untilUs - endUs);
      return isDetected;
    });
  });
  return { texts, detected, missedAllClears, staleUs };
}

interface Filter extends Pick<FilteredLog, "detected" | "missedAllClears" | "staleUs"> {
  readonly how: string;
  readonly messages: number;
  /** Bytes of text; `undefined` if vectors are sent. */
  readonly bytes?: number;
}

/**
 * Describes the traffic left by each filter and what it loses.
 * @param resonance the threshold to compare; `undefined` if no events are defined, so nothing may be filtered
 */
export function trafficLines(texts: TextTable, log: TextLog, resonance: TextTrial | undefined): readonly string[] {
  const utf8 = new TextEncoder();
  const lengths = texts.texts.map((text) => utf8.encode(text).length);
  const applyFilter = (how: string, isSent: Parameters<typeof filterLog>[1]): Filter => {
    const sent = filterLog(log, isSent);
    const bytes = sumBy(sent.texts, (text) => lengths[text]);
    return { ...sent, how, messages: sent.texts.length, bytes };
  };
  const all = applyFilter("", () => true);
  const isCoded = texts.texts.length > 1 && isCodable(texts, log.series);
  const codes = isCoded ? [`A code for each of the ${count(texts.texts.length)} texts takes 1 byte a message.`] : [];
  const totalText = `${count(all.messages)} messages (${count(all.bytes!)} bytes of text)`;
  if (resonance === undefined) return [`The log has ${totalText}.`, ...codes];
  const { urgent } = texts;
  const filters: readonly Filter[] = [
    applyFilter("without repetitions", (text, last) => text !== last),
    ...(urgent === undefined
      ? []
      : [applyFilter("by priority", (text, _last, isAllClear) => isAllClear || urgent.has(text))]),
    { ...resonance, how: `with Resonance at ${resonance.delta}`, messages: resonance.reports },
  ];
  const remaining = filters.map(
    ({ how, messages, bytes }) => `${count(messages)} ${how}${bytes === undefined ? "" : ` (${count(bytes)} bytes)`}`,
  );
  return [`Of the log’s ${totalText}, ${joinList(remaining)} are left to send.`, ...lossLines(filters, all), ...codes];
}

/** Describes what filtering loses, if anything. */
function lossLines(filters: readonly Filter[], all: Filter): readonly string[] {
  const costs = filters.flatMap(({ how, detected, missedAllClears, staleUs }) => {
    const missed = detected.filter((isDetected) => !isDetected).length;
    const losses: string[] = [];
    if (missed > 0)
      losses.push(`${count(missed)} of ${count(detected.length)} alarms ${missed === 1 ? "is" : "are"} missed`);
    if (missedAllClears > 0)
      losses.push(`${formatCountOf(missedAllClears, "all-clear")} ${missedAllClears === 1 ? "is" : "are"} lost`);
    // Even unfiltered, an alarm's end is only seen with the next log entry.
    if (staleUs > all.staleUs)
      losses.push(`an alarm stays raised for up to ${formatCoarseDuration(staleUs)} after its end`);
    return losses.length === 0 ? [] : [`${how}, ${joinList(losses)}`];
  });
  return costs.length === 0 ? [] : [`The cost of filtering: ${costs.join("; ")}.`];
}

/** Thresholds to try, finest first, as shares of the largest distance between texts. Our choice: nine steps. */
const THRESHOLD_SHARES = [0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9];
/** A draft also tries these if all the others miss alarms, as where long texts differ in one word. Our choice. */
const FINER_SHARES = [0.01, 0.02, 0.05];
/** The packing for each form of an encoder that is not ternary. As float32, 384 components would exceed the IPv6 MTU of a mesh. */
const PACKINGS: { readonly [form: string]: string } = { binary: "binary", steps: "i8", float: "i8" };
/** By default, texts are sent verbatim. */
const VERBATIM = {};
/** One number per text, as in a hand-made codebook. */
const CODED = { payload: "code" };
/** Protocols that use codes if possible. MQTT keeps full texts, as in most deployments, to show what suppression alone saves. */
const CODING = ["mqtt-sn", "coap", "mqtt-urgent"];
/** Protocols that suppress repeated texts. */
const QUIET = ["mqtt-deadband", "mqtt-sn", "coap"];
/** Texts have no noise and no distance to a limit. */
const TEXT_STATS: SignalStats = { resolution: 0, noise: 0, alarmMargin: 0 };

/** The search space and statistics derived from a log. */
export interface LogAnalysis extends AdviceSpace {
  readonly readings: Readings;
  readonly signal: SignalStats;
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
  const series = log.series.map(({ timesUs, values }): ReadingSeries => ({ timesUs, values, alarm: undefined }));
  const readings = { ...log, series };
  const texts = encoding.texts!;
  const coded = isCodable(texts, series) ? CODED : VERBATIM;
  const codes = (coded === CODED ? CODING : []).map((name) => ({
    path: `protocols.${name}.payload`,
    values: [CODED.payload],
    labels: ["(codes of 1 byte)"],
  }));
  if (log.alarms.length === 0) {
    const protocols = { mqtt: VERBATIM, "mqtt-sn": coded, coap: coded };
    return {
      protocols,
      choices: [...codes, ...otherParameters(Object.keys(protocols), periodUs)],
      readings,
      signal: TEXT_STATS,
      isWithoutEvents: true,
      traffic: trafficLines(texts, readings, undefined),
    };
  }
  const encoder = buildEncoder(opened, request, encoding);
  const vector = PACKINGS[encoder.form!];
  // A receiver can read a vector, like a code, only if it knows all texts beforehand.
  const payload = coded === CODED ? vector && { vector } : { payload: "text" };
  const trials = keepingAllClears(tryTextThresholds(encoder, texts, readings));
  const deltas = safeThresholds(trials, TEXT_STATS, mayMiss).map(({ delta }) => delta);
  return {
    protocols: {
      mqtt: VERBATIM,
      ...Object.fromEntries(QUIET.map((name) => [name, { delta: 0, ...(CODING.includes(name) ? coded : VERBATIM) }])),
      ...(texts.urgent && { "mqtt-urgent": { kind: "mqtt", only: "urgent", ...coded } }),
      resonance: { threshold: deltas[0], route: "tree", ...payload },
    },
    choices: [
      { path: "protocols.mqtt-deadband.delta", values: [0], deltas: [0] },
      // Without a delta, these send every message, like MQTT.
      ...["mqtt-sn", "coap"].map((name) => ({
        path: `protocols.${name}.delta`,
        values: [null, 0],
        deltas: [undefined, 0],
      })),
      { path: "protocols.resonance.threshold", values: deltas, deltas, trials },
      { path: "protocols.mqtt-urgent.only", values: ["urgent"], labels: ["of an urgent priority"] },
      ...codes,
      ...otherParameters(["mqtt", ...QUIET], periodUs),
    ],
    readings,
    signal: TEXT_STATS,
    traffic: trafficLines(texts, readings, coarsestSafe(trials, mayMiss)),
  };
}

/** The trials that lose no more all-clears than the best one. */
function keepingAllClears(trials: readonly TextTrial[]): readonly TextTrial[] {
  const fewest = Math.min(...trials.map(({ missedAllClears }) => missedAllClears));
  return trials.filter(({ missedAllClears }) => missedAllClears === fewest);
}

function buildEncoder({ scenario }: OpenedScenario, request: Request, encoding: BuiltWorld["encoding"]): Encoder {
  const settings = scenario.settings.encoder;
  return withSetupErrors(request, scenario, () => {
    if (settings === undefined || settings.kind === "list")
      throw new SetupError(["encoder"], settings ? "a list" : "nothing", "one text encoder, such as minilm");
    return atSetting(["encoder"], () => builtInCatalogues.encoders[settings.kind].build(settings as never, encoding));
  });
}

/**
 * Tries the thresholds of a scenario's encoder on its log.
 * @returns the trials, finest first, and the coarsest of those that lose the fewest alarms and all-clears; without alarms, the finest
 * @throws {ScenarioError} if the world cannot be built
 */
export function findTextThreshold(opened: OpenedScenario, request: Request): TextThreshold {
  const { encoding, ...readings } = loadReadings(opened, request);
  const encoder = buildEncoder(opened, request, encoding);
  const usual = tryTextThresholds(encoder, encoding.texts!, readings);
  const allClears = readings.allClears?.flat().length ?? 0;
  if (readings.alarms.length === 0) return { trials: usual, chosen: usual[0], allClears };
  const allMiss = usual.every((trial) => countLost(trial) > 0);
  const trials = allMiss ? [...tryTextThresholds(encoder, encoding.texts!, readings, FINER_SHARES), ...usual] : usual;
  const fewest = Math.min(...trials.map(countLost));
  return { trials, chosen: trials.findLast((trial) => countLost(trial) === fewest)!, allClears };
}

/** Finds the events reported at each threshold, assuming instant, lossless delivery. */
function tryTextThresholds(
  encoder: Encoder,
  table: TextTable,
  readings: Readings,
  shares = THRESHOLD_SHARES,
): readonly TextTrial[] {
  // One digit keeps the thresholds round. Beyond 1, texts are unrelated.
  const largest = Math.min(1, Number((textDistances(encoder, table.texts).at(-1) ?? 1).toPrecision(1)));
  const distance = (a: number, b: number) => encoder.distance(encoder.encode(a, 0), encoder.encode(b, 0));
  return shares.map((share) => {
    const delta = Number((share * largest).toPrecision(2));
    const isChanged = (text: number, last: number | undefined) =>
      last === undefined || (text !== last && distance(text, last) > delta);
    const { texts, ...outcome } = filterLog(readings, isChanged);
    return { delta, reports: texts.length, ...outcome };
  });
}

/** Counts the alarms that a threshold misses. */
export const countMissed = ({ detected }: ThresholdTrial): number =>
  detected.filter((isDetected) => !isDetected).length;

/** Counts the alarms and the all-clears that a threshold loses. */
export const countLost = (trial: TextTrial): number => countMissed(trial) + trial.missedAllClears;

/** The coarsest threshold that misses no more than allowed, else the finest. */
function coarsestSafe(trials: readonly TextTrial[], mayMiss: number): TextTrial {
  return trials.findLast((trial) => countMissed(trial) <= mayMiss * trial.detected.length) ?? trials[0];
}
