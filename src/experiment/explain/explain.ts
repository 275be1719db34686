/** Explains a run: lists its worst incidents, or traces one event or node. */

import { US_PER_S } from "../../../sim/base/units.ts";
import type { Lasting, WorldFault } from "../../../sim/faults/fault.ts";
import { Trace } from "../../../sim/trace/trace.ts";
import { World } from "../../../sim/world.ts";
import type { Scenario } from "../../scenario/resolved.ts";
import type { Built } from "../build/build.ts";
import type { BuiltProtocol } from "../build/protocol.ts";
import { inSlices, reported, SLICES } from "../slices.ts";
import { type Story, storyOf } from "./alarm-story.ts";
import { type Alarm, alarmsOf, eventsOf } from "./alarms.ts";
import { type DateAsked, type Stretch, stretchAt } from "./asked-time.ts";
import { MINUTE_US } from "./bursts.ts";
import { isBabbling } from "./disturbances.ts";
import { downsOf, downWords, overlaps, usesOf } from "./downs.ts";
import { FULL_QUEUE } from "./fates.ts";
import { NO_ROOM } from "./losses.ts";
import { readingsIn, sendingWords } from "./sending.ts";
import { type Finding, type Survey, surveyOf } from "./survey.ts";
import { lasting } from "./times.ts";
import { trafficIn, trafficWords } from "./traffic.ts";
import type { When } from "./when.ts";
import { datesOf, elapsed, whenBy } from "./when.ts";
import { ROWS_MAX, Witness } from "./witness.ts";
import { figure, listed } from "./words.ts";

/** The event or node to explain. */
export interface Question {
  /** Simulation time (µs) or date. Selects the alarm at that time, or else the following minute's traffic. */
  readonly atUs?: number | DateAsked | undefined;
  /** Node name. */
  readonly node?: string | undefined;
}

/** Explanation of the traffic in an interval. */
export interface Happened {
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
  readonly stories: readonly (Story | Happened)[];
  /** Settings that may help, one sentence each. */
  readonly remedies: readonly string[];
}

/** Thrown for a question that the run cannot answer. */
export class QuestionError extends Error {
  override readonly name = "QuestionError";
}

/** Maximum number of alarms explained per instant or node. Our choice. */
const STORIES_MAX = 5;
/** Tracing starts this long before an alarm, to include frames already on the air, µs. Our choice. */
const BEFORE_US = 10e6;

/**
 * Explains a protocol's run; yields progress from 0 to 1.
 * @throws {QuestionError}
 */
export function* explanationOf(built: Built, one: BuiltProtocol, question: Question): Generator<number, Explained> {
  const { world: spec } = built;
  const node = question.node === undefined ? undefined : spec.nodes.findIndex(({ name }) => name === question.node);
  if (node === -1)
    throw new QuestionError(`found no node ${question.node}, expected one such as ${spec.nodes[0]!.name}.`);
  if (question.atUs === undefined) {
    const survey = yield* reported(surveyOf(built, one, node), (share) => share * (node === undefined ? 1 : 0.5));
    const asked = node === undefined ? [] : alarmsIn(built, survey.findings.slice(0, STORIES_MAX));
    const stories = asked.length === 0 ? [] : yield* toldFrom(built, one, asked, 0.5);
    return { protocol: one.name, survey, stories, remedies: remediesIn(built, one, stories) };
  }
  const stretch = stretchOf(built, question.atUs);
  const asked = alarmsAt(built, stretch, node).slice(0, STORIES_MAX);
  const stories =
    asked.length > 0 ? yield* toldFrom(built, one, asked, 0) : yield* minuteFrom(built, one, stretch.atUs, node);
  return { protocol: one.name, stories, remedies: remediesIn(built, one, stories) };
}

function remediesIn({ scenario }: Built, { name }: BuiltProtocol, stories: Explained["stories"]): readonly string[] {
  return remediesFor(
    stories.flatMap(({ sentences }) => sentences),
    scenario,
    name,
  );
}

/** Maps a time to one second of the run, or a date to its interval. */
function stretchOf(built: Built, asked: number | DateAsked): Stretch {
  const { durationUs } = built.world;
  const dates = datesOf(built);
  if (typeof asked === "number") {
    if (asked < durationUs) return { atUs: asked, untilUs: Math.floor(asked / US_PER_S + 1) * US_PER_S };
    throw new QuestionError(`${elapsed(asked)} is after the run's end: it lasts ${elapsed(durationUs)}.`);
  }
  if (dates === undefined)
    throw new QuestionError(
      `${asked.text}: this run has no dates, expected a time since its begin such as "2 h 5 min".`,
    );
  if (asked.isUtc && dates.zone === "")
    throw new QuestionError(`${asked.text}: times of this run are by its log's own clock; leave out the zone.`);
  const found = stretchAt(dates, asked);
  if (found !== undefined && found.atUs < durationUs) return found;
  const { text } = whenBy(dates);
  throw new QuestionError(`${asked.text} is not in this run, which goes from ${text(0)} to ${text(durationUs - 1)}.`);
}

type Event = Pick<Alarm, "node" | "beginUs" | "endUs">;

function alarmsIn(built: Built, findings: readonly Finding[]): readonly Event[] {
  return findings.flatMap(({ kind, node, atUs }) =>
    kind === "missed" || kind === "late" ? alarmsAt(built, { atUs, untilUs: atUs + 1 }, node) : [],
  );
}

/** Alarms that begin in the interval; for a single node, falls back to the alarm active then. */
function alarmsAt(built: Built, { atUs, untilUs }: Stretch, node: number | undefined): readonly Event[] {
  const nodes = node === undefined ? [...built.world.nodes.keys()] : [node];
  const on: Event[] = [];
  const begun: Event[] = [];
  for (const one of nodes) {
    const { startUs, endUs } = eventsOf(built, one);
    startUs.forEach((beginUs, i) => {
      const event = { node: one, beginUs, endUs: endUs[i]! };
      if (beginUs >= atUs && beginUs < untilUs) begun.push(event);
      else if (beginUs <= atUs && endUs[i]! > atUs) on.push(event);
    });
  }
  return begun.length > 0 || node === undefined ? begun : on;
}

/** Simulates as far as needed to explain the alarms. If the trace fills up, the rest take another run. */
function* toldFrom(
  built: Built,
  one: BuiltProtocol,
  asked: readonly Event[],
  from: number,
): Generator<number, Story[]> {
  const { world: spec } = built;
  const stories: Story[] = [];
  let left = asked.toSorted((a, b) => a.beginUs - b.beginUs);
  while (left.length > 0) {
    const [first] = left;
    const witness = new Witness(built, new Trace(ROWS_MAX, first!.beginUs - BEFORE_US));
    const cut: Event[] = [];
    const ends = left.map((event) => {
      const atUs = decidedUs(built, event);
      const reached = (world: World) => {
        const isCut = (witness.trace.stoppedUs ?? atUs) < atUs;
        if (isCut && event !== first) cut.push(event);
        else stories.push(told(witness, world, event, atUs));
      };
      return { atUs, reached };
    });
    const looks = witness.looks(left);
    const instants = [...looks, ...ends].sort((a, b) => a.atUs - b.atUs);
    const world = new World({ ...spec, trace: witness.trace }, one.protocol, [witness.record], one.changes);
    const done = from + ((1 - from) * stories.length) / asked.length;
    for (const slice of inSlices(world, instants.at(-1)!.atUs, instants)) yield done + ((1 - done) * slice) / SLICES;
    left = cut;
  }
  return stories;
}

/** Time at which an alarm's outcome is final. */
function decidedUs({ world, audience }: Built, { endUs }: Event): number {
  return Math.min(world.durationUs, endUs + audience.rules.grace + 1);
}

function told(witness: Witness, world: World, { node, beginUs }: Event, untilUs: number): Story {
  const { built, record } = witness;
  const alarms = alarmsOf(built, record, node, eventsOf(built, node), untilUs);
  const alarm = alarms.find((one) => one.beginUs === beginUs)!;
  return storyOf(witness, world, alarm, untilUs);
}

/** Explains the traffic of one minute. */
function* minuteFrom(built: Built, one: BuiltProtocol, atUs: number, node?: number): Generator<number, Happened[]> {
  const { world: spec } = built;
  const untilUs = Math.min(spec.durationUs, atUs + MINUTE_US);
  const trace = new Trace(ROWS_MAX, atUs - MINUTE_US);
  const witness = new Witness(built, trace);
  const { when } = witness;
  const readings = node === undefined ? [] : readingsIn(built, node, atUs, untilUs);
  const world = new World({ ...spec, trace }, one.protocol, [], one.changes);
  for (const slice of inSlices(world, untilUs, witness.looks(readings))) yield slice / SLICES;
  const names = spec.nodes.map(({ name }) => name);
  const nodes = node === undefined ? [...names.keys()] : [node];
  const downs = nodes.flatMap((each) =>
    downsOf(world, each)
      .filter((down) => overlaps(down, atUs, untilUs))
      .map((down) => downWords(names[each]!, down, untilUs, when, usesOf(world, each))),
  );
  const whose = node === undefined ? "" : `, at ${names[node]}`;
  const cut = trace.stoppedUs !== undefined;
  const sentences = [
    `In the minute ${when.from(atUs)}${whose}:`,
    ...downs,
    ...faultsThen(spec.faults, { fromUs: atUs, untilUs, node }, names, when),
    ...sendingWords(witness, readings),
    ...trafficWords(
      trafficIn(trace, atUs, untilUs, (one, sentUs) => isBabbling(spec.faults, one, sentUs), node),
      names,
    ),
    ...(cut ? [`What happened after ${when.text(trace.stoppedUs!)} is not known: the trace was full.`] : []),
  ];
  return [{ beginUs: atUs, ...(node !== undefined && { node }), sentences }];
}

/** Further faults are only counted. Our choice. */
const SHOWN = 5;

/** Description of each fault's effect. Node outages are described separately. */
const EFFECTS: {
  readonly [K in WorldFault["kind"]]?: (fault: Extract<WorldFault, { readonly kind: K }>, who: string) => string;
} = {
  loss: ({ share }, who) => `Links of ${who} lost ${share === 1 ? "all" : `${figure(100 * share)} % of all`} frames`,
  arrivals: ({ lateUs }, who) => `Frames to ${who} came ${lateUs === 0 ? "twice" : `${lasting(lateUs)} late`}`,
  clock: (_, who) => `Clocks were wrong at ${who}`,
  babble: (_, who) => `${who} transmitted invalid frames continuously`,
  replay: (_, who) => `${who} replayed old messages`,
  corrupt: ({ share }, who) => `Corrupted bytes reached ${who} in ${figure(100 * share)} % of all messages`,
};

/**
 * Describes the faults in an interval, one sentence each.
 * @param node restrict to this node
 */
function faultsThen(
  faults: readonly WorldFault[] | undefined,
  { fromUs, untilUs, node }: { readonly fromUs: number; readonly untilUs: number; readonly node?: number | undefined },
  names: readonly string[],
  when: When,
): readonly string[] {
  const sentences = (faults ?? []).flatMap((fault) => {
    const effect = EFFECTS[fault.kind] as ((fault: WorldFault, who: string) => string) | undefined;
    if (effect === undefined || !("nodes" in fault)) return [];
    const { atUs, untilUs: endUs, nodes } = fault as Lasting;
    if (atUs >= untilUs || endUs <= fromUs || (node !== undefined && !nodes.includes(node))) return [];
    const who = nodes.length === names.length ? "all nodes" : listed(nodes.map((one) => names[one]!));
    return [`${effect(fault, who)} ${when.from(atUs, endUs > untilUs ? undefined : endUs)}: a fault.`];
  });
  const left = sentences.length - SHOWN;
  return left > 0 ? [...sentences.slice(0, SHOWN), `${left} more faults were active then.`] : sentences;
}

interface Remedy {
  /** Phrase in an explanation that triggers this suggestion. */
  readonly words: string;
  readonly does: string;
  /** Candidate paths of the setting. */
  readonly paths: (protocol: string) => readonly (readonly string[])[];
}

const REMEDIES: readonly Remedy[] = [
  {
    words: FULL_QUEUE,
    does: "limits how many messages may wait at a node",
    paths: (protocol) => [["protocols", protocol, "queueMessages"]],
  },
  {
    words: NO_ROOM,
    does: "limits how many frames may wait to be sent",
    paths: () => [
      ["radio", "queue"],
      ["topology", "link", "queue"],
    ],
  },
];

/**
 * Suggests scenario settings that address the problems in an explanation:
 * "protocols.mqtt.queueMessages says how many messages may wait at a node: 20 now."
 */
function remediesFor(sentences: readonly string[], { settings }: Scenario, protocol: string): readonly string[] {
  return REMEDIES.filter(({ words }) => sentences.some((one) => one.includes(words))).flatMap(({ does, paths }) =>
    paths(protocol).flatMap((path) => {
      const value = path.reduce<unknown>((at, key) => (at as { [key: string]: unknown } | undefined)?.[key], settings);
      return typeof value === "number" ? [`${path.join(".")} ${does}: ${value.toLocaleString("en")} now.`] : [];
    }),
  );
}
