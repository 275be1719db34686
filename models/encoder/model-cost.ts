/** A neural network's cost on a node, and the settings that state it where it cannot be counted. */
import { choice, describe, integer, quantity, type Values } from "../base/parameters.ts";
import { SettingError } from "../base/setting-error.ts";
import { BITS_PER_BYTE } from "../base/units.ts";
import { BITS_PER_WEIGHT, totalWork, WEIGHT_FORMATS, type WeightFormat, type Work } from "../base/work.ts";

export const DEFAULT_WEIGHTS = "int8";

export const modelCostSettings = describe({
  operations: integer({
    minimum: 1,
    optional: true,
    doc: "Operations of a model for one vector, with preprocessing; a multiply-accumulate is two. They change only the cost.",
  }),
  weights: choice(WEIGHT_FORMATS, {
    optional: true,
    doc: `Format of the model's weights. Default: ${DEFAULT_WEIGHTS}.`,
  }),
  size: quantity("size", {
    minimum: 1,
    optional: true,
    doc: "Size of the weights. A processor that cannot keep them loads them for every vector. Default: negligible, with a warning where that may be wrong.",
  }),
});

type ModelCost = Values<typeof modelCostSettings>;

/** A node's cost of running the model once. */
export function modelWork({ operations = 0, weights = DEFAULT_WEIGHTS, size }: ModelCost): Work {
  // Work without any model would run at the processor's peak rate, which networks do not reach.
  const modelBytes = size ?? 1;
  // A measured time, which has no operations, may include the loading.
  const isSizeUnstated = size === undefined && operations > 0;
  return {
    operations,
    bytes: modelBytes,
    modelBytes,
    forAccelerator: true,
    weights,
    ...(isSizeUnstated && { isSizeUnstated }),
  };
}

/**
 * A node's cost of running a network once, with its weights in the node's format.
 * @param weightCount the weights that every input needs, which excludes a table of tokens
 */
export function networkWork(operations: number, weightCount: number, weights: WeightFormat): Work {
  return modelWork({ operations, weights, size: Math.ceil((weightCount * BITS_PER_WEIGHT[weights]) / BITS_PER_BYTE) });
}

/**
 * Adds the cost of a model, if one is stated, to an encoder's own work.
 * @throws SettingError for a model without operations
 */
export function withModelWork(own: Work, cost: ModelCost): Work {
  if (cost.operations !== undefined) return totalWork(modelWork(cost), own);
  const path = (["size", "weights"] as const).find((name) => cost[name] !== undefined);
  if (path === undefined) return own;
  throw new SettingError({ path, found: `${path} without operations`, expected: "both, as in operations: 528384" });
}
