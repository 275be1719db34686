// `decode` decodes an input against a setting's description. It returns the value in internal units (times in µs) with its re-encoded form
// (`readable`), or errors as "path | found | expected | hint" without the empty parts.

import { describe, expect, it } from "vitest";
import type { Parameter, Parameters } from "../../models/base/parameters.ts";
import { SettingsDecoder } from "../../src/scenario/decode.ts";
import { encodeSetting } from "../../src/scenario/encode.ts";
import { formatSettingPath } from "../../src/scenario/problem.ts";

const time: Parameter = { type: "quantity", dimension: "time", doc: "A time.", minimum: 1 };
const celsius: Parameter = { type: "quantity", dimension: "sensor", doc: "A reading." };
const count: Parameter = { type: "integer", doc: "A count.", minimum: 1, maximum: 9, default: 3 };
const shapes = {
  circle: { summary: "round", parameters: { radius: { type: "quantity", dimension: "length", doc: "Its radius." } } },
  square: { summary: "square", parameters: { side: { type: "number", doc: "Its side.", default: 2 } } },
} as const;

function decode(parameter: Parameter, input: unknown) {
  const decoder = new SettingsDecoder();
  const value = decoder.decode(parameter, input);
  if (decoder.errors.length === 0) return { value, readable: encodeSetting(parameter, value, decoder.sensorUnit) };
  const errors = decoder.errors.map(({ path, found, expected, hint }) => {
    const parts = [formatSettingPath(path), found, expected, hint].filter((part) => part !== undefined && part !== "");
    return parts.join(" | ");
  });
  return { errors };
}

function decodeGroup(members: Parameters, input: unknown) {
  return decode({ type: "group", doc: "A group.", members }, input);
}

describe("single values", () => {
  it.each<[Parameter, unknown, unknown]>([
    [time, "125 ms", 125_000],
    [celsius, 21.5, 21.5],
    [count, 9, 9],
    [{ type: "boolean", doc: "." }, true, true],
    [{ type: "text", doc: "." }, "x", "x"],
    [{ type: "choice", doc: ".", options: ["a", "b"] }, "b", "b"],
    [{ type: "file", doc: "." }, "a.csv", "a.csv"],
  ])("decodes and re-encodes %o", (parameter, input, value) => {
    expect(decode(parameter, input)).toEqual({ value, readable: input });
  });

  it.each<[Parameter, unknown, string]>([
    [time, "0 s", "a time of at least 1 us"],
    [time, null, "a time such as 10 s"],
    [time, {}, "a time such as 10 s"],
    [count, 0, "a whole number from 1 to 9"],
    [count, 2.5, "a whole number from 1 to 9"],
    [count, 1e18, "a whole number from 1 to 9"],
    [count, "4", "a whole number from 1 to 9 | leave the quotes out"],
    [{ type: "number", doc: "." }, Number.NaN, "a number"],
    [{ type: "number", doc: "." }, Number.POSITIVE_INFINITY, "a number"],
    [{ type: "number", doc: ".", exclusiveMinimum: 0, maximum: 2 }, 0, "a number above 0 and at most 2"],
    [{ type: "boolean", doc: "." }, "true", "true or false"],
    [{ type: "text", doc: "." }, 7, "a text | put it in quotes"],
    [{ type: "choice", doc: ".", options: ["tree", "flood"] }, "flod", "tree or flood | did you mean flood?"],
    [{ type: "file", doc: "." }, "", "the path of a file"],
    [{ type: "file", doc: "." }, "a\0b", "the path of a file"],
  ])("refuses %o: %o", (parameter, input, error) => {
    expect(decode(parameter, input)).toEqual({ errors: [error] });
  });
});

describe("groups", () => {
  it("fill in defaults, omit optional members and encode every default", () => {
    const members = { count, every: { ...time, default: "1 min" }, label: { type: "text", doc: ".", optional: true } };
    const all = { value: { count: 3, every: 60_000_000 }, readable: { count: 3, every: "1 min" } };
    expect(decodeGroup(members as Parameters, {})).toEqual(all);
    expect(decodeGroup(members as Parameters, null)).toEqual(all);
  });

  it("report all errors at once, with paths and suggestions", () => {
    expect(decodeGroup({ every: time, count }, { evry: "1 s", count: 12 })).toEqual({
      errors: [
        "evry | an unknown key | every or count | did you mean every?",
        "every | nothing | a time such as 10 s | A time.",
        "count | a whole number from 1 to 9",
      ],
    });
  });

  it("report a missing setting of a nested group with its full path", () => {
    const inner: Parameter = { type: "group", doc: ".", members: { every: time } };
    expect(decodeGroup({ inner }, {})).toEqual({ errors: ["inner.every | nothing | a time such as 10 s | A time."] });
  });

  it("omit an optional group entirely", () => {
    const inner: Parameter = { type: "group", doc: ".", optional: true, members: { count } };
    expect(decodeGroup({ inner }, {})).toEqual({ value: {}, readable: {} });
    expect(decodeGroup({ inner }, { inner: {} })).toEqual({
      value: { inner: { count: 3 } },
      readable: { inner: { count: 3 } },
    });
  });
});

describe("pairs and lists", () => {
  const pair: Parameter = { type: "interval", doc: ".", of: time };
  it("decode entry by entry", () => {
    expect(decode(pair, ["1 s", "2 s"])).toEqual({ value: [1_000_000, 2_000_000], readable: ["1 s", "2 s"] });
    expect(decode({ type: "list", doc: ".", of: count }, [1, 2])).toEqual({ value: [1, 2], readable: [1, 2] });
  });

  it.each<[Parameter, unknown, string[]]>([
    [pair, ["2 s", "1 s"], ["a pair [low, high] with low not above high"]],
    [{ ...pair, strict: true } as Parameter, ["1 s", "1 s"], ["a pair [low, high] with low below high"]],
    [pair, ["1 s"], ["a pair [low, high], each a time such as 10 s"]],
    [pair, "1 s", ["a pair [low, high], each a time such as 10 s"]],
    [pair, [1, "x s"], ["[0] | a time such as 10 s | add the unit", "[1] | a time such as 10 s"]],
    [{ type: "list", doc: ".", of: count, minimumLength: 1 }, [], ["a list of at least 1"]],
    [{ type: "list", doc: ".", of: count, maximumLength: 1 }, [1, 2], ["a list of at most 1"]],
    [
      { type: "list", doc: ".", of: count },
      [0, 1, 10],
      ["[0] | a whole number from 1 to 9", "[2] | a whole number from 1 to 9"],
    ],
  ])("refuse %o: %o", (parameter, input, errors) => {
    expect(decode(parameter, input)).toEqual({ errors });
  });

  it("accept equal bounds if the pair is not strict", () => {
    expect(decode(pair, ["1 s", "1 s"])).toHaveProperty("value", [1_000_000, 1_000_000]);
  });
});

describe("variants", () => {
  const shape: Parameter = { type: "variant", doc: "A shape.", catalogue: shapes };
  it("decode the settings of the selected kind, and accept a bare kind name", () => {
    expect(decode(shape, { kind: "circle", radius: "2 m" })).toHaveProperty("value", { kind: "circle", radius: 2 });
    expect(decode(shape, "square")).toEqual({
      value: { kind: "square", side: 2 },
      readable: { kind: "square", side: 2 },
    });
  });

  it("use the default kind if none is given", () => {
    const assumed: Parameter = { ...shape, default: "square" } as Parameter;
    expect(decodeGroup({ assumed }, {})).toHaveProperty("value", { assumed: { kind: "square", side: 2 } });
    expect(decode(assumed, { side: 5 })).toHaveProperty("value", { kind: "square", side: 5 });
  });

  it.each<[unknown, string]>([
    [{ kind: "sqare" }, 'kind | unknown kind "sqare" | circle or square | did you mean square?'],
    [{ kind: 4 }, "kind | unknown kind 4 | circle or square"],
    [{ kind: "constructor" }, 'kind | unknown kind "constructor" | circle or square'],
    ["cirle", 'unknown kind "cirle" | circle or square | did you mean circle?'],
    [{ side: 3 }, "a kind: circle or square | write kind: circle"],
    [[], "settings of one kind: circle or square"],
    [{ kind: "square", radius: 2 }, "radius | an unknown key | kind or side"],
  ])("refuse %o", (input, error) => {
    expect(decode(shape, input)).toEqual({ errors: [error] });
  });
});

describe("one of several forms", () => {
  const auto: Parameter = { type: "choice", doc: ".", options: ["auto"] };
  const either = { type: "one-of", doc: ".", options: [time, { type: "interval", doc: ".", of: time }, auto] } as const;
  it.each<[unknown, unknown]>([
    ["5 ms", 5000],
    [
      ["1 ms", "2 ms"],
      [1000, 2000],
    ],
    ["auto", "auto"],
  ])("decodes %o by its shape, and re-encodes it in the same form", (input, value) => {
    expect(decode(either, input)).toEqual({ value, readable: input });
  });

  it.each<[unknown, string]>([
    ["atuo", "a time such as 10 s, or a pair [low, high], each a time such as 10 s, or auto | did you mean auto?"],
    ["0 s", "a time of at least 1 us"],
    [["1 ms", "x"], "[1] | a time such as 10 s"],
    [{}, "a time such as 10 s, or a pair [low, high], each a time such as 10 s, or auto"],
  ])("refuses %o", (input, error) => {
    expect(decode(either, input)).toEqual({ errors: [error] });
  });
});

describe("the sensor's unit", () => {
  it("is the first unit given; other units must match, and bare numbers adopt it", () => {
    const members = { a: celsius, b: celsius, c: celsius };
    expect(decodeGroup(members, { a: 20, b: "21 °C", c: "22.5" }).readable).toEqual({
      a: "20 °C",
      b: "21 °C",
      c: "22.5 °C",
    });
    const { errors } = decodeGroup(members, { a: 20, b: "21 °C", c: "22.5 °F" });
    expect(errors).toEqual([expect.stringContaining("c | a sensor value in °C")]);
  });

  it("may be kelvin for a difference of °C, but not for a reading", () => {
    const errorsOf = (key: string) => decodeGroup({ a: celsius, [key]: celsius }, { a: "21 °C", [key]: "2 K" }).errors;
    expect([errorsOf("delta"), errorsOf("baseline")]).toEqual([undefined, [expect.stringContaining("baseline")]]);
  });
});
