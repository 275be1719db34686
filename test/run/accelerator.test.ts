// Energy and delay of encoding samples on the board's processor or on an accelerator (`nodes.accelerator`; slim-llama is a preset).
// Of the three protocols only resonance has an encoder. A digest is a hash of all events of a run.
import { describe, expect, it } from "vitest";
import { createLinearBattery } from "../../models/battery/linear.ts";
import { boardCatalogue } from "../../models/board/catalogue.ts";
import { POWER_STATE } from "../../sim/energy/ledger.ts";
import { World } from "../../sim/world.ts";
import { runText, scenarioOf } from "../support/scenarios.ts";
import { silent } from "../support/toy-protocols.ts";
import { PLAIN, worldOf } from "../support/worlds.ts";

const SAMPLES = 100;
const DURATION_S = SAMPLES;
/** One sensing node next to the gateway, with a threshold so high that only its first sample is sent. */
const QUIET = `title: One quiet node
duration: ${DURATION_S} s
nodes: { count: 1, bootSpread: 0 s, clockDrift: 0 ppm }
topology: line
sensor: { kind: vibration, every: 1 s, probability: 0 % }
encoder: { kind: level-hdc, range: [0 Hz, 1000 Hz] }
protocols: { resonance: { threshold: 0.5 }, deadband: { delta: 500 Hz }, send-all: }
`;

const SUPPLY_V = 3;
/** The currents of the nRF52840's processor. */
const CPU_A = 3.3e-3;
const SLEEP_A = 3.16e-6;
const SLIM_LLAMA_A = 27.357e-3;

const SLIM_LLAMA = ["nodes.accelerator=slim-llama"];
const cpuJ = (set: readonly string[], protocol: string) =>
  runText(QUIET, set).protocols[protocol].metrics.energyByStateJ.cpu;

describe("an encoded sample that is suppressed", () => {
  // One encoding is 1155 operations on 1152 B. `activeA` is the current above that of sleep.
  it.each([
    // ⌈1155 ÷ 128 MOPS⌉
    { processor: "the board's processor", set: [], sampleUs: 10, activeA: CPU_A - SLEEP_A },
    // ⌈1155 ÷ 256 MOPS⌉
    { processor: "DSP instructions", set: ["nodes.accelerator=mcu-dsp"], sampleUs: 5, activeA: CPU_A - SLEEP_A },
    // 1 ms to wake up + ⌈1152 B ÷ 1.6 GB/s⌉
    { processor: "an accelerator", set: SLIM_LLAMA, sampleUs: 1001, activeA: SLIM_LLAMA_A },
    {
      processor: "a slower one",
      set: ["nodes.accelerator={ kind: slim-llama, wakeUp: 5 ms, memory: 1152 kB/s }"],
      sampleUs: 6000,
      activeA: SLIM_LLAMA_A,
    },
  ])("costs exactly the energy of its computation on $processor", ({ set, sampleUs, activeA }) => {
    const { metrics } = runText(QUIET, set).protocols.resonance;
    expect(metrics).toMatchObject({ samples: SAMPLES, transmissions: 1 });
    const costJ = SAMPLES * sampleUs * 1e-6 * activeA * SUPPLY_V;
    expect(metrics.energyByStateJ.cpu).toBeCloseTo(costJ, 12);
    // The tolerance is tight enough to notice if only the one transmitted sample were charged.
    expect(metrics.energyByStateJ.cpu).not.toBeCloseTo(costJ / SAMPLES, 12);
  });

  it("does not wake the accelerator under a protocol without an encoder", () => {
    expect(cpuJ(SLIM_LLAMA, "send-all")).toBe(0);
    expect(cpuJ(SLIM_LLAMA, "deadband")).toBeGreaterThan(0);
    expect(cpuJ(SLIM_LLAMA, "deadband")).toBe(cpuJ([], "deadband"));
  });

  it("is delayed by the accelerator, which leaves protocols without an encoder unchanged", () => {
    const [plain, accelerated] = [[], SLIM_LLAMA].map((set) => runText(QUIET, set));
    for (const name of ["deadband", "send-all"]) {
      expect(accelerated.protocols[name].digest).toBe(plain.protocols[name].digest);
      expect(accelerated.protocols[name].metrics).toEqual({
        ...plain.protocols[name].metrics,
        acceleratorJ: 0,
        acceleratorShare: 0,
      });
    }
    const latency = (result: typeof plain) => result.protocols.resonance.metrics.latencyS!.mean;
    // The times per sample of the table above.
    expect(latency(accelerated) - latency(plain)).toBeCloseTo((1001 - 10) * 1e-6, 9);
  });

  it("adds the accelerator's sleep current under every protocol", () => {
    const set = ["nodes.accelerator={ kind: slim-llama, sleepCurrent: 10 uA }"];
    const [plain, leaky] = [SLIM_LLAMA, set].map((one) => runText(QUIET, one));
    for (const name of ["resonance", "send-all"]) {
      const sleepJ = (result: typeof plain) => result.protocols[name].metrics.energyByStateJ.sleep;
      expect(sleepJ(leaky) - sleepJ(plain)).toBeCloseTo(DURATION_S * 10e-6 * SUPPLY_V, 12);
    }
  });
});

describe("an accelerator that cannot keep up", () => {
  it.each([
    ["is too slow to wake up", ["nodes.accelerator=raspberry-pi-5"], /10000 ms of it are to wake up/],
    ["is too slow", ["nodes.accelerator={ kind: cortex-m4, operationsPerSecond: 1000 }"], /1155.02 ms .* 1000 ms/],
  ])("is rejected if it %s", (_, set, words) => {
    expect(() => runText(QUIET, set)).toThrow(words);
  });

  it("may stay awake, at the cost of its idle current", () => {
    const awake = "nodes.accelerator={ kind: raspberry-pi-5, wakeUp: 0 s, sleepCurrent: 1 A }";
    const { energyByStateJ } = runText(QUIET, [awake]).protocols.resonance.metrics;
    expect(energyByStateJ.sleep).toBeCloseTo(DURATION_S * SUPPLY_V * (1 + SLEEP_A), 1);
  });
});

describe("a scenario", () => {
  it("lists the processor's parameters, and states an accelerator's among the assumptions", () => {
    expect(scenarioOf(QUIET).readable.nodes).toMatchObject({ accelerator: { kind: "cpu" } });
    expect(scenarioOf(QUIET, SLIM_LLAMA).readable.nodes).toMatchObject({
      accelerator: {
        kind: "slim-llama",
        wakeUp: "1 ms",
        operationsPerSecond: 107.5e9,
        memory: "12.8 Gbit/s",
        current: "27.357 mA",
        sleepCurrent: "0 mA",
      },
    });
    expect(runText(QUIET).assumptions.join()).not.toContain("accelerator");
    expect(runText(QUIET, SLIM_LLAMA).assumptions.join("\n")).toMatch(/accelerator.*\b1 ms.* 27\.357 mA/);
  });
});

describe("energy on an accelerator", () => {
  const accelerator = { wakeUs: 10_000, operationsPerS: 1e6, bytesPerS: 1e6, activeA: 0.02, sleepA: 5e-6 };
  const sendsNothing = { ...silent(0), sampleWork: { operations: 10_000, bytes: 0, forAccelerator: true } } as const;
  /** Per sample: 10 ms to wake up and 10 ms to compute. */
  const WORK_S = 0.02;
  /** The receiver is always on. */
  const IDLE_A = boardCatalogue.nrf52840.radios.ieee802154.receiveA + accelerator.sleepA;
  const END_US = DURATION_S * 1e6;
  const [GATEWAY, SENSOR] = [0, 1];

  /** Runs a gateway and one node that takes a sample each second. */
  function runWith({ capacityC }): World {
    const spec = worldOf({ ...PLAIN, samples: SAMPLES });
    const nodes = spec.nodes.map((node) =>
      node.isGateway ? node : { ...node, accelerator, battery: createLinearBattery(capacityC) },
    );
    const run = new World({ ...spec, nodes, durationUs: END_US }, sendsNothing);
    run.run();
    return run;
  }

  it("is the sum of time × current over the power states", () => {
    const run = runWith({ capacityC: 7200 });
    const workC = SAMPLES * WORK_S * accelerator.activeA;
    expect(run.stateChargeC(SENSOR, POWER_STATE.cpu, END_US)).toBeCloseTo(workC, 12);
    expect(run.chargeC(SENSOR, END_US)).toBeCloseTo(DURATION_S * IDLE_A + workC, 9);
    expect(run.stateChargeC(GATEWAY, POWER_STATE.cpu, END_US)).toBe(0);
  });

  it("depletes a battery at the time given by the sum of all loads", () => {
    const duringWorkC = WORK_S * (IDLE_A + accelerator.activeA);
    const perSecondC = duringWorkC + (1 - WORK_S) * IDLE_A;
    // Ten whole seconds, and half of the work of the eleventh sample.
    const run = runWith({ capacityC: 10 * perSecondC + duringWorkC / 2 });
    expect(Math.abs(run.diedUs[SENSOR] - 10_010_000)).toBeLessThanOrEqual(2);
  });
});
