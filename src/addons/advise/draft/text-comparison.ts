/** Drafts the comparison of filters for a log of messages, with thresholds that are found from the log. */
import { count } from "../../../../models/base/number-format.ts";
import { requireOpened } from "../../../platform/node/load-scenario.ts";
import { openScenarioText } from "../../../platform/node/scenario-file.ts";
import { countLost, countMissed, findTextThreshold, type TextThreshold } from "../logs/text-question.ts";

const THRESHOLD_PATH = "protocols.resonance.threshold";
const MINILM_THRESHOLDS = `${THRESHOLD_PATH}=0.02,0.1,0.25,0.35,0.5`;
const toFlags = (...settings: readonly string[]): readonly string[] =>
  settings.flatMap((setting) => ["--set", setting]);
/** The number of thresholds that the draft sweeps. Our choice. */
const SWEPT_COUNT = 5;

/**
 * The flags that run the draft with the published filter, which compares MiniLM's floats. Its thresholds are 0.25 and 0.35. The others are
 * our choice: an alarm and its negation can be as close as 0.05.
 */
export const MINILM_FLAGS: readonly string[] = toFlags("encoder.kind=minilm", "encoder.form=float", MINILM_THRESHOLDS);

/** The flags that run the draft with a table distilled from MiniLM, whose distances are alike. @param texts the training texts' file */
export const distilledFlags = (texts: string): readonly string[] =>
  toFlags("encoder.kind=distilled", `encoder.texts=${JSON.stringify(texts)}`, MINILM_THRESHOLDS);

const encoderLines = (encodesCodes: boolean): string => `
# A heartbeat would repeat suppressed messages, and so hide what each filter saves and misses. To notice dead nodes: silence: 1 h
reporting: { silence: off }

# Letter trigrams need no download. To compare English texts by meaning, use minilm, which needs its own thresholds.
# codes: false masks every word with a digit, as numbers: false does for MQTT.
encoder: { kind: letter-grams, codes: ${encodesCodes} }
`;

/**
 * Renders the encoder, protocols and sweep that follow the site of a text log.
 * @param site the scenario so far
 * @param file its future path, to which the log's is relative
 * @throws {ScenarioError} if the site cannot be built
 */
export function draftTextComparison(site: string, file: string): string {
  const request = { file, seed: undefined, set: [] };
  const open = (encodesCodes: boolean) =>
    requireOpened(openScenarioText(`${site}${encoderLines(encodesCodes)}protocols: { mqtt: {} }\n`, request));
  const opened = open(false);
  const masked = findTextThreshold(opened, request);
  // MQTT also runs without the mask, so Resonance does too where the mask hides alarms.
  const unmasked = countLost(masked.chosen) > 0 ? findTextThreshold(open(true), request) : masked;
  const hidesAlarms = countLost(unmasked.chosen) < countLost(masked.chosen);
  const found = hidesAlarms ? unmasked : masked;
  const maskLine = hidesAlarms
    ? "  encoder.codes: [false, true] # the mask hides some alarms, so both sides run with and without it\n  protocols.mqtt-sn.numbers: [false, true]\n"
    : "";
  const { sensor } = opened.scenario.settings;
  // The site queues all datagrams of a burst, so MQTT gets its largest queue.
  const mqtt = "queueMessages: 65535";
  const urgentLine =
    sensor.kind === "text" && sensor.eventValues !== undefined
      ? `  mqtt-urgent: { kind: mqtt, only: urgent, ${mqtt} } # by priority: sends only the eventValues, and any row that repeats one to clear it\n`
      : "";
  return `${encoderLines(hidesAlarms)}
# All protocols send the text, so no receiver needs a list of the texts. With such a list, MQTT can have payload: code, and
# Resonance payload: vector.
protocols:
  mqtt: { ${mqtt} } # sends every message
  mqtt-deadband: { delta: 0, ${mqtt} } # suppresses exact repeats
  mqtt-masked: { kind: mqtt-deadband, delta: 0, numbers: false, ${mqtt} } # and repeats with other numbers
  mqtt-hourly: { kind: mqtt-deadband, delta: 0, numbers: false, within: 1 h, ${mqtt} } # sends each such text once an hour
${urgentLine}  mqtt-sn: { delta: 0, numbers: false, ${mqtt} }
  resonance: { title: Resonance (filter), threshold: ${found.chosen.delta}, route: tree, payload: text } # suppresses similar messages

# ${describeThreshold(found)}
sweep:
  ${THRESHOLD_PATH}: [${sweptThresholds(found).join(", ")}]
${maskLine}repeat: { seeds: 3 } # seeds vary the radio's losses; the log stays the same
`;
}

/** The neighbours of the chosen threshold. Without alarms, nothing favours a part of the range, so every second one is swept. */
function sweptThresholds({ trials, chosen }: TextThreshold): readonly number[] {
  const tried = trials.map(({ delta }) => delta);
  if (chosen.detected.length === 0) return tried.filter((_, at) => at % 2 === 0);
  // Even the finest trial may miss an alarm.
  const ladder = [0, tried[0] / 2, ...tried];
  const first = Math.min(ladder.indexOf(chosen.delta) - (SWEPT_COUNT >> 1), ladder.length - SWEPT_COUNT);
  return ladder.slice(first, first + SWEPT_COUNT);
}

function describeThreshold(found: TextThreshold): string {
  const { delta, detected } = found.chosen;
  if (detected.length === 0) return "The log marks no alarms, so a safe threshold is not known.";
  const missed = countMissed(found.chosen);
  const alarms = `of the log's alarms (${count(detected.length)}, as the run counts them)`;
  const allClears = (share: string): string =>
    found.allClears === 0 ? "" : ` and ${share} of its all-clears (${count(found.allClears)})`;
  return countLost(found.chosen) === 0
    ? `The highest threshold tried that misses none ${alarms}${allClears("none")} is ${delta}. It is fitted to this log, and may miss later ones.`
    : `A threshold of ${delta} misses ${count(missed)} ${alarms}${allClears(count(found.chosen.missedAllClears))}, and no threshold tried misses fewer.`;
}
