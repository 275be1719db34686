/**
 * Cases from users' public questions about clusters: the simulator matches their findings within the errors on the validation page.
 * Unless a test states otherwise, the model is Llama 3 8B and the network is gigabit Ethernet.
 */
import { describe, expect, it } from "vitest";
import { simulated } from "../../../../../src/tools/validation/simulated.ts";

interface Options {
  readonly model?: string;
  readonly network?: string;
  /** Simulated duration, s: slow clusters need longer to generate a few tokens. */
  readonly lastsS?: number;
}

/** Metrics of inference on these machines, the first of which issues the prompt. */
function runInference(
  machines: readonly string[],
  settings: string,
  { model, network = "gigabit", lastsS = 2 }: Options = {},
) {
  const names = machines.map((_, i) => `m-${i + 1}`);
  const groups = machines.map((board, i) => `{ who: [m-${i + 1}], board: ${board} }`);
  const { protocols } = simulated(`
title: A question
seed: questions
duration: ${lastsS} s
nodes: { count: ${machines.length}, gateways: 0, prefix: m, mains: [${names}], board: ${machines[0]}, groups: [${groups}], bootSpread: 0 s }
topology: { kind: complete, link: { kind: switched, network: ${network} } }
sensor: { kind: vibration, every: 60 s, probability: 0 }
audience: all
protocols:
  asked: { kind: inference, model: ${model ?? "llama-3-8b"}, machines: [${names}], prompt: 5, answer: 1000, ${settings} }
`);
  const { tokensPerS, tokenJ } = protocols.asked!.metrics;
  return { tokensPerS: tokensPerS as number, tokenJ: tokenJ as number };
}

const tokenRate = (...args: Parameters<typeof runInference>) => runInference(...args).tokensPerS;
const clusterOf = (machine: string, count: number) => Array<string>(count).fill(machine);
const ALONE = "split: one-machine";
const PIPELINE = "split: pipeline";
const TENSOR = "split: tensor";
/** Settings for a pipeline that divides the model's layers evenly among the machines. */
const evenPipeline = ({ machines, layers }: { machines: number; layers: number }) => {
  const upTo = (place: number) => Math.floor((place * layers) / machines);
  return `${PIPELINE}, layers: [${Array.from({ length: machines }, (_, i) => upTo(i + 1) - upTo(i))}]`;
};

/** The median prediction error for pipelines and tensor parallelism is 10 to 15 %; each case here is within 30 %. */
function expectAbout(ours: number, { published }: { published: number }): void {
  expect(Math.abs(ours / published - 1)).toBeLessThan(0.3);
}

const MINI = "mac-mini-m4";
const STUDIO = "mac-studio-m3-ultra";
const PI = "raspberry-pi-cm5";

describe("users' questions about clusters", () => {
  it("ten Mac minis are slower than one for a single user, and over five times as fast for ten (exo, issue 55)", () => {
    const alone = tokenRate([MINI], ALONE);
    expect(tokenRate(clusterOf(MINI, 10), evenPipeline({ machines: 10, layers: 32 }))).toBeLessThan(0.8 * alone);
    expect(tokenRate(clusterOf(MINI, 10), `${PIPELINE}, users: 10`)).toBeGreaterThan(5 * alone);
  });

  it("a pipeline of a Mac mini and a MacBook runs between their individual rates (exo, issue 489)", () => {
    const small = { model: "llama-3.2-3b" };
    const [slow, fast] = [tokenRate([MINI], ALONE, small), tokenRate(["macbook-m1-max"], ALONE, small)];
    const both = tokenRate([MINI, "macbook-m1-max"], evenPipeline({ machines: 2, layers: 28 }), small);
    expect(both).toBeLessThan(fast);
    expect(both).toBeGreaterThan(slow);
  });

  it("a second Mac mini helps only with tensor parallelism over a cable, by less than 40 % (exo, issue 489)", () => {
    const alone = tokenRate([MINI], ALONE);
    expect(tokenRate(clusterOf(MINI, 2), evenPipeline({ machines: 2, layers: 32 }))).toBeLessThan(alone);
    const parallel = tokenRate(clusterOf(MINI, 2), TENSOR);
    expect(parallel).toBeGreaterThan(1.1 * alone);
    expect(parallel).toBeLessThan(1.4 * alone);
    expect(tokenRate(clusterOf(MINI, 2), TENSOR, { network: "wifi", lastsS: 10 })).toBeLessThan(0.2 * alone);
  });

  it("message latency slows a pipeline on Wi-Fi, and more over a VPN (exo, issues 2295 and 1723)", () => {
    const scoutRate = (network: string) =>
      tokenRate(clusterOf(STUDIO, 4), evenPipeline({ machines: 4, layers: 48 }), {
        model: "llama-4-scout",
        network,
        lastsS: 5,
      });
    const [cable, wifi, vpn] = [scoutRate("thunderbolt-rdma"), scoutRate("wifi"), scoutRate("internet")];
    expectAbout(cable, { published: 36.8 });
    expect(cable / wifi).toBeGreaterThan(2);
    // Published: from 24 to between 2.5 and 7.9.
    expect(vpn).toBeGreaterThan(2.5);
    expect(vpn).toBeLessThan(7.9);
  });

  it("RDMA speeds up a pipeline by a few per cent, and makes tensor parallelism worthwhile (llama.cpp, issue 9493)", () => {
    const scoutRate = (settings: string, network: string) =>
      tokenRate(clusterOf(STUDIO, 4), settings, { model: "llama-4-scout", network, lastsS: 0.5 });
    const alone = tokenRate([STUDIO], ALONE, { model: "llama-4-scout" });
    expect(
      scoutRate(evenPipeline({ machines: 4, layers: 48 }), "thunderbolt-rdma") /
        scoutRate(evenPipeline({ machines: 4, layers: 48 }), "thunderbolt"),
    ).toBeLessThan(1.07);
    expect(scoutRate(TENSOR, "thunderbolt")).toBeLessThan(alone);
    expect(scoutRate(TENSOR, "thunderbolt-rdma")).toBeGreaterThan(1.4 * alone);
  });

  it("three machines can form a pipeline, but cannot divide eight key heads (exo, issue 1834)", () => {
    expect(tokenRate(clusterOf(MINI, 3), PIPELINE)).toBeGreaterThan(15);
    expect(() => tokenRate(clusterOf(MINI, 3), TENSOR)).toThrow(/8 key heads .* 3 machines/);
  });

  it("Raspberry Pis run a 70B model at about 82 J per token (llama.cpp, issue 2164)", () => {
    const large = { model: "llama-3-70b", lastsS: 20 };
    expectAbout(tokenRate(clusterOf(PI, 10), evenPipeline({ machines: 10, layers: 80 }), large), { published: 0.28 });
    const { tokensPerS, tokenJ } = runInference(clusterOf(PI, 8), TENSOR, { ...large, lastsS: 6 });
    expect(tokensPerS).toBeGreaterThan(0.85);
    // Ten boards drew 70 W at 0.85 tokens/s; two of them were idle.
    const idleBoardW = 3.3;
    expectAbout(tokenJ + (2 * idleBoardW) / tokensPerS, { published: 70 / 0.85 });
  });

  it("a 70B model gives about 1 token/s on five M1 MacBooks, and below 0.1 from disk on two (exo, issue 551)", () => {
    const large = { model: "llama-3-70b", lastsS: 10 };
    expectAbout(tokenRate(clusterOf("macbook-m1", 5), PIPELINE, large), { published: 1.3 });
    expect(tokenRate(clusterOf("macbook-m1", 2), PIPELINE, { ...large, lastsS: 200 })).toBeLessThan(0.1);
  });

  it("a 70B model with 4-bit weights gives over 6 tokens/s on two Sparks (vllm-dgx-spark, issue 1)", () => {
    expect(tokenRate(clusterOf("nvidia-dgx-spark", 2), TENSOR, { model: "llama-3-70b" })).toBeGreaterThan(6);
  });
});
