// An encoder maps readings within its `range` to vectors. Before a run, a subset of the sensors' samples is compared with that range.

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { boardCatalogue } from "../../../models/board/catalogue.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import { rangeWarnings } from "../../../src/run/checks/encoder-range.ts";
import { sampledValues } from "../../../src/run/site/sampled-values.ts";
import { textsOf } from "../../support/diagnostics.ts";
import { runText } from "../../support/scenarios.ts";
import { setupErrorOf } from "../setup-errors.ts";

const PATH = ["encoder", "range"];

/** A node whose sensor takes these values, one per microsecond. */
function nodeOf(values: readonly number[], bootUs = 0): NodeSpec {
  const count = values.length;
  const sensor = {
    count,
    timeUs: (ordinal: number) => ordinal,
    countBefore: (timeUs: number) => Math.min(count, Math.max(0, Math.ceil(timeUs))),
    read: (from: number, to: number, into: Float64Array) => into.set(values.slice(from, to)),
    windows: undefined,
  };
  const board = boardCatalogue.nrf52840;
  return { name: "n", isGateway: false, board, battery: undefined, sensor, bootUs, clockDriftPpm: 0 };
}

describe("the sampled values", () => {
  it("are an evenly strided subset of all samples taken after boot", async () => {
    const nodes = fc.array(fc.record({ count: fc.nat(30), bootUs: fc.nat(35) }), { maxLength: 6 });
    await fc.assert(
      fc.property(nodes, fc.integer({ min: 1, max: 60 }), (shapes, maxValues) => {
        const all: number[] = [];
        const specs = shapes.map(({ count, bootUs }, n) => {
          const values = Array.from({ length: count }, (_, k) => 100 * n + k);
          all.push(...values.slice(bootUs));
          return nodeOf(values, bootUs);
        });
        const step = Math.max(1, Math.ceil(all.length / maxValues));
        const { values, isComplete } = sampledValues(specs, maxValues);
        expect([...values]).toEqual(all.filter((_, i) => i % step === 0));
        expect(values.length).toBeLessThanOrEqual(maxValues);
        expect(isComplete).toBe(all.length <= maxValues);
      }),
      { numRuns: 200 },
    );
  });
});

describe("the warning about samples outside the encoder's range", () => {
  const sampled = (values: readonly number[], { isComplete = true } = {}) => ({
    values: Float64Array.from(values),
    isComplete,
  });
  const inside = (count: number) => new Array<number>(count).fill(25);
  const setting = { range: [20, 30], path: PATH, unit: "°C" } as const;

  it("gives the share, the samples' span and the range, and appears only above 1 %", () => {
    // 3 of 25 samples are outside.
    expect(rangeWarnings(sampled([...inside(22), 18.2, 39.1, 31]), setting)).toMatchObject([
      { code: "outside-encoder-range", values: { share: 0.12, min: 18.2, max: 39.1 } },
    ]);
    expect(rangeWarnings(sampled([...inside(99), 31]), setting)).toEqual([]);
    expect(rangeWarnings(sampled([...inside(98), 31]), setting)).toHaveLength(1);
    expect(rangeWarnings(sampled([20, 30]), setting)).toEqual([]);
    expect(rangeWarnings(sampled([]), setting)).toEqual([]);
  });

  it("names the protocol's setting, marks the share as an estimate, and never rounds up to 100 %", () => {
    const values = [25, ...new Array<number>(9999).fill(40)];
    const own = { range: [20, 30], path: ["protocols", "fine", "encoder", "range"], unit: undefined } as const;
    const warnings = rangeWarnings(sampled(values, { isComplete: false }), own);
    expect(warnings).toMatchObject([{ path: "protocols.*.encoder.range", values: { isComplete: false } }]);
    expect(warnings[0].text).toContain("99.99 %");
  });

  it("becomes an error if no sample is inside the range", () => {
    const { path, found } = setupErrorOf(() => rangeWarnings(sampled([35.2, 39.1]), setting));
    expect(path).toEqual(["encoder", "range"]);
    expect(found).toMatch(/20 … 30 °C.*35\.2 … 39\.1 °C/);
  });
});

describe("a scenario whose encoder range does not cover the data", () => {
  const scenario = (range: string, protocols: string) => `
title: off
duration: 10 min
nodes: { count: 2, gateways: 1 }
topology: { kind: line }
sensor: { kind: vibration, every: 1 s, baseline: 50 Hz, noise: 2 Hz, probability: 0 % }
encoder: { kind: level-hdc, range: ${range} }
protocols: ${protocols}
`;
  const twoWithEncoder = "{ resonance: { threshold: 0.1 }, again: { kind: resonance, threshold: 0.2 } }";

  it("gets one warning, however many protocols share the encoder", () => {
    const { diagnostics } = runText(scenario("[50 Hz, 80 Hz]", twoWithEncoder));
    const values = { share: expect.closeTo(0.5, 1), min: expect.closeTo(48, 0), max: expect.closeTo(52, 0) };
    expect(diagnostics.filter(({ code }) => code === "outside-encoder-range")).toMatchObject([
      { path: "encoder.range", values, text: expect.stringContaining("50 … 80 Hz") },
    ]);
  });

  it("is rejected if no sample is in range, but only if a protocol uses the encoder", () => {
    expect(() => runText(scenario("[60 Hz, 80 Hz]", twoWithEncoder))).toThrow(/^encoder\.range: .*60 … 80 Hz/);
    const own = `{ send-all: , r: { kind: resonance, threshold: 0.1, encoder: { kind: level-hdc, range: [1 Hz, 2 Hz] } } }`;
    expect(() => runText(scenario("[60 Hz, 80 Hz]", own))).toThrow(/^protocols\.r\.encoder\.range: found/);
    expect(textsOf(runText(scenario("[60 Hz, 80 Hz]", "{ send-all: }")))).toEqual([expect.stringMatching(/^encoder /)]);
    expect(textsOf(runText(scenario("[20 Hz, 80 Hz]", twoWithEncoder)))).toEqual([]);
  });
});
