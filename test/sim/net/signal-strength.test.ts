/** The RSSI that a protocol can read from its host. Node 0 is the gateway; in the radio network it is at the origin. */
import { describe, expect, it } from "vitest";
import { World } from "../../../sim/world.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { type RadioRecipe, radioWorldOf } from "../../support/radio-worlds.ts";
import { toyProtocol } from "../../support/toy-protocols.ts";
import { PLAIN, worldOf } from "../../support/worlds.ts";

/** Makes `radioWorldOf` and `worldOf` add a last node without links. */
const WITH_OUT_OF_RANGE_NODE = true;

/** Every node broadcasts at boot. Returns the RSSI that each receiver reads for the sender, and for the node that is out of range. */
function rssiReports(spec: WorldSpec) {
  const reports: { link: string; senderDbm?: number; outOfRangeDbm?: number }[] = [];
  const outOfRange = spec.nodes.length - 1;
  const protocol = toyProtocol((host) => ({
    start: () => host.broadcast(Uint8Array.of(1), 0),
    onFrame: (_frame, from) => {
      reports.push({
        link: [host.name, `node-${from}`].sort().join(" "),
        senderDbm: host.signalStrengthDbm!(from),
        outOfRangeDbm: host.signalStrengthDbm!(outOfRange),
      });
    },
  }));
  new World(spec, protocol).run();
  return reports;
}

describe("a neighbour's RSSI", () => {
  it("is the transmit power minus the path loss, in whole dBm, and undefined out of range", () => {
    const recipe: RadioRecipe = {
      ...PLAIN,
      seed: "strength",
      samples: 10,
      bootSpreadUs: 2_000_000,
      positions: [
        { x: 10, y: 0 },
        { x: 0, y: 40 },
      ],
      shadowingDb: 0,
      listening: "always-on",
      sleepyLeaves: false,
    };
    // 46.6777 dB at 1 m, exponent 3: 76.7 dB at 10 m, 94.7 at 40 m, 95.1 at 41.2 m.
    const expectedDbm = { "node-0 node-1": -77, "node-0 node-2": -95, "node-1 node-2": -95 };
    // Nodes boot at different times, so not every node receives every other.
    const reports = rssiReports(radioWorldOf(recipe, WITH_OUT_OF_RANGE_NODE));
    expect(reports.length).toBeGreaterThan(1);
    for (const { link, senderDbm, outOfRangeDbm } of reports) {
      expect(expectedDbm).toHaveProperty([link], senderDbm);
      expect(outOfRangeDbm).toBeUndefined();
    }
  });

  it("is undefined over abstract links", () => {
    const reports = rssiReports(worldOf({ ...PLAIN, samples: 10 }, WITH_OUT_OF_RANGE_NODE));
    expect(reports.length).toBeGreaterThan(1);
    for (const { senderDbm, outOfRangeDbm } of reports) {
      expect(senderDbm).toBeUndefined();
      expect(outOfRangeDbm).toBeUndefined();
    }
  });
});
