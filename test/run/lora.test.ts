/** LoRa as scenarios ask for it. */
import { describe, expect, it } from "vitest";
import type { LoraSpec } from "../../sim/radio/lora/spec.ts";
import { build } from "../../src/run/setup/build.ts";
import { runShipped, runText, scenarioOf } from "../support/scenarios.ts";

const FIELD = `title: field
duration: 10 min
nodes: { count: 12, board: rak4631, gateways: 1, placement: { kind: line, spacing: 200 m } }
radio: lora
channel: { pathLoss: { kind: log-distance, exponent: 3.5 } }
sensor: { kind: vibration, every: 5 min }
encoder: { kind: level-hdc, dimensions: 384, range: [0 Hz, 100 Hz] }
protocols: { send-all: }
`;
const built = (...set: string[]) => build(scenarioOf(FIELD, set), () => "");
const mediumOf = (...set: string[]) => built(...set).world.medium as LoraSpec;

it("the factory hall runs on both radios", () => {
  const short = [
    "duration=10 min",
    "protocols={ deadband: { delta: 6 Hz }, resonance-tree: { kind: resonance, route: tree, threshold: 0.1 } }",
  ];
  const usual = runShipped("battery-hall", short).protocols;
  const lora = runShipped("battery-hall", [
    ...short,
    "radio=lora",
    "radio.preset=ShortFast",
    "nodes.board=rak4631",
  ]).protocols;
  for (const protocols of [usual, lora]) {
    for (const { metrics } of Object.values(protocols)) expect(metrics.deliveryRatio).toBeGreaterThan(0.9);
  }
});

describe("settings", () => {
  it("come from a preset and a region, and each can be set by itself", () => {
    const { modulation } = mediumOf();
    expect(modulation).toEqual({ spreadingFactor: 11, bandwidthHz: 250_000, codingRate: 5, preambleSymbols: 16 });
    expect(mediumOf("radio.preset=DR5").modulation.spreadingFactor).toBe(7);
    expect(mediumOf("radio.spreadingFactor=9", "radio.bandwidth=125 kHz").modulation).toMatchObject({
      spreadingFactor: 9,
      bandwidthHz: 125_000,
    });
  });

  it("let nodes of a mesh send with what region and radio allow, and devices of LoRaWAN with 14 dBm", () => {
    const powerDbm = (...set: string[]) => mediumOf(...set).transmitPowerDbm;
    expect(powerDbm()).toBe(22);
    expect(powerDbm("nodes.board=t-beam")).toBe(20);
    expect(powerDbm("nodes.groups=[{ who: [node-1], board: t-beam }]")).toBe(20);
    expect(powerDbm("radio.frequency=868.3 MHz")).toBe(14);
    expect(powerDbm("radio.txPower=10 dBm")).toBe(10);
    expect(powerDbm("radio.preset=DR5")).toBe(14);
    expect(mediumOf().lorawan!().transmitPowerDbm).toBe(14);
    expect(mediumOf("radio.txPower=10 dBm").lorawan!().transmitPowerDbm).toBe(10);
  });

  it("make LoRaWAN of all where a scenario compares with it, unless a mesh is asked for", () => {
    const presetOf = (protocols: string, ...set: string[]) => {
      const { radio } = scenarioOf(FIELD, [`protocols={ ${protocols} }`, ...set]).settings;
      return radio.kind === "lora" ? radio.preset : radio.kind;
    };
    expect(presetOf("send-all: , resonance: ")).toBe("LongFast");
    expect(presetOf("usual: { kind: mqtt }, send-all: ")).toBe("DR5");
    expect(presetOf("lorawan: ", "radio.region=us915")).toBe("DR3");
    expect(presetOf("mqtt: , meshtastic: ")).toBe("LongFast");
    expect(presetOf("mqtt: ", "radio.preset=MediumFast")).toBe("MediumFast");
    const { warnings } = built("protocols={ mqtt: }", "radio.preset=DR5", "nodes.placement.spacing=300 m");
    expect(warnings.join()).toContain("take a slower radio.preset (DR0)");
  });

  it("set the loss over the first metre by the region's frequency", () => {
    const lossOf = (region: string) => scenarioOf(FIELD, [`radio.region=${region}`]).settings.channel?.pathLoss;
    expect(lossOf("eu868")).toMatchObject({ referenceLoss: 31.23 });
    expect(lossOf("us915")).toMatchObject({ referenceLoss: 31.6 });
  });

  it.each([
    ["radio.preset=ShortTurbo", "radio.preset: found 500 kHz around 869.525 MHz, which no band of eu868 holds"],
    ["radio={ kind: lora, preset: DR5, region: us915 }", "radio.preset: found DR5 in us915"],
    ["radio={ kind: lora, preset: DR5, txPower: 20 dBm }", "radio.txPower: found 20 dBm, expected at most 14 dBm"],
    ["radio.bandwidth=200 kHz", "radio.bandwidth: found 200 kHz"],
    [
      "radio={ kind: lora, preset: DR0, region: us915, spreadingFactor: 12 }",
      "radio.spreadingFactor: found 12, at which 24 bytes last 1483 ms",
    ],
    ["radio={ kind: lora, preset: DR5, retries: 3 }", "radio.retries: found 3 in LoRaWAN"],
    ["radio.listening=windows", "radio.listening: found windows in a mesh"],
  ])("that do not go together are refused: %s", (set, problem) => {
    expect(() => built(set)).toThrow(problem);
  });

  it("let devices of LoRaWAN use the fastest data rate that suffices, but none above the preset's", () => {
    const factors = (preset: string) => [...mediumOf(`radio.preset=${preset}`, "radio.adaptive=true").spreadingFactors];
    const fast = factors("DR5");
    expect(Math.min(...fast)).toBe(7);
    expect(Math.max(...fast)).toBeGreaterThan(7);
    // From the gateway in the middle outwards.
    expect(fast.slice(6, 12)).toEqual(fast.slice(6, 12).toSorted((a, b) => a - b));
    expect(factors("DR3")).toEqual(fast.map((factor) => Math.max(9, factor)));
  });
});

describe("a message", () => {
  const resonance = "protocols={ resonance: { threshold: 0.1, route: tree } }";

  it("that takes several frames is said to, with the cure, before the run", () => {
    const frameCounts = (preset: string) =>
      built(`radio.preset=${preset}`, resonance).warnings.flatMap(
        (warning) => /^resonance: \D*(\d+) frames.*radio\.preset/.exec(warning)?.[1] ?? [],
      );
    expect(frameCounts("DR0")).toEqual(["3"]);
    expect(frameCounts("DR5")).toEqual([]);
  });

  it("is refused before the run where frames are too short even for a part of it", () => {
    const slowest = "radio={ kind: lora, region: us915, preset: DR0 }";
    expect(() => built(slowest, resonance)).toThrow("protocols.resonance: found datagrams on a radio whose frames");
    expect(() => built(slowest, "protocols={ mqtt: }")).not.toThrow();
  });

  it("comes with how long it lasts, and how often the law lets a node send it", () => {
    expect(built("radio.preset=DR0", resonance).protocols[0].notes.join()).toContain(
      "is on the air for about 6.7 s per hop, so that a node may send one every 11 min on average.",
    );
  });
});

it("what the law does not let a node send is counted", () => {
  const set = ["radio.preset=LongSlow", "radio.frequency=868.1 MHz", "sensor.every=5 s"];
  const { metrics } = runText(FIELD, set).protocols["send-all"];
  expect(metrics.losses["duty-cycle"]).toBeGreaterThan(0);
});
