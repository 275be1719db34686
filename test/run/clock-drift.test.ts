// `nodes.clockDrift` applies to whatever generates a node's samples or messages, but not to recorded times.
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { build } from "../../src/run/setup/build.ts";
import { GroundTruth } from "../../src/run/truth/ground-truth.ts";
import { hasKind, ifKind } from "../support/kinds.ts";
import { bearings, scenarioOf } from "../support/scenarios.ts";

const PERFECT = "nodes.clockDrift=0 ppm";

describe("clocks of ±5 %", () => {
  const TEXT = `
title: drift
nodes: { count: 6, clockDrift: 50000 ppm }
topology: complete
protocols: { send-all: }`;
  const LOG = `timestamp,value\n${Array.from({ length: 99 }, (_, i) => `2026-03-01T00:${String(i >> 1).padStart(2, "0")}:${i % 2 ? "30" : "00"}Z,${i}\n`).join("")}`;
  const read = (path: string) => (path.endsWith(".csv") ? LOG : readFileSync(path, "utf8"));
  const worldOf = (...set: string[]) => build(scenarioOf(TEXT, set), read).world;
  const sensingNodes = (...set: string[]) => worldOf(...set).nodes.filter(({ sensor }) => sensor !== undefined);

  const QUESTIONS = "sensor={ kind: text, questions: { every: 30 s } }";
  it.each(
    [
      "sensor={ kind: vibration, every: 30 s }",
      bearings("30 s"),
      "traffic={ kind: periodic, every: 30 s, size: 12 B }",
      ...ifKind(
        "text",
        QUESTIONS,
        "sensor={ kind: text, machine: { every: 30 s, fault: { every: 1 h, lasts: 5 min } } }",
      ),
      ...ifKind(
        "quantities",
        "sensor={ kind: quantities, quantities: [{ name: a, range: [0, 1] }, { name: b, range: [0, 1] }], machine: { every: 30 s, fault: { every: 1 h, lasts: 5 min } } }",
      ),
    ].map((set) => [set].flat()),
  )("time %s", (...set) => {
    const nodes = sensingNodes(...set, "duration=1 h");
    expect(nodes).toHaveLength(6);
    for (const { sensor, clockDriftPpm } of nodes) {
      const localUs = (sensor!.timeUs(100) - sensor!.timeUs(0)) * (1 + clockDriftPpm / 1e6);
      expect(Math.abs(localUs - 3000e6)).toBeLessThan(3);
    }
  });

  it.runIf(hasKind("csv"))("leave a log's times and default duration as they are", () => {
    const timesOf = (...set: string[]) => {
      const { nodes, durationUs } = worldOf("sensor={ kind: csv, file: log.csv }", ...set);
      return [durationUs, ...nodes.map(({ sensor }) => sensor?.timeUs(98))];
    };
    expect(timesOf()).toEqual(timesOf(PERFECT));
  });

  it("take every sample of a finite series within the default duration", () => {
    const nodes = ["1", "2", "3", "4", "5"].flatMap((seed) =>
      sensingNodes("sensor=published-vibration", "nodes.count=1", `seed="${seed}"`),
    );
    expect(nodes.some(({ clockDriftPpm }) => clockDriftPpm < -10_000)).toBe(true);
    for (const { sensor } of nodes) expect(sensor!.count).toBe(12_000);
  });

  it.runIf(hasKind("text"))("leave no gap between the events of consecutive samples", () => {
    for (const node of sensingNodes(QUESTIONS, "duration=1 h")) {
      const { startUs, endUs } = new GroundTruth(node, 3600e6, 30e6).windows()!;
      expect(endUs.slice(0, -1)).toEqual(startUs.slice(1));
    }
  });
});
