/** Hardware specifications as users write them: "64 GB, 200 GB/s, 100 W". */
import type { OwnMachine } from "../../../models/board/own-machine.ts";
import { parseQuantity } from "../../scenario/quantity.ts";
import { OWN_EXAMPLE } from "./machine-names.ts";
import { ClusterError } from "./words.ts";

const FIGURES = { memory: "size", bandwidth: "data-rate", power: "watts" } as const;

/** Parses one value ("64 GB" is memory); `undefined` if it is none. */
export function figureOf(text: string): { readonly setting: keyof OwnMachine; readonly value: number } | undefined {
  if (!/^\d/u.test(text)) return undefined;
  for (const setting of ["memory", "bandwidth", "power"] as const) {
    const parsed = parseQuantity(FIGURES[setting], unitsOf(text));
    if (parsed.ok) return { setting, value: parsed.value };
  }
  return undefined;
}

/** Converts to scenario units: "64gb" → "64 GB", "1 TB/s" → "1000 GB/s". */
function unitsOf(text: string): string {
  const [, digits, unit = ""] = /^([\d.]+)\s*(.*)$/u.exec(text.trim()) ?? [];
  const written = unit
    .replace(/^([mgt])(i?)b\b/iu, (_, prefix: string, binary: string) => `${prefix.toUpperCase()}${binary && "i"}B`)
    .replace(/^w(?:atts?)?$/iu, "W")
    .replace(/\/\s*s(?:ec)?$/iu, "/s");
  return written.startsWith("TB") ? `${1000 * Number(digits)} G${written.slice(1)}` : `${digits} ${written}`;
}

/** Specifications in scenario notation. */
export type Figures = { readonly [setting in keyof OwnMachine]?: string | undefined };

/**
 * Parses the values that follow the machine `name`.
 * @throws {ClusterError}
 */
export function figuresOf(name: string, figures: readonly string[]): Figures {
  const pairs = figures.map((figure) => {
    const known = figureOf(figure);
    if (known !== undefined) return [known.setting, unitsOf(figure)] as const;
    throw new ClusterError(
      `--machines: ${JSON.stringify(figure)} says nothing of ${name}. Expected memory, its bandwidth and power, as in ${OWN_EXAMPLE}.`,
    );
  });
  const told = Object.fromEntries(pairs);
  if (Object.keys(told).length === pairs.length) return told;
  throw new ClusterError(
    `--machines: ${JSON.stringify(figures.join(", "))} are figures of more than one machine. Give each a name, as in ${OWN_EXAMPLE}.`,
  );
}

/** Converts specifications to numeric board overrides. */
export function machineWith(said: Figures): OwnMachine {
  const figures = Object.values(said).flatMap((text) => (text === undefined ? [] : [figureOf(text)!]));
  return Object.fromEntries(figures.map(({ setting, value }) => [setting, value]));
}

/** Splits the memory size off a name: "16 GB Mac mini M4", "mac-mini-m4-32gb". */
export function withoutSize(written: string): { readonly rest: string; readonly size?: string } {
  const [size] = /(?<![\d.])\d+\s*gi?b?(?![\p{L}/]|\s*\/)/iu.exec(written) ?? [];
  if (size === undefined) return { rest: written };
  return { rest: written.replace(size, " ").trim(), size: unitsOf(size.replace(/g$/iu, "GB")) };
}

/** Memory size in GiB. Vendors write GB for binary gigabytes. */
export function gibOf(size: string): number {
  return figureOf(size)!.value / (size.endsWith("GiB") ? 2 ** 30 : 1e9);
}
