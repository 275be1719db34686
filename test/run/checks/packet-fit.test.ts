import { describe, expect, it } from "vitest";
import { build } from "../../../src/run/setup/build.ts";
import { runText, scenarioOf } from "../../support/scenarios.ts";

const TEXT = `title: Vectors of 384 floats over several hops
duration: 1 h
warmup: 5 min
nodes: { count: 3, bootSpread: 4 min }
topology: { kind: line }
radio: { kind: ieee802154, listening: always-on }
sensor: { kind: text, machine: { every: 5 min, fault: { every: 4 h, lasts: 20 min } } }
encoder: { kind: letter-grams, dimensions: 384 }
audience: sink
protocols: { p: { kind: resonance, threshold: 0.05, vector: float32, route: tree, ttl: 3 } }
`;
const warningOf = (set: readonly string[]) =>
  build(scenarioOf(TEXT, set), () => "").diagnostics.find(({ code }) => code === "oversized-messages");
const resultOf = (set: readonly string[]) => runText(TEXT, set).protocols.p;

describe("an update of 384 floats", () => {
  it.each([
    [[]],
    [["protocols.p.route=flood"]],
    [["protocols.p.route=flood", "protocols.p.framing=v-frame", "radio.listening=lpl"]],
    [["protocols.p.kind=resonance-por", "radio.listening=lpl"]],
    [["security=tls"]],
    [["security=link", "radio.listening=lpl"]],
    [["radio.listening=tsch"]],
  ])("arrives with the advised MTU and queue, and not with only one of them: %j", (set) => {
    const { values } = warningOf(set)!;
    const advice = [`radio.mtu=${values.advisedMtuBytes} B`, `radio.queue=${values.advisedQueueFrames}`];
    expect(advice.map((one) => warningOf([...set, one])?.path)).toEqual(["radio.queue", "radio.mtu"]);
    for (const one of advice) expect(resultOf([...set, one]).metrics.deliveries).toBe(0);
    expect(warningOf([...set, ...advice])).toBeUndefined();
    const { deliveries, deliveryRatio, forwards } = resultOf([...set, ...advice]).metrics;
    expect(deliveries).toBeGreaterThan(10);
    expect(deliveryRatio).toBeGreaterThan(0.9);
    expect(forwards).toBeGreaterThan(0);
  });

  it.each(["wifi", "lora"])("gets a warning without a setting on %s, whose MTU is fixed", (kind) => {
    const set = [`radio={ kind: ${kind} }`, "nodes.count=1"];
    expect(warningOf(set)).toMatchObject({ path: null });
    expect(resultOf(set).metrics.deliveries).toBe(0);
    const shorter = [...set, "protocols.p.vector=i8"];
    expect(warningOf(shorter)).toBeUndefined();
    expect(resultOf(shorter).metrics.deliveries).toBeGreaterThan(0);
  });

  it.each([
    ["too-long", []],
    ["queue-full", ["radio.mtu=2047 B"]],
  ])("gets the counted warning %s after a run, and the prediction as a note", (counted, set) => {
    const levels = Object.fromEntries(runText(TEXT, set).diagnostics.map(({ code, level }) => [code, level]));
    expect(levels).toMatchObject({ [counted]: "warning", "oversized-messages": "note" });
  });
});

it.each(["ieee802154", "lora"])("the shortest queue without a warning is the shortest that delivers: %s", (kind) => {
  const withQueue = (frames: number) => [
    `radio={ kind: ${kind}, queue: ${frames} }`,
    ...["nodes.count=1", "protocols.p.vector=f16"],
  ];
  const frames = Number(warningOf(withQueue(1))!.values.frames);
  const [short, enough] = [frames - 1, frames].map(withQueue);
  expect([short, enough].map((set) => warningOf(set) === undefined)).toEqual([false, true]);
  expect([short, enough].map((set) => resultOf(set).metrics.deliveries > 0)).toEqual([false, true]);
});

describe("radio.mtu", () => {
  it("ends at the largest size that a fragment header can state", () => {
    expect(() => scenarioOf(TEXT, ["radio.mtu=2048 B"])).toThrow(/radio\.mtu/);
    expect(warningOf(["encoder.dimensions=512"])).toMatchObject({ path: null });
  });

  it("has no default among the settings, and changes no run whose packets fit", () => {
    expect(JSON.stringify(scenarioOf(TEXT, []).settings)).not.toContain("mtu");
    const set = ["protocols.p.vector=i8"];
    expect(resultOf([...set, "radio.mtu=2047 B"]).digest).toBe(resultOf(set).digest);
  });
});
