/**
 * The scenario's node sends a text only if its vector differs enough from the last one sent. Its model averages the vectors of the words
 * "hot" and "cold", with 40 bytes of weights. Its log is "hot", "Hot!", "cold", "COLD cold", "hot", "hot cold".
 */
import { appendFileSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { run } from "../../../../src/features/run/run.ts";
import { loadScenario } from "../../../../src/platform/node/load-scenario.ts";
import { isInstalled } from "../../../support/installed.ts";
import { writeNetwork, writeScenario } from "./small-network.ts";

const folder = mkdtempSync(join(tmpdir(), "encoded-"));
beforeAll(() => {
  process.env.RESONANCE_CACHE = join(folder, "cache");
});
afterAll(() => {
  delete process.env.RESONANCE_CACHE;
  rmSync(folder, { recursive: true });
});

const scenario = writeScenario(folder);

describe.skipIf(!isInstalled("@energetic-ai/core"))("a TensorFlow.js model in a scenario", () => {
  it("determines what is sent, and its hash covers the vocabulary file", () => {
    writeNetwork(folder);
    const loaded = loadScenario(scenario);
    const { metrics, encoderBackend } = run(loaded).result.protocols.resonance!;
    expect(encoderBackend).toBe("wasm");
    // "hot", "cold" and "hot". The final "hot cold" is within the threshold of "hot".
    expect(metrics.transmissions).toBe(3);
    const hash = () => loadScenario(scenario).files.find(({ written }) => written === "model.json")!.sha256;
    const before = hash();
    appendFileSync(join(folder, "vocab.json"), "\n");
    expect(hash()).not.toBe(before);
  });

  it("is rejected in one line, with a remedy, if its weights have the wrong size", () => {
    writeNetwork(folder);
    appendFileSync(join(folder, "weights.bin"), "more");
    expect(() => run(loadScenario(scenario))).toThrow(/^.*encoder: .*model\.json.* 44 bytes.* 40 .*copy them.*$/);
  });
});
