import { describe, expect, it } from "vitest";
import { World } from "../../../sim/world.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { type RadioRecipe, radioWorldOf } from "../../support/radio-worlds.ts";
import { toyProtocol } from "../../support/toy-protocols.ts";
import { PLAIN, worldOf } from "../../support/worlds.ts";

/** The RSSI that each receiver gets for the sender of a frame, and for a node that is out of range; undefined prints as nothing. */
function rssiReports(spec: WorldSpec): ReadonlySet<string> {
  const reports = new Set<string>();
  const outOfRange = spec.nodes.length - 1;
  const protocol = toyProtocol((host) => ({
    start: () => host.broadcast(Uint8Array.of(1), 0),
    onFrame: (_frame, from) => {
      const strengths = [from, outOfRange].map((node) => host.signalStrengthDbm!(node));
      reports.add(`${host.name} from node-${from}: ${strengths.join(", ")}`);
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
    // `true` adds the out-of-range node. Nodes boot at different times, so only some of the expected reports occur.
    const reports = [...rssiReports(radioWorldOf(recipe, true))];
    const between = { "node-0 node-1": -77, "node-0 node-2": -95, "node-1 node-2": -95 };
    const expected = Object.entries(between).flatMap(([pair, dbm]) => {
      const [a, b] = pair.split(" ");
      return [`${a} from ${b}: ${dbm}, `, `${b} from ${a}: ${dbm}, `];
    });
    expect(reports.length).toBeGreaterThan(1);
    expect(expected).toEqual(expect.arrayContaining(reports));
  });

  it("is undefined over abstract links", () => {
    const reports = [...rssiReports(worldOf({ ...PLAIN, samples: 10 }, true))];
    expect(reports.length).toBeGreaterThan(1);
    for (const line of reports) expect(line).toMatch(/: , $/);
  });
});
