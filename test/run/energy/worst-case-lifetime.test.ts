// The worst-case lifetime makes pessimistic assumptions about the hardware that a scenario leaves unspecified ("open").
// `nodes.draws` lists a node's other parts, `nodes.awake` is its time awake per message, and "cell" is the type of battery.
import { describe, expect, it } from "vitest";
import { createLinearBattery } from "../../../models/battery/linear.ts";
import { boardCatalogue } from "../../../models/board/catalogue.ts";
import {
  applyWorstCase,
  type LifetimeInput,
  nodeLifetimeDays,
  worstCaseAssumptions,
} from "../../../src/run/energy/battery-lifetime.ts";
import { runText } from "../../support/scenarios.ts";

const S = 1e6;
const DAY_S = 86_400;
const battery = createLinearBattery(7200, { leakA: 1e-6, shelfLifeS: 1e12 });
/** An hour at 20 µA. */
const source: LifetimeInput = {
  battery,
  diedUs: Number.POSITIVE_INFINITY,
  bootUs: 5 * S,
  aliveUs: 3600 * S,
  drawnC: 0.072,
};

describe("the worst-case lifetime", () => {
  it("assumes less usable charge and more current", () => {
    // Half of the 7200 C is usable, 10 µA more flows at rest, and each message costs 3 mA for 60 ms.
    const open = { share: 0.5, restA: 10e-6, awakeA: 3e-3, awakeS: 0.06 };
    const messagesPerHour = 36; // 1.8 µA on average
    const worstDays = (assumed: typeof open) => nodeLifetimeDays(applyWorstCase(source, assumed, messagesPerHour));
    const usableC = 3600;
    // The node's own current, the extra at rest, the messages and the battery's leak.
    expect(worstDays(open)).toBeCloseTo(usableC / (20e-6 + 10e-6 + 1.8e-6 + 1e-6) / DAY_S, 6);
    // A node can be awake at most all the time, here at 1 A.
    expect(worstDays({ ...open, awakeA: 1, awakeS: 1e9 })).toBeCloseTo(usableC / DAY_S, 0);
  });

  it("equals the nominal lifetime if all parameters are specified", () => {
    const board = boardCatalogue.nrf52840;
    const node = { battery, board, parts: [], awake: { currentA: 0, lastsUs: 0 } };
    const all = worstCaseAssumptions(node as never);
    expect(nodeLifetimeDays(applyWorstCase(source, all, 1000))).toBeCloseTo(nodeLifetimeDays(source), 6);
    // Unspecified parts are assumed to raise the sleep current to 15 µA.
    expect(worstCaseAssumptions({ ...node, parts: undefined } as never).restA).toBeCloseTo(15e-6 - board.sleepA, 12);
  });

  const wifi = (nodes: string, radio = "") => {
    const { lifeDays, lifeAtWorstDays } = runText(`
title: Boots
duration: 2 h
nodes: { count: 1, board: esp32, bootSpread: 0 s, placement: { kind: line, spacing: 5 m }, ${nodes} }
radio: { kind: wifi, ${radio} }
battery: { kind: 2-aa-alkaline, temperature: 20 °C, cutOff: 2 V }
sensor: { kind: vibration, every: 1 min }
audience: sink
protocols: { deadband: { delta: 1000 Hz } }
`).protocols.deadband!.metrics;
    return { nominal: lifeDays!.firstDead, worst: lifeAtWorstDays!.firstDead };
  };

  it("assumes the slowest firmware boot, unless the scenario sets the firmware or the awake time", () => {
    const slowest = wifi("draws: []", "boot: micropython");
    expect(wifi("draws: []").worst / slowest.worst).toBeCloseTo(1, 1);
    for (const { nominal, worst } of [slowest, wifi("draws: []", "boot: tuned"), wifi("draws: [], awake: 0 s")])
      expect(worst / nominal).toBeCloseTo(1, 1);
  });

  it("gives a bare module a regulator, unless the scenario lists its parts", () => {
    const withRegulator = wifi("awake: 0 s, draws: [cheap-regulator]");
    expect(wifi("awake: 0 s").worst / withRegulator.nominal).toBeCloseTo(1, 2);
    expect(withRegulator.worst / withRegulator.nominal).toBeCloseTo(1, 6);
  });

  it("approaches the nominal lifetime as the scenario specifies more parameters", () => {
    const run = (nodes: string, battery: string) => {
      const result = runText(`
title: Lives
seed: worst
duration: 30 min
nodes: { count: 3, placement: { kind: line, spacing: 10 m }, ${nodes} }
radio: ieee802154
battery: ${battery}
sensor: { kind: vibration, every: 10 min }
protocols: { send-all: }
`);
      const { lifeDays, lifeAtWorstDays } = result.protocols["send-all"]!.metrics;
      return { open: result.leavesOpen, nominal: lifeDays!.firstDead, worst: lifeAtWorstDays!.firstDead };
    };
    const nothing = run("", "{ capacity: 10 mAh }");
    expect(nothing.open).toEqual(["cell", "parts", "awake"]);
    expect(nothing.worst).toBeLessThan(0.6 * nothing.nominal);
    const all = run("draws: [], awake: 0 s", "{ kind: 2-aa-alkaline, temperature: 20 °C }");
    expect(all.open).toEqual([]);
    expect(all.worst / all.nominal).toBeCloseTo(1, 9);
    expect(run("draws: [], awake: 0 s", "cr2032").open).toEqual(["temperature"]);
  });
});
