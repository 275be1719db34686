/** What a recommendation assumed: defaults, each with the flag that overrides it, and caveats about the modelled boards. */
import { printable } from "../../../../reports/terminal-text.ts";
import { builtInCatalogues } from "../../../scenario/built-in-catalogues.ts";
import type { FreeSettings } from "../../../scenario/description.ts";
import type { Deployment } from "./deployment.ts";
import type { PowerPlan } from "./power-plan.ts";

/** A phrase and its flag: "8 nodes", "--nodes". */
export type Assumption = readonly [words: string, flag: string];

/** Lists the applied defaults. */
export function listAssumptions(
  { world, nodes, power }: { readonly world: FreeSettings; readonly nodes: number; readonly power: PowerPlan },
  deployment: Deployment,
): readonly Assumption[] {
  const { placement, board } = world.nodes as FreeSettings;
  const { spacing } = placement as FreeSettings;
  const { capacity } = world.battery as FreeSettings;
  const assumed: Assumption[] = [];
  if (deployment.nodes === undefined) assumed.push([`${nodes} nodes`, "--nodes"]);
  if (deployment.sockets === undefined && power.kind === "mains") assumed.push(["mains-powered relays", "--sockets"]);
  if (deployment.areaM === undefined) assumed.push([`${spacing} apart`, "--area"]);
  const { environment } = (world.channel ?? {}) as FreeSettings;
  if (environment !== undefined) assumed.push([`the ${environment} channel`, "channel.environment"]);
  if (deployment.board === undefined) assumed.push([`${boardName(String(board))} boards`, "--board"]);
  if (deployment.battery === undefined) assumed.push([`batteries of ${capacity}`, "--battery"]);
  return assumed;
}

/** The assumptions as a sentence, if there are any. Pages have no flags. */
export function assumedLines(assumed: readonly Assumption[], form: "with flags" | "without flags"): readonly string[] {
  const phrases = assumed.map(([words, flag]) => (form === "with flags" ? `${words} (${flag})` : words));
  return phrases.length === 0 ? [] : [`Assumed: ${phrases.join(", ")}.`];
}

/** The display name for a scenario's board key. Unknown keys are returned as they are. */
export function boardName(board: string): string {
  const { boards } = builtInCatalogues;
  return Object.hasOwn(boards, board) ? boards[board as keyof typeof boards].name : printable(board);
}

/**
 * Measured deep-sleep current: 3.8 mA for an ESP32-DevKitC V4 (lucidar.me, ESP32-DevKitC V4 real current consumption), 11.38 mA for a clone
 * (en.kohacraft.com, ESP32-DevKitC's DeepSleep is consuming quite a bit of current). Boot times are from `models/board/wifi-boards.ts`.
 */
const ESP32 = [
  "The ESP32 is a bare module. A DevKitC draws 4 to 11 mA asleep: 2,000 mAh lasts one to three weeks.",
  "It boots for 287 ms at each reading; tuned firmware takes 70 ms, stock MicroPython 637 ms (radio.boot).",
];

/** Caveats for the boards of the simulated scenarios, most important first. */
export function boardCaveats(worlds: readonly FreeSettings[]): readonly string[] {
  return worlds.some(({ nodes }) => (nodes as FreeSettings).board === "esp32") ? ESP32 : [];
}
