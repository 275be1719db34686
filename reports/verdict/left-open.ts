import type { UnspecifiedInput } from "../../src/experiment/sweep/study.ts";
import type { ArmSummary } from "../protocols/summary.ts";
import { joinList } from "../protocols/words.ts";

const OPEN_PARAMETERS: { readonly [open in UnspecifiedInput]: string } = {
  cell: "the cell",
  temperature: "the temperature",
  parts: "what sensors and other parts draw",
  awake: "how long processors stay awake",
};

const ASSUMED: { readonly [open in UnspecifiedInput]: string } = {
  cell: "all of the battery's charge can be used",
  temperature: "the cell is at 20 °C",
  parts: "parts draw nothing at rest",
  awake: "processors sleep as soon as their work is done",
};

/** A sentence on what lifetimes assume; `undefined` if the scenario leaves nothing open. */
export function lifeAssumptions(leavesOpen: readonly UnspecifiedInput[]): string | undefined {
  if (leavesOpen.length === 0) return undefined;
  return `Lifetimes assume that ${joinList(leavesOpen.map((open) => ASSUMED[open]))}.`;
}

/** Labels a range of lifetimes: "worst case to nominal, depending on the cell"; `undefined` if none has a worst case. */
export function worstCaseNote(shown: readonly ArmSummary[], leavesOpen: readonly UnspecifiedInput[] = []): string | undefined {
  if (shown.every(({ worstYears }) => worstYears === undefined)) return undefined;
  return `worst case to nominal, depending on ${joinList(leavesOpen.map((open) => OPEN_PARAMETERS[open]))}`;
}
