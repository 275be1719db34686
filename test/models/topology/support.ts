/** A context for topology models in tests. */

import { setupStream } from "../../../models/base/random.ts";
import type { TopologyContext } from "../../../models/topology/topology.ts";

/** A context with `order` nodes named n0, n1 …, a seeded RNG stream and the text of one file. */
export function contextOf(order: number, seed: string | number = "topology", text = ""): TopologyContext {
  return {
    order,
    random: setupStream(`${seed}`, "topology"),
    text: () => text,
    names: Array.from({ length: order }, (_, i) => `n${i}`),
  };
}
