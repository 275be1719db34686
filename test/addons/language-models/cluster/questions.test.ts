/** Questions that people with clusters asked in public, each as `resonance cluster` is asked it. */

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

let asked = 0;
async function answerTo(said: ClusterInput) {
  const question = parseCluster(said);
  const findings = await simulateCluster(question, { folder: join(folder, String(asked++)), workers: 1 });
  const { results } = findings;
  /** The fastest of a kind. */
  const speed = (kind: StrategyKind, machines?: number) =>
    results.find((one) => one.kind === kind && machinesUsed(one).length === (machines ?? machinesUsed(one).length))
      ?.tokensPerS;
  return {
    text: conclusionSentences(findings).join(" "),
    best: results.length > 0 ? chooseStrategy(results).kind : undefined,
    results,
    speed,
  };
}

/** By the formula that chooses what to simulate, which simulations agree with: for questions that would take seconds. */
function reckoned(said: ClusterInput) {
  const { strategies } = parseCluster(said);
  return (kind: StrategyKind, machines?: number): number | undefined =>
    strategies
      .filter(
        (strategy) => strategy.kind === kind && [undefined, strategy.parts[0]!.machines.length].includes(machines),
      )
      .map(({ parts }) => parts.reduce((sum, { expected, times }) => sum + times * expected.tokensPerS, 0))
      .toSorted((one, other) => other - one)[0];
}

/** Published speeds of clusters are met within some 15 % in the median, and mostly within this. */
const NEAR = 0.35;
function expectNear(ours: number | undefined, published: number): void {
  expect(Math.abs(ours! / published - 1)).toBeLessThan(NEAR);
}

describe("people ask", () => {
  it("do ten Mac minis give ten times the speed? (exo, issue 55)", async () => {
    const { text, best, speed } = await answerTo({ model: "Llama 3 8B", machines: "10 mac mini m4" });
    expect(best).toBe("alone");
    expectNear(speed("pipeline", 10), 15);
    expect(text).toMatch(/ 2\d with one Mac mini M4 alone; .* Shared with the 9 others .*: [\d.]+ to 1\d\./);
    expect(text).toContain("several users at a time");
  });

  it("and with ten users? They profit, each from a copy", async () => {
    const { text, speed } = await answerTo({ model: "Llama 3.2 3B", machines: "2 mac mini m4", users: 2 });
    expect(speed("copies")).toBeGreaterThan(1.9 * 40);
    expect(text).toMatch(/for 2 users together, simplest first: \d\d with a copy on each machine/);
  });

  it("do machines help to read long questions? Not if their answers come later as a whole", () => {
    const result = (kind: StrategyKind, tokensPerS: number, answerS: number) =>
      ({ kind, tokensPerS, answerS }) as ClusterResult;
    expect(chooseStrategy([result("alone", 19, 23), result("tensor", 23, 31)]).kind).toBe("alone");
    expect(chooseStrategy([result("tensor", 40, 12), result("alone", 19, 23)]).kind).toBe("tensor");
  });

  it("do two machines hold a long conversation that neither holds alone? By cutting where their memories end", () => {
    const machines = "macbook m1, mac mini m4";
    const { strategies } = parseCluster({ model: "llama 2 13b", machines, prompt: 8000, answer: 100 });
    expect(strategies.map(({ kind }) => kind)).toContain("pipeline");
    expect(strategies.map(({ kind }) => kind)).not.toContain("alone");
  });

  it("why does a mini slow my MacBook? (exo, issue 489) Stages take turns", async () => {
    const { best, speed } = await answerTo({ model: "llama-3.2-3b", machines: "macbook m1 max, mac mini m4" });
    expect(best).toBe("alone");
    expect(speed("pipeline")).toBeLessThan(speed("alone")!);
  });

  it("does a second mini make it faster? (exo, issue 489) A pipeline does not", async () => {
    const { best, speed } = await answerTo({ model: "llama3:8b", machines: "2 mac minis" });
    expect(best).toBe("alone");
    expectNear(speed("pipeline"), 20);
    expect(speed("tensor")).toBeLessThan(29);
  });

  it("why is it three times slower over Wi-Fi? (exo, issue 2295), and over a VPN? (issue 1723)", () => {
    const machines = "4 mac studio m3 ultra";
    const of = (network: string) => reckoned({ model: "gpt-oss-120b", machines, network })("pipeline", 4)!;
    const cable = of("thunderbolt rdma");
    expect(cable / of("wifi")).toBeGreaterThan(2);
    expect(of("vpn")).toBeLessThan(cable / 4);
  });

  it("can I use three machines? (exo, issue 1834) Not for tensor parallelism", async () => {
    const { results } = await answerTo({ model: "llama-3-8b", machines: "3 mac mini m4" });
    const most = (kind: StrategyKind) =>
      Math.max(...results.filter((one) => one.kind === kind).map((one) => machinesUsed(one).length));
    expect([most("pipeline"), most("tensor")]).toEqual([3, 2]);
  });

  it("70B on five old M1 Macs? (exo, issue 551) Only together", () => {
    const speed = reckoned({ model: "llama 3 70b", machines: "five macbook m1" });
    expectNear(speed("pipeline"), 1.3);
    expect(speed("alone")).toBeUndefined();
  });

  it("can Raspberry Pis run a model of 65 billion weights? (llama.cpp, issue 2164)", () => {
    const speed = reckoned({ model: "llama-3-70b", machines: "10 raspberry pi cm5" });
    expectNear(speed("pipeline"), 0.28);
    expect(speed("tensor")).toBeGreaterThan(0.85);
  });

  it("are 3 tokens a second normal for 70B on two Sparks? (vllm-dgx-spark, issue 1) With 16 bits", () => {
    const machines = "2 dgx spark";
    const said = { model: "llama-3-70b", machines, network: "200 gigabit" };
    expectNear(reckoned({ ...said, quantization: "f16" })("tensor"), 3);
    expect(reckoned(said)("tensor")).toBeGreaterThan(6);
  });
});

describe("an answer", () => {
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

  it("takes any names of machines, and keeps their results apart", async () => {
    const names = ["3090-box", "Büro", "x".repeat(80), "box!", "box?"];
    const machines = names.map((name, i) => `${name}: 24 GB, ${900 - 100 * i} GB/s, 350 W`).join(", ");
    const { results } = await answerTo({ model: "llama-3-8b", machines });
    const alone = results.filter(({ kind }) => kind === "alone");
    expect(alone.map((one) => machinesUsed(one)[0]!.kind.name).sort()).toEqual(names.toSorted());
    for (const { tokensPerS, strategy } of alone)
      expect(tokensPerS / strategy.parts[0]!.expected.tokensPerS).toBeCloseTo(1, 1);
    expect(new Set(alone.map(({ tokensPerS }) => tokensPerS)).size).toBe(names.length);
  });

  it("says what to use, what sharing would bring, and when it helps", async () => {
    const said = { model: "llama-3-8b", machines: "mac-mini-m4, 2 raspberry-pi-5", network: "wifi" };
    const { text } = await answerTo(said);
    expect(text).toMatch(
      /^Use the Mac mini M4 alone: 21 tokens a second\. Shared with the 2 Raspberry Pi 5 over Wi-Fi: \d/,
    );
    expect(text).toMatch(/More machines help with models that do not fit the Mac mini M4\.$/);
  });

  it("says what is missing where nothing holds the model, and what would do", async () => {
    const { text, results } = await answerTo({ model: "llama 3 70b", machines: "mac mini m4, raspberry pi 5" });
    expect(results).toEqual([]);
    expect(text).toMatch(/^Llama 3 70B does not fit\. It needs 4\d\.\d GB, .* GB are missing\. .* would suffice\./);
  });
});
