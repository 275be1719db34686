/**
 * A threshold in the sensor's unit (`threshold: 1 °C`). It becomes a cosine distance, and an encoder with which that distance withholds the
 * same changes as a deadband.
 */

import { SettingsDecoder } from "../scenario/decode.ts";
import { DEADBAND_PARAMETER } from "../scenario/describe-compare.ts";
import { type FreeSettings, type MutableSettings, scenarioDescription } from "../scenario/description.ts";
import { isResonance } from "../scenario/protocol-profile.ts";
import { parseQuantity, printQuantity } from "../scenario/quantity.ts";
import { isSettings, sectionOf, valueAt } from "../scenario/shape.ts";
import { kindOf } from "../scenario/short-forms.ts";
import type { InvalidSetting, SettingPath } from "../scenario/value-error.ts";
import { lacksUnit } from "./cross-checks.ts";

/** With fewer of the encoder's steps in a deadband, noise at the edge of a step would be sent at every sample. */
export const STEPS_MIN = 1.5;
/** Keeps a quotient that should be whole from being rounded to the next number. */
const ROUNDING = 1e-9;

/** A deadband that a protocol's threshold stands for. */
export interface WrittenDeadband {
  /** As in a file. */
  readonly value: string | number;
  /** Where the user wrote it. */
  readonly path: SettingPath;
  /** The value that the user wrote, if `value` was moved between two steps of a log. */
  readonly movedFrom?: string | number;
  /** Readings of a log that the encoder's levels should meet. The range may then move by half a level. */
  readonly anchors?: readonly Anchor[];
}

/** A reading that must not be rounded in one direction, as one at an alarm's limit must not be rounded across it. */
export interface Anchor {
  readonly value: number;
  readonly outwards: 1 | -1;
}

/** A deadband with the encoder that must resolve it. Values are in the sensor's unit. */
export interface Scale {
  readonly deadband: number;
  readonly low: number;
  readonly high: number;
  readonly unit: string | undefined;
  /** The encoder's steps from `low` to `high`. */
  readonly steps: number;
}

/** Decodes a deadband and an encoder, or returns what is wrong with them. The encoder's errors have their paths in the scenario's. */
export function readScale({ value, path }: WrittenDeadband, encoder: unknown): Scale | InvalidSetting[] {
  const decoder = new SettingsDecoder();
  const decoded = decoder.decode(scenarioDescription.settings.encoder, encoder, ["encoder"]);
  const unknownKind = decoder.errors.filter((error) => error.path.at(-1) === "kind");
  if (unknownKind.length > 0 && isSettings(encoder) && encoder.kind !== undefined) return unknownKind;
  const refuse = (found: string, expected: string, hint: string): InvalidSetting[] => [
    { path, about: "value", found, expected, hint },
  ];
  if (kindOf("", encoder) !== "level-hdc" || !isSettings(encoder) || !Array.isArray(encoder.range))
    return refuse(
      `a deadband ${kindOf("", encoder) === "level-hdc" ? "without a stated range of the readings" : "without the encoder level-hdc"}`,
      "an encoder that gives each reading between a lowest and a highest one its own vector",
      "write encoder: { kind: level-hdc, range: [LOWEST, HIGHEST] } at the top level",
    );
  const deadband = decoder.decode(DEADBAND_PARAMETER, value, path) as number;
  if (decoder.errors.length > 0) return decoder.errors;
  const { range, dimensions, levels } = decoded as { range: [number, number]; dimensions: number; levels?: number };
  const [low, high] = range;
  if (deadband >= high - low)
    return refuse(String(value), "a change that is smaller than encoder.range", "lower it, or widen that range");
  return { deadband, low, high, unit: decoder.sensorUnit, steps: levels === undefined ? dimensions / 2 : levels - 1 };
}

/** The fewest dimensions with which a deadband spans this many of the encoder's steps. */
export function dimensionsFor(
  { deadband, low, high }: Pick<Scale, "deadband" | "low" | "high">,
  stepsInDeadband: number,
): number {
  return 2 * Math.ceil((stepsInDeadband * (high - low)) / deadband - ROUNDING);
}

/** The thresholds of Resonance that are written with a unit, by protocol. */
export function findDeadbandThresholds({ protocols, sensor }: FreeSettings): Map<string, WrittenDeadband> {
  // The decoder then refuses the unit.
  if (lacksUnit(kindOf("", sensor))) return new Map();
  const entries = Object.entries(isSettings(protocols) ? protocols : {}).flatMap(([name, entry]) => {
    const value = isResonance(kindOf(name, entry)) && isSettings(entry) ? entry.threshold : undefined;
    if (typeof value !== "string") return [];
    const parsed = parseQuantity("sensor", value);
    const path = ["protocols", name, "threshold"];
    return parsed.ok && parsed.unit !== undefined ? [[name, { value, path }] as const] : [];
  });
  return new Map(entries);
}

/**
 * Gives these protocols the threshold and the encoder that equal their deadbands. It replaces `root.protocols`, and returns the errors.
 * @param keepsEncoders whether the encoders stay as they are, as in a stored scenario. A filter then comes within half a step of its deadband
 */
export function fitThresholds(
  root: MutableSettings,
  deadbands: ReadonlyMap<string, WrittenDeadband>,
  keepsEncoders: boolean,
): InvalidSetting[] {
  for (const [name, written] of deadbands) {
    const entry = (root.protocols as FreeSettings)[name] as FreeSettings;
    const encoder = encoderOf(entry, root);
    const scale = readScale(written, encoder);
    if (Array.isArray(scale)) return scale.map((error) => locateInRow(error, name, entry));
    const fitted = fitFilter(scale, keepsEncoders, written.anchors);
    if (fitted === undefined) {
      const least = printQuantity("sensor", roundUp((STEPS_MIN * (scale.high - scale.low)) / scale.steps), scale.unit);
      const expected = `at least ${least}, which is ${STEPS_MIN} of the encoder's ${scale.steps} steps`;
      const hint = "raise it or encoder.dimensions, without levels, or narrow encoder.range";
      return [{ path: written.path, about: "value", found: String(written.value), expected, hint }];
    }
    const moved = written.movedFrom !== undefined && { deadband: written.movedFrom };
    const fittedEntry = {
      ...entry,
      threshold: fitted.threshold,
      ...(!keepsEncoders && { encoder: { ...(encoder as object), range: fitted.range, ...moved } }),
    };
    root.protocols = { ...(root.protocols as FreeSettings), [name]: fittedEntry };
  }
  return [];
}

/** Moves an error of the encoder to a row, if the row has that setting itself. */
export function locateInRow(error: InvalidSetting, name: string, entry: FreeSettings): InvalidSetting {
  const isOwn = error.path[0] === "encoder" && valueAt(entry, error.path.slice(0, 2)) !== undefined;
  return isOwn ? { ...error, path: ["protocols", name, ...error.path] } : error;
}

/** Rounds a positive number up to three significant digits. */
export function roundUp(value: number): number {
  const rounded = Number(value.toPrecision(3));
  return rounded >= value ? rounded : Number((rounded + 10 ** (Math.floor(Math.log10(value)) - 2)).toPrecision(3));
}

/** Whether an encoder, as written, gives each level of a number its own binary vector. */
export const encodesLevels = ({ kind }: FreeSettings): boolean => kind === "level-hdc" || kind === "level-bundle";

/** The encoder that a protocol uses, as written: its own, or the scenario's with its size. */
export function encoderOf({ encoder }: FreeSettings, root: FreeSettings): unknown {
  const isPartial = isSettings(encoder) && encoder.kind === undefined;
  return isPartial && root.encoder !== undefined
    ? { ...sectionOf(root.encoder), ...encoder }
    : (encoder ?? root.encoder);
}

/**
 * A filter on quantised readings sends, on average, halfway between two steps. The range is widened until the deadband lies there.
 * @returns `undefined` if the encoder's steps are too wide
 */
export function fitFilter(
  { deadband, low, high, unit, steps }: Scale,
  keepsRange: boolean,
  anchors: readonly Anchor[] = [],
): { threshold: number; range: unknown[] } | undefined {
  const stepsInDeadband = Math.floor((deadband * steps) / (high - low) - (keepsRange ? 0 : 0.5) + ROUNDING) + 0.5;
  if (stepsInDeadband < STEPS_MIN) return undefined;
  const margin = Math.max(0, (steps * deadband) / stepsInDeadband - (high - low)) / 2;
  const shift = shiftToAnchors(low - margin, deadband / stepsInDeadband, anchors);
  const ends = [low - margin + shift, high + margin + shift];
  const range = ends.map((end) => printQuantity("sensor", Number(end.toPrecision(12)), unit));
  return { threshold: Number((stepsInDeadband / steps).toPrecision(9)), range };
}

/** A level lies this share of a step inside its anchor, so that no floating-point error carries it across. */
const INSIDE_SHARE = 1e-4;

/** The shift of the levels that puts one at an anchor, and rounds no other anchor outwards if that is possible. */
function shiftToAnchors(firstLevel: number, step: number, anchors: readonly Anchor[]): number {
  const roundingOf = (value: number, shift: number): number => {
    const level = (value - firstLevel - shift) / step;
    return (Math.round(level) - level) * step;
  };
  const shifts = anchors.map(({ value, outwards }) => -roundingOf(value - outwards * INSIDE_SHARE * step, 0));
  const keepsAll = (shift: number): boolean =>
    anchors.every(({ value, outwards }) => outwards * roundingOf(value, shift) < 0);
  return shifts.find(keepsAll) ?? shifts.at(0) ?? 0;
}
