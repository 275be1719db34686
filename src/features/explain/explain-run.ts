/** Explains a run: lists its worst incidents, or traces one event or node. */

import { US_PER_S } from "../../../models/base/units.ts";
import type { IntervalFault, WorldFault } from "../../../sim/faults/fault.ts";
import { Trace } from "../../../sim/trace/trace.ts";
import { World } from "../../../sim/world.ts";
import { QuestionError } from "../../run/input-error.ts";
import type { BuiltScenario } from "../../run/setup/build.ts";
import type { BuiltProtocol } from "../../run/setup/protocol.ts";
import { mapYields, runInSlices, SLICES } from "../../run/slices.ts";
import type { TimePhrases } from "../../run/text/run-dates.ts";
import { createTimePhrases, findRunDates, formatElapsedTime } from "../../run/text/run-dates.ts";
import { formatFigure, formatNameList } from "../../run/text/text-format.ts";
import { formatRoundedDuration } from "../../run/text/time-format.ts";
import { dateToInterval, type ParsedDate, type RunInterval } from "../../run/text/time-parser.ts";
import { hasFault } from "./active-faults.ts";
import { type AlarmExplanation, explainAlarm } from "./alarm-explanation.ts";
import { type Alarm, evaluateAlarms, findAlarmEvents } from "./alarms.ts";
import { MINUTE_US } from "./bursts.ts";
import { TX_QUEUE_FULL } from "./frame-losses.ts";
import { type Finding, type Survey, surveyRun } from "./incident-survey.ts";
import { describeMainEnergyUse, describeOutage, findOutages, overlaps } from "./node-outages.ts";
import { MAX_TRACE_ROWS, RunRecorder } from "./run-recorder.ts";
import { classifyTraffic, describeSendReasons, describeTraffic, listReadings } from "./traffic-causes.ts";
import { FULL_QUEUE } from "./undelivered-messages.ts";

/** The event or node to explain. */
export interface Question {
  /** Simulation time (µs) or date. Selects the alarm at that time, or else the following minute's traffic. */
  readonly atUs?: number | ParsedDate | undefined;
  /** Node name. */
  readonly node?: string | undefined;
}

/** Explanation of the traffic in an interval. */
export interface TrafficExplanation {
  readonly beginUs: number;
  /** Absent: all nodes. */
  readonly node?: number;
  readonly sentences: readonly string[];
}

export interface Explained {
  readonly protocol: string;
  /** Covers the whole run; absent if only one event was requested. */
  readonly survey?: Survey;
  /** Explanations of the requested events. */
  readonly stories: readonly (AlarmExplanation | TrafficExplanation)[];
  /** Settings that may help, one sentence each. */
  readonly remedies: readonly string[];
}

/** Maximum number of alarms explained per instant or node. Our choice. */
const MAX_EXPLANATIONS = 5;
/** Tracing starts this long before an alarm, to include frames already on the air, µs. Our choice. */
const TRACE_LEAD_US = 10e6;

/**
 * Explains a protocol's run; yields progress from 0 to 1.
 * @throws {QuestionError}
 */
export function* explainRun(
  built: BuiltScenario,
  one: BuiltProtocol,
  question: Question,
): Generator<number, Explained> {
  const { world: spec } = built;
  const node = question.node === undefined ? undefined : spec.nodes.findIndex(({ name }) => name === question.node);
  if (node === -1)
    throw new QuestionError(`found no node ${question.node}, expected one such as ${spec.nodes[0]!.name}.`);
  if (question.atUs === undefined) {
    const survey = yield* mapYields(surveyRun(built, one, node), (share) => share * (node === undefined ? 1 : 0.5));
    const requested = node === undefined ? [] : alarmsForFindings(built, survey.findings.slice(0, MAX_EXPLANATIONS));
    const stories = requested.length === 0 ? [] : yield* explainAlarms(built, one, requested, 0.5);
    return { protocol: one.name, survey, stories, remedies: suggestRemedies(built, one, stories) };
  }
  const interval = resolveInterval(built, question.atUs);
  const alarms = alarmsAt(built, interval, node).slice(0, MAX_EXPLANATIONS);
  const stories =
    alarms.length > 0
      ? yield* explainAlarms(built, one, alarms, 0)
      : yield* explainMinute(built, one, interval.atUs, node);
  return { protocol: one.name, stories, remedies: suggestRemedies(built, one, stories) };
}

/** Maps a time to one second of the run, or a date to its interval. */
function resolveInterval(built: BuiltScenario, requested: number | ParsedDate): RunInterval {
  const { durationUs } = built.world;
  const dates = findRunDates(built);
  if (typeof requested === "number") {
    if (requested < durationUs) return { atUs: requested, untilUs: Math.floor(requested / US_PER_S + 1) * US_PER_S };
    throw new QuestionError(
      `${formatElapsedTime(requested)} is after the run's end: it lasts ${formatElapsedTime(durationUs)}.`,
    );
  }
  if (dates === undefined)
    throw new QuestionError(
      `${requested.text}: this run has no dates, expected a time since its start such as "2 h 5 min".`,
    );
  if (requested.isUtc && dates.zone === "")
    throw new QuestionError(`${requested.text}: this run uses the log's own clock; omit the time zone.`);
  const interval = dateToInterval(dates, requested);
  if (interval !== undefined && interval.atUs < durationUs) return interval;
  const { text } = createTimePhrases(dates);
  throw new QuestionError(
    `${requested.text} is not in this run, which goes from ${text(0)} to ${text(durationUs - 1)}.`,
  );
}

type Event = Pick<Alarm, "node" | "beginUs" | "endUs">;

function alarmsForFindings(built: BuiltScenario, findings: readonly Finding[]): readonly Event[] {
  return findings.flatMap(({ kind, node, atUs }) =>
    kind === "missed" || kind === "late" ? alarmsAt(built, { atUs, untilUs: atUs + 1 }, node) : [],
  );
}

/** Alarms that begin in the interval; for a single node, falls back to the alarm active then. */
function alarmsAt(built: BuiltScenario, { atUs, untilUs }: RunInterval, node: number | undefined): readonly Event[] {
  const nodes = node === undefined ? [...built.world.nodes.keys()] : [node];
  const active: Event[] = [];
  const starting: Event[] = [];
  for (const one of nodes) {
    const { startUs, endUs } = findAlarmEvents(built, one);
    startUs.forEach((beginUs, i) => {
      const event = { node: one, beginUs, endUs: endUs[i]! };
      if (beginUs >= atUs && beginUs < untilUs) starting.push(event);
      else if (beginUs <= atUs && endUs[i]! > atUs) active.push(event);
    });
  }
  return starting.length > 0 || node === undefined ? starting : active;
}

/** Simulates as far as needed to explain the alarms. If the trace fills up, the rest take another run. */
function* explainAlarms(
  built: BuiltScenario,
  one: BuiltProtocol,
  requested: readonly Event[],
  from: number,
): Generator<number, AlarmExplanation[]> {
  const { world: spec } = built;
  const stories: AlarmExplanation[] = [];
  let pending = requested.toSorted((a, b) => a.beginUs - b.beginUs);
  while (pending.length > 0) {
    const [first] = pending;
    const recorder = new RunRecorder(built, new Trace(MAX_TRACE_ROWS, first!.beginUs - TRACE_LEAD_US));
    const deferred: Event[] = [];
    const ends = pending.map((event) => {
      const atUs = decidedUs(built, event);
      const reached = (world: World) => {
        const isCut = (recorder.trace.stoppedUs ?? atUs) < atUs;
        if (isCut && event !== first) deferred.push(event);
        else stories.push(explainEvent(recorder, world, event, atUs));
      };
      return { atUs, reached };
    });
    const probes = recorder.probes(pending);
    const instants = [...probes, ...ends].sort((a, b) => a.atUs - b.atUs);
    const world = new World({ ...spec, trace: recorder.trace }, one.protocol, [recorder.record], one.changes);
    const done = from + ((1 - from) * stories.length) / requested.length;
    for (const slice of runInSlices(world, instants.at(-1)!.atUs, instants)) yield done + ((1 - done) * slice) / SLICES;
    pending = deferred;
  }
  return stories;
}

/** Time at which an alarm's outcome is final. */
function decidedUs({ world, audience }: BuiltScenario, { endUs }: Event): number {
  return Math.min(world.durationUs, endUs + audience.rules.grace + 1);
}

function explainEvent(
  recorder: RunRecorder,
  world: World,
  { node, beginUs }: Event,
  untilUs: number,
): AlarmExplanation {
  const { built, record } = recorder;
  const alarms = evaluateAlarms(built, record, node, findAlarmEvents(built, node), untilUs);
  const alarm = alarms.find((one) => one.beginUs === beginUs)!;
  return explainAlarm(recorder, world, alarm, untilUs);
}

/** Explains the traffic of one minute. */
function* explainMinute(
  built: BuiltScenario,
  one: BuiltProtocol,
  atUs: number,
  node?: number,
): Generator<number, TrafficExplanation[]> {
  const { world: spec } = built;
  const untilUs = Math.min(spec.durationUs, atUs + MINUTE_US);
  const trace = new Trace(MAX_TRACE_ROWS, atUs - MINUTE_US);
  const recorder = new RunRecorder(built, trace);
  const { timePhrases: when } = recorder;
  const readings = node === undefined ? [] : listReadings(built, node, atUs, untilUs);
  const world = new World({ ...spec, trace }, one.protocol, [], one.changes);
  for (const slice of runInSlices(world, untilUs, recorder.probes(readings))) yield slice / SLICES;
  const names = spec.nodes.map(({ name }) => name);
  const nodes = node === undefined ? [...names.keys()] : [node];
  const outages = nodes.flatMap((each) =>
    findOutages(world, each)
      .filter((down) => overlaps(down, atUs, untilUs))
      .map((down) => describeOutage(names[each]!, down, untilUs, when, describeMainEnergyUse(world, each))),
  );
  const whose = node === undefined ? "" : `, at ${names[node]}`;
  const isTruncated = trace.stoppedUs !== undefined;
  const sentences = [
    `In the minute ${when.from(atUs)}${whose}:`,
    ...outages,
    ...describeFaults(spec.faults, { fromUs: atUs, untilUs, node }, names, when),
    ...describeSendReasons(recorder, readings),
    ...describeTraffic(
      classifyTraffic(trace, atUs, untilUs, (one, sentUs) => hasFault(spec.faults, "babble", one, sentUs), node),
      names,
    ),
    ...(isTruncated ? [`What happened after ${when.text(trace.stoppedUs!)} is not known: the trace was full.`] : []),
  ];
  return [{ beginUs: atUs, ...(node !== undefined && { node }), sentences }];
}

/** Further faults are only counted. Our choice. */
const MAX_FAULTS_SHOWN = 5;

/** Description of each fault's effect. Node outages are described separately. */
const EFFECTS: {
  readonly [K in WorldFault["kind"]]?: (fault: Extract<WorldFault, { readonly kind: K }>, who: string) => string;
} = {
  loss: ({ share }, who) =>
    `Links of ${who} lost ${share === 1 ? "all" : `${formatFigure(100 * share)} % of all`} frames`,
  arrivals: ({ delayUs: lateUs }, who) =>
    `Frames to ${who} came ${lateUs === 0 ? "twice" : `${formatRoundedDuration(lateUs)} late`}`,
  clock: (_, who) => `Clocks were wrong at ${who}`,
  babble: (_, who) => `${who} transmitted invalid frames continuously`,
  replay: (_, who) => `${who} replayed old messages`,
  corrupt: ({ share }, who) => `Corrupted bytes reached ${who} in ${formatFigure(100 * share)} % of all messages`,
};

/**
 * Describes the faults in an interval, one sentence each.
 * @param node restrict to this node
 */
function describeFaults(
  faults: readonly WorldFault[] | undefined,
  { fromUs, untilUs, node }: { readonly fromUs: number; readonly untilUs: number; readonly node?: number | undefined },
  names: readonly string[],
  when: TimePhrases,
): readonly string[] {
  const sentences = (faults ?? []).flatMap((fault) => {
    const effect = EFFECTS[fault.kind] as ((fault: WorldFault, who: string) => string) | undefined;
    if (effect === undefined || !("nodes" in fault)) return [];
    const { atUs, untilUs: endUs, nodes } = fault as IntervalFault;
    if (atUs >= untilUs || endUs <= fromUs || (node !== undefined && !nodes.includes(node))) return [];
    const who = nodes.length === names.length ? "all nodes" : formatNameList(nodes.map((one) => names[one]!));
    return [`${effect(fault, who)} ${when.from(atUs, endUs > untilUs ? undefined : endUs)}: a fault.`];
  });
  const hiddenCount = sentences.length - MAX_FAULTS_SHOWN;
  return hiddenCount > 0
    ? [...sentences.slice(0, MAX_FAULTS_SHOWN), `${hiddenCount} more faults were active then.`]
    : sentences;
}

interface Remedy {
  /** Phrase in an explanation that triggers this suggestion. */
  readonly words: string;
  readonly description: string;
  /** Candidate paths of the setting. */
  readonly paths: (protocol: string) => readonly (readonly string[])[];
}

const REMEDIES: readonly Remedy[] = [
  {
    words: FULL_QUEUE,
    description: "limits how many messages may wait at a node",
    paths: (protocol) => [["protocols", protocol, "queueMessages"]],
  },
  {
    words: TX_QUEUE_FULL,
    description: "limits how many frames may wait to be sent",
    paths: () => [
      ["radio", "queue"],
      ["topology", "link", "queue"],
    ],
  },
];

/**
 * Suggests scenario settings that address the problems in an explanation:
 * "protocols.mqtt.queueMessages limits how many messages may wait at a node: 20 now."
 */
function suggestRemedies(
  { scenario }: BuiltScenario,
  { name }: BuiltProtocol,
  stories: Explained["stories"],
): readonly string[] {
  const sentences = stories.flatMap((story) => story.sentences);
  return REMEDIES.filter(({ words }) => sentences.some((one) => one.includes(words))).flatMap(
    ({ description, paths }) =>
      paths(name).flatMap((path) => {
        const value = path.reduce<unknown>(
          (at, key) => (at as { [key: string]: unknown } | undefined)?.[key],
          scenario.settings,
        );
        return typeof value === "number"
          ? [`${path.join(".")} ${description}: ${value.toLocaleString("en")} now.`]
          : [];
      }),
  );
}
