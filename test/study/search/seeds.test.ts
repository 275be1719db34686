import { join } from "node:path";
import { afterAll, expect, it, onTestFinished, vi } from "vitest";
import { planStudy } from "../../../src/features/sweep/study-plan.ts";
import { tuneStudy } from "../../../src/features/sweep/tune/index.ts";
import { ThreadPool } from "../../../src/platform/node/thread-pool.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { sweepHere } from "../../support/threads-here.ts";

sweepHere();
const temporary = temporaryFolder();
afterAll(() => temporary.remove());

const SITE = `title: One sender
duration: 5 min
nodes: { count: 1, placement: { kind: line, spacing: 10 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, txPower: 0 dBm }
battery: cr2032
traffic: { kind: periodic, every: 1 min, size: 20 B }
protocols: [send-all]
verdict: { by: lifetime, require: [pdr >= 90 %] }
repeat: { seeds: 3 }
tune: { seeds: 4, budget: 12 }
`;

it("a search simulates none of the seeds that confirm its choice", async () => {
  const threads = new ThreadPool();
  onTestFinished(() => threads.end());
  const run = vi.spyOn(threads, "run");
  const plan = planStudy({ file: temporary.write("site.yaml", SITE), set: [], seed: undefined, seeds: undefined });
  const tuned = await tuneStudy(plan, join(temporary.folder, "out"), "code", { threads, workers: 1 });
  const searched = new Set(run.mock.calls.map(([job]) => job.seed));
  const confirming = planStudy(tuned!.request).seeds;
  expect([searched.size, confirming.length]).toEqual([4, 3]);
  expect(confirming.filter((seed) => searched.has(seed))).toEqual([]);
});
