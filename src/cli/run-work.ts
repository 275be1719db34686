/** Worker job of `resonance run` and `resume`: simulates a scenario. */
import { count } from "../../reports/number.ts";
import { Instruments, type TraceFile } from "../experiment/trace/instruments.ts";
import { brokenRun } from "../library/broken-run.ts";
import { summarySentence } from "../library/draft/log-summary.ts";
import { messageSentence } from "../library/draft/texts-summary.ts";
import { type OpenedRun, scenarioRun } from "../library/opened-run.ts";
import type { PageOptions } from "../library/page-files.ts";
import { resumedRun } from "../library/resumed-run.ts";
import { leftAside } from "../library/scenario-file.ts";
import { type Simulated, type SimulationOptions, simulation, toTheEnd } from "../library/simulation.ts";
import { csvFacts, messageFacts } from "./log-facts.ts";
import type { KeptFiles, Looks, Outcome, RunJob, Tell } from "./port.ts";
import { rejectionOf } from "./rejection.ts";

const NS_PER_MS = 1e6;

function runTold(run: OpenedRun, options: SimulationOptions, tell: Tell<Outcome>): Simulated {
  const { nodes, protocols } = run.parts[0].opened.scenario.settings;
  tell({ kind: "progress", stage: { name: "building", nodes: nodes.count } });
  const names = Object.keys(protocols);
  return toTheEnd(simulation(run, options), ({ protocol: name, done }) => {
    const protocol = {
      name,
      done: Math.min(1, done * names.length - names.indexOf(name)),
      isLast: name === names.at(-1),
    };
    tell({ kind: "progress", stage: { name: "simulating", done, protocol } });
  });
}

/** Reports the run's outcome, or an error. */
export async function work(job: RunJob, tell: Tell<Outcome>): Promise<void> {
  const { request, isResumed, isFresh, saveAtUs, keptIn, withLog = false, looks } = job;
  // Load before simulating: by the end of a long run the program on disk may have changed or gone.
  const keeping = keptIn !== undefined ? await keepingLoaded(keptIn, { withLog }, tell) : undefined;
  const instruments = await instrumentsFor(looks);
  let run: OpenedRun | undefined;
  let simulated: Simulated;
  try {
    run = isResumed ? resumedRun(request, isFresh) : scenarioRun(request);
    const { isChecked } = looks;
    simulated = runTold(run, { tables: keptIn !== undefined, instruments, saveAtUs, isChecked }, tell);
    if (job.withFaults) {
      const broken = brokenRun(run, simulated.result, (other) => runTold(other, {}, tell).result);
      simulated = { ...simulated, result: { ...simulated.result, broken } };
    }
  } catch (error) {
    return tell(rejectionOf(error, run));
  }
  const outcome: Outcome = {
    result: simulated.result,
    ignored: leftAside(run.parts[0].opened.scenario),
    profiles: instruments.profiles,
    notes: [...(run.notes ?? []), ...readingsOf(run)],
    traceNotes: traceNotes(simulated.traces),
    kept: await keeping?.(run, simulated),
  };
  tell({ kind: "done", answer: outcome });
}

/** Summarises how the sensor log was parsed, so that a misreading shows at once. */
function readingsOf({ parts }: OpenedRun): readonly string[] {
  const { scenario, text } = parts[0].opened;
  const facts = csvFacts(scenario, text);
  const messages = messageFacts(scenario, text);
  return [
    ...(facts === undefined ? [] : [summarySentence(facts)]),
    ...(messages === undefined ? [] : [messageSentence(messages)]),
  ];
}

/** The returned function never throws, so that the results are shown in any case. */
async function keepingLoaded(folder: string, options: PageOptions, tell: Tell<Outcome>) {
  const { keptRun } = await import("../library/kept-run.ts");
  const { runFilesOf } = await import("../library/run-files.ts");
  const { drawing } = await import("../library/page-files.ts");
  await drawing();
  return async (run: OpenedRun, simulated: Simulated): Promise<KeptFiles> => {
    tell({ kind: "progress", stage: { name: "drawing" } });
    try {
      return { files: await runFilesOf(keptRun(run, simulated), folder, options) };
    } catch (error) {
      return { fault: error instanceof Error ? error.message : String(error) };
    }
  };
}

/** Loads the trace writer only if needed. */
async function instrumentsFor({ traceRows, traceFromUs, isProfiled }: Looks): Promise<Instruments> {
  const clockNs = isProfiled ? () => performance.now() * NS_PER_MS : undefined;
  if (traceRows === undefined) return new Instruments({ clockNs });
  const { parquetOfTrace } = await import("../experiment/trace/write-trace.ts");
  return new Instruments({ clockNs, trace: { rows: traceRows, fromUs: traceFromUs, write: parquetOfTrace } });
}

const US_PER_S = 1e6;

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
