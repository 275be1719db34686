/** The case that is judged, and its rules. */
import type { Outage } from "../../../sim/energy/outages.ts";
import type { SignOfLife } from "../../../sim/protocol/mesh/protocol-model.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import type { AudienceSettings } from "../../scenario/resolved.ts";

/** What matters of a node. */
export type Limits = Pick<AudienceSettings, "tolerance" | "alarm">;

/** What matters to the audience, as the scenario says it. */
export interface AudienceRules extends Limits, Pick<AudienceSettings, "grace"> {
  /** By node, its own limits in the place of the others; see `rulesFor`. */
  readonly perNode?: readonly (Limits | undefined)[];
  /** Samples are no single readings and have no limits: an event is heard of by a message about it. */
  readonly bySubject?: true;
}

/** One protocol's run, as far as its audience is judged. */
export interface Case {
  readonly nodes: readonly NodeSpec[];
  readonly durationUs: number;
  /** Events, false alarms and time before this instant are not counted, µs; what was learnt before it stays known. */
  readonly warmupUs?: number | undefined;
  /** The nominal interval between samples, µs. */
  readonly samplePeriodUs: number;
  readonly rules: AudienceRules;
  /** What the protocol promises of a living node. */
  readonly signsOfLife: readonly SignOfLife[];
  /** When each node died, µs, or `Infinity`. */
  readonly diedUs: Float64Array;
  /** When a node was down for a while; left out: none was. */
  outages?(node: number): readonly Outage[];
}
