/** Lists the defaults that a recommendation assumed, each with the flag that overrides it. */
import { printable } from "../../../reports/terminal-text.ts";
import type { FreeSettings } from "../../scenario/description.ts";
import { boardName } from "./board-text.ts";
import type { Deployment } from "./deployment.ts";
import type { Question } from "./question.ts";

/** A phrase and its flag: "8 nodes", "--nodes". */
export type Assumption = readonly [words: string, flag: string];

/**
 * Lists the applied defaults.
 * @param alike columns that may be separate sensors, of which all nodes read the first
 */
export function listAssumptions(
  { world, nodes, power }: Question,
  deployment: Deployment,
  alike: readonly string[],
): readonly Assumption[] {
  const { placement, board } = world.nodes as FreeSettings;
  const alarm = alarmSummary(world.audience as FreeSettings);
  const { spacing } = placement as FreeSettings;
  const { capacity } = world.battery as FreeSettings;
  return [
    ...(deployment.alarm === undefined && alarm !== undefined ? [[alarm, "--alarm"] as const] : []),
    ...(deployment.nodes === undefined ? [[`${nodes} nodes`, "--nodes"] as const] : []),
    ...(alike.length < 2
      ? []
      : [[`all nodes replay the column ${printable(alike[0]!)}`, "--value all: each column is a node"] as const]),
    ...(deployment.sockets === undefined && power.kind === "mains"
      ? [["mains-powered relays", "--sockets"] as const]
      : []),
    ...(deployment.areaM === undefined ? [[`${spacing} apart`, "--area"] as const] : []),
    ...(deployment.board === undefined ? [[`${boardName(String(board))} boards`, "--board"] as const] : []),
    ...(deployment.battery === undefined ? [[`batteries of ${capacity}`, "--battery"] as const] : []),
  ];
}

/** The assumptions as a sentence, if there are any. Pages have no flags. */
export function assumedLines(assumed: readonly Assumption[], form: "with flags" | "without flags"): readonly string[] {
  const phrases = assumed.map(([words, flag]) => (form === "with flags" ? `${words} (${flag})` : words));
  return phrases.length === 0 ? [] : [`Assumed: ${phrases.join(", ")}.`];
}

/** Per-node alarm limits listed individually. */
const MAX_LISTED = 3;

/** "alarm above 62 °C", "alarm above −9 (freezer), above 83 (boiler)"; `undefined` where there is none. */
function alarmSummary({ alarm, perNode }: FreeSettings): string | undefined {
  if (alarm !== undefined) return `alarm ${limitText(alarm as FreeSettings)}`;
  const nodeLimits = ((perNode ?? []) as readonly FreeSettings[]).filter((limits) => limits.alarm !== undefined);
  if (nodeLimits.length === 0) return undefined;
  if (nodeLimits.length > MAX_LISTED) return `an alarm limit for each of ${nodeLimits.length} nodes`;
  return `alarm ${nodeLimits.map((limits) => `${limitText(limits.alarm as FreeSettings)} for ${limits.node}`).join(" and ")}`;
}

/** "outside 84.2 … 100". */
function limitText({ example: _example, ...alarm }: FreeSettings): string {
  return Object.entries(alarm)
    .map(([side, limit]) => `${side} ${Array.isArray(limit) ? limit.join(" … ") : limit}`)
    .join(" ");
}
