/**
 * The SQLite store of a sweep. A cell is one combination of swept values, an arm one protocol at one setting in it, and a `world`
 * the network settings that arms share. Results are kept by `code` (a hash of the simulator's sources), seed and arm.
 */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as fc from "fast-check";
import { afterAll, describe, expect, it } from "vitest";
import { createUnflattener, visitNumbers } from "../../../src/study/store/flat-metrics.ts";
import { readPlanIdentity } from "../../../src/study/store/plan-identity.ts";
import { readStudy } from "../../../src/study/store/read-study.ts";
import { SweepStore, SweepStoreError } from "../../../src/study/store/sweep-store.ts";

const folder = mkdtempSync(join(tmpdir(), "resonance-store-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));
let files = 0;
const open = () => SweepStore.open(join(folder, `${++files}.sqlite`));

const planned = { fingerprint: "plan", code: "code" };
const VERSION = "1";

/** The jobs that have no results yet. Cells after the first `baselineCells` are sensitivity variations. */
const missingJobs = (store, { seeds, code = "code", armsPerJob = 16, baselineCells }) => [
  ...store.missing(code, seeds, armsPerJob, baselineCells),
];
const protocolsOf = (job) => job.arms.map(({ protocol }) => protocol);

/** A plan with one list of arms per cell. Arms with the same first letter share their world settings. */
function planOf(cells) {
  return cells.map((names, index) => ({
    index,
    parameters: { index },
    world: { key: names[0][0], settings: { world: names[0][0] } },
    arms: names.map((key) => ({ key, protocol: key, kind: "mqtt", entry: { kind: "mqtt", key } })),
  }));
}

const resultOf = (arm, seed, energyJ = 1) => ({
  arm,
  seed,
  tookS: 0.1,
  digest: "d",
  metrics: { energyJ },
  notes: [],
  readsTruth: false,
});

describe("the result store", () => {
  it("lists missing jobs by seed, groups arms with the same world settings, and lists a shared arm once", async () => {
    const store = await open();
    store.plan(planOf([["a1", "a2"], ["a1", "a3"], ["b1"]]), planned);
    const jobs = missingJobs(store, { seeds: ["s1", "s2"] });
    expect(
      jobs.map((job) => ({ seed: job.seed, world: JSON.parse(job.scenarioJson).world, arms: protocolsOf(job) })),
    ).toEqual([
      { seed: "s1", world: "a", arms: ["a1", "a2", "a3"] },
      { seed: "s1", world: "b", arms: ["b1"] },
      { seed: "s2", world: "a", arms: ["a1", "a2", "a3"] },
      { seed: "s2", world: "b", arms: ["b1"] },
    ]);
    const smallJobs = missingJobs(store, { seeds: ["s1"], armsPerJob: 2 });
    expect(smallJobs.map(({ arms }) => arms.length)).toEqual([2, 1, 1]);
    // Sensitivity variations run as separate jobs, so that their warnings are not attributed to the scenario.
    const withVariations = missingJobs(store, { seeds: ["s1"], baselineCells: 1 });
    expect(withVariations.map(protocolsOf)).toEqual([["a1", "a2"], ["a3"], ["b1"]]);
    store.close();
  });

  it("behaves as a map from code version, seed and arm to a result, for any order of writes and reopenings", async () => {
    const step = fc.record({
      arm: fc.nat(3),
      seed: fc.constantFrom("s1", "s2"),
      code: fc.constantFrom("c1", "c2"),
      fails: fc.boolean(),
      reopens: fc.boolean(),
    });
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 30 }), async (steps) => {
        const path = join(folder, `${++files}.sqlite`);
        let store = await SweepStore.open(path);
        store.plan(planOf([["a1", "a2", "a3", "a4"]]), planned);
        const ids = missingJobs(store, { code: "c1", seeds: ["s1"] })[0].arms.map(({ id }) => id);
        const expected = new Map();
        for (const { arm, seed, code, fails, reopens } of steps) {
          const key = `${code} ${seed} ${arm}`;
          store.saveResults(code, VERSION, [
            fails ? { arm: ids[arm], seed, tookS: 0, failure: "no" } : resultOf(ids[arm], seed),
          ]);
          // A result is never undone by a later failure.
          if (expected.get(key) !== "done") expected.set(key, fails ? "failed" : "done");
          if (reopens) {
            store.close();
            store = await SweepStore.open(path);
          }
        }
        for (const code of ["c1", "c2"]) {
          const { done, failed } = store.counts(code, ["s1", "s2"]);
          const expectedCount = (state) =>
            [...expected].filter(([key, value]) => key.startsWith(code) && value === state).length;
          expect({ done, failed }).toEqual({ done: expectedCount("done"), failed: expectedCount("failed") });
          const missing = missingJobs(store, { code, seeds: ["s1", "s2"] }).reduce(
            (sum, { arms }) => sum + arms.length,
            0,
          );
          // 4 arms × 2 seeds; a failed run counts as missing.
          expect(missing).toBe(8 - done);
        }
        store.close();
      }),
      { numRuns: 40 },
    );
  });

  it("can be written through two connections at once", async () => {
    const one = await open();
    const other = await SweepStore.open(one.path);
    one.plan(planOf([["a1"]]), planned);
    const [{ arms }] = missingJobs(one, { seeds: ["s1"] });
    const save = (store, seed, metrics) =>
      store.saveResults("code", VERSION, [{ ...resultOf(arms[0].id, seed), metrics }]);
    save(one, "s1", { energyJ: 1 });
    save(other, "s2", { deaths: 2, energyJ: 1 });
    save(one, "s3", { events: 3, deaths: 2 });
    for (const store of [one, other]) {
      expect(store.columnNames()).toEqual(["energyJ", "deaths", "events"]);
      store.close();
    }
  });

  it("reports a full disk, rolls back the write, and continues once there is space", async () => {
    const store = await open();
    store.plan(planOf([["a1"]]), planned);
    const [{ arms }] = missingJobs(store, { seeds: ["s1"] });
    const pagesMax = (count) => store.statement(`PRAGMA max_page_count = ${count}`).get();
    const many = Array.from({ length: 400 }, (_, i) => resultOf(arms[0].id, `s${i}`));
    pagesMax(1);
    expect(() => store.saveResults("code", VERSION, many)).toThrow("full");
    expect(store.counts("code", ["s1"]).done).toBe(0);
    pagesMax(10_000);
    store.saveResults("code", VERSION, many);
    expect(store.counts("code", ["s1"]).done).toBe(1);
    store.close();
  });

  it("keeps the old plan if writing a new one fails", async () => {
    const store = await open();
    store.plan(planOf([["a1", "a2"]]), planned);
    function* failingPlan() {
      yield planOf([["b1"]])[0];
      throw new Error("the second cell is wrong");
    }
    expect(() => store.plan(failingPlan(), { fingerprint: "other", code: "code" })).toThrow("second cell");
    expect(readPlanIdentity(store)).toEqual(planned);
    expect(store.counts("code", ["s1"])).toMatchObject({ cells: 1, arms: 2 });
    store.close();
  });

  it("rejects foreign files and newer formats", async () => {
    const text = join(folder, "text.sqlite");
    writeFileSync(text, "no database, but long enough to be looked at ".repeat(20));
    await expect(SweepStore.open(text)).rejects.toThrow(SweepStoreError);
    const store = await open();
    store.statement("PRAGMA user_version = 99").run();
    store.close();
    await expect(SweepStore.open(store.path)).rejects.toThrow("format 99");
  });
});

describe("a study read from the store", () => {
  it("gives each protocol its own arm, even if a swept value equals the fixed one of another", async () => {
    const store = await open();
    const path = "protocols.resonance.threshold";
    const arm = (protocol, threshold) => ({ key: `${threshold}`, protocol, kind: "resonance", entry: { threshold } });
    const cells = [0.1, 0.2].map((threshold, index) => ({
      index,
      parameters: { [path]: threshold },
      world: { key: "w", settings: {} },
      arms: [arm("resonance", threshold), arm("fixed", 0.1)],
    }));
    store.plan(cells, planned);
    const axes = [{ paths: [path], steps: [[0.1], [0.2]], isChoice: true }];
    const { arms } = readStudy(store, { axes, seeds: ["s"], code: "code" });
    expect(arms.map(({ protocol, choices }) => [protocol, choices[path]])).toEqual([
      ["resonance", 0.1],
      ["fixed", undefined],
      ["resonance", 0.2],
    ]);
    store.close();
  });
});

describe("metrics as columns", () => {
  const number = fc.double({ noNaN: true });
  const tree = fc.letrec((tie) => ({
    value: fc.oneof({ maxDepth: 3 }, number, fc.constant(null), tie("group")),
    group: fc.dictionary(fc.constantFrom("a", "b", "c"), tie("value"), { minKeys: 1 }),
  })).group;

  /** A group of only nulls becomes null: the flat columns cannot distinguish the two. */
  const normal = (value) => {
    if (typeof value !== "object" || value === null) return value;
    const members = Object.entries(value).map(([key, one]) => [key, normal(one)]);
    return members.every(([, one]) => one === null) ? null : Object.fromEntries(members);
  };

  it("survive a round trip through flattening", async () => {
    await fc.assert(
      fc.property(tree, (metrics) => {
        const [paths, values] = [[], []];
        visitNumbers(metrics, (path, value) => {
          paths.push(path);
          values.push(value);
        });
        expect(createUnflattener(paths.entries())(values)).toEqual(normal(metrics) ?? {});
      }),
    );
  });
});
