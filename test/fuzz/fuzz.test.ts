import { randomInt } from "node:crypto";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { parseQuality } from "../../models/data/site/link-quality.ts";
import { parseDecimal } from "../../models/data/table/number.ts";
import { fuzz } from "../../src/tools/fuzz/fuzz.ts";
import { hasAddon } from "../support/kinds.ts";

const urlOf = (file: string) => new URL(file, import.meta.url).href;

it("each parser returns a result or throws a typed error, in bounded time and memory", async () => {
  const seed = fc.readConfigureGlobal().seed ?? randomInt(1e9);
  const cases = 30;
  const { counts, findings } = await fuzz({ module: urlOf("targets.ts"), cases, seed });
  expect(findings, `npm run fuzz -- ${cases} ${seed}`).toEqual([]);
  for (const { read, refused } of Object.values(counts)) expect(read + refused).toBe(cases);
  // Several parsers must accept some mutated inputs and reject others, or the mutations are too weak or too strong.
  const mixed = Object.values(counts).filter(({ read, refused }) => read > 0 && refused > 0);
  expect(mixed.length).toBeGreaterThan(hasAddon("importers") ? 4 : 0);
});

it("the fuzzer finds the defect of each broken parser", async () => {
  const outcomes = async (only: readonly string[], limits = {}) => {
    const { findings } = await fuzz({ module: urlOf("broken-targets.ts"), only, cases: 1, seed: 1, ...limits });
    return findings.map(({ outcome }) => outcome);
  };
  expect(await outcomes(["throws", "allocates", "dies"])).toEqual(["untyped error", "too much memory", "crash"]);
  expect(await outcomes(["slow"], { maxCpuMs: 10 })).toEqual(["too slow"]);
  expect(await outcomes(["hangs"], { hangMs: 50 })).toEqual(["hang"]);
});

it("inputs that the fuzzer once found are handled correctly", () => {
  // Quadratic backtracking would exceed the test's time limit.
  expect(parseDecimal(`${"7".repeat(1e6)}x`, false)).toBeNaN();
  expect(parseQuality("3 constructor")).toBeUndefined();
});
