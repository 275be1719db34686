/** A reading with its time. The queries below derive a node's status at an instant from a recording. */
import { ENERGY, type SiteShown } from "../messages.ts";
import { numberOf, RECEIVED, type Recording, UNKNOWN } from "./recording.ts";

export interface Said {
  readonly value: number;
  readonly atUs: number;
}

export interface NodeFacts {
  /** Its latest reading in the recorded window, if any. */
  readonly measured: Said | undefined;
  /** Its latest reading that reached the sink. */
  readonly believed: Said | undefined;
  /** Start of the recorded window; `undefined` if the instant is outside it. */
  readonly keptFromUs: number | undefined;
  /** Messages sent in the window, and how many were lost. */
  readonly sent: number;
  readonly lost: number;
  /** Whether any of the run has been simulated. */
  readonly isSimulated: boolean;
  /** 0 … 1; `undefined` if mains-powered or unknown. */
  readonly charge: number | undefined;
  /** In the order of {@link ENERGY}, if known. */
  readonly energyJ: readonly number[] | undefined;
}

export function factsOf(recording: Recording, site: SiteShown, node: number, atUs: number): NodeFacts {
  const snapshot = recording.snapshots.at(atUs) ?? recording.snapshots.first;
  const charge = snapshot?.charge[node];
  const energyJ = snapshot?.energyJ?.subarray(node * ENERGY.length, (node + 1) * ENERGY.length);
  const [sent, lost] = sentBy(recording, node, atUs);
  return {
    measured: lastSaid(recording, atUs, numberOf("sampled"), measuredBy(site, node)),
    believed: beliefIn(recording, site, node, atUs),
    keptFromUs: recording.keeps(atUs) ? recording.stretch.fromUs : undefined,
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
    if (columns.node[row] === node && columns.what[row] === numberOf("sampled")) return columns.atUs[row]!;
  return beginUs;
}

/** Returns the latest reading of a node that reached the sink. */
export function beliefIn(recording: Recording, site: SiteShown, node: number, atUs: number): Said | undefined {
  return lastSaid(recording, atUs, numberOf("delivered"), (row, columns) => {
    if (columns.origin[row] !== node) return false;
    const learner = columns.node[row]!;
    return site.listener === undefined ? site.nodes[learner]!.role === "gateway" : learner === site.listener;
  });
}

/** The trace has samples even while a node is down, so exclude those. */
function measuredBy({ faults }: SiteShown, node: number) {
  const downs = faults?.strikes.filter((one) => one.node === node && one.what === "down") ?? [];
  return (row: number, { node: who, atUs }: EventColumns) =>
    who[row] === node && !downs.some(({ fromUs, untilUs }) => fromUs <= atUs[row]! && atUs[row]! < untilUs);
}

type EventColumns = Recording["events"]["columns"];

function lastSaid(
  { events }: Recording,
  atUs: number,
  what: number,
  fits: (row: number, columns: EventColumns) => boolean,
): Said | undefined {
  const { columns } = events;
  for (let row = events.before(atUs + 1) - 1; row >= 0; row--) {
    if (columns.what[row] !== what || !fits(row, columns)) continue;
    return { value: columns.value[row]!, atUs: columns.atUs[row]! };
  }
  return undefined;
}

function sentBy({ frames }: Recording, node: number, atUs: number): readonly [sent: number, lost: number] {
  const { from, became } = frames.columns;
  let [sent, lost] = [0, 0];
  for (let row = frames.before(atUs + 1) - 1; row >= 0; row--) {
    if (from[row] !== node) continue;
    sent++;
    if (became[row] !== RECEIVED && became[row] !== UNKNOWN) lost++;
  }
  return [sent, lost];
}
