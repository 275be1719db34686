import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { parse } from "yaml";
import type { Backend } from "../../models/encoder/text-encoder.ts";
import { MESSAGE_PAIRS } from "../../src/addons/text/encoders/message-pairs.ts";
import { openEncoder } from "../../src/addons/text/neural/open-encoder.ts";
import { RESOLVED_FILE } from "../../src/run/store/result-folder.ts";
import { writeScenario } from "../addons/text/neural/small-network.ts";
import { resonance } from "../cli/launch.ts";
import { temporaryFolder } from "../cli/temporary.ts";
import { madeUpTable, SCENARIO } from "../support/made-up-models.ts";
import { VECTORS_DIGEST, vectorsDigest } from "../support/vectors-digest.ts";

const { folder, remove, write } = temporaryFolder();
afterAll(remove);
const scenario = writeScenario(folder);
const TEXTS = [...new Set(MESSAGE_PAIRS.flatMap(({ first, second }) => [first, second]))];

async function encode(backend: Backend, cache: string, texts = TEXTS) {
  const encoder = await openEncoder("use-lite", { backend, cache: join(folder, cache) });
  const startMs = performance.now();
  const vectors = await encoder.vectorsOf(texts);
  const tookMs = performance.now() - startMs;
  return {
    tookMs,
    components: vectors.flatMap((vector) => [...vector]),
    work: texts.map((text) => encoder.workOf(text)),
  };
}

/** Runs a command that must succeed. @returns its stdout */
function command(cache: string, ...words: string[]): string {
  const { code, stdout, stderr } = resonance(words, { env: { RESONANCE_CACHE: join(folder, cache) } });
  expect(code, stderr).toBe(0);
  return stdout;
}

it("computes nearly WebAssembly's vectors and the same work, and caches them separately", async () => {
  const wasm = await encode("wasm", "shared");
  const native = await encode("native", "shared");
  const largest = wasm.components.reduce((most, one, i) => Math.max(most, Math.abs(one - native.components[i]!)), 0);
  // No difference at all would mean a fallback, or a shared cache.
  expect(largest).toBeGreaterThan(0);
  expect(largest).toBeLessThan(1e-5);
  expect(native.work).toEqual(wasm.work);
  expect((await encode("wasm", "shared")).components).toEqual(wasm.components);
  expect((await encode("native", "shared")).components).toEqual(native.components);
  console.log(
    `${TEXTS.length} texts, native ÷ WebAssembly time: ${(native.tookMs / wasm.tookMs).toFixed(2)} with loading; largest difference ${largest.toExponential(0)}`,
  );
});

it("leaves WebAssembly's vectors as they are", async () => {
  await encode("native", "before", ["Oil low"]);
  expect(await vectorsDigest()).toBe(VECTORS_DIGEST);
});

it("is named by resonance encoders", () => {
  const { encoders } = JSON.parse(command("encoders", "encoders", "--backend", "native", "--json"));
  const backends = encoders.map(({ encoder, backend }: Record<string, string>) => [encoder, backend]);
  expect(Object.fromEntries(backends)).toEqual({ "letter-grams": undefined, "use-lite (native)": "native" });
});

it("runs a scenario, and replays it from its stored vectors", () => {
  const out = join(folder, "run");
  const { protocols } = JSON.parse(
    command("run-cache", "run", scenario, "--backend", "native", "--out", out, "--json"),
  );
  expect(protocols.resonance.metrics.transmissions).toBe(3);
  expect(protocols.resonance.encoderBackend).toBe("native");
  expect(parse(readFileSync(join(out, RESOLVED_FILE), "utf8")).encoder.backend).toBe("native");
  command("replay-cache", "replay", out, "--verify");
  expect(existsSync(join(folder, "replay-cache"))).toBe(false);
  expect(readdirSync(join(folder, "run-cache", "vectors"))).toEqual([expect.stringMatching(/-native$/)]);
});

it("does not reuse a sweep's results of the other back end", () => {
  const words = ["sweep", scenario, "--seeds", "2", "--workers", "2", "--out", join(folder, "sweep")];
  command("wasm-cache", ...words);
  command("native-cache", ...words, "--backend", "native");
  // Only a simulation fills the cache.
  expect(readdirSync(join(folder, "native-cache", "vectors"))).toEqual([expect.stringMatching(/-native$/)]);
});

it("trains as accurately as WebAssembly, and the same model in any number of threads", () => {
  write("signal.csv", madeUpTable());
  write("waves.yaml", SCENARIO.replace("model.json", "waves.json"));
  const trainOn = (backend: Backend, workers: string) => {
    const flags = ["--backend", backend, "--workers", workers, "--json"];
    const training = JSON.parse(command("train-cache", "train", join(folder, "waves.yaml"), ...flags));
    expect(training.backend).toBe(backend);
    for (const { accuracy } of Object.values<{ accuracy: number }>(training.models[0].scores))
      expect(accuracy).toBeGreaterThan(0.95);
    return readFileSync(join(folder, "waves.json"), "utf8");
  };
  const native = trainOn("native", "1");
  expect(trainOn("native", "3")).toBe(native);
  // The same bits would mean a fallback.
  expect(trainOn("wasm", "1")).not.toBe(native);
});
