/** Hardware specifications as users write them: "64 GB, 200 GB/s, 100 W". */
import type { CustomComputer } from "../../../models/board/own-machine.ts";
import { parseQuantity } from "../../scenario/quantity.ts";
import { CUSTOM_EXAMPLE } from "./machine-names.ts";
import { ClusterError } from "./words.ts";

const SPEC_UNITS = { memory: "size", bandwidth: "data-rate", power: "watts" } as const;

/** Parses one value ("64 GB" is memory); `undefined` if it is none. */
export function parseSpec(text: string): { readonly setting: keyof CustomComputer; readonly value: number } | undefined {
  if (!/^\d/u.test(text)) return undefined;
  for (const setting of ["memory", "bandwidth", "power"] as const) {
    const parsed = parseQuantity(SPEC_UNITS[setting], normalizeUnits(text));
    if (parsed.ok) return { setting, value: parsed.value };
  }
  return undefined;
}

/** Converts to scenario units: "64gb" → "64 GB", "1 TB/s" → "1000 GB/s". */
function normalizeUnits(text: string): string {
  const [, digits, unit = ""] = /^([\d.]+)\s*(.*)$/u.exec(text.trim()) ?? [];
  const written = unit
    .replace(/^([mgt])(i?)b\b/iu, (_, prefix: string, binary: string) => `${prefix.toUpperCase()}${binary && "i"}B`)
    .replace(/^w(?:atts?)?$/iu, "W")
    .replace(/\/\s*s(?:ec)?$/iu, "/s");
  return written.startsWith("TB") ? `${1000 * Number(digits)} G${written.slice(1)}` : `${digits} ${written}`;
}

/** Specifications in scenario notation. */
export type MachineSpecs = { readonly [setting in keyof CustomComputer]?: string | undefined };

/**
 * Parses the values that follow the machine `name`.
 * @throws {ClusterError}
 */
export function parseSpecs(name: string, figures: readonly string[]): MachineSpecs {
  const pairs = figures.map((figure) => {
    const known = parseSpec(figure);
    if (known !== undefined) return [known.setting, normalizeUnits(figure)] as const;
    throw new ClusterError(
      `--machines: ${JSON.stringify(figure)} says nothing of ${name}. Expected memory, its bandwidth and power, as in ${CUSTOM_EXAMPLE}.`,
    );
  });
  const told = Object.fromEntries(pairs);
  if (Object.keys(told).length === pairs.length) return told;
  throw new ClusterError(
    `--machines: ${JSON.stringify(figures.join(", "))} are figures of more than one machine. Give each a name, as in ${CUSTOM_EXAMPLE}.`,
  );
}

/** Converts specifications to numeric board overrides. */
export function specsToMachine(said: MachineSpecs): CustomComputer {
  const figures = Object.values(said).flatMap((text) => (text === undefined ? [] : [parseSpec(text)!]));
  return Object.fromEntries(figures.map(({ setting, value }) => [setting, value]));
}

/** Splits the memory size off a name: "16 GB Mac mini M4", "mac-mini-m4-32gb". */
export function splitMemory(written: string): { readonly rest: string; readonly size?: string } {
  const [size] = /(?<![\d.])\d+\s*gi?b?(?![\p{L}/]|\s*\/)/iu.exec(written) ?? [];
  if (size === undefined) return { rest: written };
  return { rest: written.replace(size, " ").trim(), size: normalizeUnits(size.replace(/g$/iu, "GB")) };
}

/** Memory size in GiB. Vendors write GB for binary gigabytes. */
export function toGib(size: string): number {
  return parseSpec(size)!.value / (size.endsWith("GiB") ? 2 ** 30 : 1e9);
}
