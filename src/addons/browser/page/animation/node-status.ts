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
  /** Start of the recorded window; `undefined` if the instant is outside it. */
  readonly recordedFromUs: number | undefined;
  /** Messages sent in the window, and how many were lost. */
  readonly sent: number;
  readonly lost: number;
  /** Whether any of the run has been simulated. */
  readonly isSimulated: boolean;
  /** 0 … 1; `undefined` if mains-powered or unknown. */
  readonly charge: number | undefined;
  /** In the order of {@link ENERGY_COLUMNS}, if known. */
  readonly energyJ: readonly number[] | undefined;
}

export function nodeStatusAt(recording: Recording, site: SiteLayout, node: number, atUs: number): NodeStatus {
  const snapshot = recording.snapshots.at(atUs) ?? recording.snapshots.first;
  const charge = snapshot?.charge[node];
  const energyJ = snapshot?.energyJ?.subarray(node * ENERGY_COLUMNS.length, (node + 1) * ENERGY_COLUMNS.length);
  const [sent, lost] = countFrames(recording, node, atUs);
  const isDelivery = (row: number, events: EventColumns) =>
    events.origin[row] === node && isSink(site, events.node[row]!);
  return {
    measured: findLastEvent(recording, atUs, eventCode("sampled"), isSampleOf(site, node)),
    estimate: findLastEvent(recording, atUs, eventCode("delivered"), isDelivery),
    recordedFromUs: recording.covers(atUs) ? recording.window.fromUs : undefined,
    sent,
    lost,
    isSimulated: recording.untilUs > 0,
    charge: charge === undefined || Number.isNaN(charge) ? undefined : charge,
    energyJ: energyJ && [...energyJ],
  };
}

/** Returns the time of an alarm's first sample, or its onset if that is unknown. */
export function measuredUs(
  { events }: Recording,
  { node, beginUs }: { readonly node: number; readonly beginUs: number },
) {
  const { columns, length } = events;
  for (let row = events.before(beginUs); row < length; row++)
    if (columns.node[row] === node && columns.what[row] === eventCode("sampled")) return columns.atUs[row]!;
  return beginUs;
}

/** Whether a node must receive alarms. */
export function isSink({ listener, nodes }: SiteLayout, node: number): boolean {
  return listener === undefined ? nodes[node]!.role === "gateway" : node === listener;
}

/** The trace has samples even while a node is down, so exclude those. */
function isSampleOf({ faults }: SiteLayout, node: number) {
  const outages = faults?.intervals.filter((one) => one.node === node && one.what === "down") ?? [];
  return (row: number, { node: nodes, atUs }: EventColumns) =>
    nodes[row] === node && !outages.some(({ fromUs, untilUs }) => fromUs <= atUs[row]! && atUs[row]! < untilUs);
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
    return { value: columns.value[row]!, atUs: columns.atUs[row]! };
  }
  return undefined;
}

function countFrames({ frames }: Recording, node: number, atUs: number): readonly [sent: number, lost: number] {
  const { from, became } = frames.columns;
  let [sent, lost] = [0, 0];
  for (let row = frames.before(atUs + 1) - 1; row >= 0; row--) {
    if (from[row] !== node) continue;
    sent++;
    if (became[row] !== OUTCOME_RECEIVED && became[row] !== OUTCOME_UNKNOWN) lost++;
  }
  return [sent, lost];
}
