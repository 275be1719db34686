/** Variations of a scenario, common faults among them, and their impact. Pages load this file too, so it must not reach files or threads. */
export { type CommonFault, commonFaults, OUTAGE_RUN_S } from "./common-faults.ts";
export {
  alarmTestsOf,
  type Condition,
  conditionOverrides,
  isRepeatOf,
  losesRelay,
  NO_RELAY,
  namedConditions,
  usualConditions,
} from "./conditions.ts";
export { type FlipPlan, planFlip } from "./flip.ts";
export { faultRunChanges, impactOf, MAX_FAULT_SEEDS, planFaults } from "./impact.ts";
export {
  baselineOverridesOf,
  faultsOf,
  overridesOf,
  runVariations,
  UNCHANGED,
  type Variation,
  type VariedArm,
  type VariedRun,
} from "./run-variations.ts";
export { findUntested } from "./untested.ts";
