/** Display names of boards, and caveats where common development boards differ from the model. */
import { printable } from "../../../reports/terminal-text.ts";
import { builtInCatalogues } from "../../scenario/built-in-catalogues.ts";
import type { FreeSettings } from "../../scenario/description.ts";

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
  "Its firmware boots in 70 ms for each reading; ordinary MicroPython takes six times as long.",
];

/** Caveats for the boards of the simulated scenarios, most important first. */
export function boardCaveats(worlds: readonly FreeSettings[]): readonly string[] {
  return worlds.some(({ nodes }) => (nodes as FreeSettings).board === "esp32") ? ESP32 : [];
}
