/** Parses `--machines "mac mini m4, 2x Raspberry Pi 5"`, including custom specifications. */
import { usableMemoryBytes } from "../../../models/board/computer/computer.ts";
import { nearestComputerByBandwidth, type CustomComputer, withComputerFigures } from "../../../models/board/own-machine.ts";
import type { MachineSpeed } from "../../../sim/protocol/mesh/machine.ts";
import { type MachineSpecs, parseSpec, parseSpecs, toGib, specsToMachine, splitMemory } from "./figures.ts";
import {
  computerById,
  findComputer,
  type NamedComputer,
  CUSTOM_EXAMPLE,
  sizedName,
  withMemory,
} from "./machine-names.ts";
import { ClusterError } from "./words.ts";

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
  if (listed.length === 0) throw new ClusterError(`--machines has no machine in it. Write for example ${EXAMPLE}.`);
  const all = listed.reduce((sum, { count }) => sum + count, 0);
  if (all > MACHINES_MAX)
    throw new ClusterError(`--machines names ${all} machines: up to ${MACHINES_MAX} can be simulated.`);
  const keyOf = ({ name, board, written }: MachineKind) => JSON.stringify([name, board, written]);
  const kinds = Map.groupBy(listed, keyOf);
  return [...kinds.values()].map((same) => ({ ...same[0]!, count: same.reduce((sum, { count }) => sum + count, 0) }));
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
      grouped.push([`${name!.trim()}${name === piece ? "" : ":"}`, ...(first === "" ? [] : [first!])]);
    }
  }
  return grouped;
}

/** Error message for specifications without a machine name. */
function namelessError(pieces: readonly string[]): string {
  const end = pieces.findIndex((piece) => parseSpec(piece) === undefined);
  const figures = pieces.slice(0, end < 0 ? undefined : end).join(", ");
  return `--machines: ${JSON.stringify(figures)} belongs to no machine. Give this one a name: "my-box: ${figures}".`;
}

function parseMachine([written, ...figures]: readonly string[]): MachineKind {
  if (written!.endsWith(":")) {
    const { count, name } = parseCount(written!.slice(0, -1));
    return customMachine(name, count, parseSpecs(name, figures));
  }
  const { rest, size } = splitMemory(written!);
  const { count, name } = parseCount(rest);
  const { memory, power, bandwidth } = parseSpecs(name, size === undefined ? figures : [size, ...figures]);
  if (bandwidth === undefined) return knownMachine(name, count, { memory, power });
  const told = figures.join(", ");
  throw new ClusterError(
    `--machines: ${JSON.stringify(told)} is no ${findComputer(name).board.name}. If it is another machine, give it a name: "my-box: ${told}".`,
  );
}

/** A catalogue machine, optionally with another memory size. */
function knownMachine(name: string, count: number, { memory, power }: MachineSpecs): MachineKind {
  const found = findComputer(name);
  const computer = (memory === undefined ? undefined : withMemory(found, toGib(memory))) ?? found;
  const { board } = computer;
  const isOther = memory !== undefined && toGib(memory) !== board.memoryGib;
  const own = { ...(isOther && { memory: memoryFor(computer, memory) }), ...(power !== undefined && { power }) };
  const isSizeAssumed = memory === undefined && board.memoryOf !== "graphics card";
  const taken = isSizeAssumed ? sizedName(computer) : board.name;
  const assumed = found.isChosen ? [`${taken} for ${JSON.stringify(name)}`] : isSizeAssumed ? [taken] : [];
  const called = isOther ? `${board.name} with ${memory}` : board.name;
  const isAsKnown = Object.keys(own).length === 0;
  return { ...machineKind(computer, count, isAsKnown ? undefined : own, called), isNamed: false, assumed };
}

/**
 * The part of this memory available to a model.
 * @throws {ClusterError} for a graphics card, whose size is fixed
 */
function memoryFor({ board }: NamedComputer, size: string): string {
  if (board.memoryOf !== "graphics card")
    return `${Number((usableMemoryBytes(board.memoryOf, toGib(size)) / 1e9).toPrecision(4))} GB`;
  throw new ClusterError(
    `--machines: models run in the memory of the graphics card, and that of ${board.name} is ${board.memoryGib} GB. Leave ${size} out.`,
  );
}

/** "2x Raspberry Pi 5", "two Raspberry Pi 5", "Raspberry Pi 5 x2". */
function parseCount(written: string): { readonly count: number; readonly name: string } {
  const text = written.replace(/^(?:an?|the|my)\s+/iu, "");
  // The X of "RTX 3090" is not a multiplication sign.
  const [, name, after] = /^(.+?)\s*(?:(?<!\p{L})x|[×*])\s*(\d{1,3})$/iu.exec(text) ?? [];
  if (after !== undefined) return { count: checkCount(Number(after), text), name: name! };
  const [, before, rest] = /^(\d+)\s*(?:[x×*]\s*|\s)(?=\S)(.+)$/iu.exec(text) ?? [];
  if (before !== undefined) return { count: checkCount(Number(before), text), name: rest! };
  const [first = "", ...others] = text.split(/\s+/u);
  const number = NUMBERS.indexOf(first.toLowerCase()) + 1;
  return number > 0 && others.length > 0 ? { count: number, name: others.join(" ") } : { count: 1, name: text };
}

function checkCount(count: number, text: string): number {
  if (count >= 1) return count;
  throw new ClusterError(`--machines ${JSON.stringify(text)}: expected one or more of them.`);
}

/** A user-defined machine. Missing values come from the computer with the closest memory bandwidth. */
function customMachine(name: string, count: number, said: MachineSpecs): MachineKind {
  if (said.memory === undefined || said.bandwidth === undefined)
    throw new ClusterError(
      `--machines: of ${name}, say how much memory it has, and how fast that is, as in ${CUSTOM_EXAMPLE}.`,
    );
  const like = computerById(nearestComputerByBandwidth(specsToMachine(said).bandwidth!));
  const assumed = [`that ${name} computes like a ${like.board.name}, whose memory is about as fast`];
  return { ...machineKind(like, count, said, name), isNamed: true, assumed };
}

function machineKind({ id, board }: NamedComputer, count: number, said: MachineSpecs | undefined, name: string) {
  const own = said && specsToMachine(said);
  const { models, memoryBytesPerS, operationsPerS, layerUs = 0 } = own === undefined ? board : withComputerFigures(board, own);
  const speed = { memoryBytes: models.keptBytes, bytesPerS: memoryBytesPerS, operationsPerS, layerUs };
  return { name, count, board: id, own, written: said as MachineKind["written"], speed };
}
