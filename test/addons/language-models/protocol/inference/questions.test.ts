/** What users of clusters asked in public, and what their threads found: the simulator agrees, as far as its page of validation promises. */
import { describe, expect, it } from "vitest";
import { simulated } from "../../../../validation/simulated.ts";

interface Asked {
  readonly model?: string;
  readonly network?: string;
  /** For how long, s: slow clusters need more for some tokens. */
  readonly lastsS?: number;
}

/** Metrics of a protocol on these computers, the first of which asks. */
function on(machines: readonly string[], settings: string, { model, network = "gigabit", lastsS = 2 }: Asked = {}) {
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

const rate = (...asked: Parameters<typeof on>) => on(...asked).tokensPerS;
const times = (machine: string, count: number) => Array<string>(count).fill(machine);
const ALONE = "split: one-machine";
const PIPELINE = "split: pipeline";
const TENSOR = "split: tensor";
const even = (machines: number, layers: number) => {
  const upTo = (place: number) => Math.floor((place * layers) / machines);
  return `${PIPELINE}, layers: [${Array.from({ length: machines }, (_, i) => upTo(i + 1) - upTo(i))}]`;
};

/** Predictions of pipelines and tensor parallelism are off by 10 to 15 % in the median; each of these by less than 30 %. */
function expectAbout(ours: number, published: number): void {
  expect(Math.abs(ours / published - 1)).toBeLessThan(0.3);
}

const MINI = "mac-mini-m4";
const STUDIO = "mac-studio-m3-ultra";
const PI = "raspberry-pi-cm5";

describe("questions of people with a cluster", () => {
  it("do ten Mac minis give ten times the speed? (exo, issue 55) Not to one user; to ten, about half of it at least", () => {
    const alone = rate([MINI], ALONE);
    expect(rate(times(MINI, 10), even(10, 32))).toBeLessThan(0.8 * alone);
    expect(rate(times(MINI, 10), `${PIPELINE}, users: 10`)).toBeGreaterThan(5 * alone);
  });

  it("why does a Mac mini slow my MacBook? (exo, issue 489) They take turns", () => {
    const small = { model: "llama-3.2-3b" };
    const [slow, fast] = [rate([MINI], ALONE, small), rate(["macbook-m1-max"], ALONE, small)];
    const both = rate([MINI, "macbook-m1-max"], even(2, 28), small);
    expect(both).toBeLessThan(fast);
    expect(both).toBeGreaterThan(slow);
  });

  it("does a second Mac mini make it faster? (exo, issue 489) Only in parallel, over a cable, and not twice", () => {
    const alone = rate([MINI], ALONE);
    expect(rate(times(MINI, 2), even(2, 32))).toBeLessThan(alone);
    const parallel = rate(times(MINI, 2), TENSOR);
    expect(parallel).toBeGreaterThan(1.1 * alone);
    expect(parallel).toBeLessThan(1.4 * alone);
    expect(rate(times(MINI, 2), TENSOR, { network: "wifi", lastsS: 10 })).toBeLessThan(0.2 * alone);
  });

  it("why is it three times slower on Wi-Fi, and worse over a VPN? (exo, issues 2295 and 1723) Each message waits", () => {
    const scout = (network: string) =>
      rate(times(STUDIO, 4), even(4, 48), { model: "llama-4-scout", network, lastsS: 5 });
    const [cable, wifi, vpn] = [scout("thunderbolt-rdma"), scout("wifi"), scout("internet")];
    expectAbout(cable, 36.8);
    expect(cable / wifi).toBeGreaterThan(2);
    // Published: from 24 to between 2.5 and 7.9.
    expect(vpn).toBeGreaterThan(2.5);
    expect(vpn).toBeLessThan(7.9);
  });

  it("does RDMA help? (llama.cpp, issue 9493) A pipeline by a few per cent; in parallel it makes the difference", () => {
    const scout = (settings: string, network: string) =>
      rate(times(STUDIO, 4), settings, { model: "llama-4-scout", network, lastsS: 0.5 });
    const alone = rate([STUDIO], ALONE, { model: "llama-4-scout" });
    expect(scout(even(4, 48), "thunderbolt-rdma") / scout(even(4, 48), "thunderbolt")).toBeLessThan(1.07);
    expect(scout(TENSOR, "thunderbolt")).toBeLessThan(alone);
    expect(scout(TENSOR, "thunderbolt-rdma")).toBeGreaterThan(1.4 * alone);
  });

  it("can I use three machines? (exo, issue 1834) In a pipeline; in parallel only where heads can be shared out", () => {
    expect(rate(times(MINI, 3), PIPELINE)).toBeGreaterThan(15);
    expect(() => rate(times(MINI, 3), TENSOR)).toThrow(/8 key heads .* 3 machines/);
  });

  it("can Raspberry Pis run a model of 65 to 70 billion weights? (llama.cpp, issue 2164) Yes, for 82 J a token", () => {
    const large = { model: "llama-3-70b", lastsS: 20 };
    expectAbout(rate(times(PI, 10), even(10, 80), large), 0.28);
    const { tokensPerS, tokenJ } = on(times(PI, 8), TENSOR, { ...large, lastsS: 6 });
    expect(tokensPerS).toBeGreaterThan(0.85);
    // Ten boards took 70 W at 0.85 tokens a second; two of them rested.
    expectAbout(tokenJ + (2 * 3.3) / tokensPerS, 70 / 0.85);
  });

  it("70B on five old M1 Macs? (exo, issue 551) A token a second, if it fits their memory; 0.1 if it comes from disk", () => {
    const large = { model: "llama-3-70b", lastsS: 10 };
    expectAbout(rate(times("macbook-m1", 5), PIPELINE, large), 1.3);
    expect(rate(times("macbook-m1", 2), PIPELINE, { ...large, lastsS: 200 })).toBeLessThan(0.1);
  });

  it("is 3 tokens a second normal for 70B on two Sparks? (vllm-dgx-spark, issue 1) With 4 bits it would be twice that", () => {
    expect(rate(times("nvidia-dgx-spark", 2), TENSOR, { model: "llama-3-70b" })).toBeGreaterThan(6);
  });
});
