/** The CSV table behind a study's charts: one row for each arm. */

import type { CsvCell, CsvTable } from "../../../reports/csv.ts";
import { lifeYears } from "../../study/conclusion/cost-metric.ts";
import { listedGroups } from "../../study/conclusion/factor-groups.ts";
import { quartiles, type Spread } from "../../study/conclusion/quartiles.ts";
import { armKey, type Study } from "../../study/study.ts";
import { numberColumns, sweptCell, valuesByPath } from "../../study/swept-values.ts";
import type { ArmSummary } from "../protocols/arm-summary.ts";
import type { FactorGroup } from "./factor-groups.ts";

export const SETTINGS_FILE = "settings.csv";

/** Metrics that get columns for the median and the quartiles. */
const QUARTILE_METRICS = [
  ["lifeYears", ({ arm }) => quartiles(arm.worlds.flatMap((run) => (run && lifeYears(run)) ?? []))],
  ["missedShare", ({ missed }) => missed?.spread],
  ["energyJ", ({ energyJ }) => energyJ],
  ["powerW", ({ powerW }) => powerW],
  ["bytesOnAir", ({ bytes }) => bytes],
] as const satisfies readonly (readonly [string, (summary: ArmSummary) => Spread | undefined])[];

/** All arms, in the order of the study; settings that a protocol does not read are empty. */
export function settingsCsv(study: Study, groups: readonly FactorGroup[]): CsvTable {
  const swept = valuesByPath(study.axes, study.arms);
  const paths = [...swept.keys()];
  const numbers = numberColumns(swept);
  const best = new Set(groups.flatMap((group) => group.best.map(({ arm }) => armKey(arm))));
  const byId = new Map(groups.flatMap(({ arms }) => arms.map((one) => [one.arm.id, one])));
  const summaries = listedGroups(study).flatMap((arms) => arms.flatMap(({ id }) => byId.get(id) ?? []));
  return {
    columns: [
      "protocol",
      "kind",
      "name",
      ...paths,
      "isBestSetting",
      "worlds",
      "events",
      "missedEvents",
      ...QUARTILE_METRICS.flatMap(([name]) => [`${name}.median`, `${name}.lowerQuartile`, `${name}.upperQuartile`]),
      ...numbers.names,
    ],
    rows: summaries.map((summary): readonly CsvCell[] => {
      const settings = { ...summary.arm.choices, ...summary.arm.circumstances };
      return [
        summary.arm.protocol,
        summary.arm.kind,
        summary.named.name,
        ...paths.map((path) => sweptCell(settings[path])),
        best.has(armKey(summary.arm)),
        summary.worlds,
        summary.missed?.events,
        summary.missed?.missed,
        ...QUARTILE_METRICS.flatMap(([, pick]) => {
          const spread = pick(summary);
          return [spread?.median, spread?.low, spread?.high].map(roundDigits);
        }),
        ...numbers.cells(settings),
      ];
    }),
  };
}

/** Enough for a summary; per-run results keep all digits. */
const DIGITS = 6;

function roundDigits(value: number | undefined): number | undefined {
  return value === undefined || !Number.isFinite(value) ? value : Number(value.toPrecision(DIGITS));
}
