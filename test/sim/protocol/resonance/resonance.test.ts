// Resonance encodes each sample as a vector, and sends it if its cosine distance from the last one sent exceeds the threshold θ.
// Defaults here: θ = 0.35, 384 ternary components for 20 to 80 Hz, flooded with TTL 3. Notes are the remarks in a run's report.
import { describe, expect, test } from "vitest";
import type { Encoder } from "../../../../models/base/encoder.ts";
import { streamKey } from "../../../../models/base/random.ts";
import { levelHdc } from "../../../../models/encoder/level-hdc.ts";
import { oracleLabel } from "../../../../models/encoder/oracle-label.ts";
import { publishedSamples } from "../../../../models/sensor/published-vibration.ts";
import type { SampleBlock } from "../../../../sim/host.ts";
import { ProtocolSettingError } from "../../../../sim/protocol/framework/protocol-model.ts";
import { resonance } from "../../../../sim/protocol/resonance/resonance.ts";
import { EPOCH_US, FakeHost } from "../../../support/fake-host.ts";
import { context, defaults, encoder } from "./support.ts";

const key = streamKey("tests", "encoder");

describe("on the data of the published benchmark, θ = 0.35", () => {
  const { values, labels } = publishedSamples(12_000);
  const block: SampleBlock = { firstOrdinal: 0, values, labels };

  /** The indices of the samples that a node with this encoder sends. */
  function transmissions(sampleEncoder: Encoder): number[] {
    const host = new FakeHost();
    const node = resonance.build(defaults, { ...context, encoder: sampleEncoder }).create(host);
    for (let at = node.scanSamples(block, 0, 12_000); at < 12_000; at = node.scanSamples(block, at + 1, 12_000))
      node.onSample(block, at, EPOCH_US + at * 300_000);
    return host.publications.map(({ ordinal }) => ordinal);
  }

  /** The share of anomalous samples that are not sent, with this encoder range in Hz. */
  function missedShare(range: readonly [number, number]): number {
    const sampleEncoder = levelHdc.build({ dimensions: 384, range, levels: undefined }, { key, earlyRange: undefined });
    const sent = new Set(transmissions(sampleEncoder));
    const anomalies = labels.reduce((sum, label) => sum + label, 0);
    expect(anomalies).toBe(578);
    return labels.reduce((missed, label, i) => missed + (label === 1 && !sent.has(i) ? 1 : 0), 0) / anomalies;
  }

  test("the range decides how many anomalous samples are never sent", () => {
    // Anomalies are 15 to 30 Hz from the baseline. θ is a deadband of 35 % of the range: 21, 10.5 and 35 Hz.
    expect(missedShare([20, 80])).toBeGreaterThan(0.37);
    expect(missedShare([20, 80])).toBeLessThan(0.43);
    expect(missedShare([35, 65])).toBeGreaterThan(0.02);
    expect(missedShare([35, 65])).toBeLessThan(0.04);
    expect(missedShare([0, 100])).toBeGreaterThan(0.97);
  });

  test("choosing the codeword by the ground truth gives the published 1,095 transmissions", () => {
    expect(transmissions(oracleLabel.build({ dimensions: 384 }, { key, earlyRange: undefined })).length).toBe(1095);
  });
});

describe("settings", () => {
  test("the notes state the vector size, the equivalent deadband and the route", () => {
    const notes = resonance.notes(defaults, { ...context, sensorUnit: "Hz" });
    expect(notes).toHaveLength(3);
    // 384 trits at five per byte.
    expect(notes[0]).toMatch(/ 77 bytes.*trit5/);
    // 193 levels over 60 Hz: 0.35 × 192 = 67.2, so 68 levels or more, 67.5 on average.
    for (const fact of ["deadband", "0.35", "21 Hz", "21.1 Hz", "0.31 Hz"]) expect(notes[1]).toContain(fact);
    expect(notes[2]).toContain(" 3 hops");
  });

  test("the notes follow the threshold, the packing, semantic dedup and the encoder", () => {
    const notesWith = (settings) => resonance.notes({ ...defaults, ...settings }, context).join();
    expect(notesWith({ threshold: 1 })).toContain("first samples");
    expect(notesWith({ vector: "sparse" })).toMatch(/at most 816 .*sparse/);
    expect(notesWith({ semanticDedup: 3 })).toContain("dedup");
    const labelEncoder = oracleLabel.build({ dimensions: 384 }, { key, earlyRange: undefined });
    expect(resonance.notes(defaults, { ...context, encoder: labelEncoder }).join()).not.toContain("deadband");
  });

  test("a missing encoder is rejected", () => {
    expect(() => resonance.build(defaults, { ...context, encoder: undefined })).toThrow(ProtocolSettingError);
  });

  test("a vector too large for an event is rejected", () => {
    // As float32, this vector alone takes the 64 KiB that an event may have.
    const large = levelHdc.build({ dimensions: 16_384, range: [0, 1], levels: 2 }, { key, earlyRange: undefined });
    const build = (vector: "float32" | "trit5") =>
      resonance.build({ ...defaults, vector }, { ...context, encoder: large });
    expect(() => build("float32")).toThrow(ProtocolSettingError);
    expect(() => build("trit5")).not.toThrow();
  });

  test("the work per sample is the encoder's", () => {
    expect(resonance.build(defaults, context).sampleWork).toBe(encoder.work);
  });
});
