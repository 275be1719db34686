import { readFileSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { describe, expect, it } from "vitest";
import { EncoderPairAccuracy } from "../../../src/run/estimates/encoder-pairs.ts";
import { run } from "../../../src/run/run.ts";
import { encoderTables } from "../../../src/views/run/encoder-tables.ts";
import { fileOfShipped, scenarioOf } from "../../support/scenarios.ts";

describe("accuracy by encoders", () => {
  it("pools time within a pair, from sender to receiver, and omits pairs without any", () => {
    // Each node's encoder index; the names count from 1. `add` takes the sender, the receiver, and the time scored and correct.
    const pairs = new EncoderPairAccuracy([0, 2, 0]);
    pairs.add(0, 1, { evaluatedUs: 10, exactUs: 10 });
    pairs.add(2, 1, { evaluatedUs: 30, exactUs: 0 });
    pairs.add(1, 0, { evaluatedUs: 10, exactUs: 5 });
    pairs.add(0, 2, { evaluatedUs: 0, exactUs: 0 });
    // 1to3 pools the first two calls: 10 of 40 µs.
    expect(pairs.shares()).toEqual({ "1to3": 0.25, "3to1": 0.5 });
  });

  const file = fileOfShipped("bearing-faults");
  const text = `
title: two encoders
seed: pairs
duration: 20 min
nodes: { count: 4, gateways: 1 }
topology: complete
sensor: { kind: bearing }
encoder:
  - { kind: trained, dimensions: 16, weights: ternary, model: ./data/bearing-encoder.json }
  - { kind: trained, dimensions: 16, weights: ternary, model: ./data/bearing-encoder.json }
protocols: { resonance: { threshold: 0.05, vector: i8 }, label-on-change: }
`;
  const resultOf = (...set: string[]) =>
    run(scenarioOf(text, set, file), (path) => readFileSync(resolve(dirname(file), path), "utf8")).result;

  it("attributes a failed node's missing messages to the pairs in which its encoder is the sender", () => {
    const { resonance, "label-on-change": labels } = resultOf(
      "audience=all",
      "faults=[{ kind: down, who: [node-2], at: 0 s }]",
    ).protocols;
    const shares = resonance.metrics.accuracyByEncoders;
    // node-2 has the second encoder, and neither sends nor receives.
    expect(shares["1to1"]).toBeGreaterThan(0.7);
    expect(shares["1to2"]).toBeLessThanOrEqual(0.5);
    expect(shares["2to1"]).toBeLessThanOrEqual(0.5);
    expect(shares["2to2"]).toBe(0);
    // Each encoder has two senders; the first also has the gateway as a receiver.
    const mean = (4 * shares["1to1"] + 4 * shares["1to2"] + 6 * shares["2to1"] + 2 * shares["2to2"]) / 16;
    expect(resonance.metrics.accuracy).toBeCloseTo(mean, 2);
    expect(labels.metrics.accuracyByEncoders).toBeNull();
  });

  it("is a table of senders by receivers, for the protocols that have it", () => {
    const result = resultOf();
    const shares = result.protocols.resonance.metrics.accuracyByEncoders;
    const tables = encoderTables(result).map(({ groups }) => groups[0].rows.map(({ cells }) => cells.map(Number)));
    expect(tables).toEqual([[[expect.closeTo(100 * shares["1to1"], 0)], [expect.closeTo(100 * shares["2to1"], 0)]]]);
  });
});
