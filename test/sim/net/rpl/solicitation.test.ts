/** The DIS messages of a node without a parent: their interval, its back-off, and what an outage of the gateway costs. */
import { afterEach, describe, expect, it, vi } from "vitest";
import { Rpl } from "../../../../sim/net/rpl/rpl.ts";
import { findUnusedSettings } from "../../../../src/run/checks/unused-settings.ts";
import { runText, scenarioOf } from "../../../support/scenarios.ts";

const TEXT = `
title: Three relays in a line
duration: 150 min
warmup: 10 min
nodes: { count: 3, gateways: 1 }
topology: { kind: line, gateway: first }
radio: { kind: ieee802154, txPower: 8 dBm, listening: { kind: lpl, interval: 2 s } }
routing: rpl
rpl: { minInterval: 60 s, doublings: 10, probeInterval: off }
battery: cr2032
sensor: { kind: vibration, every: 1 min }
audience: sink
protocols: { p: { kind: send-all } }
`;
const resultOf = (...set: string[]) => runText(TEXT, set).protocols.p;

afterEach(() => {
  vi.restoreAllMocks();
});

describe("the DIS interval", () => {
  /** The times of one node's DIS messages in an outage from 30 min, and in another from 12 h. */
  function outages(...set: string[]): number[][] {
    const timesS: number[] = [];
    const { sendToNeighbour } = Rpl.prototype;
    const spy = vi.spyOn(Rpl.prototype, "sendToNeighbour").mockImplementation(function (node, to, message) {
      // The steady run follows the first.
      if (message[0] === 0 && this === spy.mock.contexts[0]) timesS.push(this.parts.kernel.nowUs / 1e6);
      sendToNeighbour.call(this, node, to, message);
    });
    const faults = "faults=[{ who: gateways, at: 30 min, for: 10 h }, { who: gateways, at: 12 h }]";
    resultOf("nodes.count=1", "radio.listening=always-on", "duration=14 h", faults, ...set);
    spy.mockRestore();
    return [timesS.filter((atS) => atS < 12 * 3600), timesS.filter((atS) => atS >= 12 * 3600)];
  }

  it.each([
    { set: [], intervalS: 30, doublings: 0 },
    { set: ["rpl.disInterval=2 min"], intervalS: 120, doublings: 0 },
    { set: ["rpl.disInterval=10 s", "rpl.disDoublings=4"], intervalS: 10, doublings: 4 },
  ])("is $intervalS s ± 50 %, and doubles $doublings times in each outage", ({ set, intervalS, doublings }) => {
    for (const timesS of outages(...set)) {
      const ratios = timesS.slice(1).map((atS, i) => (atS - timesS[i]) / intervalS / 2 ** Math.min(i + 1, doublings));
      expect(ratios.length).toBeGreaterThan(30);
      expect(Math.min(...ratios)).toBeGreaterThanOrEqual(0.5);
      expect(Math.min(...ratios)).toBeLessThan(0.7);
      expect(Math.max(...ratios)).toBeGreaterThan(1.3);
      expect(Math.max(...ratios)).toBeLessThanOrEqual(1.5);
    }
  });

  it.each(["rpl.disInterval=0 s", "rpl.disInterval=off", "rpl.disDoublings=-1", "rpl.disDoublings=31"])(
    "cannot be %s",
    (setting) => {
      expect(() => scenarioOf(TEXT, [setting])).toThrow(setting.split("=")[0]);
    },
  );

  it("is reported as unused with static routes", () => {
    const unused = (routing: string) =>
      findUnusedSettings([scenarioOf(TEXT, ["rpl=", "rpl={ disInterval: 1 min, disDoublings: 2 }", routing])]);
    expect(unused("routing=known").map(({ path }) => path)).toEqual(["rpl"]);
    expect(unused("routing=rpl")).toEqual([]);
  });
});

describe("an hour without the gateway", () => {
  const REBOOT = "faults=[{ who: gateways, at: 1 h, for: 1 h }]";
  const PARTITION = "faults=[{ kind: partition, who: [gateway], at: 1 h, for: 1 h }]";
  const BACK_OFF = "rpl.disDoublings=5";

  it("costs a relay 0.4 % of a CR2032, and under a fifth of that with a back-off", () => {
    const usualJ = resultOf().metrics.energyJ;
    const cellJ = 0.225 * 3600 * 3;
    const costPercent = (...set: string[]) => (100 * (resultOf(REBOOT, ...set).metrics.energyJ - usualJ)) / 3 / cellJ;
    expect(costPercent()).toBeCloseTo(0.41, 1);
    expect(costPercent(BACK_OFF)).toBeGreaterThan(0.04);
    expect(costPercent(BACK_OFF)).toBeLessThan(0.08);
  });

  /** From the end of the outage until the last node delivers again; the median of 31 seeds, since they range from 3 to 23 min. */
  const rejoinS = (...set: string[]) =>
    Array.from({ length: 31 }, (_, index) => resultOf(`seed=${index + 1}`, ...set).metrics.aoiS.max - 3600).sort(
      (a, b) => a - b,
    )[15];

  it("ends later with a back-off if the gateway was only cut off, and so waits for a DIS", () => {
    expect(rejoinS(PARTITION)).toBeLessThan(300);
    const backedOffS = rejoinS(PARTITION, BACK_OFF);
    expect(backedOffS).toBeGreaterThan(450);
    expect(backedOffS).toBeLessThan(300 + 1.5 * 30 * 2 ** 5);
  });

  it("ends as soon with a back-off if the gateway reboots, and so sends DIOs unasked", () => {
    expect(rejoinS(REBOOT, BACK_OFF)).toBeLessThan(300);
  });
});
