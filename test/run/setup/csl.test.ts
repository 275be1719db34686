/** Scenarios with synchronised leaves (CSL): what they draw, what is said of them, and which settings are refused. */
import { describe, expect, it } from "vitest";
import { nrf52840 } from "../../../models/board/nrf52-boards.ts";
import { World } from "../../../sim/world.ts";
import { nodeEnergyByState } from "../../../src/run/metrics/node-energy.ts";
import { describeAssumptions } from "../../../src/run/setup/assumptions.ts";
import { build } from "../../../src/run/setup/build.ts";
import { SetupError } from "../../../src/run/setup/setup-error.ts";
import { scenarioOf } from "../../support/scenarios.ts";

const UC = 1e6;
const MINUTES = 19;

const PAIR = "count: 1, placement: { kind: line, spacing: 5 m }";

const text = (radio: string, nodes = PAIR, audience = "sink") => `title: Leaves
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

/** The charge a minute of a leaf that neither sends nor gets anything, µC above sleep: of its windows, and of its polls. */
function drawnUc(radio: string): { windows: number; polls: number } {
  const { world: spec, protocols } = built(radio);
  const world = new World(spec, protocols[0].protocol);
  world.run();
  const { idleListening, receive, transmit } = nodeEnergyByState(world, 0);
  const perMinute = UC / nrf52840.supplyV / MINUTES;
  return { windows: idleListening * perMinute, polls: (receive + transmit) * perMinute };
}

describe("a leaf that listens once a second", () => {
  // By hand: crystal 300 µs, ramp-up 40 µs, work 1,430 µs, and the receiver's window.
  const listenA = nrf52840.radios.ieee802154.receiveA - nrf52840.sleepA;
  const wakeC = 300e-6 * (646e-6 - 3.16e-6) + 40e-6 * listenA + 1430e-6 * (3.3e-3 - 3.16e-6);
  /** 584 µs, and 40 ppm either way of the time since the last poll: where that is every 19 s, 9 to 10 s on average. */
  const windowC = (ageS: number) => wakeC + (584e-6 + 2 * 40e-6 * ageS) * listenA;

  it("draws what its windows and polls come to by hand", () => {
    const { windows, polls } = drawnUc("listening: csl");
    expect(Math.abs(windows / (60 * windowC(9.5) * UC) - 1)).toBeLessThan(0.02);
    // The crystal runs through a back-off of 1,120 µs at the mean; 18 bytes go out, 11 come back.
    const pollC = wakeC + 1120e-6 * (646e-6 - 3.16e-6) + 864e-6 * listenA + 576e-6 * (6.4e-3 - 3.16e-6);
    // The sixtieth would come right after the end.
    expect(polls).toBeCloseTo((59 / MINUTES) * pollC * UC, 6);
  });

  it("draws within 5 % of what Nordic measured, though its polls are shorter than Thread's", () => {
    const { windows, polls } = drawnUc("listening: csl");
    const minuteUc = windows + polls + nrf52840.sleepA * 60 * UC;
    expect(Math.abs(minuteUc / 1112.5 - 1)).toBeLessThan(0.05);
    expect(Math.abs(windows / 60 / 14.22 - 1)).toBeLessThan(0.05);
    expect((polls * MINUTES) / 59 / 24.9).toBeLessThan(0.65);
  });

  it("has longer windows where it polls more rarely, or its clock is worse", () => {
    const rare = drawnUc("listening: { kind: csl, timeout: 115 s }").windows;
    expect(Math.abs(rare / (60 * windowC(57) * UC) - 1)).toBeLessThan(0.02);
    const half = drawnUc("listening: { kind: csl, period: 2 s }").windows;
    expect(Math.abs(half / (30 * windowC(9.5) * UC) - 1)).toBeLessThan(0.02);
  });

  it("is among the assumptions", () => {
    const said = describeAssumptions(built("listening: { kind: csl, period: 500 ms }").world, [{}]).join("\n");
    expect(said).toContain("every 500 ms they listen for their parent");
    expect(describeAssumptions(built("listening: always-on").world, [{}]).join("\n")).not.toContain(
      "Synchronised leaves",
    );
  });
});

describe("synchronised leaves are refused", () => {
  const line = "count: 3, gateways: 1, placement: { kind: line, spacing: 40 m, gateway: end }";
  const refusal = (...settings: Parameters<typeof text>): SetupError => {
    try {
      built(...settings);
    } catch (error) {
      expect(error).toBeInstanceOf(SetupError);
      return error as SetupError;
    }
    throw new Error("Nothing was refused.");
  };

  it("where they are to relay, with the way out", () => {
    const { message, hint } = refusal("listening: csl", line);
    expect(message).toContain("others reach the gateway through");
    expect(hint).toBe("keep always-on here, and write `leaves: csl` for nodes that relay for no one");
    expect(() => built("listening: always-on, leaves: csl", line)).not.toThrow();
  });

  it("where there is no gateway, and so no parent", () => {
    const { message, hint } = refusal("listening: csl", PAIR.replace("1", "2"), "all");
    expect(message).toContain("has no one to poll");
    expect(hint).toContain("add one (nodes.gateways)");
  });

  it("by the setting that the file gives", () => {
    const pathOf = (radio: string) => refusal(radio, PAIR.replace("1", "2"), "all").path;
    expect(pathOf("listening: csl")).toEqual(["radio", "listening"]);
    expect(pathOf("listening: always-on, leaves: csl")).toEqual(["radio", "leaves"]);
    expect(pathOf("listening: always-on, leaves: sleepy-leaf")).toEqual(["radio", "leaves"]);
  });

  it("where their parents sleep", () => {
    const { path, message, hint } = refusal("listening: lpl, leaves: csl", line);
    expect(path).toEqual(["radio", "leaves"]);
    expect(message).toContain("uses lpl");
    expect(hint).toContain("listening: always-on");
  });

  it("where their windows would run into each other", () => {
    const { path, message } = refusal("listening: { kind: csl, period: 10 ms, timeout: 1000 s }");
    expect(path).toEqual(["radio", "listening", "timeout"]);
    expect(message).toBe(
      "radio.listening.timeout: found 1000 s, by when clocks of ±20 ppm need windows of 81 ms, expected windows shorter than the period, 10 ms",
    );
  });
});
