/** Language models on simulated machines, held against arithmetic on paper. */
import { describe, expect, it } from "vitest";
import { boardCatalogue } from "../../../../../models/board/catalogue.ts";
import {
  kvCacheBytes,
  layerCost,
  outputCost,
} from "../../../../../src/addons/language-models/protocol/inference/language-model.ts";
import { languageModels } from "../../../../../src/addons/language-models/protocol/inference/model-catalogue.ts";
import { runText } from "../../../../support/scenarios.ts";

const world = (protocols: string, { link = "{ kind: ideal, latency: 2 ms }", more = "", duration = "3 min" } = {}) => `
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
const metricsOf = (protocols: string, options = {}) => {
  const result = runText(world(protocols, options));
  return (name: string) => result.protocols[name]!.metrics;
};

const model = languageModels["llama-3-8b"];
const [mini, pi] = [boardCatalogue["mac-mini-m4"], boardCatalogue["raspberry-pi-5"]];
/** Of a question of 100 tokens and an answer of 100, half of it written. */
const CONTEXT = 150;

/** Seconds that a board takes for layers and a part of the output matrix. @param part of each layer */
function computingS({ memoryBytesPerS, layerUs = 0 }: typeof mini, layers: number, output: number, part = 1): number {
  const layerBytes = layerCost(model).readBytes + CONTEXT * kvCacheBytes(model);
  const bytes = layers * part * layerBytes + output * outputCost(model).readBytes;
  return bytes / memoryBytesPerS + (layers * layerUs) / 1e6;
}

describe("the time for a token", () => {
  const of = metricsOf(`
    alone: { kind: inference, split: one-machine },
    two: { kind: inference, machines: [machine-2, machine-1], layers: [4, 28], handling: 1 ms }`);
  // A short answer with the same context: every token takes megabytes of sums.
  const tensor = `kind: inference, split: tensor, prompt: ${CONTEXT - 4}, answer: 8`;
  const ofTensor = metricsOf(
    `tensor: { ${tensor}, machines: [machine-2, machine-3, machine-4, machine-1] },
    star: { ${tensor}, machines: [machine-2, machine-3], sums: { perLayer: 4, through: first } }`,
    { duration: "20 s" },
  );

  it("is that of reading the weights, on one machine", () => {
    expect(1 / of("alone").tokensPerS!).toBeCloseTo(computingS(mini, 32, 1), 4);
  });

  it("is the sum over machines of a pipeline, and over its messages", () => {
    const expected = computingS(pi, 4, 0) + computingS(mini, 28, 1) + 2 * 0.002 + 0.001;
    expect(1 / of("two").tokensPerS!).toBeCloseTo(expected, 4);
  });

  it("is that of the slowest machine's parts, and of two sums for each layer", () => {
    // One message each for what to compute, for 64 sums, and for the output.
    const expected = computingS(pi, 32, 1 / 4, 1 / 4) + 66 * 0.002;
    expect(1 / ofTensor("tensor").tokensPerS!).toBeCloseTo(expected, 3);
  });

  it("has two messages for each sum that goes through the first machine, which computes the output alone", () => {
    const expected = computingS(pi, 32, 1, 1 / 2) + 2 * 128 * 0.002;
    expect(1 / ofTensor("star").tokensPerS!).toBeCloseTo(expected, 3);
  });
});

it("takes as much energy for a token wherever the run ends", () => {
  const protocols = "pi: { kind: inference, split: one-machine, machines: [machine-2] }";
  const lasting = (duration: string) => runText(world(protocols, { duration })).protocols.pi!.metrics;
  const [cut, whole] = [lasting("39 s"), lasting("1 h")];
  expect(cut.facts.answered).toBeUndefined();
  expect(cut.answerTokenJ! / whole.tokenJ!).toBeCloseTo(1, 1);
  expect(whole.answerTokenJ! / whole.tokenJ!).toBeCloseTo(1, 2);
  expect(cut.tokenJ).toBeGreaterThan(1.2 * cut.answerTokenJ!);
});

describe("several users", () => {
  const pair = "kind: inference, machines: [machine-2, machine-3], answer: 20, prompt: 10, handling: 0 ms";
  const of = metricsOf(`
    one: { ${pair} }, eight: { ${pair}, users: 8 }, together: { ${pair}, users: 8, batch: 4 }`);

  it("keep both machines of a pipeline busy, which makes it twice as fast", () => {
    const gain = of("eight").tokensPerS! / of("one").tokensPerS!;
    expect(gain).toBeGreaterThan(1.8);
    expect(gain).toBeLessThan(2.1);
  });

  it("share the reading of weights where their tokens are computed together", () => {
    expect(of("together").tokensPerS!).toBeGreaterThan(2.3 * of("eight").tokensPerS!);
  });
});

it("reads a model from disk for each token where memory does not hold it", () => {
  const of = metricsOf(
    "pi: { kind: inference, model: llama-3-70b, split: one-machine, machines: [machine-2], prompt: 1 }",
    {
      more: "",
    },
  );
  expect(of("pi").tokensPerS).toBeNull();
  expect(of("pi").facts["first-token"] ?? 0).toBe(0);
});

describe("a machine that is lost for a minute", () => {
  const more = "faults: [{ kind: down, who: [machine-2], at: 60 s, for: 1 min }]";
  const pair = "kind: inference, machines: [machine-2, machine-1]";
  const whole = metricsOf(`two: { ${pair} }`);
  const of = metricsOf(`two: { ${pair} }, alone: { kind: inference, split: one-machine }`, { more });

  it("stops its pipeline, which asks again when it is back", () => {
    const share = of("two").facts.token! / whole("two").facts.token!;
    expect(share).toBeGreaterThan(0.6);
    expect(share).toBeLessThan(0.68);
  });

  it("does not concern another that works alone", () => {
    expect(1 / of("alone").tokensPerS!).toBeCloseTo(computingS(mini, 32, 1), 4);
  });
});

describe("a machine that is lost for good", () => {
  const more = "faults: [{ kind: down, who: [machine-1], at: 90 s }]";
  const of = metricsOf("two: { kind: inference, machines: [machine-2, machine-1] }", { more });

  it("halves what is written, since the wait counts", () => {
    const whole = metricsOf("two: { kind: inference, machines: [machine-2, machine-1] }");
    expect(of("two").tokensPerS! / whole("two").tokensPerS!).toBeCloseTo(0.5, 1);
    expect(of("two").facts["given-up"] ?? 0).toBeLessThanOrEqual(2);
  });
});
