import { describe, expect, it } from "vitest";
import { jammedArea } from "../../../../../src/addons/browser/page/animation/fault-menu.ts";
import { formatFaultEntry, formatNodeFaults } from "../../../../../src/addons/browser/page/animation/fault-text.ts";
import { nodeStatusAt } from "../../../../../src/addons/browser/page/animation/node-status.ts";
import { explainRelayOutage } from "../../../../../src/addons/browser/page/animation/protocol-panel.ts";
import { Recording } from "../../../../../src/addons/browser/page/animation/recording.ts";
import { handleSimulationRequest } from "../../../../../src/addons/browser/page/engine/run-requests.ts";
import { askedOfShipped } from "../engine/engine-page.ts";
import { chunkOf, fakeSite } from "./fake-engine.ts";

const intact = fakeSite({ nodes: 50, durationUs: 6e8 });
// Indices into EVENT_KINDS.
const [sampled, begins, ends, missed] = [0, 3, 4, 6];
const downAt = (node, fromUs, untilUs = Infinity) => ({
  ...intact,
  faults: { entries: [], intervals: [{ what: "down", node, fromUs, untilUs }] },
});

/** Route 3 → 4 → 5. The alarm of node 3 at 60 s is missed. */
function recorded() {
  const recording = new Recording(intact.nodes.length, intact.durationUs);
  // Each row: start in µs, airtime, from, to, bytes, source of the reading.
  const frames = [
    [50e6, 2000, 3, 4, 60, 3],
    [51e6, 2000, 4, 5, 60, 3],
  ];
  // Each row: time in µs, node, kind, value (for a missed alarm, its onset), origin.
  const events = [
    [60e6, 3, sampled, 70, -1],
    [60e6, 3, begins, 70, -1],
    [80e6, 3, ends, Number.NaN, -1],
    [90e6, 3, missed, 60e6, -1],
  ];
  recording.add(chunkOf(intact, { untilUs: 1e8, frames, events }));
  return recording;
}

describe("faults in the animation", () => {
  it("are formatted in one line", () => {
    const format = (entry, atUs) => formatFaultEntry({ entry, atUs });
    expect(format({ who: ["node-7"], for: "10 min" }, 754e6)).toBe("node-7 down from 12:34 for 10 min");
    expect(format({ kind: "sensor-stuck", who: ["a", "b", "c", "d"] }, 0)).toBe("4 nodes sensor stuck from 00:00 on");
    expect(format({ kind: "jammed", who: { near: "node-7", within: "9 m" }, for: "1 min" }, 0)).toMatch(
      /^node-7 and ar/,
    );
    expect(format({ who: "relays", pick: 1, every: "30 d" })).toBe("1 of relays down at random");
  });

  it("appear in a node's status while they last", () => {
    const site = downAt(3, 60e6, 120e6);
    expect(formatNodeFaults(site, 3, 60e6)).toBe("; down since 01:00, until 02:00");
    expect([formatNodeFaults(site, 3, 120e6), formatNodeFaults(site, 4, 60e6)]).toEqual(["", ""]);
    expect(formatNodeFaults(downAt(3, 60e6), 3, 5e8)).toBe("; down since 01:00, permanently");
  });

  it("jam the area around a node, or its neighbours if nodes have no positions", () => {
    const opened = (name, set) =>
      [...handleSimulationRequest({ id: 1, kind: "open", asked: askedOfShipped(name, set) })][0];
    const jammed = (name, node) => {
      const who = jammedArea(opened(name), node);
      const { faults } = opened(name, [`faults=${JSON.stringify([{ kind: "jammed", who, at: "1 s", for: "1 min" }])}`]);
      return faults.intervals.map((one) => one.node);
    };
    // Node indices: the hall's grid has ten columns, so these four form its corner.
    expect(jammed("factory-hall", 0)).toEqual([0, 1, 10, 11]);
    expect(jammed("line-of-ten", 4)).toEqual([3, 4, 5]);
  });

  it("stop a node from sampling while it is down", () => {
    expect(nodeStatusAt(recorded(), intact, 3, 70e6).measured?.value).toBe(70);
    expect(nodeStatusAt(recorded(), downAt(3, 55e6), 3, 70e6).measured).toBeUndefined();
  });

  it("explain a missed alarm if a relay on its route was down during the alarm", () => {
    const recording = recorded();
    const explanationFor = (site) => explainRelayOutage(site, recording, recording.alarms.list[0]);
    expect(explanationFor(downAt(4, 55e6, 120e6))).toMatch(/^node-4, .*00:55 to 02:00/);
    expect(explanationFor(downAt(5, 55e6))).toMatch(/^node-5, .* 00:55 on /);
    expect([
      explanationFor(intact),
      explanationFor(downAt(6, 55e6)),
      explanationFor(downAt(4, 10e6, 60e6)),
      explanationFor(downAt(4, 80e6)),
    ]).toEqual(Array(4).fill(undefined));
  });

  it("are left to the engine's explanation if they affect the source or a sink", () => {
    const recording = recorded();
    const gateway = intact.nodes.findIndex(({ role }) => role === "gateway");
    const alsoDown = (node) => {
      const intervals = [4, node].flatMap((one) => downAt(one, 55e6).faults.intervals);
      return explainRelayOutage({ ...intact, faults: { entries: [], intervals } }, recording, recording.alarms.list[0]);
    };
    expect(alsoDown(6)).toMatch(/^node-4/);
    expect([alsoDown(3), alsoDown(gateway)]).toEqual([undefined, undefined]);
  });
});
