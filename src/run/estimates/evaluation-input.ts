/** Inputs and rules for evaluating subscribers' estimates. */
import type { Outage } from "../../../sim/energy/outages.ts";
import type { SignOfLife } from "../../../sim/protocol/mesh/protocol-model.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import type { AudienceSettings } from "../../scenario/resolved.ts";

/** A node's tolerance and alarm rule. */
export type NodeLimits = Pick<AudienceSettings, "tolerance" | "alarm">;

/** The scenario's evaluation rules. */
export interface EvaluationRules extends NodeLimits, Pick<AudienceSettings, "grace"> {
  /** Per-node overrides; see `rulesFor`. */
  readonly perNode?: readonly (NodeLimits | undefined)[];
  /** Samples are texts or several quantities, without limits: any message about an event detects it. */
  readonly bySubject?: true;
}

/** What the evaluation needs from one protocol's run. */
export interface EvaluationInput {
  readonly nodes: readonly NodeSpec[];
  readonly durationUs: number;
  /** Events, false alarms and time before this are not counted, but earlier updates remain valid. */
  readonly warmupUs?: number | undefined;
  /** The nominal sampling period. */
  readonly samplePeriodUs: number;
  readonly rules: EvaluationRules;
  /** The heartbeats that the protocol guarantees. */
  readonly signsOfLife: readonly SignOfLife[];
  /** Each node's time of death, or `Infinity`. */
  readonly diedUs: Float64Array;
  /** A node's temporary outages. Default: none. */
  outages?(node: number): readonly Outage[];
}
