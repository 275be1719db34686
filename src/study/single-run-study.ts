/** Wraps a single run as a study, so that the same rules evaluate both. */

import { isNodeDiagnostic } from "../run/base/diagnosis.ts";
import type { RunResult } from "../run/result/result.ts";
import { eventNoun } from "./candidates.ts";
import { filterColumns } from "./job.ts";
import { type Arm, diagnosedFields, type Study } from "./study.ts";
import { footingColumns } from "./versus/footing.ts";

/** Returns a one-seed study whose arm ids are the protocol names. */
export function runAsStudy(result: RunResult): Study {
  const { scenario, seed, version, sensorUnit, nodes, durationS, assumptions } = result;
  const { hasExampleAlarms, leavesOpen, warmupS, references, radio, validation, hardware, show } = result;
  const isQuestionAnswering = Object.values(result.protocols).every(({ kind }) => eventNoun(kind) === "questions");
  return {
    title: scenario,
    description: undefined,
    version,
    code: "",
    sensorUnit,
    ...(result.otherUnits && { otherUnits: result.otherUnits }),
    nodes,
    ...(radio !== undefined && { radio }),
    ...(result.radioRate && { radioRate: result.radioRate }),
    ...(result.textEncoder && { textEncoder: result.textEncoder }),
    ...(result.hasIdealChannel && { hasIdealChannel: true }),
    ...(result.derived && { derived: result.derived }),
    ...(hardware && { hardware }),
    ...(result.hasTexts && { hasTexts: true }),
    ...(show && { show }),
    ...(result.expectations && { expect: result.expectations.map(({ text }) => text) }),
    durationS,
    ...(warmupS !== undefined && { warmupS }),
    seeds: [seed],
    axes: [],
    arms: Object.entries(result.protocols).map(
      ([name, { kind, of, readsTruth, metrics, alarms, filter }]): Arm => ({
        id: name,
        protocol: name,
        kind,
        ...(of && { of }),
        readsTruth,
        ...(filter && { filter }),
        choices: {},
        circumstances: {},
        worlds: [
          {
            ...metrics,
            ...filterColumns(filter),
            ...footingColumns(result.protocols[name]),
            ...diagnosedFields(result.diagnostics.filter(({ protocol }) => protocol === name)),
          },
        ],
        ...(alarms !== undefined && { fates: [alarms] }),
      }),
    ),
    // No protocol answers every question correctly, so the target is relative to the best.
    ...(isQuestionAnswering && { verdict: { by: "energy", mayMiss: "as-the-best", isImplied: true } }),
    ...(result.verdict && { verdict: result.verdict }),
    ...(result.protocolTitles && { protocolTitles: result.protocolTitles }),
    ...(result.unequalSettings && { unequalSettings: result.unequalSettings }),
    failures: [],
    // Those that name nodes come first, since they decide the result.
    diagnostics: result.diagnostics.toSorted((a, b) => Number(isNodeDiagnostic(b)) - Number(isNodeDiagnostic(a))),
    ...(hasExampleAlarms === true && { hasExampleAlarms }),
    ...(leavesOpen !== undefined && { leavesOpen }),
    ...(validation !== undefined && { validation }),
    ...(references !== undefined && { references }),
    assumptions,
    command: "",
  };
}
