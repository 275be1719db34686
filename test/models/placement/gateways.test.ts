import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { centredGateways } from "../../../models/placement/placement.ts";
import { disc, grid, line, random } from "../../../models/placement/placements.ts";
import { checkProperty } from "../../support/properties.ts";

const spots = (positions) =>
  new Set(positions.map(({ x, y, z = 0 }) => [x, y, z].map((m) => m.toFixed(3)).join())).size;
const coordinate = fc.constantFrom(0, 0.1, 3, 40, 2000);
const nodes = fc.array(fc.record({ x: coordinate, y: coordinate, z: coordinate }, { requiredKeys: ["x", "y"] }), {
  minLength: 1,
  maxLength: 4,
});
const count = fc.integer({ min: 1, max: 60 });
const areApart = (place) => fc.property(nodes, count, (at, gateways) => spots(place(at, gateways)) === gateways);

describe("default gateways", () => {
  it("never coincide, whatever the nodes' positions", () => fc.assert(areApart(centredGateways), { numRuns: 500 }));

  it("would coincide if they were all put in one row", async () => {
    const inOneRow = (at, gateways) => centredGateways(at, gateways).map((one) => ({ ...one, y: 0 }));
    expect((await checkProperty(areApart(inOneRow))).failed).toBe(true);
  });

  it.each(Object.entries({ grid, line, random, disc }))("never coincide in the placement %s", async (_, model) => {
    await fc.assert(
      fc.property(count, count, count, (count, gateways, columns) => {
        const values = { spacing: 10, columns, width: columns, height: 30, radius: 20 };
        expect(spots(model.build(values, { count, gateways, random: () => 0.5 }).gateways)).toBe(gateways);
      }),
    );
  });

  it.each(["x", "y", "z"])("are evenly spread on a line along %s", (axis) => {
    const origin = { x: 0, y: 0, z: 0 };
    expect(centredGateways([origin, { ...origin, [axis]: 80 }], 4).map((one) => one[axis])).toEqual([10, 30, 50, 70]);
  });
});
