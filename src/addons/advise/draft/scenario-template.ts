/** YAML templates of the scenarios drafted for numeric and text logs. Their comments explain each guessed value. */

import { count, duration } from "../../../../models/base/number-format.ts";
import { boardCatalogue } from "../../../../models/board/catalogue.ts";
import { formatMessageSummary } from "../../../features/log-summary/index.ts";
import type { FreeSettings } from "../../../scenario/description.ts";
import {
  type DetectedLog,
  type DetectedTextLog,
  formatAlarmPrompt,
  inspectTextLog,
  savingsWarnings,
  textLogNotes,
} from "../../importers/api.ts";
import type { AlarmRule, TableFormat } from "../../recordings/models/api.ts";
import { boundMinilmLoad } from "./minilm-load.ts";
import type { SuggestedLimits, SuggestedSettings } from "./suggest-settings.ts";
import { formatYamlString, printable } from "./yaml-text.ts";

/** Total over all nodes: about half a minute of computing on a typical machine. */
const MAX_FIRST_RUN_SAMPLES = 250_000;
const RADIO_BOARD = "nrf52840";
const WIRED_BOARD = "raspberry-pi-4";
const HOUR_S = 3600;
const DAY_S = 24 * HOUR_S;
/** OpenThread's default poll period, and the longest that it takes. */
const USUAL_POLL_S = 236;
const LONGEST_POLL_S = 18 * HOUR_S;

/**
 * Renders the scenario for a numeric log.
 * @param path the log's path relative to the scenario's folder
 * @param given the unit, and the alarm rule in scenario form; without a rule, example limits that the log reaches are used
 */
export function renderNumericScenario(
  log: DetectedLog,
  path: string,
  suggestion: SuggestedSettings,
  { unit, alarm }: { readonly unit: string | undefined; readonly alarm: FreeSettings | undefined },
): string {
  const value = (amount: number) => (unit === undefined ? String(amount) : `${amount} ${unit}`);
  const { range, tolerance, deadband } = suggestion;
  return `${openingLines(log, "readings", `, one every ${duration(log.recordings.periodUs / 1e6)}`)}
${durationLine(log, SHARED_LOG_NODES)}

# Board, distances and battery are not in the log: replace these examples with yours ("resonance list boards").
${nodesComment(log)}
${deploymentLines(log, SHARED_LOG_NODES)}
reporting: { silence: 1 h } # a filter repeats its last reading after an hour without a change

${sensorLines(log, path)}

${audienceLines(log, suggestion, value, alarm)}

# Resonance's range covers the log's readings with a 10 % margin on either side. Values outside it are indistinguishable.
encoder: { kind: level-hdc, range: [${value(range[0])}, ${value(range[1])}] }

# Plain MQTT sends every reading. All other rows send only changes beyond the deadband, which is ${deadband === tolerance ? "the tolerance" : "the finest that this range allows"}.
compare: { deadband: ${value(deadband)}, only: [mqtt, mqtt-deadband, mqtt-sn] }
protocols: # these rows get the same deadband
  deadband: # bare UDP datagrams
  resonance: { title: Resonance (gossip), route: flood } # relays flood each message, as published
  resonance-tree: { kind: resonance, route: tree } # on the same routes as MQTT
warmup: 0 s # every alarm of the log counts
`;
}

type DraftedLog = Pick<DetectedLog, "fileName" | "rows" | "recordings">;

/** The log is of one sensor, so all nodes share its readings. */
const isShared = ({ recordings }: DraftedLog): boolean => recordings.nodes.length === 1;
const spanOf = ({ recordings }: DraftedLog) =>
  recordings.nodes.reduce((us, { timesUs }) => Math.max(us, timesUs.at(-1)!), 0) / 1e6;

function openingLines(log: DraftedLog, noun: string, period = ""): string {
  const { fileName, rows } = log;
  return `# A first scenario for ${printable(fileName)}: ${count(rows.values.length)} ${noun} over ${duration(spanOf(log))}${period}.
# Comments say why a value was chosen. Adjust the values to your deployment; "resonance list" shows all settings.
title: ${formatYamlString(`Is MQTT or Resonance better for ${printable(fileName)}?`)}
seed: "1"`;
}

/** Renders example settings for nodes, radio, channel and battery. */
function deploymentLines(log: DraftedLog, copies: number, queue = "", pollS = USUAL_POLL_S): string {
  const polling =
    pollS === USUAL_POLL_S
      ? "as often as OpenThread does"
      : `rarely, since OpenThread's ${USUAL_POLL_S} s would take long to simulate`;
  return `nodes:
${isShared(log) ? `  count: ${copies}\n` : ""}${isShared(log) && copies === 1 ? "  bootSpread: 0 s\n" : ""}  board: ${RADIO_BOARD}
  gateways: 1
  placement: { kind: grid, spacing: 25 m }
  mains: relays # relays are mains-powered, as with Thread and Zigbee. If all run on batteries: none
radio: { kind: ieee802154, txPower: 0 dBm, ${queue}leaves: { kind: sleepy-leaf, pollInterval: ${formatPeriodSetting(pollS)} } } # the others sleep, and poll ${polling}
channel: { environment: office } # or factory, urban, open-field: path loss and fading. For your own site: resonance calibrate
battery: { kind: cr2032 } # a coin cell. On a larger battery, most protocols would reach its shelf life`;
}

const countSamples = (log: DraftedLog, copies: number) => log.rows.values.length * (isShared(log) ? copies : 1);

/** The seconds at the start of a log that a first run covers; `undefined` if it covers all. */
function firstPartS(log: DraftedLog, copies: number): number | undefined {
  const samples = countSamples(log, copies);
  if (samples <= MAX_FIRST_RUN_SAMPLES) return undefined;
  const partS = Math.max(log.recordings.periodUs / 1e6, (spanOf(log) * MAX_FIRST_RUN_SAMPLES) / samples);
  return partS >= 2 * HOUR_S ? Math.floor(partS / HOUR_S) * HOUR_S : Math.ceil(partS);
}

/** Runs the whole log unless that would take too long. */
function durationLine(log: DraftedLog, copies: number): string {
  const spanS = spanOf(log);
  const partS = firstPartS(log, copies);
  const samples = countSamples(log, copies);
  if (partS === undefined) {
    return `# The run covers the whole log.${spanS > 2 * DAY_S ? " For a first look at less of it: duration: 1 d" : ""}`;
  }
  const text = partS > HOUR_S && partS % HOUR_S === 0 ? `${partS / HOUR_S} h` : `${partS} s`;
  return `duration: ${text} # of ${duration(spanS)}: the whole log is ${count(samples)} samples, which takes a while; without this line all of it is run`;
}

function nodesComment({ columns: { node }, recordings }: DetectedLog): string {
  const nodes = recordings.nodes.length;
  if (nodes === 1)
    return `# The log covers one sensor: ${SHARED_LOG_NODES} nodes read it, each from a different offset.`;
  return `# The log has ${count(nodes)} nodes (${node === undefined ? "a column each" : `column ${printable(node)}`}). With a greater count, they are copied: count: ${10 * nodes}`;
}

/** Formats a value as one-line YAML. */
function formatYamlFlow(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(formatYamlFlow).join(", ")}]`;
  if (typeof value !== "object" || value === null) return String(value);
  const entries = Object.entries(value).map(([name, inner]) => `${name}: ${formatYamlFlow(inner)}`);
  return `{ ${entries.join(", ")} }`;
}

/**
 * Renders the `audience` section, with the user's alarm or else with example limits.
 * @param value formats a reading with its unit
 */
function audienceLines(
  { rows, recordings }: DraftedLog,
  { common, perNode, tolerance }: SuggestedSettings,
  value: (reading: number) => string,
  alarm: FreeSettings | undefined,
): string {
  const example = (limits: SuggestedLimits) =>
    `alarm: { above: ${value(limits.above)}, hysteresis: ${value(limits.hysteresis)}, example: true }`;
  const nodeLines = (perNode ?? []).map((limits, node) => {
    const start = `    - { node: ${formatYamlString(rows.nodeNames![node])}, tolerance: ${value(limits.tolerance)}`;
    return alarm ? `${start} }` : `${start}, ${example(limits)} } # ${describeEvents(limits)}`;
  });
  return [
    !alarm &&
      "# The log defines no alarm, so enter your own limits. These are examples that the log reaches, to show what each protocol misses.",
    "# Differences below the tolerance are ignored: it is 1.5 times the typical step between readings.",
    !alarm?.rate &&
      "# An alarm lasts until the reading is back by its hysteresis, so that noise at the limit does not split it.",
    "audience:",
    "  who: sink # the gateway",
    `  tolerance: ${value(tolerance)}`,
    alarm
      ? `  alarm: ${formatYamlFlow(alarm)} # your limit`
      : common && `  ${example(common)} # ${describeEvents(common)}`,
    `  grace: ${formatPeriodSetting(recordings.periodUs / 1e6)} # an alarm still counts when it arrives up to one reading after the event`,
    perNode && `  perNode:${alarm ? "" : " # the nodes' readings lie too far apart for one alarm"}`,
    ...nodeLines,
  ]
    .filter(Boolean)
    .join("\n");
}

function describeEvents({ share, events, detected }: SuggestedLimits): string {
  if (events === 0) return "never reached: the log's readings differ by no more than noise";
  const percent = Number((100 * share).toPrecision(3));
  const timesText = events === 1 ? "once" : `${count(events)} times`;
  const noiseText =
    detected === events ? "" : `, ${events === 1 ? "" : `${count(events - detected)} of them `}by no more than noise`;
  return `${percent} % of the readings are at or below it; the log goes above it ${timesText}${noiseText}`;
}

function sensorLines(log: DetectedLog, path: string): string {
  const { columns, format, otherValues } = log;
  const others = otherValues.length === 0 ? "" : ` # or: ${otherValues.slice(0, 8).map(printable).join(", ")}`;
  return `sensor:
  kind: csv
  file: ${formatYamlString(path)}
  timestamp: ${formatYamlString(columns.timestamp)}
  value: ${formatYamlString(columns.value)}${others}
${nodeLine(log, columns.node)}  format: ${formatTableSettings(format)} # how the log is written: "resonance list csv"
  # windows: failures.json # known failure periods, as a list of [start, end]; these are then the events`;
}

/** A single-sensor log is shared by all nodes, even if it names the sensor. */
function nodeLine(log: DraftedLog, column: string | undefined): string {
  return isShared(log) || column === undefined ? "" : `  node: ${formatYamlString(column)}\n`;
}

/** Formats the `format` setting, omitting defaults. */
function formatTableSettings(format: TableFormat): string {
  const { grouped, order, ...others } = format;
  const nonDefault = { ...others, ...(grouped && { grouped }), ...(order === "newest-first" && { order }) };
  const entries = Object.entries(nonDefault).filter(([, value]) => value !== undefined);
  const text = (value: unknown): string =>
    typeof value === "string" ? formatYamlString(value) : JSON.stringify(value);
  return `{ ${entries.map(([name, value]) => `${name}: ${text(value)}`).join(", ")} }`;
}

/** Formats a period in scenario syntax. */
function formatPeriodSetting(periodS: number): string {
  return Number.isInteger(periodS) && periodS % 60 === 0 ? `${periodS / 60} min` : `${periodS} s`;
}

/** Number of nodes that replay a log without a node column. */
const SHARED_LOG_NODES = 8;
/** Messages come in bursts, so the gaps between them are no deadline. Our choice. */
const MESSAGE_GRACE_S = 60;
/** The largest `radio.queue`, so that bursts do not count against datagrams alone. */
const MESSAGE_QUEUE_FRAMES = 1024;
/** A 6LoWPAN fragment carries about this much of a packet, whose headers take at most half of one. */
const FRAGMENT_BYTES = 96;
/** Our choice: half of the full frames that IEEE 802.15.4 carries, which leaves room for a relay. */
const FRAMES_PER_S = 100;
/** A sleeping MQTT client sends about this many messages, since it polls for each acknowledgement. Our estimate. */
const MQTT_MESSAGES_PER_S = 4;
/** A shorter log is more likely a moment, such as a boot, than a device's usual load. Our choice. */
const MIN_TYPICAL_S = 600;

/** The longest queue that these nodes' messages would form together. @param sizeOf a text's size, in the unit of the rate */
function largestBacklog(
  nodes: DraftedLog["recordings"]["nodes"],
  sizeOf: (text: number) => number,
  perS: number,
): number {
  const messages = nodes
    .flatMap(({ timesUs, values }) => Array.from(timesUs, (atUs, row) => ({ atUs, size: sizeOf(values[row]) })))
    .sort((a, b) => a.atUs - b.atUs);
  let waiting = 0;
  let most = 0;
  let lastUs = 0;
  for (const { atUs, size } of messages) {
    waiting = Math.max(0, waiting - (perS * (atUs - lastUs)) / 1e6) + size;
    most = Math.max(most, waiting);
    lastUs = atUs;
  }
  return Math.round(most);
}

/** The grace on a radio, in whole minutes. It covers MQTT's longest queue, so that the misses are the filters'. */
function radioGraceS({ recordings }: DraftedLog): number {
  const waiting = Math.max(...recordings.nodes.map((node) => largestBacklog([node], () => 1, MQTT_MESSAGES_PER_S)));
  return MESSAGE_GRACE_S * (1 + Math.round(waiting / MQTT_MESSAGES_PER_S / MESSAGE_GRACE_S));
}

/** Warns of a log that is too short to stand for a battery's life. */
export function shortLogWarnings(log: DraftedLog): readonly string[] {
  if (spanOf(log) >= MIN_TYPICAL_S) return [];
  return [
    `Warning: The log covers only ${duration(spanOf(log))}, which is too short to project a lifetime from. Trust its counts of messages, and use a longer log for the lifetimes.`,
  ];
}

/** Our choice: this many days, over all nodes, have 37,000 polls in each of the drafted sweep's 30 or more simulations. */
const POLLING_DAYS_MAX = 100;

/** The poll period that keeps a log's polls within that number; whole minutes unless it is the usual one. */
function choosePollS(log: DraftedLog): number {
  const factor = (log.recordings.nodes.length * spanOf(log)) / DAY_S / POLLING_DAYS_MAX;
  return factor <= 1 ? USUAL_POLL_S : 60 * Math.ceil((USUAL_POLL_S * factor) / 60);
}

/**
 * What MiniLM needs on a board beyond the drafted settings; each is `undefined` if the draft suffices.
 * `minilmGraceS` adds the longest wait to the drafted grace, which remains for the delivery.
 */
function findMinilmNeeds(log: DetectedTextLog, board: typeof RADIO_BOARD | typeof WIRED_BOARD, draftedGraceS: number) {
  const { totalS = 0, waitS = 0 } = boundMinilmLoad(log, boardCatalogue[board]) ?? {};
  const graceS = Math.ceil(waitS) + draftedGraceS;
  const partS = firstPartS(log, 1);
  const isRunTooShort = totalS > (partS ?? spanOf(log) + draftedGraceS);
  // A stated duration does not grow with the grace, so a run of the whole log includes it.
  const runS = partS === undefined ? spanOf(log) + graceS : totalS;
  return {
    minilmRunS: isRunTooShort ? Math.ceil(runS) : undefined,
    minilmGraceS: waitS > draftedGraceS ? graceS : undefined,
  };
}

/** Why the example's radio nodes do not suit a log of messages; `undefined` if they do. */
function findRadioObstacle(log: DetectedTextLog): string | undefined {
  const utf8 = new TextEncoder();
  const frames = log.texts.map((text) => Math.ceil(utf8.encode(text).length / FRAGMENT_BYTES + 0.5));
  const backlog = largestBacklog(log.recordings.nodes, (text) => frames[text], FRAMES_PER_S);
  if (backlog > MESSAGE_QUEUE_FRAMES)
    return `The log's bursts would queue about ${count(backlog)} frames on IEEE 802.15.4, whose radios hold at most ${count(MESSAGE_QUEUE_FRAMES)}`;
  return choosePollS(log) > LONGEST_POLL_S ? "The polls of sleeping radios would take long to simulate" : undefined;
}

/** Renders a site without a radio. */
function wiredLines(log: DraftedLog, reason: string): string {
  return `# ${reason}, so this site has computers on lossless links.
nodes:
${isShared(log) ? "  count: 1\n" : ""}  board: ${WIRED_BOARD}
  gateways: 1
  bootSpread: 0 s
  clockDrift: 0 ppm # the times in the log come from these clocks
topology: { kind: grid }
# Energy is measured only on batteries, so one that does not run out stands for mains power. Its lifetime has no meaning.
battery: { kind: linear, capacity: 1000000 Ah, selfDischarge: 0 % }
show: [energyByStateJ.cpu] # the processors' energy, which includes the encoder's`;
}

/**
 * Renders the site of a text log, without encoder and protocols, and notes on how the log was parsed.
 * @param path the log's path relative to the scenario's folder
 * @param comparesFilters see `DraftOptions`
 */
export function draftTextScenario(detected: DetectedTextLog, path: string, comparesFilters = false) {
  const copies = comparesFilters ? 1 : SHARED_LOG_NODES;
  const obstacle = comparesFilters && findRadioObstacle(detected);
  const site = obstacle
    ? wiredLines(detected, obstacle)
    : deploymentLines(
        detected,
        copies,
        `queue: ${MESSAGE_QUEUE_FRAMES}, `,
        comparesFilters ? choosePollS(detected) : undefined,
      );
  const graceS = comparesFilters && !obstacle ? radioGraceS(detected) : MESSAGE_GRACE_S;
  const { columns, format, offer } = detected;
  const warnings = savingsWarnings(detected).map((warning) => `Warning: ${printable(warning)}.`);
  const text = `${openingLines(detected, "messages")}
${durationLine(detected, copies)}

# Board, distances and battery are not in the log: replace these examples with yours ("resonance list boards").
${isShared(detected) ? "# The log is of one node. With a greater count, each node reads it from a different offset.\n" : ""}${site}

${warnings.map((warning) => `# ${warning}\n`).join("")}sensor:
  kind: text
  file: ${formatYamlString(path)}
  timestamp: ${formatYamlString(columns.timestamp)}
  text: ${formatYamlString(columns.text)}
${eventLine(detected)}
${nodeLine(detected, columns.node)}  format: ${formatTableSettings(format)} # how the log is written: "resonance list text"

audience: { who: sink, grace: ${formatPeriodSetting(graceS)} } # an alarm still counts when it arrives up to this long after the next message has ended it
`;
  const prompt = offer === undefined || columns.event !== undefined ? [] : [`${formatAlarmPrompt(offer)}.`];
  const inspection = inspectTextLog(detected);
  const summary = formatMessageSummary(inspection);
  const siteWarnings = obstacle
    ? [
        `Warning: ${obstacle}. The draft has computers on lossless links instead, and so no lifetimes. For those, draft a part of the log.`,
      ]
    : comparesFilters
      ? shortLogWarnings(detected)
      : [];
  const sentences = [
    summary,
    ...prompt,
    ...textLogNotes(detected).map((note) => `Note: ${note}`),
    ...siteWarnings,
    ...warnings,
  ];
  const needs = findMinilmNeeds(detected, obstacle ? WIRED_BOARD : RADIO_BOARD, graceS);
  return { text, sentences, priority: inspection.priority ?? undefined, texts: detected.writtenTexts, ...needs };
}

const ALARM_RULE_COMMENTS: { readonly [rule in AlarmRule]?: string } = {
  topic: "most event rows name an incident, so that name alone tells alarms apart",
  words: "other words begin another alarm, but other numbers do not. If numbers name devices: text",
  devices: "other words begin another alarm, and so do other numbers where the log clears them separately",
};

function eventLine({ columns: { event }, eventValues, alarmRule, offer }: DetectedTextLog): string {
  if (event !== undefined) {
    const values =
      eventValues &&
      `\n  eventValues: [${eventValues.map(formatYamlString).join(", ")}] # the values that count as events`;
    return `  event: ${formatYamlString(event)} # the topic of a message: these are the events that must not be missed${values ?? ""}\n  alarms: ${alarmRule} # ${ALARM_RULE_COMMENTS[alarmRule]}`;
  }
  if (offer !== undefined) {
    const values = offer.alarms.map(formatYamlString).join(", ") || "VALUE";
    return `  # event: ${formatYamlString(offer.column)} # with those of its values that must not be missed; without them missed events are not known\n  # eventValues: [${values}]`;
  }
  return "  # event: COLUMN # with the topic of a message, or with the texts if eventValues lists the alarms; without it missed events are not known";
}
