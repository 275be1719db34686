// A node's peak current. Its board sleeps at 1 mA, computes at 4 mA, receives at 10 mA, and sends at 8 mA (0 dBm) or 20 mA (10 dBm).
import { describe, expect, it } from "vitest";
import { createLinearBattery } from "../../../models/battery/linear.ts";
import { boardCatalogue } from "../../../models/board/catalogue.ts";
import { peakCurrents, withPeakLoads } from "../../../sim/energy/peak-load.ts";
import { silent } from "../../support/toy-protocols.ts";
import { PLAIN, worldOf } from "../../support/worlds.ts";

const radio = {
  receiveA: 0.01,
  transmitA: [
    [0, 0.008],
    [10, 0.02],
  ],
};
const board = { ...boardCatalogue.nrf52840, sleepA: 0.001, cpuA: 0.004, radios: { ieee802154: radio } };
const ENCODING = { ...silent(0), sampleWork: { operations: 1, bytes: 0, forAccelerator: true } };
const pulse = (currentA: number) => ({ currentA, lastsUs: 1 });
const accelerator = { wakeUs: 0, operationsPerS: 1, bytesPerS: 1, activeA: 0.05, sleepA: 0.002 };

/** A gateway, and node 1 with these changes. */
function worldWith(changes: object, transmitPowerDbm = 0) {
  const spec = worldOf(PLAIN);
  const nodes = spec.nodes.with(1, { ...spec.nodes[1], board, ...changes });
  return { ...spec, nodes, medium: { ...spec.medium, transmitPowerDbm } };
}

describe("the peak current", () => {
  it.each([
    { load: "receiving", changes: {}, peakA: 0.01 },
    { load: "sending at high power", changes: {}, powerDbm: 10, peakA: 0.02 },
    { load: "the processor", changes: { board: { ...board, cpuA: 0.015 }, sensor: undefined }, peakA: 0.015 },
    { load: "a boot from deep sleep", changes: { boot: pulse(0.03) }, peakA: 0.031 },
    {
      load: "all sensors together",
      changes: { parts: [{ steadyA: 0, sample: pulse(0.007) }, { steadyA: 0, sample: pulse(0.008) }, { steadyA: 0 }] },
      peakA: 0.016,
    },
    { load: "the accelerator, with its sleep current", changes: { accelerator, boot: pulse(0.03) }, peakA: 0.053 },
    {
      load: "the radio and the steady loads",
      changes: { parts: [{ steadyA: 0.002 }, { steadyA: 0.003 }] },
      peakA: 0.015,
    },
    { load: "the radio if the node never samples", changes: { boot: pulse(0.03), sensor: undefined }, peakA: 0.01 },
  ])("can be that of $load", ({ changes, powerDbm, peakA }) => {
    expect(peakCurrents(worldWith(changes, powerDbm), ENCODING)(1)).toBeCloseTo(peakA, 12);
  });

  it("selects the charge of a cell that sags, and leaves other nodes as they are", () => {
    const battery = createLinearBattery(100, undefined, 1, {
      atPeak: (peakA) => createLinearBattery(100 - 1000 * peakA),
    });
    const sagging = worldWith({ battery });
    const { nodes } = withPeakLoads(sagging, ENCODING);
    expect(nodes[1].battery!.capacityC).toBe(90);
    expect(nodes[0]).toBe(sagging.nodes[0]);
    const ideal = worldWith({ battery: createLinearBattery(100) });
    expect(withPeakLoads(ideal, ENCODING)).toBe(ideal);
  });
});
