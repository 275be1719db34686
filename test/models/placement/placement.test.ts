/** The placement models, which give the positions of nodes and gateways in metres. */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { setupStream } from "../../../models/base/random.ts";
import { distanceM, type Placement } from "../../../models/placement/placement.ts";
import { placements } from "../../../models/placement/placements.ts";

function context({ count, gateways = 1, seed = "s" }: { count: number; gateways?: number; seed?: string }) {
  return { count, gateways, random: setupStream(seed, "placement") };
}

const made: readonly (readonly [string, (size: Parameters<typeof context>[0]) => Placement])[] = [
  ["grid", (size) => placements.grid.build({ spacing: 30, columns: undefined }, context(size))],
  ["line", (size) => placements.line.build({ spacing: 30, gateway: "middle" }, context(size))],
  ["random", (size) => placements.random.build({ width: 200, height: 100 }, context(size))],
  ["disc", (size) => placements.disc.build({ radius: 100 }, context(size))],
  [
    "clusters",
    (size) => placements.clusters.build({ clusters: 3, radius: 10, width: 200, height: 100 }, context(size)),
  ],
];

describe.each(made)("%s", (name, place) => {
  test("positions every node and gateway, deterministically for a seed", async () => {
    await fc.assert(
      fc.property(
        fc.integer({ min: 1, max: 80 }),
        fc.integer({ min: 0, max: 9 }),
        fc.string(),
        (count, gateways, seed) => {
          const first = place({ count, gateways, seed });
          expect(first.nodes).toHaveLength(count);
          expect(first.gateways).toHaveLength(gateways);
          expect(place({ count, gateways, seed })).toEqual(first);
          for (const { x, y } of [...first.nodes, ...first.gateways]) {
            expect(Number.isFinite(x) && Number.isFinite(y)).toBe(true);
          }
        },
      ),
    );
  });

  // A square grid gains a column, which moves its nodes.
  test.skipIf(name === "grid")("adding a node does not move the others", async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 50 }), (count) => {
        const withOneMore = place({ count: count + 1, gateways: 0 });
        expect(withOneMore.nodes.slice(0, count)).toEqual(place({ count, gateways: 0 }).nodes);
      }),
    );
  });
});

test("a grid of 5 nodes in 2 columns has its gateway at the centre", () => {
  const { nodes, gateways } = placements.grid.build({ spacing: 10, columns: 2 }, context({ count: 5 }));
  expect(nodes).toEqual([
    { x: 0, y: 0 },
    { x: 10, y: 0 },
    { x: 0, y: 10 },
    { x: 10, y: 10 },
    { x: 0, y: 20 },
  ]);
  expect(gateways).toEqual([{ x: 5, y: 10 }]);
});

test("a line's gateway can be placed at its end", () => {
  const { gateways } = placements.line.build({ spacing: 10, gateway: "end" }, context({ count: 3 }));
  expect(gateways).toEqual([{ x: -10, y: 0 }]);
});

test("three gateways divide a square into two rows", () => {
  const { gateways } = placements.random.build({ width: 200, height: 200 }, context({ count: 9, gateways: 3 }));
  expect(gateways).toEqual([
    { x: 50, y: 50 },
    { x: 150, y: 50 },
    { x: 100, y: 150 },
  ]);
});

test("random positions are uniform over the rectangle", () => {
  const { nodes } = placements.random.build({ width: 200, height: 100 }, context({ count: 4000 }));
  const inLeftHalf = nodes.filter(({ x }) => x < 100).length;
  const inLowerHalf = nodes.filter(({ y }) => y < 50).length;
  // Binomial(4000, 1/2): four standard deviations are 126.
  expect(Math.abs(inLeftHalf - 2000)).toBeLessThan(127);
  expect(Math.abs(inLowerHalf - 2000)).toBeLessThan(127);
  expect(nodes.every(({ x, y }) => x >= 0 && x < 200 && y >= 0 && y < 100)).toBe(true);
});

test("clusters get the nodes in turn, each within its radius of one centre", () => {
  const { nodes, gateways } = placements.clusters.build(
    { clusters: 3, radius: 10, width: 2000, height: 1000 },
    context({ count: 300, gateways: 1 }),
  );
  const distance = (a, b) => Math.hypot(a.x - b.x, a.y - b.y);
  const within = nodes.slice(3).map((node, at) => distance(node, nodes[at]));
  expect(Math.max(...within)).toBeGreaterThan(15);
  expect(Math.max(...within)).toBeLessThanOrEqual(20);
  expect(Math.min(distance(nodes[0], nodes[1]), distance(nodes[1], nodes[2]))).toBeGreaterThan(20);
  expect(gateways).toEqual([{ x: 1000, y: 500 }]);
});

describe("a disc", () => {
  const place = (gateways: number) => placements.disc.build({ radius: 100 }, context({ count: 4000, gateways }));

  test("is filled uniformly in area, around a single gateway", () => {
    const { nodes, gateways } = place(1);
    expect(gateways).toEqual([{ x: 0, y: 0 }]);
    const distances = nodes.map((node) => distanceM(node, gateways[0]));
    expect(Math.max(...distances)).toBeLessThan(100);
    const halves = [
      distances.filter((distance) => distance < 100 / Math.SQRT2),
      nodes.filter(({ x }) => x < 0),
      nodes.filter(({ y }) => y < 0),
    ];
    // Binomial(4000, 1/2): four standard deviations are 126.
    for (const { length } of halves) expect(Math.abs(length - 2000)).toBeLessThan(127);
  });

  test.each([2, 3, 8, 9, 20])("is shared about equally among %i gateways", (count) => {
    const { nodes, gateways } = place(count);
    const served = gateways.map(() => 0);
    for (const node of nodes) {
      const distances = gateways.map((gateway) => distanceM(node, gateway));
      served[distances.indexOf(Math.min(...distances))]++;
    }
    for (const share of served) expect(Math.abs((share * count) / nodes.length - 1)).toBeLessThan(0.35);
  });
});

test("explicit points are used as given, and must match the node and gateway counts", () => {
  const points = [
    [0, 0],
    [25, 10],
  ];
  const placed = {
    nodes: [
      { x: 0, y: 0 },
      { x: 25, y: 10 },
    ],
    gateways: [{ x: 12.5, y: 5 }],
  };
  expect(placements.points.build({ nodes: points, gateways: undefined }, context({ count: 2 }))).toEqual(placed);
  expect(placements.points.build({ nodes: points, gateways: [[12.5, 5]] }, context({ count: 2 }))).toEqual(placed);
  expect(() => placements.points.build({ nodes: points, gateways: undefined }, context({ count: 3 }))).toThrow(
    expect.objectContaining({ path: "nodes", hint: expect.stringContaining("nodes.count to 2") }),
  );
  expect(() => placements.points.build({ nodes: points, gateways: points }, context({ count: 2 }))).toThrow(
    expect.objectContaining({ path: "gateways", hint: expect.stringContaining("nodes.gateways to 2") }),
  );
});

test("distance is Euclidean", () => {
  expect(distanceM({ x: 0, y: 0 }, { x: 3, y: 4 })).toBe(5);
});

test.each([placements.grid, placements.line])("a single node is placed one spacing from its gateway", (model) => {
  const { nodes, gateways } = model.build(
    { spacing: 800_000, columns: undefined, gateway: "middle" },
    context({ count: 1 }),
  );
  expect(distanceM(nodes[0]!, gateways[0]!)).toBe(800_000);
});
