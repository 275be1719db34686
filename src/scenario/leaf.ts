import * as Result from "effect/Result";
import type { Choice, FilePath, Flag, Numeric, Quantity, Text } from "../../sim/base/parameters.ts";
import { checkBounds, formatExpected } from "./expectation.ts";
import { didYouMean, type InvalidValue } from "./fault.ts";
import { parseQuantity, printQuantity } from "./quantity.ts";
import { isOption } from "./shape.ts";

/** A setting that holds a single value. */
export type LeafParameter = Quantity | Numeric | Flag | Text | FilePath | Choice;

/** The scenario's sensor unit. The first unit seen fixes it and later ones must agree; bare numbers agree with any. */
export interface SensorUnit {
  word: string | undefined;
}

/** Linux's PATH_MAX. */
const MAX_PATH_LENGTH = 4096;

/** Decodes a single value, recording the first sensor unit in `unit`. */
export function decodeLeaf(parameter: LeafParameter, input: unknown, unit: SensorUnit): Result.Result<unknown, InvalidValue> {
  switch (parameter.type) {
    case "quantity":
      return decodeQuantity(parameter, input, unit);
    case "number":
    case "integer":
      return decodeNumber(parameter, input);
    case "boolean":
      return typeof input === "boolean" ? Result.succeed(input) : unexpected(parameter);
    case "choice":
      return decodeChoice(parameter, input);
    case "text":
      return decodeText(parameter, input);
    case "file":
      if (typeof input !== "string" || input === "" || input.includes("\0") || input.length > MAX_PATH_LENGTH) {
        return unexpected(parameter);
      }
      return Result.succeed(input);
  }
}

/** Encodes a single value in file form. */
export function encodeLeaf(parameter: LeafParameter, value: unknown, unit: SensorUnit): unknown {
  return parameter.type === "quantity" ? printQuantity(parameter.dimension, value as number, unit.word) : value;
}

function unexpected(parameter: LeafParameter, hint?: string): Result.Result<never, InvalidValue> {
  return Result.fail({ expected: formatExpected(parameter), ...(hint !== undefined && { hint }) });
}

function decodeQuantity(parameter: Quantity, input: unknown, unit: SensorUnit): Result.Result<number, InvalidValue> {
  if (typeof input !== "string" && typeof input !== "number") return unexpected(parameter);
  const parsed = parseQuantity(parameter.dimension, input);
  if (!parsed.ok) return Result.fail(parsed.fault);
  const allowedRange = checkBounds(parameter, parsed.value);
  if (allowedRange !== undefined) return Result.fail({ expected: allowedRange });
  if (parameter.dimension === "sensor" && parsed.unit !== undefined) {
    unit.word ??= parsed.unit;
    if (unit.word !== parsed.unit) {
      const hint = `all sensor values of a scenario have one unit, here ${unit.word}`;
      return Result.fail({ expected: `a sensor value in ${unit.word}`, hint });
    }
  }
  return Result.succeed(parsed.value);
}

function decodeNumber(parameter: Numeric, input: unknown): Result.Result<number, InvalidValue> {
  if (typeof input !== "number" || !Number.isFinite(input)) {
    const isQuoted = typeof input === "string" && /^[+-]?\d+(\.\d+)?$/u.test(input.trim());
    return unexpected(parameter, isQuoted ? "leave the quotes out" : undefined);
  }
  if (parameter.type === "integer" && !Number.isSafeInteger(input)) return unexpected(parameter);
  const allowedRange = checkBounds(parameter, input);
  return allowedRange === undefined ? Result.succeed(input + 0) : Result.fail({ expected: allowedRange });
}

function decodeChoice(parameter: Choice, input: unknown): Result.Result<string, InvalidValue> {
  if (typeof input !== "string") return unexpected(parameter);
  if (isOption(parameter, input)) return Result.succeed(input);
  return unexpected(parameter, didYouMean(input, parameter.options));
}

function decodeText(parameter: Text, input: unknown): Result.Result<string, InvalidValue> {
  if (typeof input === "string") return Result.succeed(input);
  const isScalar = typeof input === "number" || typeof input === "boolean";
  return unexpected(parameter, isScalar ? "put it in quotes" : undefined);
}
