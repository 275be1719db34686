/** Worker job of `resonance run` and `resume`: simulates a scenario. */

import { US_PER_S } from "../../models/base/units.ts";
import { count } from "../../reports/number-format.ts";
import { formatLogSummary } from "../features/draft/log-summary.ts";
import { formatMessageSummary } from "../features/draft/text-log-summary.ts";
import { runWithFaults } from "../features/run/fault-runs.ts";
import { type OpenedRun, scenarioRun } from "../features/run/opened-run.ts";
import type { PageOptions } from "../features/run/page-files.ts";
import { resumeRun } from "../features/run/resumed-run.ts";
import { runToEnd, type SimulationOptions, type SimulationOutput, simulation } from "../features/run/simulation.ts";
import { sweepOnlyKeys } from "../platform/node/scenario-file.ts";
import { Instruments, type TraceFile } from "../run/trace/instruments.ts";
import { summariseCsvSensor, summariseMessageSensor } from "./sensor-log-summary.ts";
import { errorToMessage } from "./worker-errors.ts";
import type { DiagnosticOptions, PostMessage, RunFolderFiles, RunJob, RunOutcome } from "./worker-messages.ts";

const NS_PER_MS = 1e6;

function simulateWithProgress(
  run: OpenedRun,
  options: SimulationOptions,
  tell: PostMessage<RunOutcome>,
): SimulationOutput {
  const { nodes, protocols } = run.parts[0].opened.scenario.settings;
  tell({ kind: "progress", stage: { name: "building", nodes: nodes.count } });
  const names = Object.keys(protocols);
  return runToEnd(simulation(run, options), ({ protocol: name, done }) => {
    const protocol = {
      name,
      done: Math.min(1, done * names.length - names.indexOf(name)),
      isLast: name === names.at(-1),
    };
    tell({ kind: "progress", stage: { name: "simulating", done, protocol } });
  });
}

/** Reports the run's outcome, or an error. */
export async function runScenarioJob(job: RunJob, tell: PostMessage<RunOutcome>): Promise<void> {
  const { request, isResumed, isFresh, saveAtUs, keptIn, withLog = false, looks } = job;
  // Load before simulating: by the end of a long run the program on disk may have changed or gone.
  const keeping = keptIn !== undefined ? await loadFolderWriter(keptIn, { withLog }, tell) : undefined;
  const instruments = await createInstruments(looks);
  let run: OpenedRun | undefined;
  let simulated: SimulationOutput;
  try {
    run = isResumed ? resumeRun(request, isFresh) : scenarioRun(request);
    const { isChecked } = looks;
    simulated = simulateWithProgress(run, { tables: keptIn !== undefined, instruments, saveAtUs, isChecked }, tell);
    if (job.withFaults) {
      const broken = runWithFaults(run, simulated.result, (other) => simulateWithProgress(other, {}, tell).result);
      simulated = { ...simulated, result: { ...simulated.result, broken } };
    }
  } catch (error) {
    return tell(errorToMessage(error, run));
  }
  const outcome: RunOutcome = {
    result: simulated.result,
    ignored: sweepOnlyKeys(run.parts[0].opened.scenario),
    profiles: instruments.profiles,
    notes: [...(run.notes ?? []), ...logSummaries(run)],
    traceNotes: traceNotes(simulated.traces),
    kept: await keeping?.(run, simulated),
  };
  tell({ kind: "done", answer: outcome });
}

/** Summarises how the sensor log was parsed, so that a misreading shows at once. */
function logSummaries({ parts }: OpenedRun): readonly string[] {
  const { scenario, text } = parts[0].opened;
  const facts = summariseCsvSensor(scenario, text);
  const messages = summariseMessageSensor(scenario, text);
  return [
    ...(facts === undefined ? [] : [formatLogSummary(facts)]),
    ...(messages === undefined ? [] : [formatMessageSummary(messages)]),
  ];
}

/** The returned function never throws, so that the results are shown in any case. */
async function loadFolderWriter(folder: string, options: PageOptions, tell: PostMessage<RunOutcome>) {
  const { recordRun: keptRun } = await import("../features/run/run-record.ts");
  const { buildRunFiles: runFilesOf } = await import("../features/run/run-files.ts");
  const { loadRenderers: drawing } = await import("../features/run/page-files.ts");
  await drawing();
  return async (run: OpenedRun, simulated: SimulationOutput): Promise<RunFolderFiles> => {
    tell({ kind: "progress", stage: { name: "drawing" } });
    try {
      return { files: await runFilesOf(keptRun(run, simulated), folder, options) };
    } catch (error) {
      return { fault: error instanceof Error ? error.message : String(error) };
    }
  };
}

/** Loads the trace writer only if needed. */
async function createInstruments({ traceRows, traceFromUs, isProfiled }: DiagnosticOptions): Promise<Instruments> {
  const clockNs = isProfiled ? () => performance.now() * NS_PER_MS : undefined;
  if (traceRows === undefined) return new Instruments({ clockNs });
  const { encodeParquetTrace: parquetOfTrace } = await import("../run/trace/write-trace.ts");
  return new Instruments({ clockNs, trace: { rows: traceRows, fromUs: traceFromUs, write: parquetOfTrace } });
}

/** A note for each truncated trace. */
function traceNotes(traces: readonly TraceFile[]): readonly string[] {
  return traces.flatMap(({ protocol, rows, stoppedUs }) => {
    if (stoppedUs === undefined) return [];
    const at = (stoppedUs / US_PER_S).toFixed(0);
    return [
      `The trace of ${protocol} ends after ${count(rows)} rows, at ${at} s of the run; --trace-limit keeps more.`,
    ];
  });
}
