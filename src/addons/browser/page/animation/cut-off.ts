/** Finds the nodes whose observed route leads through a node that is down. */
import type { FaultInterval, SiteLayout } from "../messages.ts";
import { activeFaultsAt, formatNodeNames } from "./fault-text.ts";
import { formatClock } from "./format.ts";
import type { Recording } from "./recording.ts";

/** Our choice. */
const MAX_HOPS = 16;
/** Newest first. Our choice: about a millisecond of work. */
const MAX_SCANNED_FRAMES = 100_000;
const UNKNOWN = -1;

/** Maps each cut-off node to the outage that causes it. Empty if all gateways are down, which is reported separately. */
export function findCutOffNodes(
  site: SiteLayout,
  recording: Recording,
  atUs: number,
): ReadonlyMap<number, FaultInterval> {
  const outages = new Map(
    activeFaultsAt(site, atUs).flatMap((interval) => (interval.what === "down" ? [[interval.node, interval]] : [])),
  );
  const cutOff = new Map<number, FaultInterval>();
  if (outages.size === 0 || site.nodes.every(({ role }, node) => role !== "gateway" || outages.has(node)))
    return cutOff;
  // With route repair, only frames sent since the outage show the current route.
  const fromUs = site.seeksRoutes ? Math.min(...Array.from(outages.values(), (interval) => interval.fromUs)) : 0;
  const next = nextHops(site, recording, fromUs, atUs);
  for (const node of next.keys()) {
    let at = node;
    for (let hops = 0; hops < MAX_HOPS && at !== UNKNOWN && !outages.has(at); hops++) at = next[at];
    const down = outages.get(at);
    if (down !== undefined && at !== node) cutOff.set(node, down);
  }
  return cutOff;
}

/** The destination of each node's latest frame with a reading of its own. A hop with a moving end may be gone, so it is unknown. */
function nextHops({ nodes, movement }: SiteLayout, { frames }: Recording, fromUs: number, atUs: number): Int32Array {
  const { from, to, origin, atUs: sentUs } = frames.columns;
  const next = new Int32Array(nodes.length).fill(UNKNOWN);
  const isKnown = new Uint8Array(nodes.length);
  let remaining = nodes.length;
  const last = frames.before(atUs) - 1;
  for (let row = last; row >= 0 && row > last - MAX_SCANNED_FRAMES && remaining > 0 && sentUs[row] >= fromUs; row--) {
    const node = from[row];
    if (isKnown[node] === 1 || origin[row] !== node) continue;
    isKnown[node] = 1;
    if (!(movement?.offsetsM[node] ?? movement?.offsetsM[to[row]])) next[node] = to[row];
    remaining--;
  }
  return next;
}

/** Formats "node-7 has been cut off since 12:34: its alarms would be missed."; "" if there is none. */
export function formatCutOff(site: SiteLayout, cutOff: ReadonlyMap<number, FaultInterval>): string {
  if (cutOff.size === 0) return "";
  const outages = [...cutOff.values()];
  const since = formatClock(Math.min(...outages.map(({ fromUs }) => fromUs)));
  const [has, its] = cutOff.size === 1 ? ["has", "its"] : ["have", "their"];
  const outcome = outages.some(({ untilUs }) => untilUs < Infinity) ? "late or missed" : "missed";
  return `${formatNodeNames(site, [...cutOff.keys()])} ${has} been cut off since ${since}: ${its} alarms would be ${outcome}.`;
}
