/** Formats injected faults for the animation. */
import type { FaultEntry, ShownFault, SiteShown, Strike } from "../messages.ts";
import { clock, count } from "./words.ts";

/** Longer lists are shown as a count. Our choice: fits one line. */
const NAMES_MAX = 3;
const STATES: { readonly [kind: string]: string } = { partition: "cut off" };

/** Formats a fault: "node-7 down from 12:34 for 10 min". */
export function faultWords({ entry, atUs }: ShownFault): string {
  const kind = String(entry.kind ?? "down");
  const state = STATES[kind] ?? kind.replace("-", " ");
  const begins = atUs === undefined ? "by chance" : `from ${clock(atUs)}`;
  const ends = entry.for === undefined ? (atUs === undefined ? "" : " on") : ` for ${entry.for}`;
  return `${whoOf(entry)} ${state} ${begins}${ends}`;
}

function whoOf({ who = "all", pick }: FaultEntry): string {
  const of = pick === undefined ? "" : `${pick} of `;
  if (Array.isArray(who)) return of + listed(who);
  if (typeof who === "string") return of + (who === "all" ? "all nodes" : who);
  const { near } = who as { readonly near?: unknown };
  return of + (typeof near === "string" ? `${near} and around it` : "a corner");
}

const listed = (names: readonly string[]) =>
  names.length > NAMES_MAX ? `${count(names.length)} nodes` : names.join(", ");

/** Formats "node-7, node-8", or a count. */
export const namesOf = ({ nodes }: SiteShown, some: readonly number[]) => listed(some.map((node) => nodes[node]!.name));

/** Returns the fault intervals that contain an instant. */
export function strikesAt({ faults }: SiteShown, atUs: number): readonly Strike[] {
  return faults?.strikes.filter(({ fromUs, untilUs }) => fromUs <= atUs && atUs < untilUs) ?? [];
}

/** Formats a node's active faults as a suffix: "; down since 12:34, until 22:34". */
export function troubleOf(site: SiteShown, node: number, atUs: number): string {
  const own = strikesAt(site, atUs).filter((one) => one.node === node);
  const told = own.map(({ what, fromUs, untilUs }) => {
    return `; ${what} since ${clock(fromUs)}, ${untilWords(site, untilUs)}`;
  });
  return told.join("");
}

function untilWords({ durationUs }: SiteShown, untilUs: number): string {
  if (untilUs === Infinity) return "for good";
  return untilUs < durationUs ? `until ${clock(untilUs)}` : "until the end";
}

/** Formats all active faults: "The gateway is down until 12:34. node-7 is jammed for good."; "" for none. */
export function brokenAt(site: SiteShown, atUs: number): string {
  const alike = Map.groupBy(strikesAt(site, atUs), ({ what, untilUs }) => `${what} ${untilWords(site, untilUs)}.`);
  return Array.from(alike, ([state, strikes]) => {
    const nodes = [...new Set(strikes.map(({ node }) => node))];
    const isGateway = nodes.length === 1 && site.nodes[nodes[0]!]!.role === "gateway";
    const who = isGateway ? site.nodes[nodes[0]!]!.name.replace(/^gateway$/, "The gateway") : namesOf(site, nodes);
    return `${who} ${nodes.length === 1 ? "is" : "are"} ${state}`;
  }).join(" ");
}
