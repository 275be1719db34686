/** The inputs of an evaluation, with each node's tolerance and alarm rule from `audience` and `audience.perNode`. */

import type { Encoder } from "../../../models/base/encoder.ts";
import { isSymbolic } from "../../../models/base/symbolic-samples.ts";
import type { Outage } from "../../../sim/node/outages.ts";
import type { Heartbeat } from "../../../sim/protocol/framework/protocol-model.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import { printQuantity } from "../../scenario/quantity.ts";
import type { AudienceSettings, Settings } from "../../scenario/resolved.ts";
import { didYouMean } from "../../scenario/value-error.ts";
import { SetupError } from "../base/setup-error.ts";
import type { NearbySubscriptions } from "../site/nearby-subscriptions.ts";

/** A node's tolerance and alarm rule. */
type NodeLimits = Pick<AudienceSettings, "tolerance" | "alarm">;

/** One of `otherSensors`. */
export interface OtherQuantity {
  /** Its place among a sample's readings, from 1. */
  readonly index: number;
  readonly name: string;
  readonly unit: string | undefined;
}

/** The scenario's evaluation rules. They concern `sensor`; see `quantityViews` for the others. */
export interface EvaluationRules extends NodeLimits, Pick<AudienceSettings, "grace"> {
  /** Per-node overrides; see `rulesFor`. */
  readonly perNode?: readonly (NodeLimits | undefined)[];
  /** Samples are texts, several quantities or windows: events are labelled, and there are no limits. */
  readonly bySubject?: true;
  /** With `audience.hops`, the only pairs that count. */
  readonly nearby?: NearbySubscriptions;
  readonly others?: readonly (OtherQuantity & Pick<NodeLimits, "alarm">)[];
  /** In the view of one of those: which. */
  readonly quantity?: OtherQuantity;
  /** Set if faults should meet test alarms, but no node can have one. */
  readonly isUntested?: true;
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
  /** The time that a sample needs to reach the subscribers; see `settlingTimeUs`. Default: 0. */
  readonly settlingUs?: number;
  /** The heartbeats that the protocol guarantees. */
  readonly heartbeats: readonly Heartbeat[];
  /** Whether a node's filter explains a reading that starts an alarm and was not published. Default: no. */
  filtersCrossings?(node: number): boolean;
  /** The protocol's encoder, which may round a reading. */
  readonly encoder?: Encoder | undefined;
  /** With a list of encoders: each node's index in it. */
  readonly encoderOfNode?: ArrayLike<number> | undefined;
  /** Each node's time of death, or `Infinity`. */
  readonly diedUs: Float64Array;
  /** A node's temporary outages. Default: none. */
  outages?(node: number): readonly Outage[];
}

/** The part of it that is the same for every protocol. */
export type TruthInput = Omit<EvaluationInput, "heartbeats" | "encoderOfNode" | "diedUs" | "outages">;

/** Maximum nodes listed with their limits. */
const MAX_LISTED = 5;

/**
 * Builds the rules, including per-node overrides.
 * @param originals maps a copied node to its original, whose limits it inherits
 * @throws SetupError for limits on a non-sensing node, duplicates, or limits on texts
 */
export function buildEvaluationRules(
  { audience, otherSensors }: Pick<Settings, "audience" | "otherSensors">,
  nodes: readonly NodeSpec[],
  originals: ReadonlyMap<string, string> = new Map(),
): EvaluationRules {
  const sensors = nodes.map(({ sensor }) => sensor);
  if (sensors.some((sensor) => sensor !== undefined && isSymbolic(sensor)))
    return buildSymbolicRules(audience, sensors);
  const { tolerance, alarm, grace, perNode } = audience;
  const others = otherSensors?.map(({ name, unit, alarm }, i) => ({ index: i + 1, name, unit, alarm }));
  const common = { tolerance, alarm, grace, ...(others && { others }) };
  if (perNode === undefined) return common;
  const names = nodes.filter(({ sensor }) => sensor !== undefined).map(({ name }) => name);
  const nameSet = new Set(names);
  const overrides = new Map<string, NodeLimits>();
  for (const { node, ...limits } of perNode) {
    if (!nameSet.has(node)) throw perNodeError(`no node ${JSON.stringify(node)}`, didYouMean(node, names));
    if (overrides.has(node)) throw perNodeError(`${JSON.stringify(node)} twice`);
    overrides.set(node, { tolerance: limits.tolerance ?? tolerance, alarm: limits.alarm ?? alarm });
  }
  const limitsOf = ({ name }: NodeSpec) => overrides.get(name) ?? overrides.get(originals.get(name) ?? name);
  return { ...common, perNode: nodes.map(limitsOf) };
}

/**
 * For texts, multi-quantity samples and windows.
 * @throws SetupError if limits on readings are given
 */
function buildSymbolicRules(
  { grace, ...limits }: AudienceSettings,
  sensors: readonly NodeSpec["sensor"][],
): EvaluationRules {
  const limitKey = (["tolerance", "alarm", "perNode"] as const).find((limit) => limits[limit] !== undefined);
  if (limitKey !== undefined && sensors.some((sensor) => sensor?.signal !== undefined))
    throw new SetupError(
      ["audience", limitKey],
      "a numeric limit with a sensor that samples windows",
      "no such limit",
      "a subscriber's state is either right or wrong, and each change of state is an event",
    );
  if (limitKey !== undefined)
    throw new SetupError(
      ["audience", limitKey],
      "a numeric limit with a sensor that produces texts, or several quantities at once",
      "no such limit",
      "events are labelled in the log: name its column under sensor.event. For limits on several quantities, use otherSensors",
    );
  const hasSubjects = sensors.some((sensor) => sensor?.subjects !== undefined);
  // Subjects either match or do not.
  return { tolerance: hasSubjects ? 0 : undefined, alarm: undefined, grace, bySubject: true };
}

function perNodeError(found: string, hint?: string): SetupError {
  return new SetupError(["audience", "perNode"], found, "each entry to name a different sensing node", hint);
}

/** The rules that apply to one node. */
export function rulesFor(rules: EvaluationRules, node: number): EvaluationRules {
  const overrides = rules.perNode?.[node];
  return overrides === undefined ? rules : { ...overrides, grace: rules.grace };
}

/** Whether any node has this limit. */
export function hasLimit(rules: EvaluationRules, limit: keyof NodeLimits): boolean {
  return rules[limit] !== undefined || rules.perNode?.some((overrides) => overrides?.[limit] !== undefined) === true;
}

/**
 * Lists the nodes with their own limits.
 * @param unit of the sensor values
 */
export function describePerNodeLimits(
  { perNode = [] }: EvaluationRules,
  nodes: readonly NodeSpec[],
  unit?: string,
): string[] {
  const overrides = nodes.flatMap(({ name }, node) =>
    perNode[node] === undefined ? [] : [{ name, ...perNode[node] }],
  );
  if (overrides.length === 0) return [];
  const shown = overrides.slice(0, MAX_LISTED).map(({ name, tolerance, alarm }) => {
    const words = [
      ...(alarm === undefined ? [] : [`alarm ${formatAlarmRule(alarm, unit)}`]),
      ...(tolerance === undefined ? [] : [`tolerance ${printQuantity("sensor", tolerance, unit)}`]),
    ];
    return `${name} (${words.join(", ")})`;
  });
  const rest = overrides.length > MAX_LISTED ? ` and ${overrides.length - MAX_LISTED} more` : "";
  return [`Nodes with individual limits (audience.perNode): ${shown.join("; ")}${rest}.`];
}

function formatAlarmRule({ outside, above, below, rate }: NonNullable<NodeLimits["alarm"]>, unit?: string): string {
  const value = (amount: number) => printQuantity("sensor", amount, unit);
  if (outside !== undefined) return `below ${value(outside[0])} or above ${value(outside[1])}`;
  if (rate !== undefined) return `at a change of ${value(rate.change)} within ${printQuantity("time", rate.within)}`;
  return above !== undefined ? `above ${value(above)}` : `below ${value(below!)}`;
}
