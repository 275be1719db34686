// `accuracyByEncoders` is the share of time for which a subscriber's estimate of a bearing's state is correct, by the encoders of
// sender and receiver: "1to2" is from encoder 1 to encoder 2. Nodes take the listed encoders in turn; the gateway has the first.
import { readFileSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { describe, expect, it } from "vitest";
import { EncoderPairAccuracy } from "../../../src/run/evaluation/encoder-pairs.ts";
import { run } from "../../../src/run/run.ts";
import { encoderTables } from "../../../src/views/run/encoder-tables.ts";
import { fileOfShipped, scenarioOf } from "../../support/scenarios.ts";

describe("accuracy by encoders", () => {
  it("pools time within a pair, from sender to receiver, and omits pairs without any", () => {
    const [A, B, C] = [0, 1, 2];
    // Nodes A and C have encoder 1 (index 0), and B has encoder 3. `add` takes the sender, then the receiver.
    const pairs = new EncoderPairAccuracy([0, 2, 0]);
    pairs.add(A, B, { evaluatedUs: 10, exactUs: 10 });
    pairs.add(C, B, { evaluatedUs: 30, exactUs: 0 });
    pairs.add(B, A, { evaluatedUs: 10, exactUs: 5 });
    pairs.add(A, C, { evaluatedUs: 0, exactUs: 0 });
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
      "faults=[{ kind: down, who: [node-2], at: 0 s, for: 1 d }]",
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
    const tables = encoderTables(result);
    expect(tables).toHaveLength(1);
    // Only the gateway receives, so there is one column.
    const rows = tables[0].groups[0].rows.map(({ cells }) => cells.map(Number));
    const percent = (pair: string) => expect.closeTo(100 * shares[pair], 0);
    expect(rows).toEqual([[percent("1to1")], [percent("2to1")]]);
  });
});
