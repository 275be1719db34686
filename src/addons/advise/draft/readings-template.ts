/** The scenario that is drafted for a log of readings. */

import { duration } from "../../../../models/base/number-format.ts";
import { coveringRange, type ReadingSummary } from "../../../../models/sensor/reading-summary.ts";
import { leastEqualDeadband } from "../../../loader/rules/vectors.ts";
import type { FreeSettings } from "../../../scenario/description.ts";
import { parseQuantity } from "../../../scenario/quantity.ts";
import type { DetectedLog } from "../../importers/api.ts";
import { deploymentLines, openingLines, SHARED_LOG_NODES, sensorLines } from "./scenario-template.ts";

/** Covers the log's noise, and lets Resonance's filter equal the others. One that suits the range of far events would withhold all else. */
export function draftDeadband({ farReadings }: DetectedLog, summary: ReadingSummary): number {
  const { noiseBand } = summary;
  return farReadings === "events" ? noiseBand : leastEqualDeadband(noiseBand, coveringRange([summary]), summary);
}

/** A note if the drafted deadband is wider than the log's noise. */
export function widenedDeadbandNotes(log: DetectedLog, summary: ReadingSummary): readonly string[] {
  const deadband = draftDeadband(log, summary);
  if (deadband === summary.noiseBand) return [];
  return [
    `Note: The drafted deadband is ${deadband}, although ${summary.noiseBand} covers the log's noise. Over this range of readings, Resonance's encoder can equal no finer one.`,
  ];
}

/**
 * @param path the log's path relative to the scenario's folder
 * @param given the unit, and the user's alarm rule in scenario form
 * @param otherSensors that section, or ""
 */
export function renderNumericScenario(
  log: DetectedLog,
  path: string,
  summary: ReadingSummary,
  { unit, alarm }: { readonly unit: string | undefined; readonly alarm: FreeSettings | undefined },
  otherSensors: string,
): string {
  const { noiseBand } = summary;
  const deadband = draftDeadband(log, summary);
  const { farReadings, betweenRows } = log;
  const period = betweenRows === "held" ? "" : `, one every ${duration(log.recordings.periodUs / 1e6)}`;
  const { timestamp, value, node } = log.columns;
  const basis = deadband === noiseBand ? "just covers the log's noise" : "is the finest that the log's range allows";
  return `${openingLines(log, SHARED_LOG_NODES, "readings", period)}
${sensorLines(log, { kind: "csv", file: path, timestamp, value, node, farReadings, betweenRows })}
${otherSensors}audience:
  tolerance: ${withUnit(noiseBand, unit)} # a smaller error counts as correct
${alarm === undefined ? "" : alarmLines(alarm)}
${deploymentLines(log, SHARED_LOG_NODES)}

# This deadband ${basis}. Write the change that matters to you: all rows but plain MQTT get it.
compare: { deadband: ${withUnit(deadband, unit)}, only: [mqtt, mqtt-deadband, mqtt-sn] }
protocols:
  deadband: # bare UDP datagrams
  resonance: { title: Resonance (gossip), route: flood } # relays flood each message, as published
  resonance-tree: { kind: resonance, title: Resonance (filter), route: tree } # on the same routes as MQTT
`;
}

/** All that a draft has because the user named an alarm. It ends the section `audience`. */
function alarmLines(alarm: FreeSettings): string {
  // An alarm on a rate has no limit that a single reading crosses.
  const crossings = "reporting: { crossings: sent } # a reading that starts or ends an alarm passes every filter\n";
  return `  alarm: ${formatYamlFlow(alarm)}\n${alarm.rate === undefined ? crossings : ""}`;
}

/** Formats a value as one-line YAML. */
function formatYamlFlow(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(formatYamlFlow).join(", ")}]`;
  if (typeof value !== "object" || value === null) return String(value);
  const entries = Object.entries(value).map(([name, inner]) => `${name}: ${formatYamlFlow(inner)}`);
  return `{ ${entries.join(", ")} }`;
}

/** Normalises a unit; `undefined` if scenarios cannot parse it. */
export function usableUnit(unit: string | undefined): string | undefined {
  if (unit === undefined) return undefined;
  const short = unit.replace(/^deg(?:rees?)?\.?\s?([CF])$/i, (_, letter: string) => `°${letter.toUpperCase()}`);
  return parseQuantity("sensor", `1 ${short}`).ok ? short : undefined;
}

export const withUnit = (amount: number, unit: string | undefined): string =>
  unit === undefined ? String(amount) : `${amount} ${unit}`;
