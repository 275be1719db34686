// A search gives the same choices and stores the same runs, whatever its threads do.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { afterAll, beforeAll, expect, it } from "vitest";
import { planStudy } from "../../../src/features/sweep/study-plan.ts";
import { tuneStudy } from "../../../src/features/sweep/tune/index.ts";
import { ThreadPool } from "../../../src/platform/node/thread-pool.ts";
import { handleJob } from "../../../src/platform/node/worker-job.ts";
import { InputError } from "../../../src/run/input-error.ts";
import { VirtualCores } from "../../../src/tools/bench/many-cores/virtual-cores.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { threadHere } from "../../support/threads-here.ts";

const temporary = temporaryFolder();
afterAll(() => temporary.remove());

const file = temporary.write(
  "site.yaml",
  `duration: 1 h
nodes: { count: 2, placement: { kind: line, spacing: 30 m } }
channel: { environment: ideal }
battery: cr2032
traffic: { kind: periodic, every: 5 min, size: 8 B }
protocols: [mqtt-sn]
verdict: { by: lifetime, require: [pdr >= 90 %, p90 latency <= 2 s] }
tune: { seeds: 4, budget: 60 }
`,
);

const results = new Map();
function simulateOnce(job) {
  const key = JSON.stringify(job);
  if (!results.has(key)) results.set(key, handleJob(job));
  return results.get(key);
}

/** Returns all that a search leaves behind, but for its timings. */
async function search(name, workers, begin) {
  const folder = join(temporary.folder, name);
  const plan = planStudy({ file, set: [], seed: undefined, seeds: undefined });
  const tuned = await tuneStudy(plan, folder, "1", { workers, threads: new ThreadPool(begin), survivesThreads: true });
  const db = new DatabaseSync(join(folder, "search", "results.sqlite"));
  const [runs, arms, meta] = [
    "SELECT a.key, s.seed, digest, failure FROM results r JOIN arms a ON a.id = r.arm JOIN seeds s ON s.id = r.seed ORDER BY 1, 2",
    "SELECT key FROM arms ORDER BY 1",
    "SELECT * FROM about ORDER BY 1",
  ].map((sql) => db.prepare(sql).all());
  db.close();
  return {
    runs,
    arms,
    meta,
    summary: tuned.amendHeader({ seeds: plan.seeds }).search,
    text: readFileSync(join(folder, "tuned.yaml"), "utf8"),
  };
}

/** Each job takes one virtual second. */
async function searchOnCores(name, workers) {
  const cores = new VirtualCores((job) => ({ result: simulateOnce(job), cpuS: 1 }));
  return { stored: await search(name, workers, () => cores.begin()), jobs: cores.jobs, tookS: cores.nowS };
}

function threadsDyingAt(...fatalJobs) {
  let jobs = 0;
  return () =>
    threadHere((job, reply) => {
      if (fatalJobs.includes(++jobs)) throw Object.assign(new Error(), { code: "ERR_WORKER_OUT_OF_MEMORY" });
      reply(simulateOnce(job));
    });
}

let serial: Awaited<ReturnType<typeof searchOnCores>>;
beforeAll(async () => {
  serial = await searchOnCores("serial", 1);
}, 120_000);

it("one or two cores run only the jobs that are stored", async () => {
  const { length } = serial.stored.runs;
  expect([serial.jobs, serial.tookS]).toEqual([length, length]);
  expect(await searchOnCores("two", 2)).toMatchObject({ stored: serial.stored, jobs: length });
});

it("idle cores shorten the search, and leave no trace", async () => {
  // No trial has more than four seeds, so further cores help only by speculation.
  const [four, many] = [await searchOnCores("four", 4), await searchOnCores("many", 16)];
  expect(many.stored).toEqual(serial.stored);
  expect(many.jobs).toBeGreaterThan(serial.jobs);
  expect(many.tookS).toBeLessThan(0.7 * four.tookS);
  expect(await searchOnCores("many", 16)).toMatchObject({ stored: serial.stored, jobs: 0 });
});

it("a run whose thread dies is repeated", async () => {
  expect(await search("once", 1, threadsDyingAt(10, 20))).toEqual(serial.stored);
});

it("a second death stops the search, which can be resumed", async () => {
  await expect(search("twice", 1, threadsDyingAt(10, 11))).rejects.toThrow(InputError);
  expect(await search("twice", 1, threadsDyingAt())).toEqual(serial.stored);
});
