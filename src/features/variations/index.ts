/** Variations of a scenario, common faults among them, and their impact. Pages load this file too, so it must not reach files or threads. */
export { type CommonFault, commonFaults, OUTAGE_RUN_S } from "./common-faults.ts";
export { type Condition, losesRelay, NO_RELAY, namedConditions, usualConditions, withWarmup } from "./conditions.ts";
export {
  faultRunChanges,
  faultVariation,
  impactOf,
  impactsOn,
  MAX_FAULT_SEEDS,
  measureFaults,
  planFaults,
} from "./impact.ts";
export { baselineOverridesOf, faultsOf, overridesOf, runVariations, type VariedRun } from "./run-variations.ts";
export { armsUnder, type DescribedVariation, doubleSpacing, oneAtATime, siteExponents } from "./variation.ts";
