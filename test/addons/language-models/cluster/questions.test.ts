/**
 * Cases from users' public questions about clusters, answered by `resonance cluster`. Speeds are in tokens/s. A strategy runs the model
 * on one machine ("alone"), with layers in sequence ("pipeline"), with each layer split ("tensor"), or once per machine ("copies").
 */

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { speedRange } from "../../../../src/addons/language-models/cluster/accuracy.ts";
import { conclusionSentences } from "../../../../src/addons/language-models/cluster/answer.ts";
import {
  type ClusterInput,
  parseCluster,
  simulateCluster,
} from "../../../../src/addons/language-models/cluster/index.ts";
import {
  chooseStrategy,
  machinesUsed,
  unrankedStrategies,
} from "../../../../src/addons/language-models/cluster/recommendation-text.ts";
import type { ClusterResult } from "../../../../src/addons/language-models/cluster/results.ts";
import type { StrategyKind } from "../../../../src/addons/language-models/cluster/strategies.ts";
import { sweepHere } from "../../../support/threads-here.ts";

let folder: string;
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "resonance-cluster-"));
});
afterAll(() => rmSync(folder, { recursive: true }));
sweepHere();

let runCount = 0;
async function answerTo(input: ClusterInput) {
  const question = parseCluster(input);
  const findings = await simulateCluster(question, { folder: join(folder, String(runCount++)), workers: 1 });
  const { results } = findings;
  /** The token rate of the fastest strategy of a kind, optionally among those with this many machines. */
  const speed = (kind: StrategyKind, { machines }: { machines?: number } = {}) =>
    results.find((one) => one.kind === kind && (machines === undefined || machinesUsed(one).length === machines))
      ?.tokensPerS;
  return {
    text: conclusionSentences(findings).join(" "),
    best: results.length > 0 ? chooseStrategy(results).kind : undefined,
    results,
    speed,
  };
}

/** Token rates from the analytical estimate, which agrees with the simulation: for cases that would take seconds to simulate. */
function estimateSpeeds(input: ClusterInput) {
  const { strategies } = parseCluster(input);
  return (kind: StrategyKind, { machines }: { machines?: number } = {}): number | undefined => {
    const rates = strategies
      .filter((strategy) => strategy.kind === kind)
      .filter(({ parts }) => machines === undefined || parts[0]!.machines.length === machines)
      .map(({ parts }) => parts.reduce((sum, { expected, times }) => sum + times * expected.tokensPerS, 0));
    return rates.length === 0 ? undefined : Math.max(...rates);
  };
}

/** The median error against published cluster speeds is about 15 %; most errors are below this bound. */
const NEAR = 0.35;
function expectNear(ours: number | undefined, { published }: { published: number }): void {
  expect(Math.abs(ours! / published - 1)).toBeLessThan(NEAR);
}

describe("users' questions", () => {
  it("ten Mac minis are slower than one for a single user (exo, issue 55)", async () => {
    const { text, best, speed } = await answerTo({ model: "Llama 3 8B", machines: "10 mac mini m4" });
    expect(best).toBe("alone");
    expectNear(speed("pipeline", { machines: 10 }), { published: 15 });
    expect(text).toMatch(/ 2\d with one Mac mini M4 alone; .* Shared with the 9 others .*: [\d.]+ to 1\d\./);
    expect(text).toContain("several users");
  });

  it("two users get twice the token rate from one copy per machine", async () => {
    const { text, speed } = await answerTo({ model: "Llama 3.2 3B", machines: "2 mac mini m4", users: 2 });
    // Nearly twice 40 tokens/s, the reference rate for one machine.
    expect(speed("copies")).toBeGreaterThan(1.9 * 40);
    expect(text).toMatch(/for 2 users together, simplest first: \d\d with a copy on each machine/);
  });

  it("a strategy with a higher token rate is not chosen if its complete answer takes longer", () => {
    const alone = { kind: "alone", tokensPerS: 19, answerS: 23 } as ClusterResult;
    const slowerAnswer = { kind: "tensor", tokensPerS: 23, answerS: 31 } as ClusterResult;
    const fasterAnswer = { kind: "tensor", tokensPerS: 40, answerS: 12 } as ClusterResult;
    expect(chooseStrategy([alone, slowerAnswer]).kind).toBe("alone");
    expect(chooseStrategy([fasterAnswer, alone]).kind).toBe("tensor");
  });

  it("a pipeline over two machines holds a long context that fits on neither alone", () => {
    const machines = "macbook m1, mac mini m4";
    const { strategies } = parseCluster({ model: "llama 2 13b", machines, prompt: 8000, answer: 100 });
    expect(strategies.map(({ kind }) => kind)).toContain("pipeline");
    expect(strategies.map(({ kind }) => kind)).not.toContain("alone");
  });

  it("adding a Mac mini slows a MacBook, because pipeline stages run in sequence (exo, issue 489)", async () => {
    const { best, speed } = await answerTo({ model: "llama-3.2-3b", machines: "macbook m1 max, mac mini m4" });
    expect(best).toBe("alone");
    expect(speed("pipeline")).toBeLessThan(speed("alone")!);
  });

  it("a pipeline with a second Mac mini is no faster (exo, issue 489)", async () => {
    const { best, speed } = await answerTo({ model: "llama3:8b", machines: "2 mac minis" });
    expect(best).toBe("alone");
    expectNear(speed("pipeline"), { published: 20 });
    expect(speed("tensor")).toBeLessThan(29);
  });

  it("Wi-Fi and a VPN are several times slower than a cable (exo, issues 2295 and 1723)", () => {
    const machines = "4 mac studio m3 ultra";
    const speedOver = (network: string) =>
      estimateSpeeds({ model: "gpt-oss-120b", machines, network })("pipeline", { machines: 4 })!;
    const cable = speedOver("thunderbolt rdma");
    expect(cable / speedOver("wifi")).toBeGreaterThan(2);
    expect(speedOver("vpn")).toBeLessThan(cable / 4);
  });

  it("three machines can form a pipeline, but tensor parallelism uses only two (exo, issue 1834)", async () => {
    const { results } = await answerTo({ model: "llama-3-8b", machines: "3 mac mini m4" });
    const mostMachines = (kind: StrategyKind) =>
      Math.max(...results.filter((one) => one.kind === kind).map((one) => machinesUsed(one).length));
    expect(mostMachines("pipeline")).toBe(3);
    expect(mostMachines("tensor")).toBe(2);
  });

  it("a 70B model runs on five M1 MacBooks, but not on one (exo, issue 551)", () => {
    const speed = estimateSpeeds({ model: "llama 3 70b", machines: "five macbook m1" });
    expectNear(speed("pipeline"), { published: 1.3 });
    expect(speed("alone")).toBeUndefined();
  });

  it("ten Raspberry Pis run a 70B model at the published rate (llama.cpp, issue 2164)", () => {
    const speed = estimateSpeeds({ model: "llama-3-70b", machines: "10 raspberry pi cm5" });
    expectNear(speed("pipeline"), { published: 0.28 });
    expect(speed("tensor")).toBeGreaterThan(0.85);
  });

  it("a 70B model with 16-bit weights gives 3 tokens/s on two Sparks (vllm-dgx-spark, issue 1)", () => {
    const machines = "2 dgx spark";
    const input = { model: "llama-3-70b", machines, network: "200 gigabit" };
    expectNear(estimateSpeeds({ ...input, quantization: "f16" })("tensor"), { published: 3 });
    expect(estimateSpeeds(input)("tensor")).toBeGreaterThan(6);
  });
});

describe("the recommendation", () => {
  it("does not rank strategies whose ranges overlap (measured on two Sparks: 69 tokens/s, 57.5 alone)", async () => {
    const { results } = await answerTo({ model: "gpt-oss-120b", machines: "2 dgx spark", network: "200 gigabit" });
    const unranked = unrankedStrategies(results);
    expect(unranked.map(({ kind }) => kind)).toEqual(["alone", "tensor"]);
    const [low, high] = speedRange(unranked[1]!, results);
    expect(low).toBeLessThan(57.5);
    expect(Math.round(high)).toBeGreaterThanOrEqual(69);
    const slowTensor = results.map((one) => (one.kind === "tensor" ? { ...one, tokensPerS: 30 } : one));
    expect(unrankedStrategies(slowTensor).map(({ kind }) => kind)).toEqual(["alone"]);
  });

  it("accepts arbitrary machine names, and keeps their results separate", async () => {
    const names = ["3090-box", "Büro", "x".repeat(80), "box!", "box?"];
    const machines = names.map((name, i) => `${name}: 24 GB, ${900 - 100 * i} GB/s, 350 W`).join(", ");
    const { results } = await answerTo({ model: "llama-3-8b", machines });
    const alone = results.filter(({ kind }) => kind === "alone");
    expect(alone.map((one) => machinesUsed(one)[0]!.kind.name).sort()).toEqual(names.toSorted());
    for (const { tokensPerS, strategy } of alone)
      expect(tokensPerS / strategy.parts[0]!.expected.tokensPerS).toBeCloseTo(1, 1);
    expect(new Set(alone.map(({ tokensPerS }) => tokensPerS)).size).toBe(names.length);
  });

  it("names the best strategy, the distributed token rate, and when more machines help", async () => {
    const input = { model: "llama-3-8b", machines: "mac-mini-m4, 2 raspberry-pi-5", network: "wifi" };
    const { text } = await answerTo(input);
    expect(text).toContain("Mac mini M4 alone: 21 tokens");
    expect(text).toMatch(/2 Raspberry Pi 5 .*Wi-Fi: \d/);
    expect(text).toMatch(/not fit [^.]*Mac mini M4/);
  });

  it("gives the missing memory and suitable hardware if the model does not fit", async () => {
    const { text, results } = await answerTo({ model: "llama 3 70b", machines: "mac mini m4, raspberry pi 5" });
    expect(results).toEqual([]);
    expect(text).toMatch(/ 4\d\.\d GB.* missing.* suffice/s);
  });
});
