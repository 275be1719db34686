/** Nodes where the scenario itself says, point by point. */
import { defineModel, describe, type Quantity } from "../../sim/base/parameters.ts";
import { SettingError } from "../../sim/base/setting-error.ts";
import { centredGateways, type Placement, type PlacementContext, type Position } from "./placement.ts";

const coordinate = { type: "quantity", dimension: "length", doc: "Along x, then along y." } as const satisfies Quantity;
/** Lengths are non-negative, so the field's corner is at 0 m, 0 m. */
const point = { type: "list", of: coordinate, doc: "A point, [x, y].", minimumLength: 2, maximumLength: 2 } as const;

/** Positions listed explicitly in the scenario. */
export const points = defineModel({
  summary: "point by point, as [[0 m, 0 m], [25 m, 10 m]]",
  source: "own definition",
  parameters: describe({
    nodes: { type: "list", of: point, doc: "The points of the sensing nodes, in their order.", minimumLength: 1 },
    gateways: {
      type: "list",
      of: point,
      doc: "The points of the gateways; left out: one is put in the middle, several are spread out.",
      optional: true,
    },
  }),
  build({ nodes, gateways }, context: PlacementContext): Placement {
    const placed = pointsToPositions(context.count, nodes, "nodes");
    return {
      nodes: placed,
      gateways:
        gateways === undefined
          ? centredGateways(placed, context.gateways)
          : pointsToPositions(context.gateways, gateways, "gateways"),
    };
  },
});

function pointsToPositions(count: number, given: readonly (readonly number[])[], path: string): readonly Position[] {
  if (given.length === count) return given.map(([x, y]) => ({ x: x!, y: y! }));
  throw new SettingError({
    path,
    found: `${given.length} of them for ${count} ${path}`,
    expected: "a point for each",
    hint: `set nodes.${path === "nodes" ? "count" : path} to ${given.length}`,
  });
}
