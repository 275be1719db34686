/**
 * Model of a commercial cell: usable charge as a function of temperature and of the node's cut-off voltage.
 * Both factors are read from the manufacturer's discharge curves and treated as independent, with the voltage curve taken at room
 * temperature. Voltage drops in the cold, so the model slightly overestimates the charge at a high cut-off.
 */

import { defineModel, describe, quantity, type Values } from "../base/parameters.ts";
import { SettingError } from "../base/setting-error.ts";
import { C_PER_MAH } from "../base/units.ts";
import { solar } from "../solar/panel.ts";
import { type BatteryModel, computeAgeing, describeAgeing, type SourcedValue } from "./battery.ts";
import { createLinearBattery } from "./linear.ts";

/** A piecewise linear curve, ascending in the first coordinate. */
export type Curve = readonly (readonly [at: number, share: number])[];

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
  /** Worst-case capacity in frost relative to room temperature. Default: from {@link byTemperature}. */
  readonly leastShare?: number;
  /** Highest pulse current, if known. */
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
}

/** °C. */
export const ROOM_TEMPERATURE = 20;

/** Returns the charge available above the cut-off voltage, C. */
export function usableChargeC(
  { capacityMah, byTemperature, byVoltage }: CellDataSheet,
  conditions: CellConditions,
): number {
  const temperatureFactor =
    byTemperature === undefined ? 1 : interpolateShare(byTemperature, conditions.temperature ?? ROOM_TEMPERATURE);
  const voltageFactor = conditions.cutOff === undefined ? 1 : interpolateShare(byVoltage, conditions.cutOff);
  return capacityMah * C_PER_MAH * temperatureFactor * voltageFactor;
}

/** Interpolates linearly; clamps beyond the ends. */
function interpolateShare(curve: Curve, at: number): number {
  const above = curve.findIndex(([point]) => point >= at);
  if (above <= 0) return curve.at(above)![1];
  const [[low, lowShare], [high, highShare]] = [curve[above - 1]!, curve[above]!];
  return lowShare + ((highShare - lowShare) * (at - low)) / (high - low);
}

/** Worst-case temperature if none is specified, °C. Our choice: a frosty day. */
const FROST_TEMPERATURE = -10;
/** Capacity in frost relative to room temperature. */
function frostCapacityShare({ byTemperature, leastShare }: CellDataSheet): number {
  if (leastShare !== undefined || byTemperature === undefined) return leastShare ?? 1;
  return interpolateShare(byTemperature, FROST_TEMPERATURE) / interpolateShare(byTemperature, ROOM_TEMPERATURE);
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

/**
 * Builds the battery model of a cell. Self-discharge applies to the nominal capacity, not the usable one.
 * @throws SettingError if the full battery is already below the cut-off
 */
function buildCell(
  sheet: CellDataSheet,
  values: CellConditions & { readonly selfDischarge: number; readonly shelfLife: number },
  context?: CellContext,
): BatteryModel {
  const cutOff = values.cutOff ?? context?.minimumV;
  const capacityC = usableChargeC(sheet, { temperature: values.temperature, cutOff });
  if (capacityC > 0) {
    const ageing = computeAgeing(sheet.capacityMah * C_PER_MAH, values);
    const worstCaseShare = values.temperature === undefined ? frostCapacityShare(sheet) : 1;
    return createLinearBattery(capacityC, ageing, worstCaseShare, sheet.pulse && sheet.pulse.currentMa / 1000);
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
  const [lowestC, highestC] = [byTemperature?.[0]?.[0], byTemperature?.at(-1)?.[0]];
  return describe({
    temperature: quantity("temperature", {
      minimum: lowestC ?? ROOM_TEMPERATURE,
      maximum: highestC ?? ROOM_TEMPERATURE,
      boundsHint:
        "this cell has no capacity data beyond that. Choose another cell, or write the capacity that you expect at your temperature, as in `battery: { kind: linear, capacity: 100 mAh }`",
      doc:
        byTemperature === undefined
          ? `Battery temperature. Capacity is specified at ${ROOM_TEMPERATURE} °C only.`
          : `Battery temperature, within the range of the capacity data. Default: ${ROOM_TEMPERATURE} °C.`,
      optional: true,
    }),
    cutOff: quantity("voltage", {
      exclusiveMinimum: 0,
      doc: `Cut-off (brown-out) voltage of the node. Default: minimumV of the board, if known. Below ${byVoltage[0]![0]} V the battery is fully discharged.`,
      optional: true,
    }),
  });
}
