import { count, formatTwoDigits } from "../../../reports/number.ts";
import { joinList } from "../../../reports/protocols/words.ts";
import type { Machine } from "./ways.ts";

/** Formats a speed: "21 tokens a second". */
export function formatTokenRate(tokensPerS: number): string {
  return `${formatTwoDigits(tokensPerS)} tokens a second`;
}

/** Formats a size: "39.7 GB". */
export function formatGigabytes(bytes: number): string {
  const size = bytes / 1e9;
  return `${size >= 100 ? count(size) : size.toFixed(1)} GB`;
}

/** Names a subset of `all`: "the Mac mini M4 and 2 of the 3 Raspberry Pi 5". */
export function formatMachines(some: readonly Machine[], all: readonly Machine[]): string {
  const kinds = [...new Set(some.map(({ kind }) => kind))];
  const words = kinds.map((kind) => {
    const taken = some.filter((machine) => machine.kind === kind).length;
    const there = all.filter((machine) => machine.kind === kind).length;
    if (there === 1) return kind.isNamed ? kind.name : `the ${kind.name}`;
    if (taken === 1) return `one ${kind.name}`;
    return taken === there ? `the ${there} ${kind.name}` : `${taken} of the ${there} ${kind.name}`;
  });
  return joinList(words);
}
