/** Finds what a sweep's page must leave out of its log. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse, stringify } from "yaml";
import { tryRead } from "../../platform/node/try-read.ts";
import type { Decision } from "../../study/conclusion/index.ts";
import { SCENARIO_FILE } from "../../study/store/study-files.ts";
import { completedRuns, type Study } from "../../study/study.ts";
import { LogFilter } from "../../views/run/log-filter.ts";
import { hasNodeColumn, loadSensorLogs } from "../stored-sweep/index.ts";
import { loadAdvice } from "./advice-file.ts";
import { readExampleRun } from "./example-run.ts";

/** `undefined` if the sweep replays no log. */
export async function createLogFilter(
  folder: string,
  study: Study,
  decision: Decision,
): Promise<LogFilter | undefined> {
  if ((await loadSensorLogs(folder)).length === 0) return undefined;
  const names = (await hasNodeColumn(folder)) ? listNodeNames(folder, study, decision) : [];
  // The page has the scenario without its comments.
  const scenario = tryRead(() => stringify(parse(readFileSync(join(folder, SCENARIO_FILE), "utf8"))));
  return new LogFilter(names, [scenario, study.command].join("\n"));
}

/** A study has no list of its nodes. Its example run or its advice has one; without either, the results' own names must do. */
function listNodeNames(folder: string, study: Study, decision: Decision): readonly string[] {
  const nodes = tryRead(() => readExampleRun(folder, decision))?.stored.tables.nodes;
  return [
    ...(nodes?.node.filter((_, row) => nodes.isGateway[row] !== 1) ?? []),
    ...(loadAdvice(folder, study).advice?.logNodes ?? []),
    ...study.arms.flatMap(({ fates = [] }) => fates.flatMap((alarms = []) => alarms.map(({ source }) => source))),
    ...study.arms.flatMap((arm) => completedRuns(arm).flatMap(({ worstNode }) => worstNode ?? [])),
    ...study.diagnostics.flatMap(({ values: { node, nodes } }) => [node, nodes].flat().filter(isText)),
  ];
}

const isText = (value: unknown): value is string => typeof value === "string";
