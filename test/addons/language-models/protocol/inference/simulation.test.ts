/**
 * Simulated inference of Llama 3 8B (32 layers), compared with hand calculations. Machine 1 is a Mac mini M4, and machines 2 to 4 are
 * Raspberry Pi 5s; each message takes 2 ms. `facts` are a protocol's counters.
 */
import { describe, expect, it } from "vitest";
import { boardCatalogue } from "../../../../../models/board/catalogue.ts";
import {
  kvCacheBytes,
  layerCost,
  outputCost,
} from "../../../../../src/addons/language-models/protocol/inference/language-model.ts";
import { languageModels } from "../../../../../src/addons/language-models/protocol/inference/model-catalogue.ts";
import { runText } from "../../../../support/scenarios.ts";

const scenario = (
  protocols: string,
  { link = "{ kind: ideal, latency: 2 ms }", more = "", duration = "3 min" } = {},
) => `
title: A cluster
seed: cluster
duration: ${duration}
nodes: { count: 4, gateways: 0, prefix: machine, board: raspberry-pi-5, bootSpread: 0 s, clockDrift: 0 ppm, groups: [{ who: [machine-1], board: mac-mini-m4 }] }
topology: { kind: complete, link: ${link} }
sensor: { kind: vibration, every: 60 s }
audience: all
${more}
protocols: { ${protocols} }
`;
/** Runs the protocols, and returns the metrics of each by name. */
const metricsOf = (protocols: string, options = {}) => {
  const results = Object.entries(runText(scenario(protocols, options)).protocols);
  return Object.fromEntries(results.map(([name, { metrics }]) => [name, metrics]));
};

const model = languageModels["llama-3-8b"];
const [mini, pi] = [boardCatalogue["mac-mini-m4"], boardCatalogue["raspberry-pi-5"]];
/** The mean context: a prompt of 100 tokens, and half of an answer of 100. */
const CONTEXT = 150;

/** A board's compute time per token, for `layerShare` of each of its layers and `outputShare` of the output matrix. */
function computingS(
  { memoryBytesPerS, layerUs = 0 }: typeof mini,
  { layers, layerShare = 1, outputShare = 1 },
): number {
  const layerBytes = layerCost(model).readBytes + CONTEXT * kvCacheBytes(model);
  const bytes = layers * layerShare * layerBytes + outputShare * outputCost(model).readBytes;
  return bytes / memoryBytesPerS + (layers * layerUs) / 1e6;
}

describe("the time per token", () => {
  const metrics = metricsOf(`
    alone: { kind: inference, split: one-machine },
    pipeline: { kind: inference, machines: [machine-2, machine-1], layers: [4, 28], handling: 1 ms }`);
  // A short answer with the same context, because every token needs megabytes of all-reduce traffic.
  const tensor = `kind: inference, split: tensor, prompt: ${CONTEXT - 4}, answer: 8`;
  const tensorMetrics = metricsOf(
    `tensor: { ${tensor}, machines: [machine-2, machine-3, machine-4, machine-1] },
    star: { ${tensor}, machines: [machine-2, machine-3], sums: { perLayer: 4, through: first } }`,
    { duration: "20 s" },
  );

  it("on one machine is the time to read the weights", () => {
    expect(1 / metrics.alone.tokensPerS!).toBeCloseTo(computingS(mini, { layers: 32 }), 4);
  });

  it("in a pipeline is the sum of all compute and message times", () => {
    // Two messages of 2 ms each, and 1 ms of handling.
    const expected =
      computingS(pi, { layers: 4, outputShare: 0 }) + computingS(mini, { layers: 28 }) + 2 * 0.002 + 0.001;
    expect(1 / metrics.pipeline.tokensPerS!).toBeCloseTo(expected, 4);
  });

  it("with tensor parallelism is the slowest machine's compute time plus two all-reduces per layer", () => {
    // One message for the input, 64 for the all-reduces, and one for the output.
    const expected = computingS(pi, { layers: 32, layerShare: 1 / 4, outputShare: 1 / 4 }) + 66 * 0.002;
    expect(1 / tensorMetrics.tensor.tokensPerS!).toBeCloseTo(expected, 3);
  });

  it("includes two messages per all-reduce if it goes through the first machine, which computes the output alone", () => {
    // 32 layers with 4 all-reduces each make 128.
    const expected = computingS(pi, { layers: 32, layerShare: 1 / 2 }) + 2 * 128 * 0.002;
    expect(1 / tensorMetrics.star.tokensPerS!).toBeCloseTo(expected, 3);
  });
});

it("the energy per answer token does not depend on where the run ends", () => {
  const protocols = "pi: { kind: inference, split: one-machine, machines: [machine-2] }";
  const lasting = (duration: string) => runText(scenario(protocols, { duration })).protocols.pi!.metrics;
  // The short run ends within its first answer. `tokenJ` spreads the energy of the prompt over the tokens generated so far, and
  // `answerTokenJ` over a whole answer.
  const [cut, whole] = [lasting("39 s"), lasting("1 h")];
  expect(cut.facts.answered).toBeUndefined();
  expect(cut.answerTokenJ! / whole.tokenJ!).toBeCloseTo(1, 1);
  expect(whole.answerTokenJ! / whole.tokenJ!).toBeCloseTo(1, 2);
  expect(cut.tokenJ).toBeGreaterThan(1.2 * cut.answerTokenJ!);
});

describe("several users", () => {
  const pair = "kind: inference, machines: [machine-2, machine-3], answer: 20, prompt: 10, handling: 0 ms";
  const metrics = metricsOf(`
    one: { ${pair} }, eight: { ${pair}, users: 8 }, batched: { ${pair}, users: 8, batch: 4 }`);

  it("keep both stages of a pipeline busy, which doubles the throughput", () => {
    const gain = metrics.eight.tokensPerS! / metrics.one.tokensPerS!;
    expect(gain).toBeGreaterThan(1.8);
    expect(gain).toBeLessThan(2.1);
  });

  it("share the weight reads if their tokens are batched", () => {
    expect(metrics.batched.tokensPerS!).toBeGreaterThan(2.3 * metrics.eight.tokensPerS!);
  });
});

it("a model that exceeds memory is read from disk, and yields no token within 3 min", () => {
  const metrics = metricsOf(
    "pi: { kind: inference, model: llama-3-70b, split: one-machine, machines: [machine-2], prompt: 1 }",
  );
  expect(metrics.pi.tokensPerS).toBeNull();
  expect(metrics.pi.facts["first-token"] ?? 0).toBe(0);
});

describe("a machine that is down for a minute", () => {
  const more = "faults: [{ kind: down, who: [machine-2], at: 60 s, for: 1 min }]";
  const pair = "kind: inference, machines: [machine-2, machine-1]";
  const withoutFault = metricsOf(`pipeline: { ${pair} }`);
  const metrics = metricsOf(`pipeline: { ${pair} }, alone: { kind: inference, split: one-machine }`, { more });

  it("stalls its pipeline, which resumes afterwards", () => {
    const share = metrics.pipeline.facts.token! / withoutFault.pipeline.facts.token!;
    // One of three minutes is lost, which leaves about 2/3.
    expect(share).toBeGreaterThan(0.6);
    expect(share).toBeLessThan(0.68);
  });

  it("does not affect a machine that runs the model alone", () => {
    expect(1 / metrics.alone.tokensPerS!).toBeCloseTo(computingS(mini, { layers: 32 }), 4);
  });
});

describe("a machine that fails permanently at half time", () => {
  const more = "faults: [{ kind: down, who: [machine-1], at: 90 s }]";
  const metrics = metricsOf("pipeline: { kind: inference, machines: [machine-2, machine-1] }", { more });

  it("halves the token rate, because the waiting time counts", () => {
    const withoutFault = metricsOf("pipeline: { kind: inference, machines: [machine-2, machine-1] }");
    expect(metrics.pipeline.tokensPerS! / withoutFault.pipeline.tokensPerS!).toBeCloseTo(0.5, 1);
    expect(metrics.pipeline.facts["given-up"] ?? 0).toBeLessThanOrEqual(2);
  });
});

it("sparse states get a note that Q4 does not", () => {
  const protocols = ["q4", "sparse"].map(
    (states) => `${states}: { kind: inference, split: pipeline, states: ${states} }`,
  );
  const { q4, sparse } = runText(scenario(protocols.join(), { duration: "1 min" })).protocols;
  expect(sparse.notes).toHaveLength(q4.notes.length + 1);
});
