/** Energies, shares and the pace of a study as people read them. */
import type { BreakEven } from "../../src/experiment/break-even/study.ts";
import { count, duration } from "../number.ts";

/** Names the processor that the scenario's nodes encode on. */
export function processorText({ processor, board }: BreakEven): string {
  return processor === "cpu" ? `the board’s processor (${board})` : processor;
}

/** Formats the sampling interval and batch size. */
export function samplingText({ everyS, batch }: BreakEven): string {
  const each = `a sample every ${duration(everyS[0]!)}`;
  return batch === 1 ? each : `${each}, ${batch} decided at once`;
}

/** Returns the caveat on batching, if the study uses it. */
export function batchNotes({ batch }: BreakEven): readonly string[] {
  return batch === 1
    ? []
    : [
        "Samples that wait to be decided together could also be sent together, and would cost less each: that is not counted.",
      ];
}

const PREFIXES = [
  [1, "J"],
  [1e-3, "mJ"],
  [1e-6, "µJ"],
  [1e-9, "nJ"],
] as const;

/** Formats an energy with two significant digits: 0.31 mJ, 62 mJ, 1,100 J. */
export function energyText(energyJ: number): string {
  const [size, unit] = PREFIXES.find(([one]) => energyJ >= one) ?? PREFIXES.at(-1)!;
  return `${twoDigits(energyJ / size)} ${unit}`;
}

/** Formats an energy range, with a shared unit once: 21–60 mJ. */
export function rangeText([least, most]: readonly [number, number]): string {
  const [from, to] = [energyText(least), energyText(most)];
  if (from === to) return to;
  const [[low, unit], [high, other]] = [from.split(" "), to.split(" ")];
  return unit === other ? `${low}–${high} ${unit}` : `${from}–${to}`;
}

/** Formats the required suppression: “12 %”, “12–24 %”, “from 60 %” if only expensive messages break even, or “never”. */
export function shareText([least, most]: readonly [number, number]): string {
  if (least > 1) return "never";
  if (most < 0.01) return "< 1 %";
  const [from, to] = [least, Math.min(most, 1)].map((share) => Math.max(1, Math.round(share * 100)));
  if (most > 1) return `from ${from} %`;
  return from === to ? `${from} %` : `${from}–${to} %`;
}

function twoDigits(value: number): string {
  const rounded = Number(value.toPrecision(2));
  return rounded >= 1000 ? count(rounded) : String(rounded);
}
