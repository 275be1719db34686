// The protocols of one run are divided between the main thread and further threads. Those start once the run has taken `threadCostS`
// seconds of CPU time, so −1 starts them at once.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, afterEach, beforeEach, expect, it, vi } from "vitest";
import { simulateInParallel } from "../../../src/features/run/parallel-run.ts";
import { scenarioRun } from "../../../src/features/simulation/opened-run.ts";
import { type ProtocolJob, simulateProtocol } from "../../../src/platform/node/protocol-job.ts";
import { poolThreads } from "../../../src/platform/node/thread-pool.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { textsOf } from "../../support/diagnostics.ts";
import { threadHere } from "../../support/threads-here.ts";

const temporary = temporaryFolder();
afterAll(() => temporary.remove());
// The number of threads depends on the process's memory, which holds all tests that ran before.
beforeEach(() => void vi.spyOn(process.memoryUsage, "rss").mockReturnValue(100e6));
afterEach(() => vi.restoreAllMocks());

const file = join(temporary.folder, "lossy.yaml");
writeFileSync(
  file,
  `title: Lossy
duration: 20 min
warmup: 2 min
nodes: { count: 16, board: nrf52840, placement: { kind: grid, spacing: 25 m } }
radio: { kind: ieee802154, listening: lpl }
channel: { environment: ideal, loss: { kind: gilbert-elliott, rate: 30 %, burst: 5 s } }
battery: cr2032
sensor: { kind: episodes, every: 60 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 10 min, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
encoder: { kind: level-hdc, dimensions: 96, range: [20 Hz, 80 Hz] }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz] }, grace: 60 s }
protocols:
  mqtt:
  deadband: { delta: 6 Hz }
  por: { kind: resonance-por, threshold: 0.15 }
`,
);
const run = scenarioRun({ file, set: ["nodes.count=14"], seed: "other" });
const OPTIONS = { tables: true, isChecked: true };
const sequential = await simulateInParallel(run, OPTIONS, () => {}, { workers: 1 });

/** Runs with mock threads that execute `work`. Returns the output, the progress and the protocols that the threads started. */
async function withThreads(work: Parameters<typeof threadHere>[0], threads = { workers: 3, threadCostS: -1 }) {
  const [startedInThreads, progress]: [string[], number[]] = [[], []];
  const alive = new Set();
  const begin = vi.spyOn(poolThreads, "begin").mockImplementation(() => {
    const thread = threadHere((job: ProtocolJob, post) => {
      startedInThreads.push(job.protocol);
      return work(job as never, post);
    });
    alive.add(thread);
    for (const event of ["error", "exit"]) thread.on(event, () => alive.delete(thread));
    return thread;
  });
  const output = await simulateInParallel(
    run,
    OPTIONS,
    (stage) => "done" in stage && progress.push(stage.done),
    threads,
  );
  await new Promise(setImmediate);
  expect(alive.size).toBe(0);
  return { output, startedInThreads, progress, threads: begin.mock.calls.length };
}

const simulate = (job: ProtocolJob, post: (answer: unknown) => void) => post(simulateProtocol(job));

it.each([2, 3, 8])("%i workers give the same result and tables as one", async (workers) => {
  const { output, startedInThreads, progress, threads } = await withThreads(simulate, { workers, threadCostS: -1 });
  // The main thread counts as a worker and runs mqtt; the others begin with the protocol that sends least.
  expect({ startedInThreads, threads }).toEqual({
    startedInThreads: ["deadband", "por"],
    threads: Math.min(workers - 1, 2),
  });
  expect(JSON.stringify(output.result)).toBe(JSON.stringify(sequential.result));
  expect(output.tables).toEqual(sequential.tables);
  expect(output.tables.beliefs.protocol).toContain("por");
  const backwardsOrAboveOne = progress.filter((done, i) => done < progress[i - 1] - 1e-9 || done > 1 + 1e-9);
  expect(backwardsOrAboveOne).toEqual([]);
});

it("waits for a thread's result, and uses it", async () => {
  const { output } = await withThreads((job, post) => {
    const outcome = simulateProtocol(job);
    setTimeout(
      () => post({ ...outcome, diagnostics: [{ code: "uncoded", protocol: null, text: "from a thread" }] }),
      300,
    );
  });
  expect(textsOf(output.result)).toContain("from a thread");
});

it.each([
  ["never begins", () => {}],
  [
    "dies",
    (job: ProtocolJob) => {
      // Reports progress first, so that the job counts as started.
      job.slices[0] = 1;
      throw new Error("out of memory");
    },
  ],
])("falls back to the main thread if a worker %s", async (_, work) => {
  expect((await withThreads(work)).output).toEqual(sequential);
});

it("starts no thread for a short run", async () => {
  expect((await withThreads(simulate, { workers: 3, threadCostS: 60 })).threads).toBe(0);
});

it("starts no thread if memory is short", async () => {
  vi.spyOn(process, "constrainedMemory").mockReturnValue(process.memoryUsage.rss());
  expect((await withThreads(simulate)).threads).toBe(0);
});
