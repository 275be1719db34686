/** Shows each quantity of nodes with `otherSensors` as if it were their only one, so that one evaluation serves all. */

import type { NodeSpec } from "../../../sim/world-spec.ts";
import { type EvaluationRules, hasLimit } from "./evaluation-rules.ts";

interface Sensed {
  readonly nodes: readonly NodeSpec[];
  readonly rules: EvaluationRules;
}

/** The first view is the input itself. */
export function quantityViews<Input extends Sensed>(input: Input): Input[] {
  const { others = [], perNode, ...common } = input.rules;
  return [
    input,
    ...others.map(({ alarm, ...quantity }) => ({
      ...input,
      nodes: input.nodes.map((node) => ({ ...node, sensor: node.otherSensors?.[quantity.index - 1] })),
      rules: { ...common, tolerance: undefined, alarm, quantity },
    })),
  ];
}

/** Of all views, those whose events count: the ones with an alarm, or else the first. */
export function withEvents<View extends Pick<Sensed, "rules">>(views: readonly View[]): View[] {
  const alarmed = views.filter(({ rules }) => hasLimit(rules, "alarm"));
  return alarmed.length > 0 ? alarmed : views.slice(0, 1);
}

/** Puts the series of a view's nodes back in their place. */
export function withSeriesOf(nodes: readonly NodeSpec[], view: Sensed): readonly NodeSpec[] {
  const { quantity } = view.rules;
  if (quantity === undefined) return view.nodes;
  return nodes.map((node, index) => ({
    ...node,
    otherSensors: node.otherSensors?.with(quantity.index - 1, view.nodes[index].sensor!),
  }));
}

/** All the series of a node. */
export function seriesOf({ sensor, otherSensors = [] }: NodeSpec): NonNullable<NodeSpec["sensor"]>[] {
  return sensor === undefined ? [] : [sensor, ...otherSensors];
}
