/**
 * Model of a commercial cell: usable charge as a function of temperature, and of the node's cut-off voltage and peak current.
 * The factors are read from the manufacturer's discharge curves and treated as independent, with the voltage curve taken at room
 * temperature. Voltage drops in the cold, so the model slightly overestimates the charge at a high cut-off.
 */

import { defineModel, describe, flag, quantity, type Values } from "../base/parameters.ts";
import { SettingError } from "../base/setting-error.ts";
import { C_PER_MAH } from "../base/units.ts";
import { solar } from "../solar/panel.ts";
import { type BatteryModel, computeAgeing, describeAgeing, type SourcedValue } from "./battery.ts";
import { createLinearBattery } from "./linear.ts";

/** A piecewise linear curve, ascending in the first coordinate. */
export type Curve = readonly (readonly [at: number, value: number])[];

/** Data-sheet figures of a cell or pack. */
export interface CellDataSheet {
  readonly summary: string;
  readonly source: string;
  /** At room temperature and light load, down to the lowest voltage in {@link byVoltage}. */
  readonly capacityMah: number;
  /** Fraction of the capacity by temperature, °C. Omitted if specified only at room temperature. */
  readonly byTemperature?: Curve;
  /** Fraction discharged by terminal voltage, V; starts at the lowest voltage, with 1. */
  readonly byVoltage: Curve;
  /** Internal resistance by the fraction discharged, Ω, if known. */
  readonly ohmsByDepth?: Curve;
  /** Worst-case fraction of the capacity, at any temperature. Default: that in frost, unless a temperature is stated. */
  readonly leastShare?: number;
  /** Highest pulse current, for a cell without {@link ohmsByDepth}. */
  readonly pulse?: { readonly currentMa: number; readonly source: string };
  readonly selfDischarge: SourcedValue;
  readonly shelfLife: SourcedValue;
}

/** Operating conditions that determine the usable charge. */
export interface CellConditions {
  /** Default: room temperature. */
  readonly temperature?: number | undefined;
  /** V. Default: the lowest voltage of the curve. */
  readonly cutOff?: number | undefined;
  /** Default: a light load. */
  readonly peakA?: number;
}

/** °C. */
export const ROOM_TEMPERATURE = 20;

/** Returns the charge available above the cut-off voltage, C. */
export function usableChargeC(sheet: CellDataSheet, conditions: CellConditions): number {
  const { capacityMah, byTemperature } = sheet;
  const temperatureFactor =
    byTemperature === undefined ? 1 : interpolate(byTemperature, conditions.temperature ?? ROOM_TEMPERATURE);
  return capacityMah * C_PER_MAH * temperatureFactor * depthAtCutOff(sheet, conditions);
}

/** The fraction discharged when the voltage, less the peak current times the resistance, reaches the cut-off. */
function depthAtCutOff(
  { byVoltage, ohmsByDepth }: CellDataSheet,
  { cutOff = byVoltage[0][0], peakA }: CellConditions,
): number {
  if (ohmsByDepth === undefined || peakA === undefined) return interpolate(byVoltage, cutOff);
  // The voltage only falls and the resistance only rises, so there is one crossing.
  let depth = 0;
  for (let step = 0.5; step > 1e-9; step /= 2) {
    const neededV = cutOff + peakA * interpolate(ohmsByDepth, depth + step);
    if (depth + step <= interpolate(byVoltage, neededV)) depth += step;
  }
  return depth;
}

/** Interpolates linearly; clamps beyond the ends. */
function interpolate(curve: Curve, at: number): number {
  const above = curve.findIndex(([point]) => point >= at);
  if (above <= 0) return curve.at(above)![1];
  const [low, lowValue] = curve[above - 1];
  const [high, highValue] = curve[above];
  return lowValue + ((highValue - lowValue) * (at - low)) / (high - low);
}

/** Worst-case temperature if none is specified, °C. Our choice: a frosty day. */
const FROST_TEMPERATURE = -10;
/** The share of a cell's usable charge that the worst case leaves. */
function worstCaseShare(sheet: CellDataSheet, { temperature, cutOff }: CellConditions, usableC: number): number {
  const { byTemperature, leastShare } = sheet;
  // That figure already includes cold and load, so it caps the charge instead of reducing it again.
  if (leastShare !== undefined) return Math.min(1, leastShare * (usableChargeC(sheet, { cutOff }) / usableC));
  if (byTemperature === undefined || temperature !== undefined) return 1;
  return interpolate(byTemperature, FROST_TEMPERATURE) / interpolate(byTemperature, ROOM_TEMPERATURE);
}

export interface CellContext {
  /** The board's minimum operating voltage, if known. */
  readonly minimumV?: number | undefined;
}

/** Creates the catalogue entry of a primary (non-rechargeable) cell. */
export function defineCell(sheet: CellDataSheet) {
  const { summary, source, pulse } = sheet;
  const parameters = describe({
    ...describeConditions(sheet),
    ...describeAgeing(sheet.selfDischarge, sheet.shelfLife),
  });
  return defineModel({
    summary,
    source: pulse === undefined ? source : `${source}. Highest pulse current ${pulse.currentMa} mA: ${pulse.source}`,
    parameters,
    build: (values: Values<typeof parameters>, context?: CellContext) => buildCell(sheet, values, context),
  });
}

/** Creates the catalogue entry of a cell that a solar panel can recharge. */
export function defineRechargeableCell(sheet: CellDataSheet) {
  const cell = defineCell(sheet);
  return { ...cell, parameters: describe({ ...cell.parameters, solar }) };
}

/** Creates the catalogue entry of a cell with a known resistance. Only there does a capacitor change a result. */
export function defineSaggingCell(sheet: CellDataSheet) {
  const cell = defineCell(sheet);
  const buffered = flag({
    optional: true,
    doc: "A capacitor supplies the peak current, so the cell does not sag. Put its leakage in nodes.draws.",
  });
  return { ...cell, parameters: describe({ ...cell.parameters, buffered }) };
}

/**
 * Builds the battery model of a cell. Self-discharge applies to the nominal capacity, not the usable one.
 * @throws SettingError if the full battery is already below the cut-off
 */
function buildCell(
  sheet: CellDataSheet,
  values: CellConditions & { readonly selfDischarge: number; readonly shelfLife: number; readonly buffered?: boolean },
  context?: CellContext,
): BatteryModel {
  const cutOff = values.cutOff ?? context?.minimumV;
  const conditions = { temperature: values.temperature, cutOff };
  const capacityC = usableChargeC(sheet, conditions);
  if (capacityC > 0) {
    const ageing = computeAgeing(sheet.capacityMah * C_PER_MAH, values);
    const byPeak = new Map<number, BatteryModel>();
    const atPeak = (peakA: number): BatteryModel =>
      byPeak.getOrInsertComputed(peakA, () => create(usableChargeC(sheet, { ...conditions, peakA })));
    const create = (usableC: number): BatteryModel =>
      createLinearBattery(usableC || capacityC, ageing, worstCaseShare(sheet, conditions, usableC), {
        pulseA: sheet.pulse && sheet.pulse.currentMa / 1000,
        atPeak: sheet.ohmsByDepth && !values.buffered ? atPeak : undefined,
        failsFresh: usableC === 0,
      });
    return create(capacityC);
  }
  const [highestV] = sheet.byVoltage.at(-1)!;
  const origin = values.cutOff === undefined ? " of the board" : "";
  throw new SettingError({
    path: "cutOff",
    found: `${cutOff} V${origin}`,
    expected: `less than ${highestV} V`,
    hint: "more cells give a higher voltage",
  });
}

/** Settings common to all cells. They have no defaults, so results can report what the scenario left unspecified. */
function describeConditions({ byTemperature, byVoltage }: CellDataSheet) {
  const lowestC = byTemperature?.[0]?.[0];
  const highestC = byTemperature?.at(-1)?.[0];
  return describe({
    temperature: quantity("temperature", {
      minimum: lowestC ?? ROOM_TEMPERATURE,
      maximum: highestC ?? ROOM_TEMPERATURE,
      boundsHint:
        "this cell has no capacity data for other temperatures. Choose another cell, or write the capacity that you expect at your temperature, as in `battery: { kind: linear, capacity: 100 mAh }`",
      doc:
        byTemperature === undefined
          ? `Battery temperature. Capacity is specified at ${ROOM_TEMPERATURE} °C only.`
          : `Battery temperature, within the range of the capacity data. Default: ${ROOM_TEMPERATURE} °C.`,
      optional: true,
    }),
    cutOff: quantity("voltage", {
      exclusiveMinimum: 0,
      doc: `Cut-off (brown-out) voltage of the node. Default: minimumV of the board, if known. Below ${byVoltage[0][0]} V the battery is fully discharged.`,
      optional: true,
    }),
  });
}
