/** Finds the slowest messages of a run, and explains where a message's time went or why it never arrived. */
import { formatInUnit } from "../../../models/base/durations.ts";
import { sumBy } from "../../../models/base/sums.ts";
import { formatNameList } from "../../../models/base/text-format.ts";
import { US_PER_S } from "../../../models/base/units.ts";
import type { Observer, Publication } from "../../../sim/observer.ts";
import { NODE_KINDS } from "../../../sim/trace/message-trace.ts";
import type { TracedMessage, TraceRow } from "../../../sim/trace/trace.ts";
import type { World } from "../../../sim/world.ts";
import { RunRecord } from "../../run/recorders/run-record.ts";
import type { BuiltScenario } from "../../run/setup/build.ts";
import type { TimePhrases } from "../../run/text/run-dates.ts";
import { formatTimes } from "../../run/text/text-format.ts";
import { messageName } from "../message-name.ts";
import { embedCause, findStalls, limitSentences, MAX_STALL_US } from "./frame-losses.ts";
import { traceJourneys } from "./message-journeys.ts";
import { findWaits, type Wait } from "./message-waits.ts";
import type { Inquiry, RunRecorder } from "./run-recorder.ts";
import { describeFailures } from "./undelivered-messages.ts";

/** A published message. Times are simulation time, µs. */
export interface TimedMessage {
  /** ORIGIN:TIMESTAMP, as `explain --message` and `trace --message` take it. */
  readonly message: string;
  /** Its origin. */
  readonly node: number;
  readonly publishedUs: number;
  /** Its destinations, if it has any. */
  readonly to?: readonly number[];
  /** At the last subscriber that it reached; the latency is that of the metrics, from the sample. Absent: it reached none. */
  readonly delivery?: { readonly node: number; readonly atUs: number; readonly latencyUs: number };
}

export type DeliveredMessage = Required<Omit<TimedMessage, "to">>;

/** Messages kept, and causes named per message. Our choice. */
const MAX_LISTED = 10;
/** A lost message is followed this long, µs: TCP gives up after 243 s if its RTO starts at 1 s. */
const FOLLOWED_US = 300e6;

type Timing = Required<Pick<TimedMessage, "publishedUs" | "delivery">>;
type Selector = (origin: string, timestampMs: number, receiver?: number) => boolean;

/** Keeps the slowest of the selected messages; those published in the warm-up rank below all others. */
export class SlowestMessages implements Observer {
  /** In the order of their rank. */
  list: readonly DeliveredMessage[] = [];
  /** The last publication selected. */
  last: TimedMessage | undefined;
  /** Of all messages, with those of the warm-up. */
  readonly record: RunRecord;
  readonly #names: readonly string[];
  readonly #selects: Selector;
  readonly #warmupUs: number;

  constructor({ world, members, audience }: BuiltScenario, selects: Selector) {
    this.#names = world.nodes.map(({ name }) => name);
    // With a warm-up, the record would drop the latencies of its messages.
    this.record = new RunRecord({ nodes: world.nodes, subscribers: members, nearby: audience.rules.nearby });
    this.#selects = selects;
    this.#warmupUs = world.warmupUs ?? 0;
  }

  published(...message: Publication): void {
    this.record.published(...message);
    const [node, , timestampMs, , atUs, to] = message;
    const origin = this.#names[node];
    if (this.#selects(origin, timestampMs))
      this.last = { message: messageName(origin, timestampMs), node, publishedUs: atUs, ...(to && { to }) };
  }

  delivered(node: number, origin: string, timestampMs: number, value: number, hops: number, atUs: number): void {
    const { latencyS, networkLatencyS } = this.record;
    const index = latencyS.length;
    this.record.delivered(node, origin, timestampMs, value, hops, atUs);
    if (latencyS.length === index || !this.#selects(origin, timestampMs, node)) return;
    const latencyUs = Math.round(latencyS.at(index) * US_PER_S);
    const publishedUs = atUs - Math.round(networkLatencyS.at(index) * US_PER_S);
    const timing = { publishedUs, delivery: { node, atUs, latencyUs } };
    if (this.list.length === MAX_LISTED && this.#compare(timing, this.list.at(-1)!) >= 0) return;
    const message = messageName(origin, timestampMs);
    const added = { message, node: this.#names.indexOf(origin), ...timing };
    const all = [...this.list.filter((slow) => slow.message !== message), added];
    this.list = all.sort((a, b) => this.#compare(a, b)).slice(0, MAX_LISTED);
  }

  #compare(a: Timing, b: Timing): number {
    const byPhase = Number(a.publishedUs < this.#warmupUs) - Number(b.publishedUs < this.#warmupUs);
    return byPhase || b.delivery.latencyUs - a.delivery.latencyUs;
  }
}

const formatTime = (us: number) => formatInUnit(us, 3, ["s", "ms"]);

/** "Message node-47:1767225735026, sent after 2 min 15 s, took 138.2 s to gateway." */
export function describeMessage(timed: TimedMessage, names: readonly string[], when: TimePhrases): string {
  const { message, publishedUs, delivery, to } = timed;
  const missed = to === undefined ? "" : ` to ${formatNameList(to.map((node) => names[node]))}`;
  const outcome = delivery
    ? `took ${formatTime(delivery.latencyUs)} to ${names[delivery.node]}`
    : `was not delivered${missed}`;
  return `Message ${message}, sent ${when.at(publishedUs)}, ${outcome}.`;
}

/**
 * Asks what became of a message.
 * @param receiver the subscriber to explain; default: the last one reached, or else its first destination or the sink
 */
export function messageInquiry(built: BuiltScenario, timed: TimedMessage, receiver?: number): Inquiry {
  const { message, node, publishedUs, delivery } = timed;
  const untilUs = Math.min(built.world.durationUs, delivery ? delivery.atUs + 1 : publishedUs + FOLLOWED_US);
  const explain = (recorder: RunRecorder, world: World) => {
    const { trace, names, timePhrases: when } = recorder;
    const context = recorder.lossContext(
      world,
      node,
      untilUs,
      receiver ?? (timed.to && (delivery?.node ?? timed.to[0])),
    );
    const story = { node, beginUs: publishedUs, message, sentences: [describeMessage(timed, names, when)] };
    if (delivery === undefined) {
      const isBroker = (at: number) =>
        timed.to !== undefined && world.spec.nodes[at].isGateway && !context.sinks.has(at);
      const brokers = new Set([...names.keys()].filter(isBroker));
      const journeys = traceJourneys(trace, { ...context, node, fromUs: publishedUs, brokers }).slice(0, 1);
      return { ...story, causes: describeFailures(journeys, context, when) };
    }
    const isIt = ({ origin, timestampMs }: TracedMessage) => messageName(origin, timestampMs) === message;
    const isDelivery = ({ kind, node: at, about }: TraceRow) =>
      trace.kinds[kind].name === NODE_KINDS.delivered && at === delivery.node && isIt(trace.messages[about]);
    let row = trace.firstFrom(delivery.atUs);
    while (row < trace.length && !isDelivery(trace.row(row))) row++;
    if (row === trace.length) return { ...story, causes: [] };
    const waits = findWaits(trace, row, publishedUs);
    const stages = sumStages(recorder, waits, delivery.latencyUs - (delivery.atUs - publishedUs));
    // Losses before the first timer on its path was set did not delay it.
    const sinceUs = waits.find(({ kind }) => kind === "event")?.causedUs ?? untilUs;
    const stalls = findStalls(node, publishedUs, context).filter(({ atUs }) => atUs >= sinceUs);
    const losses = Array.from(Map.groupBy(stalls, ({ text }) => text).values(), (same) =>
      embedCause(`From ${when.text(same[0].atUs)}, `, same[0], ` (${formatTimes(same.length)}).`),
    );
    const times = stages.map(({ durationUs, stage }) => ({ text: `${formatTime(durationUs)}: ${stage}.` }));
    return { ...story, stages, causes: [...times, ...limitSentences(losses, MAX_LISTED, "more links lost frames")] };
  };
  return { fromUs: publishedUs - MAX_STALL_US, untilUs, explain };
}

const STAGES = {
  fault: "delayed by a fault",
  queue: "link layer (queue, wake-up, access, retries)",
  air: "on the air",
};

/** Adds up the waits of each stage, longest first, and names its nodes in the same order. */
function sumStages({ trace, names }: RunRecorder, waits: readonly Wait[], unpublishedUs: number) {
  const nameOf = (row: number) => trace.labelOf(row)?.text ?? `"${trace.kinds[trace.kindOf(row)].name}"`;
  const stageOf = ({ kind, row }: Wait) => (kind === "event" ? `waiting for ${nameOf(row)}` : STAGES[kind]);
  const longestFirst = waits.toSorted((a, b) => b.waitedUs - a.waitedUs);
  const stages = Array.from(Map.groupBy(longestFirst, stageOf), ([stage, some]) => ({
    stage: `${stage}, ${formatTimes(some.length)} at ${formatNameList([...new Set(some.map(({ node }) => names[node]))])}`,
    durationUs: sumBy(some, ({ waitedUs }) => waitedUs),
  }));
  if (unpublishedUs > 0) stages.push({ stage: "from the sample to its publication", durationUs: unpublishedUs });
  return stages.sort((a, b) => b.durationUs - a.durationUs);
}
