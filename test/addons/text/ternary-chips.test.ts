import { describe, expect, it } from "vitest";
import { workDurationUs } from "../../../models/accelerator/processor.ts";
import { findUnusedSettings } from "../../../src/run/checks/unused-settings.ts";
import { run } from "../../../src/run/run.ts";
import { processorNamed, SUPPLY_V } from "../../../src/tools/validation/models/computing/in-catalogue.ts";
import { scenarioOf } from "../../support/scenarios.ts";

/** A dense ternary network of 500,000 weights encodes a text every second. */
const DENSE = `title: Dense
duration: 10 min
warmup: 1 min
nodes: { count: 1, placement: { kind: line, spacing: 5 m } }
radio: { kind: ieee802154, listening: { kind: sleepy-leaf, pollInterval: 60 s } }
battery: cr2032
sensor: { kind: text, file: texts.csv }
encoder: { kind: table, file: vectors.csv, weights: ternary, operations: 1000000, size: 125000 B }
protocols: { resonance: { threshold: 0.2 } }
`;
const rows = Array.from(
  { length: 600 },
  (_, s) => `${new Date(Date.UTC(2026, 0, 1, 0, 0, s)).toISOString()},pump,idle`,
);
const read = (path: string) =>
  path.endsWith("texts.csv") ? ["timestamp,node,text", ...rows].join("\n") : "text,a,b\nidle,1,-1\nhot,-1,1\n";
const scenarioWith = (accelerator: string) => scenarioOf(DENSE, [`nodes.accelerator=${accelerator}`]);

describe("Slim-Llama's clock", () => {
  it.each([
    ["slim-llama", 82.07e-3, 107.5e9, 1.6e9],
    ["{ kind: slim-llama, clock: 25 MHz }", 4.69e-3, 107.5e9 / 8, 0.2e9],
    ["{ kind: slim-llama, clock: 25 MHz, operationsPerSecond: 5 }", 4.69e-3, 5, 0.2e9],
  ])("selects the defaults of %s", (accelerator, powerW, operationsPerS, bytesPerS) => {
    const processor = processorNamed(accelerator);
    expect(processor.activeA * SUPPLY_V).toBeCloseTo(powerW, 5);
    expect(processor).toMatchObject({ operationsPerS, bytesPerS, wakeUs: 1000 });
  });

  it("decides whether the chip outlasts the processor with a dense network", () => {
    const [cpu, fast, slow] = ["cpu", "slim-llama", "{ kind: slim-llama, clock: 25 MHz }"].map(
      (one) => run(scenarioWith(one), read).result.protocols.resonance.metrics.lifeDays!.firstDead!,
    );
    expect(fast / cpu).toBeCloseTo(0.6, 1);
    expect(slow / cpu).toBeCloseTo(6.9, 0);
  });

  it("is reported as unused if all that it selects is set", () => {
    const unused = (more: string) =>
      findUnusedSettings([scenarioWith(`{ kind: slim-llama, clock: 25 MHz, ${more} }`)]).map(({ path }) => path);
    expect(unused("operationsPerSecond: 5, memory: 1 MB/s")).toEqual([]);
    expect(unused("operationsPerSecond: 5, memory: 1 MB/s, current: 1 mA")).toEqual(["nodes.accelerator.clock"]);
  });
});

it("TCN-CUTIE has its published power and rate, and so 40 % more than the published energy", () => {
  const chip = { ...processorNamed("tcn-cutie"), wakeUs: 0 };
  const us = workDurationUs({ operations: 5.4e12 / 3200, bytes: 133_000 }, chip);
  expect(1e6 / us / 3200).toBeCloseTo(1, 2);
  expect(chip.activeA * SUPPLY_V).toBeCloseTo(12.2e-3, 5);
  expect((us * chip.activeA * SUPPLY_V) / 2.72).toBeCloseTo(1.4, 1);
});
