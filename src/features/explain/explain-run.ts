/** Explains a run: lists its worst incidents, or traces one event, node, message or time window. */

import { formatRoundedDuration } from "../../../models/base/durations.ts";
import { formatNameList } from "../../../models/base/text-format.ts";
import { US_PER_S } from "../../../models/base/units.ts";
import type { SequenceDiagram } from "../../../reports/sequence/diagram.ts";
import { destinationAddresses } from "../../../sim/destinations.ts";
import type { IntervalFault, WorldFault } from "../../../sim/faults/fault.ts";
import { Trace } from "../../../sim/trace/trace.ts";
import { World } from "../../../sim/world.ts";
import { mapYields, runInSlices, SLICES } from "../../run/base/slices.ts";
import { QuestionError } from "../../run/input-error.ts";
import type { BuiltProtocol } from "../../run/plan/built-protocol.ts";
import { observeTexts, type TextRecord } from "../../run/recorders/text-decisions.ts";
import type { TextDecisions } from "../../run/result/result.ts";
import type { BuiltScenario } from "../../run/setup/build.ts";
import { isInReach } from "../../run/site/nearby-subscriptions.ts";
import { NOT_A_SUBSCRIBER } from "../../run/site/subscribers.ts";
import { createTimePhrases, findRunDates, formatElapsedTime } from "../../run/text/run-dates.ts";
import { formatFigure } from "../../run/text/text-format.ts";
import { dateToInterval, type ParsedDate, type RunInterval } from "../../run/text/time-parser.ts";
import { messageName, parseMessageName } from "../message-name.ts";
import { explainAlarm } from "./alarm-explanation.ts";
import { alarmViews, evaluateAlarms, findAlarmEvents, findOnsets } from "./alarms.ts";
import { MINUTE_US } from "./bursts.ts";
import { explainFalseDeath, findFalseDeaths } from "./false-deaths.ts";
import { type Cause, limitSentences, type Queue } from "./frame-losses.ts";
import { type Finding, type Survey, surveyRun } from "./incident-survey.ts";
import { describeOutagesIn } from "./node-outages.ts";
import { type Inquiry, MAX_TRACE_ROWS, RunRecorder, type Story } from "./run-recorder.ts";
import { buildSequenceDiagram } from "./sequence.ts";
import { messageInquiry, SlowestMessages, type TimedMessage } from "./slow-messages.ts";
import { describeSendReasons, describeTraffic, listReadings } from "./traffic-causes.ts";
import { violationInquiry, violationSequence } from "./violations.ts";

/** What to explain: at most one of an event, a message and a window. Times are simulation time (µs) or dates. */
export interface ExplainTarget {
  /** Selects the alarm at that time, or else the following minute's traffic. */
  readonly atUs?: number | ParsedDate | undefined;
  /** ORIGIN:TIMESTAMP. */
  readonly message?: string | undefined;
  /** A window; it lasts a minute if only one end is given. */
  readonly fromUs?: number | ParsedDate | undefined;
  readonly untilUs?: number | ParsedDate | undefined;
  /** Node name; with a message, its receiver. */
  readonly node?: string | undefined;
}

export interface Explained {
  readonly protocol: string;
  /** Covers the whole run; absent if only one event was requested. */
  readonly survey?: Survey;
  /** The texts of the run, node or window, if it has any. */
  readonly texts?: TextDecisions;
  /** Explanations of the requested events. */
  readonly stories: readonly Story[];
  /** The number of alarms at the requested time that have no story, if there are any. */
  readonly moreAlarms?: number;
  /** Of the requested message or window, or else of the events before the first violation. */
  readonly diagram?: SequenceDiagram | undefined;
  /** Settings that may help, one sentence each. */
  readonly remedies: readonly string[];
}

/** Maximum number of incidents explained per instant or node. Our choice. */
const MAX_EXPLANATIONS = 5;
/** Tracing starts this long before an alarm, to include frames already on the air, µs. Our choice. */
const TRACE_LEAD_US = 10e6;

/** Yields progress from 0 to 1. */
type Steps = Generator<number, Explained>;

/**
 * Explains a protocol's run.
 * @throws {QuestionError}
 */
export function* explainRun(built: BuiltScenario, protocol: BuiltProtocol, target: ExplainTarget): Steps {
  const { atUs, message, fromUs, untilUs } = target;
  const node = target.node === undefined ? undefined : findNode(built, target.node);
  if ([atUs, message, fromUs ?? untilUs].filter((selector) => selector !== undefined).length > 1)
    throw new QuestionError("found more than one of an event, a message and a time window, expected one at a time.");
  if (message !== undefined) return yield* explainMessage(built, protocol, message, node);
  const answer = (inquiries: readonly Inquiry[]) => runInquiries(built, protocol, inquiries);
  const inWindow = (ends: ExplainTarget) => [windowInquiry(built, protocol, resolveWindow(built, ends), node)];
  if (fromUs !== undefined || untilUs !== undefined) {
    const query = { ...resolveWindow(built, target), node: target.node };
    const record = observeTexts(built.world, protocol, { ...query, node });
    const parts = record ? 3 : 2;
    const explained = yield* part(answer(inWindow(target)), 0, parts);
    const diagram = yield* part(buildSequenceDiagram(built, protocol, query), 1, parts);
    return {
      ...explained,
      diagram,
      ...(record && { texts: yield* part(listTexts(built, protocol, record), 2, parts) }),
    };
  }
  if (atUs !== undefined) {
    const alarms = alarmInquiries(built, resolveInterval(built, atUs), node);
    if (alarms.length === 0) return yield* answer(inWindow({ fromUs: atUs }));
    const explained = yield* answer(alarms.slice(0, MAX_EXPLANATIONS));
    return { ...explained, ...(alarms.length > MAX_EXPLANATIONS && { moreAlarms: alarms.length - MAX_EXPLANATIONS }) };
  }
  const texts = observeTexts(built.world, protocol, { node });
  const survey = yield* part(surveyRun(built, protocol, node, texts), 0, node === undefined ? 1 : 2);
  const worst = survey.findings.slice(0, MAX_EXPLANATIONS);
  const violations = worst.filter(({ kind }) => kind === "violation");
  const inquiries = (node === undefined ? [] : worst.slice(violations.length)).flatMap(({ kind, atUs, window }) => {
    if (window !== undefined) return inWindow(window);
    return kind === "missed" || kind === "late" ? alarmInquiries(built, { atUs, untilUs: atUs + 1 }, node) : [];
  });
  const examples = [survey.lost?.first ?? [], survey.slowest].flatMap((some): readonly TimedMessage[] =>
    some.slice(0, node === undefined ? 0 : 1),
  );
  const messages = examples.map((example) => messageInquiry(built, example));
  const steps = answer([
    ...violations.map((violation) => violationInquiry(built, violation)),
    ...inquiries,
    ...messages,
  ]);
  // Violations are rare, so the progress reserves no share for them.
  const explained = {
    ...(yield* node === undefined ? mapYields(steps, () => 1) : part(steps, 1, 2)),
    survey,
    ...(texts && { texts: texts.result() }),
  };
  if (violations.length === 0) return explained;
  const drawing = buildSequenceDiagram(built, protocol, violationSequence(built, violations[0]));
  return { ...explained, diagram: yield* mapYields(drawing, () => 1) };
}

/** Simulates a protocol to the end, and returns its digest; yields progress from 0 to 1. */
export function* computeDigest(built: BuiltScenario, { protocol, changes }: BuiltProtocol): Generator<number, string> {
  const world = new World(built.world, protocol, [], changes);
  for (const slice of runInSlices(world, built.world.durationUs)) yield slice / SLICES;
  return world.digest.total();
}

/** Simulates to the end, since a queue or a batch can delay a text beyond any window. */
function* listTexts(
  built: BuiltScenario,
  protocol: BuiltProtocol,
  record: TextRecord,
): Generator<number, TextDecisions> {
  const world = new World(built.world, protocol.protocol, [record], protocol.changes);
  record.begin(world);
  for (const slice of runInSlices(world, built.world.durationUs)) yield slice / SLICES;
  return record.result();
}

/** Scales the progress of one of several equal parts. */
function part<T>(steps: Generator<number, T>, index: number, parts: number): Generator<number, T> {
  return mapYields(steps, (done) => (index + done) / parts);
}

function findNode({ world: { nodes } }: BuiltScenario, wanted: string): number {
  const node = nodes.findIndex(({ name }) => name === wanted);
  if (node === -1) throw new QuestionError(`found no node ${wanted}, expected one such as ${nodes[0].name}.`);
  return node;
}

/** Finds a message in one run, then traces it. There is no story if the protocol never published it. */
function* explainMessage(built: BuiltScenario, protocol: BuiltProtocol, name: string, node?: number): Steps {
  const message = parseMessageName(name);
  if (message === undefined) throw new QuestionError(`found the message ${name}, expected ORIGIN:TIMESTAMP.`);
  const origin = findNode(built, message.origin);
  const { nodes } = built.world;
  const subscribers = [...built.members.keys()].filter(
    (subscriber) =>
      subscriber !== origin &&
      built.members[subscriber] !== NOT_A_SUBSCRIBER &&
      isInReach(built.audience.rules.nearby, subscriber, origin),
  );
  const found = new SlowestMessages(
    built,
    (from, ms, at = node) => messageName(from, ms) === name && at === (node ?? at),
  );
  const world = new World(built.world, protocol.protocol, [found], protocol.changes);
  for (const slice of runInSlices(world, built.world.durationUs)) {
    if (found.list.length > 0 && (node !== undefined || (found.last?.to ?? subscribers).length === 1)) break;
    yield slice / SLICES / 3;
  }
  // Only its publication shows whether a message has destinations.
  const to = found.last?.to;
  if (node !== undefined && to !== undefined && !to.includes(destinationAddresses(nodes)(node)))
    throw new QuestionError(
      `${name} is for ${formatNameList(to.map((destination) => nodes[destination].name))}: name one of these, or no node.`,
    );
  if (node !== undefined && to === undefined && !subscribers.includes(node))
    throw new QuestionError(`the node is not a subscriber of ${name}: name one of its receivers, or no node.`);
  const reached = found.list[0] ?? found.last;
  const timed = reached && { ...reached, ...(to && { to: node === undefined ? to : [node] }) };
  const explained = yield* part(runInquiries(built, protocol, timed ? [messageInquiry(built, timed, node)] : []), 1, 3);
  const receiver = nodes[timed?.delivery?.node ?? node ?? to?.[0] ?? -1]?.name;
  const diagram = timed && (yield* part(buildSequenceDiagram(built, protocol, { message, node: receiver }), 2, 3));
  return { ...explained, diagram };
}

type Window = NonNullable<Finding["window"]>;

/** A window ends with the run at the latest. */
function resolveWindow(built: BuiltScenario, { fromUs: from, untilUs: until }: ExplainTarget): Window {
  const endUs = typeof until === "object" ? resolveInterval(built, until).atUs : until;
  const fromUs = resolveInterval(built, from ?? Math.max(0, endUs! - MINUTE_US)).atUs;
  const untilUs = Math.min(built.world.durationUs, endUs ?? fromUs + MINUTE_US);
  if (fromUs >= 0 && untilUs > fromUs) return { fromUs, untilUs };
  throw new QuestionError("the time window is empty, expected a start within the run and a later end.");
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

/** Alarms that begin in the interval; for a single node, falls back to the alarm active then. */
function alarmInquiries(built: BuiltScenario, interval: RunInterval, only?: number): readonly Inquiry[] {
  const nodes = only === undefined ? [...built.world.nodes.keys()] : [only];
  const watched = alarmViews(built).flatMap((view) => nodes.map((node) => ({ view, node })));
  const current = watched.flatMap(({ view, node }) => {
    const events = findAlarmEvents(view, node);
    const onsets = findOnsets(view, node, events);
    const all = Array.from(events.startUs, (beginUs, i) => ({
      view,
      node,
      beginUs,
      endUs: events.endUs[i],
      onsets: onsets[i],
    }));
    return all.filter((alarm) => alarm.beginUs < interval.untilUs && alarm.endUs >= interval.atUs);
  });
  const starting = current.filter(({ beginUs }) => beginUs >= interval.atUs);
  const active = only === undefined ? [] : current.filter(({ endUs }) => endUs > interval.atUs);
  return (starting.length > 0 ? starting : active).map((event) => {
    // The alarm's outcome is final by then.
    const untilUs = Math.min(built.world.durationUs, event.endUs + built.audience.rules.grace + 1);
    const explain = (recorder: RunRecorder, world: World) => {
      const alarms = evaluateAlarms(
        event.view,
        recorder.record,
        event.node,
        findAlarmEvents(event.view, event.node),
        untilUs,
      );
      return explainAlarm(recorder, world, alarms.find(({ beginUs }) => beginUs === event.beginUs)!, untilUs);
    };
    return { fromUs: event.beginUs - TRACE_LEAD_US, untilUs, readings: event.onsets, explain };
  });
}

/** Simulates as far as needed to answer the inquiries. If the trace fills up, the rest take another run. */
function* runInquiries(built: BuiltScenario, protocol: BuiltProtocol, inquiries: readonly Inquiry[]): Steps {
  const stories: Story[] = [];
  const queues = new Set<Queue>();
  let pending = inquiries.toSorted((a, b) => a.fromUs - b.fromUs);
  while (pending.length > 0) {
    const [first] = pending;
    const trace = new Trace(MAX_TRACE_ROWS, first.fromUs);
    const recorder = new RunRecorder(built, trace);
    const deferred: Inquiry[] = [];
    const answer = (inquiry: Inquiry, world: World) => {
      const isCut = (trace.stoppedUs ?? inquiry.untilUs) < inquiry.untilUs;
      if (isCut && inquiry !== first) return void deferred.push(inquiry);
      const { fullQueues = [], causes, ...story } = inquiry.explain(recorder, world);
      // An alarm's story has the gap in its place.
      const rest = causes === undefined ? [] : [...causes, ...recorder.describeGap(inquiry.untilUs)];
      for (const queue of [...fullQueues, ...rest.flatMap((cause) => cause.fullQueues ?? [])]) queues.add(queue);
      stories.push({ ...story, sentences: [...story.sentences, ...rest.map(({ text }) => text)] });
    };
    const ends = pending.map((inquiry) => ({
      atUs: inquiry.untilUs,
      reached: (world: World) => answer(inquiry, world),
    }));
    const probes = recorder.probes(pending.flatMap(({ readings = [] }) => readings));
    const instants = [...probes, ...ends].sort((a, b) => a.atUs - b.atUs);
    const world = new World({ ...built.world, trace }, protocol.protocol, [recorder.record], protocol.changes);
    const done = stories.length / inquiries.length;
    for (const slice of runInSlices(world, instants.at(-1)!.atUs, instants)) yield done + ((1 - done) * slice) / SLICES;
    pending = deferred.sort((a, b) => a.fromUs - b.fromUs);
  }
  return { protocol: protocol.name, stories, remedies: suggestRemedies(built, protocol.name, queues) };
}

/** Asks about the outages, faults, false reports of dead nodes and traffic in a window. */
function windowInquiry(built: BuiltScenario, protocol: BuiltProtocol, window: Window, node?: number): Inquiry {
  const { fromUs, untilUs } = window;
  const readings = node === undefined ? [] : listReadings(built, node, fromUs, untilUs);
  const explain = (recorder: RunRecorder, world: World) => {
    const { timePhrases: when, names } = recorder;
    const nodes = node === undefined ? [...names.keys()] : [node];
    const deaths = nodes
      .flatMap((each) => findFalseDeaths(recorder, world, protocol, each))
      .filter((death) => death.fromUs >= fromUs);
    const deathCauses = limitSentences(deaths, MAX_EXPLANATIONS, "more false reports followed").flatMap((cause) =>
      "silentUs" in cause ? [cause, ...explainFalseDeath(recorder, world, cause)] : [cause],
    );
    const length = untilUs - fromUs === MINUTE_US ? "minute" : formatRoundedDuration(untilUs - fromUs);
    const traffic = describeTraffic(recorder, fromUs, untilUs, node);
    const title = `In the ${length} ${when.from(fromUs)}${node === undefined ? "" : `, at ${names[node]}`}:`;
    const sentences = [title, ...describeOutagesIn(world, nodes, [fromUs, untilUs], when)];
    const sent = [...describeSendReasons(recorder, readings), ...traffic].map((text) => ({ text }));
    const causes = [...describeFaults(recorder, window, node), ...deathCauses, ...sent];
    return { beginUs: fromUs, ...(node !== undefined && { node }), sentences, causes };
  };
  return { fromUs: fromUs - MINUTE_US, untilUs, readings, explain };
}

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

/** Describes the faults in a window, at one node or all, one sentence each. */
function describeFaults(recorder: RunRecorder, { fromUs, untilUs }: Window, node?: number): readonly Cause[] {
  const { built, names, timePhrases: when } = recorder;
  const sentences = (built.world.faults ?? []).flatMap((fault) => {
    const effect = EFFECTS[fault.kind] as ((fault: WorldFault, who: string) => string) | undefined;
    if (effect === undefined || !("nodes" in fault)) return [];
    const { atUs, untilUs: endUs, nodes } = fault as IntervalFault;
    if (atUs >= untilUs || endUs <= fromUs || (node !== undefined && !nodes.includes(node))) return [];
    const who = nodes.length === names.length ? "all nodes" : formatNameList(nodes.map((node) => names[node]));
    return [{ text: `${effect(fault, who)} ${when.from(atUs, endUs > untilUs ? undefined : endUs)}: a fault.` }];
  });
  return limitSentences(sentences, MAX_EXPLANATIONS, "more faults were active then");
}

/** Names the settings that limit the full queues: "protocols.mqtt.queueMessages limits how many messages may wait at a node: 20 now." */
function suggestRemedies({ scenario }: BuiltScenario, name: string, fullQueues: ReadonlySet<Queue>): string[] {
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
