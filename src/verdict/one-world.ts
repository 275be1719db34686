/** A run as a study of one world, so that one set of rules judges both. */
import type { RunResult } from "../experiment/result.ts";
import type { Arm, Study } from "../experiment/sweep/study.ts";
import { eventsOf } from "./contest.ts";

/** The study of one world that a run is. Its arms have the names of the protocols as ids. */
export function studyOfRun(result: RunResult): Study {
  const { scenario, seed, version, sensorUnit, nodes, durationS, warnings, assumptions } = result;
  const { hasExampleAlarms, leavesOpen, warmupS, references, radio } = result;
  const isAsked = Object.values(result.protocols).every(({ kind }) => eventsOf(kind) === "questions");
  return {
    title: scenario,
    description: undefined,
    version,
    code: "",
    sensorUnit,
    nodes,
    ...(radio !== undefined && { radio }),
    durationS,
    ...(warmupS !== undefined && { warmupS }),
    seeds: [seed],
    axes: [],
    arms: Object.entries(result.protocols).map(
      ([name, { kind, readsTruth, metrics, alarms }]): Arm => ({
        id: name,
        protocol: name,
        kind,
        readsTruth,
        choices: {},
        circumstances: {},
        worlds: [metrics],
        ...(alarms !== undefined && { fates: [alarms] }),
      }),
    ),
    // Nobody answers all questions rightly: who does so about as often as the best does the work.
    ...(isAsked && { verdict: { by: "energy", mayMiss: "as-the-best" } }),
    failures: [],
    warnings,
    ...(hasExampleAlarms === true && { hasExampleAlarms }),
    ...(leavesOpen !== undefined && { leavesOpen }),
    ...(references !== undefined && { references }),
    assumptions,
    command: "",
  };
}
