/** An objective function for RPL. A node adds the cost to its parent's rank, so an emptier relay advertises a worse rank and sheds children. */
import { defineObjective } from "resonance-sim/models";

export default defineObjective({
  summary: "The least ETX, plus a penalty for the charge that each node on the path has used.",
  source: "made up for the example",
  parameters: { weight: { type: "number", doc: "The penalty of an empty battery, in ETX.", default: 6, minimum: 0 } },

  // With a weight of 0, this is MRHOF.
  cost: ({ etx, batteryLeft }, { weight }) => (etx > 4 ? Infinity : etx + weight * (1 - batteryLeft)),
});
