/** What every table and figure of a study states: its size, the method of its intervals, and its gaps. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { count, duration, formatCountWithNoun } from "../../../reports/number-format.ts";
import { MISSED_ALARMS } from "../../run/metrics/registry.ts";
import { summariseValidation } from "../../run/validation/statement.ts";
import type { Decision } from "../../study/conclusion/index.ts";
import { findUninformedArms } from "../../study/error-metric.ts";
import { estimateMetric, type IntervalMethod, metricMethod } from "../../study/estimate.ts";
import { hasFind, type Study } from "../../study/study.ts";
import { variesNodeCount } from "../../study/swept-values.ts";
import { findFilterGain } from "../../views/conclusion/explanation.ts";
import { percentOf } from "../../views/conclusion/ratio-text.ts";
import { isAboutEnergy } from "../../views/conclusion/reason.ts";
import { ArmNames } from "../../views/protocols/arm-names.ts";
import { joinList } from "../../views/protocols/metric-text.ts";

/**
 * The method of the intervals, so that it can be cited.
 * @param metrics those in the output
 */
export function methodText(method: IntervalMethod, metrics: readonly string[], hasRatios = false): string {
  if (method === "none") return "One seed gives no intervals, and a small difference may reverse with the next.";
  const name =
    method === "student"
      ? "Means over seeds with Student's t intervals (95 %)"
      : "Medians over seeds with 95 % anytime-valid confidence sequences (Wang and Ramdas 2023, sign test)";
  const ratios = hasRatios ? `; ratios: ${method === "student" ? "geometric, " : ""}paired by seed` : "";
  const isCounted = metrics.some((metric) => metricMethod(metric, method) === "student-wilson");
  const shares = isCounted ? ", widened to Wilson's for shares" : "";
  const alarms = metrics.includes(MISSED_ALARMS) ? "; missed alarms: pooled, Wilson's interval with design effect" : "";
  return `${name}${shares}${ratios}${alarms}.`;
}

/** The two uncertainties of a summary: between seeds, and of the models. */
export function footerText(decision: Decision): string {
  const { seeds, added, search, validation, axes } = decision.study;
  const which = added?.confirmed.length || search ? "fresh seeds" : "seeds";
  const others = added && hasFind({ axes }) ? ", or over the first ones where those decide" : "";
  const intervals =
    seeds.length < 2 ? "One seed gives no intervals." : `± is the 95 % interval over ${which}${others}.`;
  return validation === undefined
    ? intervals
    : `${intervals} ${summariseValidation(validation)}${bareBoardText(decision)}`;
}

function bareBoardText(decision: Decision): string {
  const { validation, leavesOpen } = decision.study;
  // Results from before 0.10.0 have only `leavesOpen`, which ignores the loads of groups.
  if (validation?.hasLoads || !leavesOpen?.includes("parts") || !isAboutEnergy(decision)) return "";
  return findFilterGain(decision)
    ? " Boards are bare: sampling was free, which favours filters. nodes.draws adds loads."
    : " Boards are bare; nodes.draws adds loads.";
}

const RADIO_NAMES: ReadonlyMap<string, string> = new Map([
  ["ieee802154", "IEEE 802.15.4"],
  ["lora", "LoRa"],
  ["wifi", "Wi-Fi"],
  ["ble", "Bluetooth LE"],
  ["link", "abstract links"],
]);

/** Size, radio, length and seeds; what the study varies is left out. */
export function studyFacts({
  seeds,
  nodes,
  radio,
  durationS,
  warmupS,
  axes,
  arms,
  added,
  missing,
}: Study): readonly string[] {
  const isVaried = (what: RegExp) =>
    axes.some(({ paths, steps }) => steps.length > 1 && paths.some((path) => what.test(path)));
  const upTo = arms.some(({ droppedAfter }) => droppedAfter !== undefined) ? "up to " : "";
  const gaps = missing === undefined ? "" : " (incomplete)";
  return [
    ...(variesNodeCount(axes) ? [] : [formatCountWithNoun(nodes, "node")]),
    ...(radio === undefined || isVaried(/^radio(\.kind)?$/) ? [] : [RADIO_NAMES.get(radio) ?? radio]),
    ...(isVaried(/^duration$/) ? [] : [duration(durationS)]),
    ...(warmupS === undefined || isVaried(/^warmup$/) ? [] : [`warm-up ${duration(warmupS)}`]),
    ...(seeds.length === 1
      ? [`seed ${seeds[0]}`]
      : [`${upTo}${count(seeds.length)}${added?.seeds.length ? ` + ${count(added.seeds.length)}` : ""} seeds${gaps}`]),
  ];
}

/** Warns of missing and failed simulations. */
export function gapWarnings({ missing, failures }: Study): Diagnostic[] {
  return [
    ...(missing === undefined ? [] : [diagnose("results-missing", `The results are incomplete: ${missing}.`)]),
    ...failures
      .slice(0, 1)
      .map((one) => diagnose("simulations-failed", `Some simulations failed and are missing here. The first: ${one}`)),
  ];
}

/** Warns if the NRMSE leaves out so much time that it flatters a protocol. */
export function uninformedWarnings(study: Study): Diagnostic[] {
  const flattered = findUninformedArms(study).filter(({ arm }) => estimateMetric(arm, "nrmse", "none"));
  const byProtocol = Map.groupBy(flattered, ({ arm }) => arm.protocol);
  if (byProtocol.size === 0) return [];
  const names = new ArmNames(study);
  const shares = [...byProtocol].map(([protocol, arms]) => {
    const highest = arms.reduce((most, { share }) => Math.max(most, share), 0);
    const isVaried = study.arms.filter((arm) => arm.protocol === protocol).length > 1;
    return `${isVaried ? "up to " : ""}${percentOf(highest)} with ${names.name({ protocol, settings: {} })}`;
  });
  const isMeasured = study.arms.some((arm) => estimateMetric(arm, "overallNrmse", "none") !== undefined);
  const remedy = isMeasured
    ? "the overall NRMSE (overallNrmse) counts it"
    : "sweep again to get the overall NRMSE, which counts it";
  return [
    diagnose(
      "no-estimate",
      `Subscribers have no estimate for part of the time: ${joinList(shares)}. The NRMSE leaves that time out; ${remedy}.`,
      { values: { protocols: [...byProtocol.keys()] } },
    ),
  ];
}
