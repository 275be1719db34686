/** The requirements passed to protocols: reporting intervals, and the alarms that must not wait. */

import type { ProtocolContext } from "../../../sim/protocol/mesh/protocol-model.ts";
import type { AlarmLimits } from "../../../sim/protocol/mesh/report-pace.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import type { Settings } from "../../scenario/resolved.ts";
import type { AlarmRule } from "../beliefs/alarm.ts";
import { alarmBounds } from "../beliefs/alarm.ts";
import type { EvaluationRules } from "../beliefs/case.ts";
import { hasLimit, rulesFor } from "../beliefs/limits.ts";

export function reportingRequirements(
  { reporting: { apart, silence } }: Pick<Settings, "reporting">,
  rules: EvaluationRules,
  nodes: readonly NodeSpec[],
): Pick<ProtocolContext, "reportTimes" | "alarmOf"> {
  const reportTimes = { apartUs: apart, silenceUs: silence === "off" ? undefined : silence };
  if (!hasLimit(rules, "alarm")) return { reportTimes };
  const limits = new Map(nodes.map(({ name }, node) => [name, toAlarmLimits(rulesFor(rules, node).alarm)]));
  return { reportTimes, alarmOf: (node) => limits.get(node) };
}

function toAlarmLimits(alarm: AlarmRule | undefined): AlarmLimits | undefined {
  if (alarm === undefined) return undefined;
  return alarm.rate === undefined ? alarmBounds(alarm) : { change: alarm.rate.change, withinUs: alarm.rate.within };
}
