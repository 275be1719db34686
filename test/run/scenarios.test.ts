// Results of the shipped scenarios. `test/cli/examples.test.ts` compares their digests with the pinned ones.
import { globSync } from "node:fs";
import { dirname } from "node:path";
import { describe, expect, it } from "vitest";
import { loadScenario, run } from "../../src/index.ts";
import type { RunResult } from "../../src/run/result/result.ts";
import { codesOf } from "../support/diagnostics.ts";
import { fileOfShipped, runShipped, runText } from "../support/scenarios.ts";
import { DIGESTS } from "./digests.ts";

const digestsOf = (result: RunResult) =>
  Object.fromEntries(Object.entries(result.protocols).map(([name, { digest }]) => [name, digest]));

/** Cached results of the unmodified shipped scenarios. */
const results = new Map<string, RunResult>();
function resultOf(name: string): RunResult {
  const result = results.get(name) ?? runShipped(name);
  results.set(name, result);
  return result;
}

describe("a shipped scenario", () => {
  it("gives other digests with another seed", () => {
    const other = digestsOf(runShipped("line-of-ten", ["seed=another"]));
    for (const [name, digest] of Object.entries(other)) expect(digest).not.toBe(DIGESTS["line-of-ten"][name]);
  });

  it("changes only Resonance's digest if Resonance's threshold changes", () => {
    const { resonance, ...others } = digestsOf(runShipped("line-of-ten", ["protocols.resonance.threshold=0.1"]));
    const { resonance: before, ...othersBefore } = DIGESTS["line-of-ten"];
    expect(resonance).not.toBe(before);
    expect(others).toEqual(othersBefore);
  });
});

describe("the warnings of a shipped module's scenario", () => {
  const EXPECTED = {
    // The objective reads the charge, and the run drains no battery.
    "own/my-objective": ["charge-read"],
  };
  // `test/validation/` checks the full-length results of these.
  const SHORTENED = {
    "own/my-objective": ["lifetime=projected"],
    "own/leach": ["lifetime=projected"],
  };
  // `test/cli/examples.test.ts` has the other examples. Hunts are meant to break things. Firmware must be compiled first.
  const files = globSync("{own,programs}/*.yaml", { cwd: dirname(fileOfShipped("any")) });

  it.each(files.map((file) => file.replaceAll("\\", "/").replace(".yaml", "")))("%s has no others", (name) => {
    const loaded = loadScenario(fileOfShipped(name), { set: SHORTENED[name] });
    const { diagnostics } = run(loaded).result;
    const warnings = diagnostics.filter(({ level }) => level === "warning");
    expect(new Set(codesOf(warnings))).toEqual(new Set(EXPECTED[name]));
  });
});

describe("the published benchmark", () => {
  // Reproduces the benchmark published for the Resonance protocol. Its oracle encoder reads the samples' true labels, and
  // θ is the change of the encoded vector above which a sample is sent.
  const ANOMALOUS_SAMPLES = 578;
  const { protocols } = resultOf("published-benchmark");
  const metricsOf = (name: string) => protocols[name].metrics;

  it("reproduces the published counts with the oracle encoder, and similar counts with a deadband", () => {
    for (const { metrics } of Object.values(protocols)) {
      expect(metrics.samples).toBe(12_000);
      expect(metrics.anomalousSamples).toBe(ANOMALOUS_SAMPLES);
    }
    expect(metricsOf("send-all").transmissions).toBe(12_000);
    expect(metricsOf("resonance-oracle").transmissions).toBe(1_095);
    expect(metricsOf("deadband").transmissions).toBe(1_112);
  });

  it("misses about 40 % of the anomalous samples with the real encoder at θ = 0.35 over [20 Hz, 80 Hz]", () => {
    const missed = metricsOf("resonance").missedAnomalousSamples! / ANOMALOUS_SAMPLES;
    expect(missed).toBeGreaterThan(0.37);
    expect(missed).toBeLessThan(0.43);
  });

  it("misses about 3 % over [35, 65], and all over [0, 100]", () => {
    const alone = "protocols={ resonance: { threshold: 0.35, route: tree } }";
    const missedOver = (range: string) => {
      // A heartbeat may carry an anomalous sample, which no filter has chosen.
      const set = [alone, `encoder.range=${range}`, "reporting.silence=off"];
      const { metrics } = runShipped("published-benchmark", set).protocols.resonance;
      return metrics.missedAnomalousSamples! / ANOMALOUS_SAMPLES;
    };
    const narrow = missedOver("[35 Hz, 65 Hz]");
    expect(narrow).toBeLessThan(0.05);
    expect(narrow).toBeGreaterThan(0.01);
    expect(missedOver("[0 Hz, 100 Hz]")).toBe(1);
  });
});

describe("deadband", () => {
  it("transmits as often as an offline deadband over the sensor's samples", () => {
    const delta = 5;
    const samplesByNode: number[][] = [];
    const { metrics } = runText(
      `
title: deadband
duration: 2 h
nodes: { count: 3, gateways: 1 }
topology: { kind: line }
sensor: { kind: episodes, every: 10 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 10 min, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
audience: sink
protocols: { deadband: { delta: ${delta} Hz } }
`,
      [],
      {
        observers: (_name, { world }) => {
          for (const { sensor, bootUs } of world.nodes) {
            if (sensor === undefined) continue;
            const first = sensor.countBefore(bootUs);
            const values = new Float64Array(sensor.count - first);
            sensor.read(first, sensor.count, values, new Uint8Array(values.length));
            samplesByNode.push([...values]);
          }
          return [];
        },
      },
    ).protocols.deadband;
    let expected = 0;
    for (const values of samplesByNode) {
      let lastSent = Number.NaN;
      for (const value of values) {
        if (Math.abs(value - lastSent) <= delta) continue;
        lastSent = value;
        expected++;
      }
    }
    expect(samplesByNode.length).toBe(3);
    expect(expected).toBeGreaterThan(10);
    expect(metrics.updates).toBe(expected);
  });
});

describe("line-of-ten", () => {
  it("delivers within TTL hops, and no more than the expected deliveries", () => {
    const { metrics } = resultOf("line-of-ten").protocols.resonance;
    // The scenario's TTL is 3.
    expect(metrics.hops!.max).toBeLessThanOrEqual(3);
    expect(metrics.deliveries).toBeLessThanOrEqual(metrics.expectedDeliveries);
  });

  it("reaches every node only with the higher TTL", () => {
    const { protocols } = resultOf("line-of-ten");
    expect(protocols.resonance.metrics.deliveryRatio).toBeLessThan(0.95);
    expect(protocols["resonance-ttl-9"].metrics.deliveryRatio).toBe(1);
  });
});

describe("accelerator", () => {
  it.each([
    { operations: 10_000, size: "104 B", pays: false },
    { operations: 1_000_000, size: "10363 B", pays: true },
  ])("saves time and energy at $operations operations: $pays", ({ operations, size, pays }) => {
    const [cpu, chip] = ["cpu", "{ kind: slim-llama, clock: 25 MHz }"].map((accelerator) => {
      const set = [`nodes.accelerator=${accelerator}`, `encoder.operations=${operations}`, `encoder.size=${size}`];
      return runShipped("accelerator", set).protocols.resonance.metrics;
    });
    expect(chip.encodingLatencyS!.p50 < cpu.encodingLatencyS!.p50).toBe(pays);
    expect(chip.energyByStateJ.cpu < cpu.energyByStateJ.cpu).toBe(pays);
  });
});
