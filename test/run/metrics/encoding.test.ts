// Latency and energy of encoding a sample. TeLLMe is an FPGA accelerator that wakes up in 500 ms; Slim-Llama wakes up in 1 ms.
import { describe, expect, it } from "vitest";
import { boardProcessor } from "../../../models/accelerator/processor.ts";
import { nrf52840 } from "../../../models/board/nrf52-boards.ts";
import { Kernel } from "../../../sim/kernel/kernel.ts";
import { Processors } from "../../../sim/node/processor.ts";
import { runAnswer } from "../../../src/features/answer/answer.ts";
import { run } from "../../../src/run/run.ts";
import { withEncodingTime } from "../../../src/run/store/upgrade-run.ts";
import { runText, scenarioOf } from "../../support/scenarios.ts";

const FIELD = `title: accelerators
duration: 10 min
nodes: { count: 4, placement: { kind: grid, spacing: 15 m } }
radio: { kind: ieee802154 }
sensor: { kind: episodes, every: 30 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 5 min, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
encoder: { kind: level-hdc, range: [20 Hz, 80 Hz] }
protocols: { mqtt: , resonance: { threshold: 0.1 } }
`;
const plain = runText(FIELD);
const tellme = runText(FIELD, ["nodes.accelerator=tellme"]);

describe("one encoding", () => {
  it("takes the time and the energy that the accelerator is billed for", () => {
    const { encodingS, encodingJ, samples, energyByStateJ } = tellme.protocols.resonance.metrics;
    expect(encodingS).toBeCloseTo(0.5, 3);
    expect(encodingJ).toBeCloseTo(4.8 * encodingS, 6);
    expect((samples * encodingJ) / energyByStateJ.cpu).toBeCloseTo(1, 1);
  });

  it("takes the board's energy without an accelerator", () => {
    const { encodingJ, samples, energyByStateJ } = plain.protocols.resonance.metrics;
    expect((samples * encodingJ) / energyByStateJ.cpu).toBeCloseTo(1, 2);
  });

  it("is derived for a stored result, whose stages count the heartbeats", () => {
    const stored = { encodingWakeUpS: 1, encodingComputeS: 2, latencyS: { count: 8 }, updateLatencyS: { count: 2 } };
    expect(withEncodingTime(stored).encodingS).toBe(12);
    expect(withEncodingTime({ ...stored, encodingS: 3 }).encodingS).toBe(3);
  });
});

describe("the components of latency", () => {
  it("sum to the total, and include TeLLMe's wake-up", () => {
    for (const { metrics } of [plain, tellme].flatMap(({ protocols }) => Object.values(protocols))) {
      const {
        updateLatencyS,
        networkLatencyS,
        encodingLatencyS,
        encodingWakeUpS,
        encodingComputeS,
        encodingQueueingS,
      } = metrics;
      expect(encodingLatencyS!.mean + networkLatencyS!.mean).toBeCloseTo(updateLatencyS!.mean, 9);
      expect(encodingWakeUpS! + encodingComputeS! + encodingQueueingS!).toBeCloseTo(encodingLatencyS!.mean, 9);
    }
    expect(tellme.protocols.resonance.metrics).toMatchObject({ encodingWakeUpS: 0.5, encodingQueueingS: 0 });
    expect(tellme.protocols.mqtt.metrics.encodingWakeUpS).toBe(0);
    expect(plain.protocols.resonance.metrics.encodingWakeUpS).toBe(0);
    expect(plain.protocols.resonance.metrics.encodingComputeS).toBeGreaterThan(0);
  });

  it("leave out the heartbeats, which encode nothing", () => {
    const set = ["nodes.accelerator=tellme", "protocols={ resonance: { threshold: 0.5, heartbeat: 1 min } }"];
    const { metrics } = runText(FIELD, set).protocols.resonance;
    expect(metrics.keepAlives).toBeGreaterThan(metrics.updates);
    expect(metrics.encodingWakeUpS).toBe(0.5);
    expect(metrics.encodingLatencyS.p50).toBeCloseTo(metrics.encodingS, 5);
    expect(metrics.encodingLatencyS.mean + metrics.networkLatencyS.mean).toBeCloseTo(metrics.updateLatencyS.mean, 9);
  });

  it("count the wait for a batch as queueing", () => {
    const { metrics } = runText(FIELD, ["protocols={ send-all: { batch: 65 s } }"]).protocols["send-all"];
    expect(metrics.encodingQueueingS).toSatisfy((seconds: number) => seconds > 20 && seconds < 65);
  });

  it("include a processor job only for a message published at its end", () => {
    const kernel = new Kernel(1);
    const processor = { ...boardProcessor(nrf52840), wakeUs: 100, operationsPerS: 1e6 };
    const NODE = 0;
    const seen: object[] = [];
    const look = () => void seen.push({ encodingUs: processors.encodingUs(NODE), wakingUs: processors.wakingUs(NODE) });
    const listener = { beforeLoadChange() {}, afterLoadChange() {}, workDone: look };
    const workPerSample = { operations: 10, bytes: 0, forAccelerator: true } as const;
    const job = { operations: 20, bytes: 0, forAccelerator: true } as const;
    const processors = new Processors(
      kernel,
      [{ board: nrf52840, accelerator: processor }],
      [{ sensor: undefined }],
      workPerSample,
      listener,
    );
    processors.work(NODE, job, 0);
    kernel.runUntil(1000);
    look();
    // At the job's end: two wake-ups and 10 + 20 operations of 1 µs; later, only the sample's own work.
    expect(seen).toEqual([
      { encodingUs: 230, wakingUs: 200 },
      { encodingUs: 110, wakingUs: 100 },
    ]);
  });
});

describe("an accelerator's energy", () => {
  it("is its power times its active time after the warm-up", () => {
    const warmed = runText(FIELD, ["nodes.accelerator=tellme", "warmup=5 min"]);
    for (const { metrics } of [tellme.protocols.resonance, warmed.protocols.resonance]) {
      // 4.8 W for 500 ms at each sample.
      expect(metrics.acceleratorJ! / (metrics.samples * 4.8 * 0.5)).toBeCloseTo(1, 1);
      expect(metrics.acceleratorJ).toBeCloseTo(metrics.energyByStateJ.cpu, 6);
      expect(metrics.acceleratorShare).toBeGreaterThan(0.99);
    }
  });

  it("is its sleep energy if it is unused, and null without an accelerator", () => {
    const { metrics } = runText(FIELD, ["nodes.accelerator={ kind: tellme, sleepCurrent: 1 mA }"]).protocols.mqtt;
    // 1 mA at 3 V.
    expect(metrics.acceleratorJ).toBeCloseTo(metrics.aliveS * 0.001 * 3, 6);
    expect(plain.protocols.resonance.metrics).toMatchObject({ acceleratorJ: null, acceleratorShare: null });
  });

  it("adds the latency table to the summary only if there is an accelerator", () => {
    const latencyTables = (result) => runAnswer(result).tables.filter(({ id }) => id === "latency");
    expect(latencyTables(plain)).toHaveLength(0);
    expect(latencyTables(tellme)).toHaveLength(1);
  });
});

describe("a protocol's own accelerator", () => {
  it("gives the same result as nodes.accelerator, and does not affect other protocols", () => {
    const protocols = `protocols={
      onCpu: { kind: resonance, threshold: 0.1, accelerator: cpu },
      onFpga: { kind: resonance, threshold: 0.1, accelerator: tellme },
      onDefault: { kind: resonance, threshold: 0.1 } }`.replaceAll("\n", "");
    // `isChecked` turns the invariant checks on. A digest is a hash of all events of a run.
    const { onCpu, onFpga, onDefault } = runText(FIELD, ["nodes.accelerator=slim-llama", protocols], {
      isChecked: true,
    }).protocols;
    const [cpu, fpga] = [plain.protocols.resonance, tellme.protocols.resonance];
    expect(onCpu).toMatchObject({ digest: cpu.digest, metrics: cpu.metrics, violations: [] });
    expect(onFpga).toMatchObject({ digest: fpga.digest, metrics: fpga.metrics, violations: [] });
    expect(onDefault.metrics.encodingWakeUpS).toBeCloseTo(0.001, 9);
  });

  it("satisfies the energy invariants with a sleep current", () => {
    const set = ["protocols.resonance.accelerator={ kind: slim-llama, sleepCurrent: 1 mA }"];
    expect(runText(FIELD, set, { isChecked: true }).protocols.resonance.violations).toEqual([]);
  });

  it("has to keep up with the sensor", () => {
    expect(() => runText(FIELD, ["protocols.resonance.accelerator={ kind: tellme, wakeUp: 1 min }"])).toThrow(
      expect.objectContaining({ path: ["protocols", "resonance"] }),
    );
  });

  it("is preserved by a fork (a change of settings in mid-run), and cannot be changed by one", () => {
    const scenarioWith = (...set: string[]) => scenarioOf(FIELD, ["protocols.resonance.accelerator=tellme", ...set]);
    const forked = (change: string) =>
      run(scenarioWith(), () => "", { forks: [{ atUs: 60e6, scenario: scenarioWith(change) }] }).result;
    expect(forked("protocols.resonance.threshold=0.2").protocols.resonance.metrics.encodingWakeUpS).toBe(0.5);
    expect(() => forked("protocols.resonance.accelerator=cpu")).toThrow(
      expect.objectContaining({ name: "SetupError" }),
    );
  });
});
