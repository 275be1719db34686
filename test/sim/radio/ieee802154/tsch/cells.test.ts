// The cost of an empty cell, the receive window and Orchestra's root rule.
import { describe, expect, it } from "vitest";
import { POWER_STATE } from "../../../../../sim/energy/ledger.ts";
import { World } from "../../../../../sim/world.ts";
import { build } from "../../../../../src/run/setup/build.ts";
import { runText, scenarioOf } from "../../../../support/scenarios.ts";

const SCENARIO = `title: TSCH cells
seed: a
duration: 5 min
nodes: { count: 1, placement: { kind: grid, spacing: 5 m } }
radio: { kind: ieee802154, listening: { kind: tsch, schedule: { kind: orchestra } } }
traffic: { kind: periodic, every: 10 s, size: 8 B }
protocols: { p: send-all }
`;
const windowOf = (length: string) => `radio.listening.receiveWindow=${length}`;
const schedule = (setting: string) => `radio.listening.schedule.${setting}`;

function simulate(...set: string[]) {
  const { protocols, diagnostics = [] } = runText(SCENARIO, set, { isChecked: true });
  expect(protocols.p.violations).toEqual([]);
  return { ...protocols.p.metrics, diagnostics };
}

describe("an idle wake-up", () => {
  const TSCH = "kind: tsch, beaconInterval: 4 min, keepAlive: 5 min, schedule: { kind: minimal, slotframe: 101 }";

  it.each([
    [7.4, "kind: lpl, interval: 1010 ms"],
    // The receiver's 6.53 mA for the window and 250 µs before it, and 4.9 µC for the crystal and the processor.
    [20.9, TSCH],
    [13.1, `${TSCH}, receiveWindow: 1 ms`],
  ])("costs %f µC with %s", (chargeUc, mode) => {
    const set = [`radio.listening={ ${mode} }`, "traffic.every=30 min", "duration=70 min", "warmup=10 min"];
    const eachUc = (1e6 * simulate(...set).energyByStateJ.idleListening) / 3 / (3600 / 1.01);
    expect(Math.abs(eachUc / chargeUc - 1)).toBeLessThan(0.02);
  });
});

describe("the receiver's early start", () => {
  /** The listening of a node and its gateway for each acknowledged frame, less the airtime of both. */
  function listeningUs() {
    const [busy, quiet] = ["1 s", "1 d"].map((every) => {
      const set = [`traffic.every=${every}`, "radio.listening.beaconInterval=1 d", "radio.listening.keepAlive=1 h"];
      const { world: spec, protocols } = build(scenarioOf(SCENARIO, [...set, "nodes.clockDrift=0 ppm"]), () => "");
      const world = new World(spec, protocols[0].protocol, []);
      world.run();
      const totalUs = (state) => world.ledger.residency(0, state, 300e6) + world.ledger.residency(1, state, 300e6);
      return { beyondUs: totalUs(POWER_STATE.listen) - totalUs(POWER_STATE.transmit), world };
    });
    const frames = busy.world.linkLayer.slots!.cells[1].usedSlots.reduce((sum, count) => sum + count);
    return (busy.beyondUs - quiet.beyondUs) / frames;
  }

  it("is paid before a frame and before its acknowledgement", () => {
    // Each side has its early start, half its window, and a turnaround of 192 µs before it sends.
    expect(listeningUs()).toBeCloseTo(250 + 1100 + 192 + (250 + 200 + 192), -1);
  });

  it("counts towards an idle node's duty cycle", () => {
    const minimal = "radio.listening={ kind: tsch, receiveWindow: 1 ms, beaconInterval: 1 h, schedule: minimal }";
    expect(simulate(minimal, "traffic.every=1 d").radioDutyCycle / (1250 / 70_000)).toBeCloseTo(1, 1.7);
  });
});

describe("the receive window", () => {
  // Only the messages' ACKs synchronise the node, so each ppm is 10 µs, of which they correct at most a quarter of the window.
  it.each([
    ["1 ms", 25, true],
    ["1 ms", 45, false],
    ["2.2 ms", 55, true],
    ["2.2 ms", 100, false],
  ])("of %s follows a change of %i ppm: %s", (length, ppm, isFollowed) => {
    const fault = `faults=[{ kind: clock, who: all, at: 1 min, drift: ${ppm} ppm }]`;
    const { deliveryRatio, tschSyncLosses } = simulate(windowOf(length), "radio.listening.beaconInterval=1 d", fault);
    expect([deliveryRatio === 1, tschSyncLosses === 0]).toEqual([isFollowed, isFollowed]);
  });
});

describe("the root rule", () => {
  const RULE = schedule("rootRule=true");
  const SLOW = schedule("unicastSlotframe=307");

  it.each(["warm", "cold"])("relieves the gateway's cell after a %s start", (start) => {
    const set = [SLOW, "nodes.count=6", `radio.listening.start=${start}`, "warmup=10 min", "duration=15 min"];
    expect(simulate(...set).deliveryRatio).toBeLessThan(0.6);
    const { deliveryRatio, latencyS } = simulate(...set, RULE);
    expect(deliveryRatio).toBe(1);
    expect(latencyS!.p50).toBeLessThan(0.07);
  });

  it("charges only the gateway for listening in every slot", () => {
    const { world: spec, protocols } = build(scenarioOf(SCENARIO, [RULE]), () => "");
    const world = new World(spec, protocols[0].protocol, []);
    world.run();
    spec.nodes.forEach(({ isGateway, bootUs }, node) => {
      const cells = world.stateChargeC(node, POWER_STATE.sample, spec.durationUs) / 20.9e-6;
      expect(cells / ((spec.durationUs - bootUs) / 10_000)).toBeCloseTo(isGateway ? 1 : 0.091, 2);
    });
  });

  it("names its slotframe if that is full, and a shorter one helps", () => {
    const busy = [RULE, "traffic.every=50 ms", "duration=30 s"];
    const full = simulate(...busy).diagnostics.find(({ code }) => code === "cell-full");
    expect(full).toMatchObject({ path: schedule("rootSlotframe"), values: { cellsPerS: expect.closeTo(100 / 7) } });
    expect(simulate(...busy, schedule("rootSlotframe=3")).deliveryRatio).toBeGreaterThan(0.98);
  });

  it("keeps its cells from hiding behind the common cell", () => {
    const set = [RULE, "nodes.count=8", schedule("broadcastSlotframe=7")];
    expect(simulate(...set).deliveryRatio).toBe(1);
    expect(() => simulate(...set, schedule("rootSlotframe=7"))).toThrow(/coprime/);
  });

  it("warns of a slotframe without the rule", () => {
    const { diagnostics } = simulate(schedule("rootSlotframe=3"));
    expect(diagnostics.map(({ path }) => path)).toContain(schedule("rootSlotframe"));
  });
});
