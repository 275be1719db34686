/** User-defined objective functions for RPL. */

import type { Parameters, Values } from "../../../models/base/parameters.ts";
import * as is from "../../../models/custom/validation.ts";
import { type CandidateLead, MRHOF, type Objective, type ParentCandidate } from "./objective.ts";

/** Its functions must be pure, since all nodes share them. */
export interface ObjectiveDefinition<G extends Parameters> extends is.WithSettings<G>, Pick<Objective, "lossesMax"> {
  /** What the node adds to the candidate's rank, or `Infinity` if it is unusable. Less than 1 counts as 1. The least sum wins. */
  cost(candidate: ParentCandidate, settings: Values<G>): number;
  /** Whether to leave a usable parent for a better candidate. Default: as MRHOF, for a gain of 1.5 or for one that lasts 10 min. */
  shouldSwitch?(lead: CandidateLead, settings: Values<G>): boolean;
}

const MEMBERS = {
  cost: is.callback("cost({ rank, etx, signalStrengthDbm, batteryLeft }, settings) { return etx; }"),
  shouldSwitch: is.optional(is.callback("shouldSwitch({ gain, betterForUs }, settings) { return gain >= 1.5; }")),
  lossesMax: is.optional(is.integer(1, 1000)),
};
const isCost = (value: unknown): boolean => typeof value === "number" && value >= 0;
const COST = is.rule("a number of at least 0, or Infinity for an unusable candidate", isCost);

/**
 * Defines a custom objective function for RPL, to be a file's default export.
 * @throws Error if a member is invalid
 */
export function defineObjective<const G extends Parameters = Record<never, never>>(
  definition: ObjectiveDefinition<G>,
): is.OwnPart<"objective"> {
  const { part, check } = is.validateDefinition("objective", definition, { fixed: MEMBERS, shared: {} });
  const build = (settings: Values<G>): Objective => ({
    cost(candidate) {
      const cost = definition.cost(candidate, settings);
      if (isCost(cost)) return cost;
      const { rank, etx, signalStrengthDbm } = candidate;
      return check(COST, cost, `cost({ rank: ${rank}, etx: ${etx}, signalStrengthDbm: ${signalStrengthDbm}, … })`);
    },
    shouldSwitch: (lead) =>
      definition.shouldSwitch === undefined
        ? MRHOF.shouldSwitch(lead)
        : check(is.FLAG, definition.shouldSwitch(lead, settings), "the result of shouldSwitch()"),
    lossesMax: definition.lossesMax,
  });
  return Object.assign(part, { build });
}
