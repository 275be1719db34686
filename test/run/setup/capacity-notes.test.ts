import { describe, expect, it } from "vitest";
import { parseBattery } from "../../../src/features/parse-amounts.ts";
import { parseScenario } from "../../../src/loader/load.ts";
import { readRange } from "../../../src/loader/sweep/range.ts";
import { build } from "../../../src/run/setup/build.ts";
import { runText, scenarioOf } from "../../support/scenarios.ts";

const TEXT = `title: Half a joule
duration: 20 min
nodes: { count: 1, placement: { kind: line, spacing: 10 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: always-on }
battery: { kind: linear, capacity: 0.5 J }
sensor: { kind: vibration, every: 10 s }
protocols: { send-all: }
`;
const builtWith = (...set: string[]) => build(scenarioOf(TEXT, set), () => "");
const notesWith = (...set: string[]) =>
  builtWith(...set).diagnostics.filter(({ code }) => code === "capacity-as-energy");

describe("a capacity given as an energy", () => {
  it.each([[[]], [["radio=lora", "nodes.board=heltec-v3"]]])("is what a node draws until it dies, with %j", (set) => {
    const { metrics } = runText(TEXT, set).protocols["send-all"];
    expect(metrics.deaths).toBe(1);
    expect(metrics.energyJ).toBeCloseTo(0.5, 4);
  });

  it("differs from the same number of coulombs by the supply voltage", () => {
    expect(runText(TEXT, ["battery.capacity=0.5 C"]).protocols["send-all"].metrics.energyJ).toBeCloseTo(1.5, 4);
  });

  it.each(["10800 J", "10.8 kJ", "10800000 mJ", "3 Wh", "3000 mWh"])("can be written as %s", (capacity) => {
    for (const kind of ["linear", "kibam"]) {
      const { world, scenario } = builtWith(`battery={ kind: ${kind}, capacity: ${capacity} }`);
      expect(world.nodes.flatMap(({ battery }) => battery?.capacityC ?? [])).toEqual([3600]);
      expect(scenario.readable.battery).toMatchObject({ capacity: "3 Wh" });
    }
    expect(parseBattery(capacity)).toBe(capacity);
  });

  it("is stated as a charge, for each group at its own board's voltage", () => {
    const groups = "nodes.groups=[{ who: [node-2], board: heltec-v3, battery: { capacity: 3.3 Wh } }]";
    expect(notesWith("radio=lora", "nodes.count=2", "nodes.board=rak4631", groups)).toMatchObject([
      { path: "battery.capacity", values: { energyJ: 0.5, supplyV: 3.3 } },
      { path: "nodes.groups.0.battery.capacity", values: { supplyV: 3.3, capacityMah: expect.closeTo(1000) } },
    ]);
    expect(notesWith()).toMatchObject([
      { level: "note", values: { supplyV: 3, capacityMah: expect.closeTo(0.0463, 4) } },
    ]);
    expect(notesWith("battery.capacity=0.5 C")).toEqual([]);
  });

  it("can be swept over a range of mixed units", () => {
    expect(readRange("1800 J..1 Wh:500 mWh")).toEqual({ ok: true, values: ["1.8 kJ", "1 Wh"] });
  });

  it.each(["0 J", "-1 Wh", "3 V", "5"])("is refused as %s", (capacity) => {
    const loaded = parseScenario(TEXT, { file: "scenario.yaml", set: [`battery.capacity=${capacity}`] });
    expect(loaded).toMatchObject({ ok: false, problems: [{ path: "battery.capacity" }] });
  });
});
