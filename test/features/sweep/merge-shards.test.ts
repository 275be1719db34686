/**
 * A shard is the part of a sweep that one machine runs (--shard 1/3). `code` identifies the simulator's code, an arm is one protocol
 * with one combination of settings, and a digest is a hash of a run's events, which must be the same on every machine.
 * `madeCells` and `madeResult` give a synthetic plan and results, and `called` runs the command line.
 */
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as fc from "fast-check";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { codeIdentity } from "../../../src/bundle/code-identity.ts";
import { loadStoredStudy, openResults } from "../../../src/features/stored-sweep/stored-study.ts";
import { EXPORT_FORMATS } from "../../../src/features/sweep/export/formats.ts";
import { mergeShards } from "../../../src/features/sweep/merge-shards.ts";
import { sweep } from "../../../src/features/sweep/run-sweep.ts";
import { mergeResults } from "../../../src/study/store/merge-stores.ts";
import { listResults } from "../../../src/study/store/result-list.ts";
import { SweepStore } from "../../../src/study/store/sweep-store.ts";
import { madeCells, madeResult, madeSeeds, PLANNED } from "../../../src/tools/bench/made-sweep.ts";
import { called } from "../../cli/call.ts";
import { hasKind } from "../../support/kinds.ts";
import { sweepHere } from "../../support/threads-here.ts";

sweepHere();
const folder = mkdtempSync(join(tmpdir(), "resonance-merge-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));
let files = 0;
async function open() {
  const store = await SweepStore.open(join(folder, `${++files}.sqlite`));
  store.statement("PRAGMA synchronous = OFF").run(); // durability is not under test
  return store;
}
const csvOf = (store) => [...EXPORT_FORMATS.csv(listResults(store))].join("");

describe("results with the same key in several stores", () => {
  const cells = [...madeCells(2)];
  const seeds = madeSeeds(3);

  /** A store with some of the results. Each is correct, failed, or has a wrong digest. */
  async function storeOf(results) {
    const store = await open();
    store.plan(cells, PLANNED);
    const armsPerJob = 1;
    const jobs = [...store.missing(PLANNED.code, seeds, armsPerJob)];
    store.transaction(() => {
      for (const { simulation, outcome } of results) {
        const { seed, arms } = jobs[simulation];
        const result = madeResult(arms[0], seed, { [`metric${simulation}`]: 1 });
        const failed = { arm: arms[0].id, seed, tookS: 0, failure: `no ${results.length}` };
        const wrong = { ...result, digest: "f".repeat(16) };
        store.saveResults(PLANNED.code, "1", [{ right: result, wrong, failed }[outcome]]);
      }
    });
    return store;
  }

  it("merge independently of order and repetition, without losing a result or hiding a conflict", async () => {
    // `simulation` picks one of the 9 simulations: 3 arms × 3 seeds.
    const result = fc.record({ simulation: fc.nat(8), outcome: fc.constantFrom("right", "right", "wrong", "failed") });
    await fc.assert(
      fc.property(fc.array(fc.array(result, { maxLength: 8 }), { minLength: 2, maxLength: 4 }), async (parts) => {
        const stores = await Promise.all(parts.map(storeOf));
        const outcomes = [];
        for (const order of [stores, [...stores].reverse(), [...stores, ...stores]]) {
          const into = await open();
          into.plan(cells, PLANNED);
          const differences = order.flatMap((store) => mergeResults(into, store));
          const conflicts = new Set(differences.map(({ protocol, seed }) => `${protocol} ${seed}`)).size;
          outcomes.push({ csv: csvOf(into), conflicts });
          // A merged store can be merged again.
          const above = await open();
          above.plan(cells, PLANNED);
          mergeResults(above, into);
          expect(csvOf(above)).toBe(outcomes.at(-1).csv);
          for (const one of [into, above]) one.close();
        }
        const digests = new Map();
        for (const store of stores) {
          for (const { cell, seed, protocol, digest } of listResults(store).results()) {
            const key = `${cell} ${seed} ${protocol}`;
            if (digest !== null) digests.set(key, (digests.get(key) ?? new Set()).add(digest));
          }
          store.close();
        }
        const [inOrder, reversed, repeated] = outcomes;
        const digestSets = [...digests.values()];
        const reportedConflicts = inOrder.csv.match(/\bdigests\b/g)?.length ?? 0;
        expect(reportedConflicts).toBe(digestSets.filter(({ size }) => size > 1).length);
        for (const set of digestSets) for (const digest of set) expect(inOrder.csv).toContain(digest);
        expect(reversed).toEqual(inOrder);
        expect(repeated).toEqual(inOrder);
      }),
      { numRuns: 10 },
    );
  });
});

describe("the shards of a sweep", () => {
  const scenario = join(folder, "small.yaml");
  const request = (set = ["protocols.resonance.threshold=0.1,0.2", "nodes.count=2,3"]) => ({
    file: scenario,
    seed: undefined,
    set,
    seeds: 3,
  });
  // The whole sweep has 18 results: 2 node counts × (deadband + 2 Resonance thresholds) × 3 seeds.
  const shards = [1, 2, 3].map((part) => join(folder, `shard-${part}`));
  const [whole, joined] = ["whole", "joined"].map((name) => join(folder, name));
  const code = codeIdentity();

  async function csvIn(place) {
    const store = await openResults(place);
    const text = csvOf(store);
    store.close();
    return text;
  }

  beforeAll(async () => {
    writeFileSync(
      scenario,
      `title: small
seed: first
duration: 1 min
nodes: { count: 3 }
topology: { kind: line, link: { kind: lossy, loss: 5 % } }
sensor: { kind: vibration, every: 5 s }
encoder: { kind: level-hdc, range: [20 Hz, 80 Hz] }
audience: sink
protocols: { deadband: { delta: 10 Hz }, resonance: { threshold: 0.15 } }
`,
    );
    await sweep(request(), whole, await code, { workers: 2 });
    for (const [i, place] of shards.entries()) {
      await sweep(request(), place, await code, { workers: 1, shard: { part: i + 1, of: 3 } });
    }
  });

  it("merge into the same results, study and report as an unsharded sweep", async () => {
    const first = await mergeShards(joined, [shards[2], shards[0]]);
    expect(first.counts.done).toBeLessThan(18);
    const { differences, counts } = await mergeShards(joined, [shards[1], joined]);
    expect(differences).toEqual([]);
    expect(counts.done).toBe(18);
    expect(await csvIn(joined)).toBe(await csvIn(whole));
    expect(await loadStoredStudy(joined)).toEqual(await loadStoredStudy(whole));
    const again = await called("merge", joined, ...shards);
    expect(again).toMatchObject({ code: 0, stdout: expect.stringMatching(/^small\n.*3 seeds/) });
    expect(await csvIn(joined)).toBe(await csvIn(whole));
    expect(readdirSync(joined)).toEqual(expect.arrayContaining(["report.html", "results.sqlite", "scenario.yaml"]));
    const notes = [];
    const more = await sweep(request(), joined, await code, { workers: 1, onNote: (one) => notes.push(one) });
    expect(more.simulated).toBe(0);
    expect(notes).toEqual([]);
  });

  it("if incomplete, report the missing shards and the command that runs them", async () => {
    const out = join(folder, "part");
    const { code, stdout, stderr } = await called("merge", out, shards[0]);
    expect(code).toBe(0);
    expect(stdout.replace(/\s+/g, " ")).toMatch(/incomplete: .*[Rr]esults of shards 2\/3 and 3\/3 are missing\./);
    expect((await called("merge", out, shards[1])).stdout.replace(/\s+/g, " ")).toMatch(/of shard 3\/3 are missing/);
    expect(stderr).toMatch(/\d+ of 18 results are missing\..*npx resonance sweep .*--seeds 3 --out /);
  });

  it("report and keep a digest conflict, which another sweep resolves", async () => {
    const wrong = join(folder, "wrong");
    cpSync(shards[0], wrong, { recursive: true });
    const store = await SweepStore.open(join(wrong, "results.sqlite"));
    store.statement("UPDATE results SET digest = 'ffffffffffffffff', sum = NULL WHERE id = 1").run();
    store.close();
    const out = join(folder, "disputed");
    const ended = await called("merge", out, shards[0], wrong);
    expect(ended).toMatchObject({ code: 1, stderr: expect.stringContaining(`in ${wrong}: `) });
    expect((await mergeShards(out, [shards[0]])).differences).toHaveLength(1);
    expect(await csvIn(out)).toMatch(/digests .*f{16}/);
    const { simulated } = await sweep(request(), out, await code, { workers: 1 });
    expect(simulated).toBeGreaterThan(0);
    expect(await csvIn(out)).toBe(await csvIn(whole));
  });

  it("are refused if they belong to different sweeps, and nothing is written", async () => {
    const [other, older, out] = ["other", "older", "refused"].map((name) => join(folder, name));
    await sweep(request(["nodes.count=2"]), other, await code, { workers: 1, shard: { part: 1, of: 3 } });
    // A shard that other simulator code wrote.
    cpSync(shards[1], older, { recursive: true });
    const store = await SweepStore.open(join(older, "results.sqlite"));
    store.note("planned", store.getMeta("planned").replace(await code, "0".repeat(32)));
    store.close();
    // A shard without its study header.
    const begun = join(folder, "begun");
    cpSync(shards[1], begun, { recursive: true });
    const early = await SweepStore.open(join(begun, "results.sqlite"));
    early.statement("DELETE FROM about WHERE name = 'study'").run();
    early.close();
    const cases = [
      [[shards[0], begun], "again"],
      [[shards[0], other], "different studies"],
      [[shards[0], older], "newer version"],
      [[shards[0], join(folder, "nowhere")], "There is no"],
    ];
    for (const [folders, reason] of cases) {
      const refused = await called("merge", out, ...folders);
      expect(refused).toMatchObject({ code: 2, stdout: "", stderr: expect.stringContaining(reason) });
      expect(existsSync(out)).toBe(false);
    }
    const before = await csvIn(other);
    expect(await called("merge", other, shards[0])).toMatchObject({ code: 2 });
    expect(await csvIn(other)).toBe(before);
  });

  it.runIf(hasKind("csv"))("are refused if an input file's content differed between machines", async () => {
    // Only the second machine has a different b.csv.
    const places = ["one", "two", "three"].map((name) => join(folder, "machines", name));
    const line = (level, i) => `2024-01-01 00:0${i}:00,${level + i}`;
    const log = (level) => ["timestamp,value", ...Array.from({ length: 5 }, (_, i) => line(level, i))].join("\n");
    for (const [i, place] of places.entries()) {
      mkdirSync(place, { recursive: true });
      writeFileSync(join(place, "a.csv"), log(20));
      writeFileSync(join(place, "b.csv"), log(i === 1 ? 40 : 30));
      writeFileSync(
        join(place, "log.yaml"),
        `title: log
duration: 2 min
nodes: { count: 2 }
topology: { kind: line, link: { kind: lossy } }
sensor: { kind: csv, timestamp: timestamp, value: value, file: a.csv }
audience: sink
protocols: { send-all: , deadband: { delta: 2 °F } }
sweep: { sensor.file: [a.csv, b.csv] }
`,
      );
      const shardRequest = { file: join(place, "log.yaml"), seed: undefined, set: [], seeds: 1 };
      await sweep(shardRequest, join(place, "out"), await code, { workers: 1, shard: { part: (i % 2) + 1, of: 2 } });
    }
    const [one, two, three] = places.map((place) => join(place, "out"));
    const all = join(folder, "machines", "all");
    const refused = await called("merge", all, one, two).catch((error) => error);
    expect(JSON.stringify(refused) + refused.message).toContain("b.csv");
    expect(existsSync(all)).toBe(false);
    expect((await mergeShards(all, [one, three])).differences).toEqual([]);
    await expect(mergeShards(all, [two])).rejects.toThrow("b.csv");
  });
});
