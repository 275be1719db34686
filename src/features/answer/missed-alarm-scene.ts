/** Finds a run with a missed alarm, so that a table can link to its animation. */
import type { PageScene } from "../../../reports/page/embedded-simulator.ts";
import { countRunMisses } from "../../run/metrics/miss-count.ts";
import type { ArmSummary } from "../../views/protocols/arm-summary.ts";
import { bestSettingOverrides } from "./best-settings.ts";

/**
 * Finds the first seed on which a protocol missed alarms, paired with another protocol that missed fewer, if any.
 * @param all best first
 * @param settingsOf gives the overrides that turn the written scenario into that of some rows, and the name of their cell
 * @returns `undefined` if it missed none
 */
export function findMissedAlarmScene(
  summary: ArmSummary,
  all: readonly ArmSummary[],
  seeds: readonly string[],
  settingsOf = (rows: readonly ArmSummary[]): Pick<PageScene, "set" | "cell"> => ({ set: bestSettingOverrides(rows) }),
): PageScene | undefined {
  const seedIndex = summary.arm.worlds.findIndex((_, i) => missedAlarms(summary, i) > 0);
  if (seedIndex < 0) return undefined;
  // One run has each protocol at one setting, so the protocol's other settings cannot be shown beside it.
  const rivals = all.filter(({ arm }) => arm.protocol !== summary.arm.protocol);
  const better = rivals.filter((other) => missedAlarms(other, seedIndex) < missedAlarms(summary, seedIndex));
  const factorKey = JSON.stringify(summary.arm.circumstances);
  const comparison = better.find(({ arm }) => JSON.stringify(arm.circumstances) === factorKey) ?? better[0];
  const shown = comparison === undefined ? [summary] : [summary, comparison];
  const protocols = shown.map(({ arm }) => arm.protocol);
  return { arm: summary.arm.id, seed: seeds[seedIndex], protocols, ...settingsOf(shown) };
}

/** 0 for a seed that was not simulated. */
function missedAlarms({ arm }: ArmSummary, seedIndex: number): number {
  const run = arm.worlds[seedIndex];
  return (run && countRunMisses(run)?.missed) ?? 0;
}
