import type { LeftOpen } from "../../src/experiment/sweep/study.ts";
import type { Summary } from "../protocols/summary.ts";
import { listWords } from "../protocols/words.ts";

const DECIDES: { readonly [open in LeftOpen]: string } = {
  cell: "the cell",
  temperature: "the temperature",
  parts: "what sensors and other parts draw",
  awake: "how long processors stay awake",
};

const ASSUMED: { readonly [open in LeftOpen]: string } = {
  cell: "all of the battery's charge can be used",
  temperature: "the cell is at 20 °C",
  parts: "parts draw nothing at rest",
  awake: "processors sleep as soon as their work is done",
};

/** A sentence on what lifetimes assume; `undefined` if the scenario leaves nothing open. */
export function lifeAssumptions(leavesOpen: readonly LeftOpen[]): string | undefined {
  if (leavesOpen.length === 0) return undefined;
  return `Lifetimes assume that ${listWords(leavesOpen.map((open) => ASSUMED[open]))}.`;
}

/** Labels a range of lifetimes: "worst case to nominal, depending on the cell"; `undefined` if none has a worst case. */
export function worstCaseWords(shown: readonly Summary[], leavesOpen: readonly LeftOpen[] = []): string | undefined {
  if (shown.every(({ worstYears }) => worstYears === undefined)) return undefined;
  return `worst case to nominal, depending on ${listWords(leavesOpen.map((open) => DECIDES[open]))}`;
}
