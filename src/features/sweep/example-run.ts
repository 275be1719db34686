/** A sweep's example run: one seed of the chosen settings, whose charts explain the result. */

import { shellCommand } from "../../../models/base/shell-command.ts";
import type { Chart } from "../../../reports/charts/chart.ts";
import { formatCommand } from "../../platform/node/command.ts";
import { tryRead } from "../../platform/node/try-read.ts";
import type { Decision } from "../../study/conclusion/conclusion.ts";
import { OUT_OF_RANGE_COLUMN } from "../../study/job.ts";
import { SCENARIO_FILE } from "../../study/store/study-files.ts";
import { type Arm, armKey } from "../../study/study.ts";
import { whyCharts } from "../../views/charts/run-charts.ts";
import { primaryMetric } from "../../views/protocols/primary-metric.ts";
import { factorGroups } from "../../views/study/factor-groups.ts";
import { bestSettingOverrides, ownNetworkOverrides } from "../compare/index.ts";
import { scenarioArgument } from "../stored-sweep/index.ts";
import { readExampleFile } from "./example-file.ts";

export interface ExampleRun {
  readonly seed: string;
  /** Its combination of factors, for display; "" if the sweep has none. */
  readonly factors: string;
  /** Repeats the run. */
  readonly command: string;
  readonly charts: readonly Chart[];
}

export interface ExamplePlan extends Pick<ExampleRun, "seed" | "factors"> {
  /** Identifies the code, seed, settings and input files. */
  readonly key: string;
  /** One for each protocol, best first. */
  readonly arms: readonly Arm[];
  /** The overrides that follow the study's own. */
  readonly set: readonly string[];
}

/** Picks the first combination of factors with results, each protocol's best simulated setting, and the first seed that all of them ran. */
export function planExampleRun(decision: Decision): ExamplePlan | undefined {
  const { study } = decision;
  const group = decision.groups.find(({ entries }) => entries.length > 0);
  if (group === undefined) return undefined;
  const [{ label, best }] = factorGroups(study, { ...decision, groups: [group] }, primaryMetric(study));
  const chosen = Array.from(Map.groupBy(best, ({ arm }) => arm.protocol).values(), ([first]) => first);
  const arms = chosen.map(({ arm }) => arm);
  const position = study.seeds.findIndex((_, i) => arms.every(({ worlds }) => worlds[i] !== undefined));
  if (position < 0) return undefined;
  const seed = study.seeds[position];
  const set = [...bestSettingOverrides(chosen), ...ownNetworkOverrides(chosen)];
  if (arms.some(({ worlds }) => Reflect.get(worlds[position]!, OUT_OF_RANGE_COLUMN) > 0))
    set.push("outOfRange=simulate");
  const key = JSON.stringify([study.code, seed, study.verdict, arms.map(armKey).toSorted()]);
  return { key, seed, factors: label, arms, set };
}

/** Loads the folder's example run, without simulating; `undefined` if it is absent, damaged, or not of the settings now chosen. */
export function loadExampleRun(folder: string, decision: Decision): ExampleRun | undefined {
  const plan = planExampleRun(decision);
  const stored = plan && readExampleFile(folder, plan.key);
  if (plan === undefined || stored === undefined) return undefined;
  const { study } = decision;
  const { seed, factors } = plan;
  const protocols = plan.arms.map(({ protocol }) => protocol);
  const only = study.arms.every(({ protocol }) => protocols.includes(protocol)) ? [] : ["--only", protocols.join(",")];
  // Another version may have stored other tables.
  return tryRead(() => {
    const set = [...(study.set ?? []), ...plan.set];
    const command = formatCommand({ file: scenarioArgument(study) ?? SCENARIO_FILE, seed, set });
    return {
      seed,
      factors,
      command: shellCommand(`npx ${command}`, ...only),
      charts: whyCharts(stored.result, stored.tables),
    };
  });
}
