/** The site that is drafted for a log of messages. It must carry the log's bursts, so that only the filters lose messages. */

import { count } from "../../../../models/base/number-format.ts";
import { US_PER_S } from "../../../../models/base/units.ts";
import { boardCatalogue } from "../../../../models/board/catalogue.ts";
import { formatMessageSummary } from "../../../features/log-summary/index.ts";
import { MESSAGE_GRACE_US } from "../../../loader/rules/grace.ts";
import { type DetectedTextLog, formatAlarmPrompt, inspectTextLog, textLogNotes } from "../../importers/api.ts";
import { boundMinilmLoad } from "./minilm-load.ts";
import {
  type DraftedLog,
  deploymentLines,
  firstPartS,
  isShared,
  openingLines,
  RADIO_BOARD,
  SHARED_LOG_NODES,
  sensorLines,
  shortLogWarnings,
  spanOf,
} from "./scenario-template.ts";
import { printable } from "./yaml-text.ts";

const WIRED_BOARD = "raspberry-pi-4";
const MESSAGE_GRACE_S = MESSAGE_GRACE_US / US_PER_S;
/** The default poll period, which is OpenThread's, and the longest that it takes. */
const USUAL_POLL_S = 236;
const LONGEST_POLL_S = 18 * 3600;
/** The largest `radio.queue`, so that bursts do not count against datagrams alone. */
const MESSAGE_QUEUE_FRAMES = 1024;
/** A 6LoWPAN fragment carries about this much of a packet, whose headers take at most half of one. */
const FRAGMENT_BYTES = 96;
/** Our choice: half of the full frames that IEEE 802.15.4 carries, which leaves room for a relay. */
const FRAMES_PER_S = 100;
/** A sleeping MQTT client sends about this many messages, since it polls for each acknowledgement. Our estimate. */
const MQTT_MESSAGES_PER_S = 4;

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

/** Our choice: the polls of all nodes in each of the drafted sweep's 30 or more simulations. */
const POLLS_MAX = 37_000;

/** The whole minutes between polls that keep a log within that number; `undefined` if the default does. */
function slowPollS(log: DraftedLog): number | undefined {
  const pollS = (log.recordings.nodes.length * spanOf(log)) / POLLS_MAX;
  return pollS <= USUAL_POLL_S ? undefined : 60 * Math.ceil(pollS / 60);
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
  return (slowPollS(log) ?? 0) > LONGEST_POLL_S
    ? "The polls of sleeping radios would take long to simulate"
    : undefined;
}

/** Renders a site without a radio. */
function wiredLines(log: DraftedLog, reason: string): string {
  return `# ${reason}, so this site has computers on lossless links.
nodes:
${isShared(log) ? "  count: 1\n" : ""}  board: ${WIRED_BOARD}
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
export function draftTextScenario(log: DetectedTextLog, path: string, comparesFilters = false) {
  const copies = comparesFilters ? 1 : SHARED_LOG_NODES;
  const obstacle = comparesFilters && findRadioObstacle(log);
  const pollS = comparesFilters && slowPollS(log);
  const polls = pollS ? `, leaves: { kind: sleepy-leaf, pollInterval: ${pollS / 60} min }` : "";
  const site = obstacle
    ? wiredLines(log, obstacle)
    : deploymentLines(log, copies, `, queue: ${MESSAGE_QUEUE_FRAMES}${polls}`);
  const graceS = comparesFilters && !obstacle ? radioGraceS(log) : MESSAGE_GRACE_S;
  const grace = `audience: { grace: ${graceS / 60} min } # an alarm may wait this long behind a burst\n`;
  const { timestamp, text, node, event, endTime } = log.columns;
  const alarms = { event, eventValues: log.eventValues, alarms: event && log.alarmRule };
  const scenario = `${openingLines(log, copies, "messages")}
${sensorLines(log, { kind: "text", file: path, timestamp, endTime, text, node, ...alarms })}
${graceS === MESSAGE_GRACE_S ? "" : grace}
${site}
`;
  const siteWarnings = obstacle
    ? [
        `Warning: ${obstacle}. The draft has computers on lossless links instead, and so no lifetimes. For those, draft a part of the log.`,
      ]
    : comparesFilters
      ? shortLogWarnings(log)
      : [];
  const notes = [...(event === undefined ? [`${formatAlarmPrompt(log)}.`] : []), ...textLogNotes(log)];
  const summary = formatMessageSummary(inspectTextLog(log));
  return {
    text: scenario,
    sentences: [summary, ...notes.map((note) => `Note: ${printable(note)}`), ...siteWarnings],
    levelQuestion: log.levelQuestion,
    texts: log.writtenTexts,
    ...findMinilmNeeds(log, obstacle ? WIRED_BOARD : RADIO_BOARD, graceS),
  };
}
