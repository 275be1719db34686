// LoRa settings in scenarios. A preset is a Meshtastic modem preset (LongFast is the default), which gives a mesh, or a LoRaWAN
// data rate (DR0 is the slowest). Tests apply overrides (as `--set` does) to FIELD; the default region is eu868.

import { describe, expect, it } from "vitest";
import type { LoraSpec } from "../../sim/radio/lora/spec.ts";
import { build } from "../../src/run/setup/build.ts";
import { hasKind } from "../support/kinds.ts";
import { runShipped, runText, scenarioOf } from "../support/scenarios.ts";
import { setupErrorOf } from "./setup-errors.ts";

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

it("the shipped scenario battery-hall delivers on IEEE 802.15.4 and on LoRa", () => {
  const short = [
    "duration=10 min",
    "protocols={ deadband: { delta: 6 Hz }, resonance-tree: { kind: resonance, route: tree, threshold: 0.1 } }",
  ];
  const ieee802154 = runShipped("battery-hall", short).protocols;
  const lora = runShipped("battery-hall", [
    ...short,
    "radio=lora",
    "radio.preset=ShortFast",
    "nodes.board=rak4631",
  ]).protocols;
  for (const protocols of [ieee802154, lora]) {
    for (const { metrics } of Object.values(protocols)) expect(metrics.deliveryRatio).toBeGreaterThan(0.9);
  }
});

describe("settings", () => {
  it("default to the preset and region, and can be overridden individually", () => {
    const { modulation } = mediumOf();
    expect(modulation).toEqual({ spreadingFactor: 11, bandwidthHz: 250_000, codingRate: 5, preambleSymbols: 16 });
    expect(mediumOf("radio.preset=DR5").modulation.spreadingFactor).toBe(7);
    expect(mediumOf("radio.spreadingFactor=9", "radio.bandwidth=125 kHz").modulation).toMatchObject({
      spreadingFactor: 9,
      bandwidthHz: 125_000,
    });
  });

  it("default to the highest legal power of the radio in a mesh, and to 14 dBm in LoRaWAN", () => {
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

  it("default to a LoRaWAN data rate if a protocol uses LoRaWAN, unless a mesh is requested", () => {
    const presetOf = (protocols: string, ...set: string[]) => {
      const { radio } = scenarioOf(FIELD, [`protocols={ ${protocols} }`, ...set]).settings;
      return radio.kind === "lora" ? radio.preset : radio.kind;
    };
    expect(presetOf("send-all: , resonance: ")).toBe("LongFast");
    expect(presetOf("usual: { kind: mqtt }, send-all: ")).toBe("DR5");
    expect(presetOf("lorawan: ", "radio.region=us915")).toBe("DR3");
    if (hasKind("meshtastic")) expect(presetOf("mqtt: , meshtastic: ")).toBe("LongFast");
    expect(presetOf("mqtt: ", "radio.preset=MediumFast")).toBe("MediumFast");
  });

  it("get a warning if nodes are out of range", () => {
    const { diagnostics } = built("protocols={ mqtt: }", "radio.preset=DR5", "nodes.placement.spacing=300 m");
    expect(diagnostics.find(({ code }) => code === "unreachable-nodes")).toMatchObject({ path: "nodes.placement" });
  });

  it("derive the reference loss at 1 m from the region's frequency", () => {
    const lossOf = (region: string) => scenarioOf(FIELD, [`radio.region=${region}`]).settings.channel?.pathLoss;
    expect(lossOf("eu868")).toMatchObject({ referenceLoss: 31.23 });
    expect(lossOf("us915")).toMatchObject({ referenceLoss: 31.6 });
  });

  it.each([
    ["radio.preset=ShortTurbo", "preset", /500 kHz.*869\.525 MHz.*eu868/],
    ["radio={ kind: lora, preset: DR5, region: us915 }", "preset", /DR5.*us915/],
    ["radio={ kind: lora, preset: DR5, txPower: 20 dBm }", "txPower", /20 dBm.*14 dBm/],
    ["radio.bandwidth=200 kHz", "bandwidth", /200 kHz/],
    [
      "radio={ kind: lora, preset: DR0, region: us915, spreadingFactor: 12 }",
      "spreadingFactor",
      /12.*24 bytes.*1483 ms/,
    ],
    ["radio={ kind: lora, preset: DR5, retries: 3 }", "retries", /3.*LoRaWAN/],
    ["radio.listening=windows", "listening", /windows.*mesh/],
  ])("are rejected if inconsistent: %s", (set, key, values) => {
    expect(setupErrorOf(() => built(set))).toMatchObject({
      path: ["radio", key],
      message: expect.stringMatching(values),
    });
  });

  it("give each LoRaWAN device the fastest sufficient data rate, up to the preset's", () => {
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

  it("that needs several frames gets a warning with a remedy before the run", () => {
    const frameCounts = (preset: string) =>
      built(`radio.preset=${preset}`, resonance).diagnostics.flatMap(({ code, values }) =>
        code === "fragmented-messages" ? values.frames : [],
      );
    expect(frameCounts("DR0")).toEqual([3]);
    expect(frameCounts("DR5")).toEqual([]);
  });

  it("is rejected before the run if frames are too short for a fragment", () => {
    const slowest = "radio={ kind: lora, region: us915, preset: DR0 }";
    expect(setupErrorOf(() => built(slowest, resonance))).toMatchObject({
      path: ["protocols", "resonance"],
      found: expect.stringContaining("frames"),
    });
    expect(() => built(slowest, "protocols={ mqtt: }")).not.toThrow();
  });

  it("has a note with its airtime and the interval that the duty-cycle limit allows", () => {
    const { notes } = built("radio.preset=DR0", resonance).protocols[0];
    expect(notes.join("\n")).toMatch(/ 6\.7 s\b.* 11 min\b/);
  });
});

it("frames dropped by the duty-cycle limit are counted", () => {
  const set = ["radio.preset=LongSlow", "radio.frequency=868.1 MHz", "sensor.every=5 s"];
  const { metrics } = runText(FIELD, set).protocols["send-all"];
  expect(metrics.losses["duty-cycle"]).toBeGreaterThan(0);
});
