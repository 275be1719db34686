/** Scenarios with coordinated sampled listening (CSL): energy, stated assumptions and invalid settings. */
import { describe, expect, it } from "vitest";
import { nrf52840 } from "../../../models/board/nrf52-boards.ts";
import { World } from "../../../sim/world.ts";
import { nodeEnergyByState } from "../../../src/run/energy/node-energy.ts";
import { describeAssumptions } from "../../../src/run/setup/assumptions.ts";
import { build } from "../../../src/run/setup/build.ts";
import { scenarioOf } from "../../support/scenarios.ts";
import { setupErrorOf } from "../setup-errors.ts";

const UC_PER_C = 1e6;
const MINUTES = 19;

const ONE_LEAF = "count: 1, placement: { kind: line, spacing: 5 m }";
const TWO_LEAVES = "count: 2, placement: { kind: line, spacing: 5 m }";

const text = (radio: string, nodes = ONE_LEAF, audience = "sink") => `title: Leaves
seed: leaves
duration: ${MINUTES} min
nodes: { board: nrf52840, bootSpread: 0 s, ${nodes} }
radio: { kind: ieee802154, txPower: 0 dBm, ${radio} }
channel: { pathLoss: { kind: log-distance, exponent: 3, referenceLoss: 46.6777 dB } }
sensor: { kind: vibration, every: 100 d }
audience: ${audience}
protocols: { send-all: }
`;

const built = (...settings: Parameters<typeof text>) => build(scenarioOf(text(...settings)), () => "");

/** The charge per minute of an idle leaf, in µC above sleep, for its receive windows and for its polls. */
function drawnUc(radio: string): { windows: number; polls: number } {
  const { world: spec, protocols } = built(radio);
  const world = new World(spec, protocols[0].protocol);
  world.run();
  const { idleListening, receive, transmit } = nodeEnergyByState(world, 0);
  const perMinute = UC_PER_C / nrf52840.supplyV / MINUTES;
  return { windows: idleListening * perMinute, polls: (receive + transmit) * perMinute };
}

describe("a leaf that listens once a second", () => {
  // The currents of the nRF52840, above that of sleep.
  const SLEEP_A = 3.16e-6;
  const [crystalA, cpuA, transmitA] = [646e-6 - SLEEP_A, 3.3e-3 - SLEEP_A, 6.4e-3 - SLEEP_A];
  const listenA = nrf52840.radios.ieee802154.receiveA - nrf52840.sleepA;
  /** Each wake-up: the crystal starts, the receiver ramps up, and the processor works. */
  const wakeC = 300e-6 * crystalA + 40e-6 * listenA + 1430e-6 * cpuA;
  /** 584 µs, plus ±40 ppm of the time since the last poll, which averages 9 to 10 s with a poll every 19 s. */
  const windowC = (ageS: number) => wakeC + (584e-6 + 2 * 40e-6 * ageS) * listenA;

  it("draws the hand-calculated charge for its windows and polls", () => {
    const { windows, polls } = drawnUc("listening: csl");
    expect(Math.abs(windows / (60 * windowC(9.5) * UC_PER_C) - 1)).toBeLessThan(0.02);
    // The crystal runs during a mean back-off of 1,120 µs; 18 bytes are sent and 11 received.
    const pollC = wakeC + 1120e-6 * crystalA + 864e-6 * listenA + 576e-6 * transmitA;
    // The sixtieth poll would come just after the end of the run.
    expect(polls).toBeCloseTo((59 / MINUTES) * pollC * UC_PER_C, 6);
  });

  it("draws within 5 % of what Nordic measured, though its polls are shorter than Thread's", () => {
    const { windows, polls } = drawnUc("listening: csl");
    const minuteUc = windows + polls + nrf52840.sleepA * 60 * UC_PER_C;
    const measuredUc = { perMinute: 1112.5, perWindow: 14.22, perPoll: 24.9 };
    expect(Math.abs(minuteUc / measuredUc.perMinute - 1)).toBeLessThan(0.05);
    expect(Math.abs(windows / 60 / measuredUc.perWindow - 1)).toBeLessThan(0.05);
    expect((polls * MINUTES) / 59 / measuredUc.perPoll).toBeLessThan(0.65);
  });

  it("has longer windows if it polls less often, and fewer with a longer period", () => {
    const rare = drawnUc("listening: { kind: csl, timeout: 115 s }").windows;
    expect(Math.abs(rare / (60 * windowC(57) * UC_PER_C) - 1)).toBeLessThan(0.02);
    const half = drawnUc("listening: { kind: csl, period: 2 s }").windows;
    expect(Math.abs(half / (30 * windowC(9.5) * UC_PER_C) - 1)).toBeLessThan(0.02);
  });

  it("is among the assumptions", () => {
    const noteOf = (radio: string) => {
      const scenario = built(radio);
      return describeAssumptions(scenario, scenario.protocols).join("\n");
    };
    expect(noteOf("listening: { kind: csl, period: 500 ms }")).toMatch(/CSL.* 500 ms/);
    expect(noteOf("listening: always-on")).not.toContain("CSL");
  });
});

describe("CSL leaves are rejected", () => {
  const line = "count: 3, gateways: 1, placement: { kind: line, spacing: 32 m, gateway: end }";
  const refusal = (...settings: Parameters<typeof text>) =>
    setupErrorOf(() => build(scenarioOf(text(...settings), ["outOfRange=refuse"]), () => ""));

  it("if they would have to relay, with a remedy", () => {
    const { path, hint } = refusal("listening: csl", line);
    expect(path).toEqual(["radio", "listening"]);
    expect(hint).toMatch(/`listening: always-on, leaves: csl`/);
    expect(() => built("listening: always-on, leaves: csl", line)).not.toThrow();
  });

  it("if there is no gateway and hence no parent", () => {
    const { path, hint } = refusal("listening: csl", TWO_LEAVES, "all");
    expect(path).toEqual(["radio", "listening"]);
    expect(hint).toContain("nodes.gateways");
  });

  it("at the path of the setting that the scenario uses", () => {
    const pathOf = (radio: string) => refusal(radio, TWO_LEAVES, "all").path;
    expect(pathOf("listening: csl")).toEqual(["radio", "listening"]);
    expect(pathOf("listening: always-on, leaves: csl")).toEqual(["radio", "leaves"]);
    expect(pathOf("listening: always-on, leaves: sleepy-leaf")).toEqual(["radio", "leaves"]);
  });

  it("if their parents sleep", () => {
    const { path, message, hint } = refusal("listening: lpl, leaves: csl", line);
    expect(path).toEqual(["radio", "leaves"]);
    expect(message).toContain("uses lpl");
    expect(hint).toContain("listening: always-on");
  });

  it("if their windows would overlap", () => {
    const { path, message } = refusal("listening: { kind: csl, period: 10 ms, timeout: 1000 s }");
    expect(path).toEqual(["radio", "listening", "timeout"]);
    // ±40 ppm between two clocks over 1000 s widens the window by 80 ms.
    expect(message).toMatch(/1000 s.*±20 ppm.* 81 ms.* 10 ms/);
  });
});
