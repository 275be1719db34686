/** Explains a run: lists its worst incidents, or traces one event or node. */

import { US_PER_S } from "../../../models/base/units.ts";
import type { IntervalFault, WorldFault } from "../../../sim/faults/fault.ts";
import { Trace } from "../../../sim/trace/trace.ts";
import { World } from "../../../sim/world.ts";
import { QuestionError } from "../../run/input-error.ts";
import type { BuiltScenario } from "../../run/setup/build.ts";
import type { BuiltProtocol } from "../../run/setup/protocol.ts";
import { mapYields, runInSlices, SLICES } from "../../run/slices.ts";
import { createTimePhrases, findRunDates, formatElapsedTime, type TimePhrases } from "../../run/text/run-dates.ts";
import { formatFigure, formatNameList } from "../../run/text/text-format.ts";
import { formatRoundedDuration } from "../../run/text/time-format.ts";
import { dateToInterval, type ParsedDate, type RunInterval } from "../../run/text/time-parser.ts";
import { hasFault } from "./active-faults.ts";
import { type AlarmDiagnosis, type AlarmExplanation, explainAlarm } from "./alarm-explanation.ts";
import { type Alarm, evaluateAlarms, findAlarmEvents } from "./alarms.ts";
import { MINUTE_US } from "./bursts.ts";
import type { Queue } from "./frame-losses.ts";
import { type Finding, type Survey, surveyRun } from "./incident-survey.ts";
import { describeMainEnergyUse, describeOutage, findOutages, overlaps } from "./node-outages.ts";
import { MAX_TRACE_ROWS, RunRecorder } from "./run-recorder.ts";
import { classifyTraffic, describeSendReasons, describeTraffic, listReadings } from "./traffic-causes.ts";

/** The event or node to explain. */
export interface Question {
  /** Simulation time (µs) or date. Selects the alarm at that time, or else the following minute's traffic. */
  readonly atUs?: number | ParsedDate | undefined;
  /** Node name. */
  readonly node?: string | undefined;
}

/** Explanation of the traffic in an interval. */
interface TrafficExplanation {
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
  protocol: BuiltProtocol,
  question: Question,
): Generator<number, Explained> {
  const { world: spec } = built;
  const node = question.node === undefined ? undefined : spec.nodes.findIndex(({ name }) => name === question.node);
  if (node === -1)
    throw new QuestionError(`found no node ${question.node}, expected one such as ${spec.nodes[0]!.name}.`);
  if (question.atUs === undefined) {
    const survey = yield* mapYields(
      surveyRun(built, protocol, node),
      (share) => share * (node === undefined ? 1 : 0.5),
    );
    const requested = node === undefined ? [] : alarmsForFindings(built, survey.findings.slice(0, MAX_EXPLANATIONS));
    return { protocol: protocol.name, survey, ...(yield* explainAlarms(built, protocol, requested, 0.5)) };
  }
  const interval = resolveInterval(built, question.atUs);
  const alarms = alarmsAt(built, interval, node).slice(0, MAX_EXPLANATIONS);
  if (alarms.length > 0) return { protocol: protocol.name, ...(yield* explainAlarms(built, protocol, alarms, 0)) };
  return {
    protocol: protocol.name,
    stories: [yield* explainMinute(built, protocol, interval.atUs, node)],
    remedies: [],
  };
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

type AlarmInterval = Pick<Alarm, "node" | "beginUs" | "endUs">;

function alarmsForFindings(built: BuiltScenario, findings: readonly Finding[]): readonly AlarmInterval[] {
  return findings.flatMap(({ kind, node, atUs }) =>
    kind === "missed" || kind === "late" ? alarmsAt(built, { atUs, untilUs: atUs + 1 }, node) : [],
  );
}

/** Alarms that begin in the interval; for a single node, falls back to the alarm active then. */
function alarmsAt(
  built: BuiltScenario,
  { atUs, untilUs }: RunInterval,
  node: number | undefined,
): readonly AlarmInterval[] {
  const nodes = node === undefined ? [...built.world.nodes.keys()] : [node];
  const active: AlarmInterval[] = [];
  const starting: AlarmInterval[] = [];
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
  protocol: BuiltProtocol,
  requested: readonly AlarmInterval[],
  progressBefore: number,
): Generator<number, Pick<Explained, "stories" | "remedies">> {
  const { world: spec } = built;
  const diagnoses: AlarmDiagnosis[] = [];
  let pending = requested.toSorted((a, b) => a.beginUs - b.beginUs);
  while (pending.length > 0) {
    const [first] = pending;
    const recorder = new RunRecorder(built, new Trace(MAX_TRACE_ROWS, first!.beginUs - TRACE_LEAD_US));
    const deferred: AlarmInterval[] = [];
    const ends = pending.map((event) => {
      const atUs = decidedUs(built, event);
      const reached = (world: World) => {
        const isCut = (recorder.trace.stoppedUs ?? atUs) < atUs;
        if (isCut && event !== first) deferred.push(event);
        else {
          const alarms = evaluateAlarms(built, recorder.record, event.node, findAlarmEvents(built, event.node), atUs);
          diagnoses.push(explainAlarm(recorder, world, alarms.find(({ beginUs }) => beginUs === event.beginUs)!, atUs));
        }
      };
      return { atUs, reached };
    });
    const probes = recorder.probes(pending);
    const instants = [...probes, ...ends].sort((a, b) => a.atUs - b.atUs);
    const world = new World({ ...spec, trace: recorder.trace }, protocol.protocol, [recorder.record], protocol.changes);
    const done = progressBefore + ((1 - progressBefore) * diagnoses.length) / requested.length;
    for (const slice of runInSlices(world, instants.at(-1)!.atUs, instants)) yield done + ((1 - done) * slice) / SLICES;
    pending = deferred;
  }
  const fullQueues = new Set(diagnoses.flatMap(({ fullQueues }) => fullQueues));
  return {
    stories: diagnoses.map(({ node, beginUs, sentences }) => ({ node, beginUs, sentences })),
    remedies: suggestRemedies(built, protocol, fullQueues),
  };
}

/** Time at which an alarm's outcome is final. */
function decidedUs({ world, audience }: BuiltScenario, { endUs }: AlarmInterval): number {
  return Math.min(world.durationUs, endUs + audience.rules.grace + 1);
}

/** Explains the traffic of one minute. */
function* explainMinute(
  built: BuiltScenario,
  protocol: BuiltProtocol,
  atUs: number,
  node?: number,
): Generator<number, TrafficExplanation> {
  const { world: spec } = built;
  const untilUs = Math.min(spec.durationUs, atUs + MINUTE_US);
  const trace = new Trace(MAX_TRACE_ROWS, atUs - MINUTE_US);
  const recorder = new RunRecorder(built, trace);
  const { timePhrases: when, names } = recorder;
  const readings = node === undefined ? [] : listReadings(built, node, atUs, untilUs);
  const world = new World({ ...spec, trace }, protocol.protocol, [], protocol.changes);
  for (const slice of runInSlices(world, untilUs, recorder.probes(readings))) yield slice / SLICES;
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
  return { beginUs: atUs, ...(node !== undefined && { node }), sentences };
}

/** Further faults are only counted. Our choice. */
const MAX_FAULTS_SHOWN = 5;

/** Description of each fault's effect. Node outages are described separately. */
const EFFECTS: {
  readonly [K in WorldFault["kind"]]?: (fault: Extract<WorldFault, { readonly kind: K }>, who: string) => string;
} = {
  loss: ({ share }, who) =>
    `Links of ${who} lost ${share === 1 ? "all" : `${formatFigure(100 * share)} % of all`} frames`,
  arrivals: ({ delayUs }, who) =>
    `Frames to ${who} came ${delayUs === 0 ? "twice" : `${formatRoundedDuration(delayUs)} late`}`,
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

/** Names the settings that limit the full queues: "protocols.mqtt.queueMessages limits how many messages may wait at a node: 20 now." */
function suggestRemedies(
  { scenario }: BuiltScenario,
  { name }: BuiltProtocol,
  fullQueues: ReadonlySet<Queue>,
): readonly string[] {
  const candidates = [
    ["messages", "at a node", ["protocols", name, "queueMessages"]],
    ["frames", "to be sent", ["radio", "queue"]],
    ["frames", "to be sent", ["topology", "link", "queue"]],
  ] as const;
  return candidates.flatMap(([queue, where, path]) => {
    let value: unknown = scenario.settings;
    for (const key of path) value = (value as { [key: string]: unknown } | undefined)?.[key];
    if (!fullQueues.has(queue) || typeof value !== "number") return [];
    return [`${path.join(".")} limits how many ${queue} may wait ${where}: ${value.toLocaleString("en")} now.`];
  });
}
