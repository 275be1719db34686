/** Parses `--machines "mac mini m4, 2x Raspberry Pi 5"`, including custom specifications. */

import { sumBy } from "../../../../models/base/sums.ts";
import { computers } from "../../../../models/board/computer/catalogue.ts";
import { usableMemoryBytes } from "../../../../models/board/computer/computer.ts";
import {
  type CustomComputer,
  nearestComputerByBandwidth,
  withComputerFigures,
} from "../../../../models/board/custom-computer.ts";
import type { MachineSpeed } from "../../../../sim/protocol/framework/machine.ts";
import { parseQuantity } from "../../../scenario/quantity.ts";
import { CUSTOM_EXAMPLE, findComputer, type NamedComputer, sizedName, withMemory } from "./machine-names.ts";
import { ClusterError } from "./name-matching.ts";

// Hardware specifications as users write them: "64 GB, 200 GB/s, 100 W".

const SPEC_UNITS = { memory: "size", bandwidth: "data-rate", power: "watts" } as const;

/** Parses one value ("64 GB" is memory); `undefined` if it is none. */
function parseSpec(text: string): { readonly setting: keyof CustomComputer; readonly value: number } | undefined {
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
type MachineSpecs = { readonly [setting in keyof CustomComputer]?: string | undefined };

/**
 * Parses the values that follow the machine `name`.
 * @throws {ClusterError}
 */
function parseSpecs(name: string, figures: readonly string[]): MachineSpecs {
  const pairs = figures.map((figure) => {
    const spec = parseSpec(figure);
    if (spec !== undefined) return [spec.setting, normalizeUnits(figure)] as const;
    throw new ClusterError(
      `--machines: ${JSON.stringify(figure)} is not a property of ${name}. Expected memory size, bandwidth and power, as in ${CUSTOM_EXAMPLE}.`,
    );
  });
  const givenSpecs = Object.fromEntries(pairs);
  if (Object.keys(givenSpecs).length === pairs.length) return givenSpecs;
  throw new ClusterError(
    `--machines: ${JSON.stringify(figures.join(", "))} describes more than one machine. Give each a name, as in ${CUSTOM_EXAMPLE}.`,
  );
}

/** Converts specifications to numeric board overrides. */
function specsToMachine(specs: MachineSpecs): CustomComputer {
  const figures = Object.values(specs).flatMap((text) => (text === undefined ? [] : [parseSpec(text)!]));
  return Object.fromEntries(figures.map(({ setting, value }) => [setting, value]));
}

/** Splits the memory size off a name: "16 GB Mac mini M4", "mac-mini-m4-32gb". */
function splitMemory(written: string): { readonly rest: string; readonly size?: string } {
  const [size] = /(?<![\d.])\d+\s*gi?b?(?![\p{L}/]|\s*\/)/iu.exec(written) ?? [];
  if (size === undefined) return { rest: written };
  return { rest: written.replace(size, " ").trim(), size: normalizeUnits(size.replace(/g$/iu, "GB")) };
}

/** Memory size in GiB. Vendors write GB for binary gigabytes. */
function toGib(size: string): number {
  return parseSpec(size)!.value / (size.endsWith("GiB") ? 2 ** 30 : 1e9);
}

/** Machines of one kind. */
export interface MachineKind {
  /** "Mac mini M4". */
  readonly name: string;
  readonly count: number;
  /** The name was given by the user. */
  readonly isNamed: boolean;
  /** Key in the board catalogue. */
  readonly board: string;
  /** User overrides of the board's values. */
  readonly own: CustomComputer | undefined;
  /** The overrides in scenario notation. */
  readonly written: { readonly [setting: string]: string } | undefined;
  readonly speed: MachineSpeed;
  /** Defaults that were applied, as phrases that follow "Assumed: ". */
  readonly assumed: readonly string[];
}

const EXAMPLE = '"mac-mini-m4, 2 raspberry-pi-5"';
/** Our choice: more than any published cluster. */
const MACHINES_MAX = 64;

const NUMBERS = ["one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten"];

/**
 * Parses a list of machines and groups identical ones.
 * @throws {ClusterError}
 */
export function parseMachines(text: string): readonly MachineKind[] {
  const listed = splitList(text).map(parseMachine);
  if (listed.length === 0) throw new ClusterError(`--machines lists no machines. Example: ${EXAMPLE}.`);
  const total = sumBy(listed, ({ count }) => count);
  if (total > MACHINES_MAX)
    throw new ClusterError(`--machines lists ${total} machines; at most ${MACHINES_MAX} can be simulated.`);
  const keyOf = ({ name, board, written }: MachineKind) => JSON.stringify([name, board, written]);
  const kinds = Map.groupBy(listed, keyOf);
  return [...kinds.values()].map((same) => ({ ...same[0], count: sumBy(same, ({ count }) => count) }));
}

/** Groups each machine with the specifications that follow it, which are also comma-separated. */
function splitList(text: string): readonly (readonly string[])[] {
  const pieces = text
    .split(/[,;+\n]|\s(?:and|&)\s/u)
    .map((piece) => piece.trim())
    .filter((piece) => piece !== "");
  const grouped: string[][] = [];
  for (const piece of pieces) {
    if (parseSpec(piece) !== undefined) {
      if (grouped.length === 0) throw new ClusterError(namelessError(pieces));
      grouped.at(-1)!.push(piece);
    } else {
      const [, name, first] = /^([^:]+):\s*(.*)$/u.exec(piece) ?? [undefined, piece, ""];
      grouped.push([`${name.trim()}${name === piece ? "" : ":"}`, ...(first === "" ? [] : [first])]);
    }
  }
  return grouped;
}

/** Error message for specifications without a machine name. */
function namelessError(pieces: readonly string[]): string {
  const end = pieces.findIndex((piece) => parseSpec(piece) === undefined);
  const figures = pieces.slice(0, end < 0 ? undefined : end).join(", ");
  return `--machines: ${JSON.stringify(figures)} has no machine name. Add one: "my-box: ${figures}".`;
}

function parseMachine([written, ...figures]: readonly string[]): MachineKind {
  if (written.endsWith(":")) {
    const { count, name } = parseCount(written.slice(0, -1));
    return customMachine(name, count, parseSpecs(name, figures));
  }
  const { rest, size } = splitMemory(written);
  const { count, name } = parseCount(rest);
  const { memory, power, bandwidth } = parseSpecs(name, size === undefined ? figures : [size, ...figures]);
  if (bandwidth === undefined) return catalogueMachine(name, count, { memory, power });
  const givenSpecs = figures.join(", ");
  throw new ClusterError(
    `--machines: ${JSON.stringify(givenSpecs)} does not match ${findComputer(name).board.name}. If it is a different machine, name it: "my-box: ${givenSpecs}".`,
  );
}

/** A catalogue machine, optionally with another memory size. */
function catalogueMachine(name: string, count: number, { memory, power }: MachineSpecs): MachineKind {
  const match = findComputer(name);
  const computer = (memory === undefined ? undefined : withMemory(match, toGib(memory))) ?? match;
  const { board } = computer;
  const isOther = memory !== undefined && toGib(memory) !== board.memoryGib;
  const own = { ...(isOther && { memory: memoryFor(computer, memory) }), ...(power !== undefined && { power }) };
  const isSizeAssumed = memory === undefined && board.memoryOf !== "graphics card";
  const label = isSizeAssumed ? sizedName(computer) : board.name;
  const assumed = match.isGuessed ? [`${label} for ${JSON.stringify(name)}`] : isSizeAssumed ? [label] : [];
  const displayName = isOther ? `${board.name} with ${memory}` : board.name;
  const isUnmodified = Object.keys(own).length === 0;
  return { ...machineKind(computer, count, isUnmodified ? undefined : own, displayName), isNamed: false, assumed };
}

/**
 * The part of this memory available to a model.
 * @throws {ClusterError} for a graphics card, whose size is fixed
 */
function memoryFor({ board }: NamedComputer, size: string): string {
  if (board.memoryOf !== "graphics card")
    return `${Number((usableMemoryBytes(board.memoryOf, toGib(size)) / 1e9).toPrecision(4))} GB`;
  throw new ClusterError(
    `--machines: models run in GPU memory, and ${board.name} has ${board.memoryGib} GB. Omit ${size}.`,
  );
}

/** "2x Raspberry Pi 5", "two Raspberry Pi 5", "Raspberry Pi 5 x2". */
function parseCount(written: string): { readonly count: number; readonly name: string } {
  const text = written.replace(/^(?:an?|the|my)\s+/iu, "");
  // The X of "RTX 3090" is not a multiplication sign.
  const [, name, after] = /^(.+?)\s*(?:(?<!\p{L})x|[×*])\s*(\d{1,3})$/iu.exec(text) ?? [];
  const [, before, rest] = /^(\d+)\s*(?:[x×*]\s*|\s)(?=\S)(.+)$/iu.exec(text) ?? [];
  const count = Number(after ?? before);
  if (count === 0) throw new ClusterError(`--machines ${JSON.stringify(text)}: expected one or more of them.`);
  if (count > 0) return { count, name: name ?? rest };
  const [first = "", ...others] = text.split(/\s+/u);
  const number = NUMBERS.indexOf(first.toLowerCase()) + 1;
  return number > 0 && others.length > 0 ? { count: number, name: others.join(" ") } : { count: 1, name: text };
}

/** A user-defined machine. Missing values come from the computer with the closest memory bandwidth. */
function customMachine(name: string, count: number, specs: MachineSpecs): MachineKind {
  if (specs.memory === undefined || specs.bandwidth === undefined)
    throw new ClusterError(`--machines: ${name} needs a memory size and bandwidth, as in ${CUSTOM_EXAMPLE}.`);
  const id = nearestComputerByBandwidth(specsToMachine(specs).bandwidth!);
  const assumed = [`that ${name} computes as fast as a ${computers[id].name}, which has similar memory bandwidth`];
  return { ...machineKind({ id, board: computers[id] }, count, specs, name), isNamed: true, assumed };
}

function machineKind({ id, board }: NamedComputer, count: number, specs: MachineSpecs | undefined, name: string) {
  const own = specs && specsToMachine(specs);
  const figures = own === undefined ? board : withComputerFigures(board, own);
  const { models, memoryBytesPerS, operationsPerS, layerUs = 0 } = figures;
  const speed = { memoryBytes: models.keptBytes, bytesPerS: memoryBytesPerS, operationsPerS, layerUs };
  return { name, count, board: id, own, written: specs as MachineKind["written"], speed };
}
