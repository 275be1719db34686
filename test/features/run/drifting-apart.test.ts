// Nodes with the same period collide only until their clocks separate them.
import { describe, expect, it } from "vitest";
import { codesOf } from "../../support/diagnostics.ts";
import { runText } from "../../support/scenarios.ts";

const PERFECT = "nodes.clockDrift=0 ppm";

describe("nodes that collide once", () => {
  const pdrOf = (text: string, set: string[] = []) =>
    Object.values(runText(text, set).protocols)[0].metrics.deliveryRatio;

  it("separate if they are IEEE 802.15.4 leaves that start together", () => {
    const text = `
title: drift
duration: 3 h
warmup: 5 min
nodes: { count: 12, placement: { kind: disc, radius: 10 m }, bootSpread: 0 s, samplingPhase: aligned }
radio: { kind: ieee802154, listening: { kind: sleepy-leaf, pollInterval: 5 s } }
battery: cr2032
sensor: { kind: vibration, every: 30 s }
protocols: { mqtt-sn: { payload: json } }`;
    expect(pdrOf(text)).toBeGreaterThan(0.95);
    expect(pdrOf(text, [PERFECT, "duration=30 min"])).toBeLessThan(0.6);
  });

  const METERS = `
title: drift
duration: 12 h
nodes: { count: 60, placement: { kind: disc, radius: 300 m } }
radio: { kind: lora, preset: DR5, frequency: 868.1 MHz }
traffic: { kind: periodic, every: 2 min, size: 12 B }
protocols: { lorawan: }`;

  it("separate if they are LoRaWAN devices that start together", () => {
    const together = ["count=20", "bootSpread=0 s", "samplingPhase=aligned"].map((one) => `nodes.${one}`);
    const set = [...together, "radio={ kind: lora, preset: DR5 }", "duration=24 h", "warmup=12 h"];
    expect(pdrOf(METERS, set)).toBeGreaterThan(0.9);
    expect(pdrOf(METERS, [...set, PERFECT])).toBeLessThan(0.2);
  });

  it("do not starve one of sixty meters with random phases", () => {
    const isStarved = (set: string[]) => codesOf(runText(METERS, set).diagnostics!).includes("lost");
    expect([isStarved([]), isStarved([PERFECT])]).toEqual([false, true]);
  });
});
