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

describe.skipIf(!isInstalled("@energetic-ai/core"))("a network named in a scenario", () => {
  it("decides what is sent, and is another one where its weights are others", () => {
    writeNetwork(folder);
    const loaded = loadScenario(scenario);
    const { metrics, encoderBackend } = run(loaded).result.protocols.resonance!;
    expect(encoderBackend).toBe("wasm");
    // "hot", "cold", "hot": the mean of both is nearer than θ.
    expect(metrics.transmissions).toBe(3);
    const hash = () => loadScenario(scenario).files.find(({ written }) => written === "model.json")!.sha256;
    const before = hash();
    appendFileSync(join(folder, "vocab.json"), "\n");
    expect(hash()).not.toBe(before);
  });

  it("says what is wrong in one sentence, with the cure", () => {
    writeNetwork(folder);
    appendFileSync(join(folder, "weights.bin"), "more");
    expect(() => run(loadScenario(scenario))).toThrow(
      /^[^\n]*encoder: found an encoder that cannot be used \(The weights of .*model\.json have 44 bytes, not the 40 that it asks for\), expected one that can\.[^\n]*copy them all again\.$/,
    );
  });
});
