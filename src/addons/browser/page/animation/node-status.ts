/** Derives a node's status at an instant from a recording. */
import { ENERGY_COLUMNS, type SiteLayout } from "../messages.ts";
import { eventCode, OUTCOME_RECEIVED, OUTCOME_UNKNOWN, type Recording } from "./recording.ts";

export interface TimedValue {
  readonly value: number;
  readonly atUs: number;
}

export interface NodeStatus {
  /** Its latest reading in the recorded window, if any. */
  readonly measured: TimedValue | undefined;
  /** Its latest reading that reached the sink. */
  readonly estimate: TimedValue | undefined;
  /** Where the totals begin, as for the counters. */
  readonly countedFromUs: number;
  /** The same for frames, or later if earlier ones are not kept; `undefined` if the instant's frames are not kept. */
  readonly recordedFromUs: number | undefined;
  /** Its part of the counter's frames since then. */
  readonly onAir: number;
  /** Those without acknowledgements and repeated copies, and how many of them were lost. */
  readonly sent: number;
  readonly lost: number;
  /** Whether any of the counted time has been simulated. */
  readonly isSimulated: boolean;
  /** 0 … 1; `undefined` if mains-powered or unknown. */
  readonly charge: number | undefined;
  /** In the order of {@link ENERGY_COLUMNS}; zeros if unknown. */
  readonly energyJ: readonly number[];
}

export function nodeStatusAt(recording: Recording, site: SiteLayout, node: number, atUs: number): NodeStatus {
  const { snapshots } = recording;
  const charge = (snapshots.at(atUs) ?? snapshots.first)?.charge[node];
  const countedFromUs = recording.countedFromUs(atUs);
  const recordedFromUs = Math.max(countedFromUs, recording.window.fromUs);
  const [sent, lost] = countFrames(recording, node, recordedFromUs, atUs);
  const drawnJ = (column: number) =>
    snapshots.between(countedFromUs, atUs, ({ energyJ }) => energyJ?.[node * ENERGY_COLUMNS.length + column]) ?? 0;
  const isDelivery = (row: number, events: EventColumns) =>
    events.origin[row] === node && isSink(site, events.node[row]);
  return {
    measured: findLastEvent(recording, atUs, eventCode("sampled"), isSampleOf(site, node)),
    estimate: findLastEvent(recording, atUs, eventCode("delivered"), isDelivery),
    countedFromUs,
    recordedFromUs: recording.covers(atUs) ? recordedFromUs : undefined,
    onAir: recording.sentBy(node, recordedFromUs, atUs),
    sent,
    lost,
    isSimulated: recording.untilUs > countedFromUs,
    charge: charge === undefined || Number.isNaN(charge) ? undefined : charge,
    energyJ: ENERGY_COLUMNS.map((_, column) => drawnJ(column)),
  };
}

/** Returns the time of an alarm's first sample, or its onset if that is unknown. */
export function measuredUs(
  { events }: Recording,
  { node, beginUs }: { readonly node: number; readonly beginUs: number },
) {
  const { columns, length } = events;
  for (let row = events.before(beginUs); row < length; row++)
    if (columns.node[row] === node && columns.what[row] === eventCode("sampled")) return columns.atUs[row];
  return beginUs;
}

/** Whether a node must receive alarms. */
export function isSink({ listener, nodes }: SiteLayout, node: number): boolean {
  return listener === undefined ? nodes[node].role === "gateway" : node === listener;
}

/** The trace has samples even while a node is down, so exclude those. */
function isSampleOf({ faults }: SiteLayout, node: number) {
  const outages = faults?.intervals.filter((interval) => interval.node === node && interval.what === "down") ?? [];
  return (row: number, { node: nodes, atUs }: EventColumns) =>
    nodes[row] === node && !outages.some(({ fromUs, untilUs }) => fromUs <= atUs[row] && atUs[row] < untilUs);
}

type EventColumns = Recording["events"]["columns"];

function findLastEvent(
  { events }: Recording,
  atUs: number,
  what: number,
  matches: (row: number, columns: EventColumns) => boolean,
): TimedValue | undefined {
  const { columns } = events;
  for (let row = events.before(atUs + 1) - 1; row >= 0; row--) {
    if (columns.what[row] !== what || !matches(row, columns)) continue;
    return { value: columns.value[row], atUs: columns.atUs[row] };
  }
  return undefined;
}

function countFrames(
  { frames }: Recording,
  node: number,
  fromUs: number,
  untilUs: number,
): readonly [sent: number, lost: number] {
  const { from, became } = frames.columns;
  let sent = 0;
  let lost = 0;
  for (let row = frames.before(fromUs), end = frames.before(untilUs); row < end; row++) {
    if (from[row] !== node) continue;
    sent++;
    if (became[row] !== OUTCOME_RECEIVED && became[row] !== OUTCOME_UNKNOWN) lost++;
  }
  return [sent, lost];
}
