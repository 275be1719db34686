/** Formats injected faults for the animation. */

import { count } from "../../../../../models/base/number-format.ts";
import type { FaultEntry, FaultInterval, SiteLayout, TimedFaultEntry } from "../messages.ts";
import { formatClock, formatReading } from "./format.ts";

/** Longer lists are shown as a count. Our choice: fits one line. */
const MAX_LISTED_NAMES = 3;
/** By kind of fault, where its name does not describe the nodes. */
const STATES: { readonly [kind: string]: string } = {
  partition: "cut off",
  duplicated: "with duplicated frames",
  delayed: "with delayed frames",
  corrupted: "with corrupted messages",
  "sensor-stuck": "with a stuck sensor",
  "sensor-noise": "with a noisy sensor",
  "sensor-drift": "with a drifting sensor",
  replaying: "replaying frames",
  clock: "with a clock error",
  "uptime-wrap": "with a wrapped uptime",
};

/** Formats a fault: "node-7 down from 12:34 for 10 min", "5 % of relays down for 1 h, every 2 d on average". */
export function formatFaultEntry({ entry, atUs }: TimedFaultEntry): string {
  const kind = String(entry.kind ?? "down");
  const what = `${formatTargets(entry)} ${STATES[kind] ?? kind}`;
  const lasts = entry.for === undefined ? "" : ` for ${entry.for}`;
  if (atUs === undefined) return `${what}${lasts}, every ${entry.every} on average`;
  return `${what} from ${formatClock(atUs)}${lasts || " on"}`;
}

function formatTargets({ who = "all", pick }: FaultEntry): string {
  const picked = typeof pick === "number" && pick < 1 ? `${formatReading(pick * 100)} %` : pick;
  const prefix = pick === undefined ? "" : `${picked} of `;
  if (Array.isArray(who)) return prefix + formatNames(who);
  if (typeof who === "string") return prefix + (who === "all" ? "all nodes" : who);
  const { near } = who as { readonly near?: unknown };
  return prefix + (typeof near === "string" ? `${near} and around it` : "an area");
}

const formatNames = (names: readonly string[]) =>
  names.length > MAX_LISTED_NAMES ? `${count(names.length)} nodes` : names.join(", ");

/** Formats "node-7, node-8", or a count. */
export const formatNodeNames = ({ nodes }: SiteLayout, indices: readonly number[]) =>
  formatNames(indices.map((node) => nodes[node].name));

/** Returns the fault intervals that contain an instant. */
export function activeFaultsAt({ faults }: SiteLayout, atUs: number): readonly FaultInterval[] {
  return faults?.intervals.filter(({ fromUs, untilUs }) => fromUs <= atUs && atUs < untilUs) ?? [];
}

/** Formats a node's active faults as a suffix: "; down since 12:34, until 22:34". */
export function formatNodeFaults(site: SiteLayout, node: number, atUs: number): string {
  const nodeFaults = activeFaultsAt(site, atUs).filter((interval) => interval.node === node);
  const clauses = nodeFaults.map(({ what, fromUs, untilUs }) => {
    return `; ${what} since ${formatClock(fromUs)}, ${formatEnd(site, untilUs)}`;
  });
  return clauses.join("");
}

/** An outage that outlasts the run has no end in the timeline, just like a permanent one. */
function formatEnd({ durationUs }: SiteLayout, untilUs: number): string {
  return untilUs < durationUs ? `until ${formatClock(untilUs)}` : "until the end of the run";
}

/** Formats all active faults: "The gateway is down until 12:34. node-7 is jammed until 15:00."; "" for none. */
export function formatActiveFaults(site: SiteLayout, atUs: number): string {
  const byState = Map.groupBy(
    activeFaultsAt(site, atUs),
    ({ what, untilUs }) => `${what} ${formatEnd(site, untilUs)}.`,
  );
  return Array.from(byState, ([state, intervals]) => {
    const nodes = [...new Set(intervals.map(({ node }) => node))];
    const names = formatNodeNames(site, nodes);
    const who = names === "gateway" && site.nodes[nodes[0]].role === "gateway" ? "The gateway" : names;
    return `${who} ${nodes.length === 1 ? "is" : "are"} ${state}`;
  }).join(" ");
}
