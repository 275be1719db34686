/** A node is cut off while a relay on its last recorded route is down. Times are in µs; faults begin at 60 s, and are inspected at 90 s. */
import { describe, expect, it } from "vitest";
import { captionAt } from "../../../../../src/addons/browser/page/animation/captions.ts";
import { findCutOffNodes, formatCutOff } from "../../../../../src/addons/browser/page/animation/cut-off.ts";
import { Recording } from "../../../../../src/addons/browser/page/animation/recording.ts";
import { chunkOf, fakeSite } from "./fake-engine.ts";

const intact = fakeSite({ nodes: 50, durationUs: 6e8 });
const gateway = intact.nodes.findIndex(({ role }) => role === "gateway");
const withDown = (node, untilUs = Infinity, more = {}) => ({
  ...intact,
  ...more,
  faults: { entries: [], intervals: [{ what: "down", node, fromUs: 60e6, untilUs }] },
});

/** Route 3 → 4 → 5. Node 4 also forwards a frame back to node 3, and node 6 broadcasts. */
function recorded(more = []) {
  const recording = new Recording(intact.nodes.length, intact.durationUs);
  // Each row: start, airtime, from, to (−1: broadcast), bytes, source of the reading.
  const frames = [
    [50e6, 2000, 3, 4, 60, 3],
    [51e6, 2000, 4, 5, 60, 4],
    [52e6, 2000, 4, 3, 60, 5],
    [53e6, 2000, 6, -1, 60, 6],
    ...more,
  ];
  recording.add(chunkOf(intact, { untilUs: 1e8, frames }));
  return recording;
}
const nodesOf = (site, recording = recorded(), atUs = 9e7) => [...findCutOffNodes(site, recording, atUs).keys()];

describe("cut-off nodes", () => {
  it("are those routed through a node that is down, for as long as it is down", () => {
    expect(nodesOf(withDown(5))).toEqual([3, 4]);
    expect(nodesOf(withDown(4))).toEqual([3]);
    expect([nodesOf(withDown(3)), nodesOf(withDown(5, 7e7)), nodesOf(withDown(5), recorded(), 55e6)]).toEqual([
      [],
      [],
      [],
    ]);
  });

  it("exclude nodes that can reroute, until they transmit to the failed relay again", () => {
    const seeking = withDown(4, Infinity, { seeksRoutes: true });
    expect(nodesOf(seeking)).toEqual([]);
    expect(nodesOf(seeking, recorded([[70e6, 2000, 3, 4, 60, 3]]))).toEqual([3]);
    expect(nodesOf(withDown(4), recorded([[70e6, 2000, 3, 7, 60, 3]]))).toEqual([]);
  });

  it("are named, with the effect on their alarms", () => {
    const textFor = (site) => formatCutOff(site, findCutOffNodes(site, recorded(), 9e7));
    expect(textFor(withDown(4))).toBe("node-3 has been cut off since 01:00: its alarms would be missed.");
    expect(textFor(withDown(5, 12e7))).toBe(
      "node-3, node-4 have been cut off since 01:00: their alarms would be late or missed.",
    );
  });
});

describe("the caption during a fault", () => {
  const at = (site, ...recordings) =>
    captionAt(
      site,
      recordings.map((recording, i) => ({ protocol: `${i}`, label: `P${i}`, recording })),
      9e7,
      5e6,
    );

  it("gives the end of the fault instead of frame counts", () => {
    expect(at(withDown(gateway, 12e7), recorded())).toBe("The gateway is down until 02:00.");
    expect(at(withDown(gateway, 7e7), recorded())).toMatch(/no alarm/);
  });

  it("names the cut-off nodes, per protocol if they differ", () => {
    const cut = "node-3 has been cut off since 01:00: its alarms would be missed.";
    expect(at(withDown(4), recorded(), recorded())).toBe(`node-4 is down permanently. ${cut}`);
    const other = recorded([[55e6, 2000, 3, 7, 60, 3]]);
    expect(at(withDown(4), other, recorded())).toBe(`node-4 is down permanently. P1: ${cut}`);
  });

  it("names a current alarm, but not one that ended before the fault", () => {
    const alarm = (beginUs, endUs) => {
      const recording = recorded();
      // Each row: time, node, event kind (3: alarm begins, 4: alarm ends), value, origin.
      const events = [
        [beginUs, 8, 3, 70, -1],
        [endUs, 8, 4, Number.NaN, -1],
      ];
      recording.add(chunkOf(intact, { untilUs: 2e8, events }));
      return recording;
    };
    expect(at(withDown(gateway), alarm(8e7, 12e7))).toMatch(
      /^The gateway is down permanently\. 01:20: node-8 is in alarm/,
    );
    expect(at(withDown(gateway), alarm(50e6, 59e6))).toBe("The gateway is down permanently.");
  });
});
