import { describe, expect, it } from "vitest";
import { jammedArea } from "../../../../../src/addons/browser/page/animation/fault-menu.ts";
import { formatFaultEntry, formatNodeFaults } from "../../../../../src/addons/browser/page/animation/fault-text.ts";
import { nodeStatusAt } from "../../../../../src/addons/browser/page/animation/node-status.ts";
import { explainRelayOutage } from "../../../../../src/addons/browser/page/animation/protocol-panel.ts";
import { Recording } from "../../../../../src/addons/browser/page/animation/recording.ts";
import { handleSimulationRequest } from "../../../../../src/addons/browser/page/engine/run-requests.ts";
import { askedOfShipped } from "../engine/engine-page.ts";
import { madeUpSite, reelOf } from "./made-up.ts";

const whole = madeUpSite({ nodes: 50, durationUs: 6e8 });
const [sampled, begins, ends, missed] = [0, 3, 4, 6];
const downAt = (node, fromUs, untilUs = Infinity) => ({
  ...whole,
  faults: { entries: [], intervals: [{ what: "down", node, fromUs, untilUs }] },
});

/** Node 3 speaks through node 4, which speaks through node 5; its alarm of 60 s is missed. */
function recorded() {
  const recording = new Recording(whole.nodes.length, whole.durationUs);
  const frames = [
    [50e6, 2000, 3, 4, 60, 3],
    [51e6, 2000, 4, 5, 60, 3],
  ];
  const events = [
    [60e6, 3, sampled, 70, -1],
    [60e6, 3, begins, 70, -1],
    [80e6, 3, ends, Number.NaN, -1],
    [90e6, 3, missed, 60e6, -1],
  ];
  recording.add(reelOf(whole, { untilUs: 1e8, frames, events }));
  return recording;
}

describe("faults in a film", () => {
  it("are said in a line", () => {
    const said = (entry, atUs) => formatFaultEntry({ entry, atUs });
    expect(said({ who: ["node-7"], for: "10 min" }, 754e6)).toBe("node-7 down from 12:34 for 10 min");
    expect(said({ kind: "sensor-stuck", who: ["a", "b", "c", "d"] }, 0)).toBe("4 nodes sensor stuck from 00:00 on");
    expect(said({ kind: "jammed", who: { near: "node-7", within: "9 m" }, for: "1 min" }, 0)).toMatch(/^node-7 and ar/);
    expect(said({ who: "relays", pick: 1, every: "30 d" })).toBe("1 of relays down at random");
  });

  it("are said of a node while they last", () => {
    const site = downAt(3, 60e6, 120e6);
    expect(formatNodeFaults(site, 3, 60e6)).toBe("; down since 01:00, until 02:00");
    expect([formatNodeFaults(site, 3, 120e6), formatNodeFaults(site, 4, 60e6)]).toEqual(["", ""]);
    expect(formatNodeFaults(downAt(3, 60e6), 3, 5e8)).toBe("; down since 01:00, permanently");
  });

  it("jam a node's corner, or its neighbours where nodes have no places", () => {
    const opened = (name, set) =>
      [...handleSimulationRequest({ id: 1, kind: "open", asked: askedOfShipped(name, set) })][0];
    const jammed = (name, node) => {
      const who = jammedArea(opened(name), node);
      const { faults } = opened(name, [`faults=${JSON.stringify([{ kind: "jammed", who, at: "1 s", for: "1 min" }])}`]);
      return faults.intervals.map((one) => one.node);
    };
    expect(jammed("factory-hall", 0)).toEqual([0, 1, 10, 11]);
    expect(jammed("line-of-ten", 4)).toEqual([3, 4, 5]);
  });

  it("keep a node that is down from measuring", () => {
    expect(nodeStatusAt(recorded(), whole, 3, 70e6).measured?.value).toBe(70);
    expect(nodeStatusAt(recorded(), downAt(3, 55e6), 3, 70e6).measured).toBeUndefined();
  });

  it("are found on the way of a missed alarm, if they struck it", () => {
    const recording = recorded();
    const told = (site) => explainRelayOutage(site, recording, recording.alarms.list[0]);
    expect(told(downAt(4, 55e6, 120e6))).toMatch(/^node-4, .*00:55 to 02:00/);
    expect(told(downAt(5, 55e6))).toMatch(/^node-5, .* 00:55 on /);
    expect([told(whole), told(downAt(6, 55e6)), told(downAt(4, 10e6, 60e6)), told(downAt(4, 80e6))]).toEqual(
      Array(4).fill(undefined),
    );
  });

  it("are left to the engine's explanation if they struck the source or a sink", () => {
    const recording = recorded();
    const gateway = whole.nodes.findIndex(({ role }) => role === "gateway");
    const alsoDown = (node) => {
      const intervals = [4, node].flatMap((one) => downAt(one, 55e6).faults.intervals);
      return explainRelayOutage({ ...whole, faults: { entries: [], intervals } }, recording, recording.alarms.list[0]);
    };
    expect(alsoDown(6)).toMatch(/^node-4/);
    expect([alsoDown(3), alsoDown(gateway)]).toEqual([undefined, undefined]);
  });
});
