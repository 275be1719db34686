/** User-defined boards, batteries and accelerators, specified by data-sheet figures. */

import type { AcceleratorContext, Processor } from "../accelerator/processor.ts";
import type { Parameters } from "../base/parameters.ts";
import { type Curve, defineCell, defineRechargeableCell } from "../battery/cell-model.ts";
import type { Board, RadioFigures } from "../board/board.ts";
import { boardCatalogue } from "../board/catalogue.ts";
import { withCurrents } from "../board/custom-board.ts";
import * as is from "./validation.ts";

type DeepPartial<T> = T extends readonly unknown[] ? T : { readonly [M in keyof T]?: DeepPartial<T[M]> };
type PlainObject = { readonly [member: string]: unknown };

/**
 * A board defined by its differences from a built-in one. Currents are those of the whole board; changing `sleepA` shifts all the others.
 */
export interface BoardDefinition extends is.ModelDescription, DeepPartial<Omit<Board, keyof is.ModelDescription>> {
  /** A name from `resonance list boards`. */
  readonly like: string;
}

const isPlainObject = (value: unknown): value is PlainObject =>
  typeof value === "object" && value !== null && !Array.isArray(value);

/** Derives validation rules from a built-in board: every figure is optional and has the same type. */
function deriveRules(builtIn: object): is.Rules {
  const ruleOf = (name: string, value: unknown): is.Rule => {
    if (isPlainObject(value)) return is.group(deriveRules(value));
    if (Array.isArray(value)) return is.curve("[dBm, A]", is.POSITIVE);
    if (name === "chip") return is.rule("SX1262 or SX1276", (chip) => chip === "SX1262" || chip === "SX1276");
    if (typeof value !== "number") return is.rule(`a ${typeof value}`, (custom) => typeof custom === typeof value);
    if (name.endsWith("Dbm")) return is.between(-200, 0, " dBm");
    return /(V|PerS|Share)$/.test(name) ? is.POSITIVE : name.endsWith("Us") ? is.integer(0, 1e9) : is.NON_NEGATIVE;
  };
  return Object.fromEntries(Object.entries(builtIn).map(([name, value]) => [name, is.optional(ruleOf(name, value))]));
}

function deepMerge(builtIn: unknown, custom: unknown): unknown {
  if (!isPlainObject(builtIn) || !isPlainObject(custom)) return custom ?? builtIn;
  return {
    ...builtIn,
    ...Object.fromEntries(Object.entries(custom).map(([name, override]) => [name, deepMerge(builtIn[name], override)])),
  };
}

/**
 * Defines a custom board, to be a file's default export.
 * @throws Error if a figure is invalid
 */
export function defineBoard(definition: BoardDefinition): is.OwnPart<"board"> {
  const names = Object.keys(boardCatalogue);
  const isKnown = is.rule(`one of ${names.join(", ")}`, (name) => names.includes(name));
  const problem = isKnown(definition?.like, "like");
  if (problem !== undefined) throw new Error(problem);
  const { like, ...custom } = definition;
  const builtIn: Board = boardCatalogue[like as keyof typeof boardCatalogue];
  const optional = { minimumV: 0, floatShare: 0, ramBytes: 0, flashBytes: 0 };
  const { part, check } = is.validateDefinition("board", custom, { fixed: deriveRules({ ...optional, ...builtIn }) });
  const base = withCurrents(builtIn, { sleep: custom.sleepA });
  const source = `${part.source}; all else as ${builtIn.name}`;
  const board = deepMerge(base, { name: custom.summary, ...custom, source, ownKind: part.ownKind }) as Board &
    is.OwnPart<"board">;
  const aboveSleep = is.rule(
    `more than sleepA, ${board.sleepA}: all currents are for the whole board`,
    (a) => a > board.sleepA,
  );
  check(aboveSleep, board.cpuA, "cpuA");
  for (const [kind, { receiveA, transmitA }] of Object.entries<RadioFigures>({ ...board.radios })) {
    if (kind === "wired") continue; // draws no more than the idle computer
    check(aboveSleep, receiveA, `radios.${kind}.receiveA`);
    for (const [, currentA] of transmitA) check(aboveSleep, currentA, `a current in radios.${kind}.transmitA`);
  }
  return board;
}

/** A battery defined by its data sheet. Curves are piecewise linear, ascending in voltage or temperature. */
export interface BatteryDefinition extends is.ModelDescription {
  /** At room temperature and a light load. */
  readonly capacityMah: number;
  /** `[V, share]`: fraction of the capacity discharged at each terminal voltage. */
  readonly byVoltage: Curve;
  /** `[°C, share]`: fraction of the capacity available at each temperature. Default: room temperature only. */
  readonly byTemperature?: Curve;
  /** Fraction of the capacity lost per year: 0.01 is 1 %. */
  readonly selfDischarge: number;
  readonly shelfLifeYears: number;
  /** Whether a solar panel can charge it (`battery.solar`). Default: false. */
  readonly isRechargeable?: boolean;
}

/**
 * Defines a custom battery, to be a file's default export.
 * @throws Error if a figure is invalid
 */
export function defineBattery(definition: BatteryDefinition): is.OwnPart<"battery"> {
  const fixed = {
    capacityMah: is.POSITIVE,
    byVoltage: is.curve("[V, share]", is.between(0, 1)),
    byTemperature: is.optional(is.curve("[°C, share]", is.between(0.001, 2))),
    selfDischarge: is.between(0, 1, " a year: 1 % is 0.01"),
    shelfLifeYears: is.between(0.01, 100),
    isRechargeable: is.optional(is.FLAG),
  };
  const { part, check } = is.validateDefinition("battery", definition, { fixed });
  const isDescending = (points: Curve) =>
    points.every(([, share], i) => (i === 0 ? share > 0 : share <= points[i - 1][1]));
  check(
    is.rule("fractions that fall as the voltage rises: [[2, 1], [3, 0]]", isDescending),
    definition.byVoltage,
    "byVoltage",
  );
  const { source } = part;
  const selfDischarge = { value: `${Number((100 * definition.selfDischarge).toFixed(6))} %`, source };
  const sheet = {
    ...definition,
    source,
    selfDischarge,
    shelfLife: { value: `${definition.shelfLifeYears} y`, source },
  };
  return { ...part, ...(definition.isRechargeable ? defineRechargeableCell : defineCell)(sheet) };
}

/** An encoding chip attached to the board. A call takes the wake-up time plus the longer of compute time and memory time. */
export interface AcceleratorFigures {
  /** Sustained rate; a multiply-accumulate is two operations. */
  readonly operationsPerS: number;
  /** Memory bandwidth. */
  readonly bytesPerS: number;
  /** Delay from each call to the start of computation. */
  readonly wakeUs: number;
  /** Power during wake-up and computation, in addition to `sleepW`. */
  readonly activeW: number;
  /** Baseline power, always drawn. */
  readonly sleepW: number;
}

export type AcceleratorDefinition<G extends Parameters> = is.WithSettings<G> & is.BySettings<AcceleratorFigures, G>;

/**
 * Defines a custom accelerator, to be a file's default export.
 * @throws Error if a figure is invalid
 */
export function defineAccelerator<const G extends Parameters = Record<never, never>>(
  definition: AcceleratorDefinition<G>,
): is.OwnPart<"accelerator"> {
  const rate = is.between(1, 1e18);

  const varying = {
    operationsPerS: rate,
    bytesPerS: rate,
    wakeUs: is.between(0, 6e7),
    activeW: is.NON_NEGATIVE,
    sleepW: is.NON_NEGATIVE,
  };
  const { part, figuresAt } = is.validateDefinition("accelerator", definition, { varying, shared: {} });
  const build = (settings: object, { board: { supplyV } }: AcceleratorContext): Processor => {
    const { wakeUs, activeW, sleepW, ...rates } = figuresAt<AcceleratorFigures>(settings);
    return { ...rates, wakeUs: Math.ceil(wakeUs), activeA: activeW / supplyV, sleepA: sleepW / supplyV };
  };
  return Object.assign(part, { build });
}
