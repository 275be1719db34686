import { afterAll, expect, it } from "vitest";
import { planStudy } from "../../../src/features/sweep/study-plan.ts";
import { TrialRunner } from "../../../src/features/sweep/tune/trial-runner.ts";
import { ThreadPool } from "../../../src/platform/node/thread-pool.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { sweepHere } from "../../support/threads-here.ts";

sweepHere();
const temporary = temporaryFolder();
afterAll(() => temporary.remove());

const SITE = `{ title: A pair, duration: 1 h, nodes: { count: 2 }, topology: line, traffic: { kind: periodic, every: 1 s, size: 8 B }, protocols: [send-all] }`;

it("a run that was ended for its events is simulated again only with a higher limit", async () => {
  const plan = planStudy({ file: temporary.write("site.yaml", SITE), set: [], seed: undefined, seeds: undefined });
  const pool = new ThreadPool();
  let jobs = 0;
  const run = (job, signal) => {
    jobs++;
    return pool.run(job, signal, true);
  };
  const tryWith = async (eventLimit) => {
    const options = {
      code: "1",
      command: "",
      seeds: ["a"],
      executor: { workers: 1, graceMs: 0, run },
      signal: undefined,
    };
    const runner = await TrialRunner.open(`${temporary.folder}/search`, plan, options);
    const outcome = await runner.run(
      { protocol: "send-all", parameters: {} },
      { firstSeed: 0, seeds: 1, changes: {}, eventLimit },
    );
    runner.close();
    return ["arm" in outcome, jobs];
  };
  expect([await tryWith(1000), await tryWith(1000), await tryWith(500)]).toEqual(Array(3).fill([false, 1]));
  expect([await tryWith(1e6), await tryWith(1e6)]).toEqual(Array(2).fill([true, 2]));
  await pool.end();
});
