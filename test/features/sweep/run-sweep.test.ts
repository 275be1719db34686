/**
 * Sweeps of a three-node line with three protocols. An arm is one protocol with one combination of settings: `choices` are its tuned
 * parameters, and `worlds` its metrics per seed. `simulated` counts the simulations (arm × seed) that a call ran instead of reusing;
 * `code` identifies the simulator's code, and a cell is one combination of swept values.
 */
import { mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { codeIdentity } from "../../../src/bundle/code-identity.ts";
import { run } from "../../../src/features/run/run.ts";
import { loadStoredStudy } from "../../../src/features/stored-sweep/stored-study.ts";
import { mergeShards } from "../../../src/features/sweep/merge-shards.ts";
import { sweep as sweepFolder } from "../../../src/features/sweep/run-sweep.ts";
import { loadScenario } from "../../../src/platform/node/load-scenario.ts";
import { ThreadPool } from "../../../src/platform/node/thread-pool.ts";
import { listResults } from "../../../src/study/store/result-list.ts";
import { SweepStore, SweepStoreError } from "../../../src/study/store/sweep-store.ts";
import { sweepHere } from "../../support/threads-here.ts";

const folder = mkdtempSync(join(tmpdir(), "resonance-sweep-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));
const code = await codeIdentity();
const file = join(folder, "small.yaml");
writeFileSync(
  file,
  `title: small
seed: first
duration: 2 min
nodes: { count: 3 }
topology: { kind: line, link: { kind: lossy, loss: 5 % } }
sensor: { kind: vibration, every: 5 s }
encoder: { kind: level-hdc, range: [20 Hz, 80 Hz] }
audience: sink
protocols:
  send-all:
  deadband: { delta: 10 Hz }
  resonance: { threshold: 0.15 }
`,
);
/** `set` holds --set arguments, in which comma-separated values are swept. */
const requestOf = ({ set = [], seeds = 2 } = {}) => ({ file, seed: undefined, set, seeds });
/** Also returns the notes. */
async function sweep(request, out, code, options) {
  const notes = [];
  return {
    ...(await sweepFolder(request, out, code, { onNote: (one) => notes.push(one), ...options })),
    notes,
  };
}
const energies = ({ study }) =>
  study.arms.map(({ protocol, choices, worlds }) => [protocol, choices, worlds.map((one) => one?.energyJ)]);
const threshold = "protocols.resonance.threshold";

describe("a sweep", () => {
  sweepHere();

  it("gives the same metrics as single runs, for each protocol", async () => {
    const { study } = await sweep(requestOf({ set: [`${threshold}=0.1,0.2`] }), join(folder, "as-runs"), code, {
      workers: 2,
    });
    for (const [seedIndex, seed] of ["first", "first/2"].entries()) {
      for (const value of [0.1, 0.2]) {
        const { result } = run(loadScenario(file, { seed, set: [`${threshold}=${value}`] }));
        for (const arm of study.arms) {
          if (arm.choices[threshold] !== undefined && arm.choices[threshold] !== value) continue;
          const { energyJ, deliveries, latencyS, lifeDays } = result.protocols[arm.protocol].metrics;
          expect(arm.worlds[seedIndex]).toMatchObject({ energyJ, deliveries, latencyS, lifeDays });
        }
      }
    }
  });

  it("simulates only new arms: unaffected protocols once per seed, and no threshold twice", async () => {
    const out = join(folder, "extended");
    const first = await sweep(requestOf({ set: [`${threshold}=0.1,0.2`] }), out, code, { workers: 1 });
    // send-all, deadband and two thresholds, with 2 seeds each.
    expect(first.simulated).toBe(8);
    expect(first.counts.arms).toBe(4);
    const more = await sweep(requestOf({ set: [`${threshold}=0.1,0.2,0.3`] }), out, code, { workers: 1 });
    expect(more.simulated).toBe(2);
    expect(more.notes.join()).toMatch(/\b8 of 10 .*kept/);
    const again = await sweep(requestOf({ set: [`${threshold}=0.1,0.2,0.3`] }), out, code, { workers: 1 });
    expect(again.simulated).toBe(0);
    expect(again.notes).toEqual([]);
    expect(energies(again)).toEqual(energies(more));
    // The ranking rule affects no simulation, and cannot be swept.
    const rule = ["verdict.by=battery-life", "verdict.mayMiss=5%"];
    const judged = await sweep(requestOf({ set: [`${threshold}=0.1,0.2,0.3`, ...rule] }), out, code, { workers: 1 });
    expect(judged.simulated).toBe(0);
    expect(judged.study.verdict).toEqual({ by: "battery-life", mayMiss: 0.05 });
    await expect(sweep(requestOf({ set: ["verdict.mayMiss=1%,5%"] }), out, code)).rejects.toThrow("verdict.mayMiss");
  });

  it("starts over after a code change, and keeps the earlier results", async () => {
    const out = join(folder, "upgraded");
    const old = await sweep(requestOf(), out, "old code", { workers: 1 });
    expect((await loadStoredStudy(out)).arms).toEqual(old.study.arms);
    const upgraded = await sweep(requestOf(), out, code, { workers: 1 });
    expect(upgraded.simulated).toEqual(old.simulated);
    expect(upgraded.notes).toHaveLength(2);
    expect(await sweep(requestOf(), out, "old code", { workers: 1 })).toMatchObject({
      simulated: 0,
      study: old.study,
    });
  });

  it("does not say that it starts over where only the choices of a search are new", async () => {
    const confirm = (value) => {
      const request = {
        ...requestOf({ set: [`${threshold}=${value}`], seeds: 1 }),
        only: ["resonance"],
        tuned: [threshold],
      };
      return sweep(request, join(folder, "retuned"), code, { workers: 1 });
    };
    await confirm(0.1);
    expect((await confirm(0.2)).notes[0]).toContain("reused");
  });

  it("runs protocols without an encoder once for all encoder settings", async () => {
    const { counts } = await sweep(
      requestOf({ set: ["encoder.range=[20, 80],[0, 100]"], seeds: 1 }),
      join(folder, "encoders"),
      code,
      {
        workers: 1,
      },
    );
    // Resonance with each encoder range, and the other two protocols once.
    expect(counts.cells).toBe(2);
    expect(counts.arms).toBe(4);
  });

  describe("with early elimination of dominated arms", () => {
    const seeds = 6;
    const sendAllArms = ({ arms }) =>
      new Set(arms.filter(({ protocol }) => protocol === "send-all").map(({ id }) => id));
    const seedCounts = ({ arms }) =>
      Object.fromEntries(
        arms.map(({ protocol, worlds }) => [protocol, worlds.filter((one) => one !== undefined).length]),
      );
    // A sweep in which send-all counts as dominated whenever `isBeaten` holds, which drops it after 2 seeds.
    const dropping = (out, { isBeaten = (_study) => true, workers = 1 } = {}) =>
      sweep(requestOf({ seeds }), join(folder, out), code, {
        workers,
        isEnough: (study) => study.seeds.length === seeds,
        beatenIn: (study, minSeeds) =>
          study.seeds.length >= minSeeds && isBeaten(study) ? sendAllArms(study) : new Set(),
      });

    it("gives the same study for any number of threads", async () => {
      const one = await dropping("dropped-1", { workers: 1 });
      const three = await dropping("dropped-3", { workers: 3 });
      expect(seedCounts(one.study)).toEqual({ "send-all": 2, deadband: seeds, resonance: seeds });
      expect(three.study.arms).toEqual(one.study.arms);
      expect(await loadStoredStudy(join(folder, "dropped-3"))).toMatchObject({ arms: one.study.arms });
      expect((await loadStoredStudy(join(folder, "dropped-3"))).missing).toBeUndefined();
    });

    it("lists only the study's results, even if the store has more", async () => {
      await sweep(requestOf({ seeds }), join(folder, "all-first"), code, { workers: 1 });
      const { study, simulated } = await dropping("all-first");
      expect(simulated).toBe(0);
      expect(seedCounts(study)["send-all"]).toBe(2);
      const store = await SweepStore.open(join(folder, "all-first", "results.sqlite"));
      const { leftOut, results } = listResults(store);
      expect([...results()]).toHaveLength(2 + 2 * seeds);
      expect(leftOut).toEqual([expect.stringMatching(/\b4 .*reported/)]);
      store.close();
      const all = await sweep(requestOf({ seeds }), join(folder, "all-first"), code, { workers: 1 });
      expect(all.simulated).toBe(0);
      expect(seedCounts(all.study)["send-all"]).toEqual(seeds);
    });

    it("reinstates an arm that later seeds no longer show as dominated", async () => {
      const { study } = await dropping("recalled", { isBeaten: ({ seeds }) => seeds.length !== 4, workers: 2 });
      expect(seedCounts(study)).toEqual({ "send-all": seeds, deadband: seeds, resonance: seeds });
      expect(study.arms.every(({ droppedAfter }) => droppedAfter === undefined)).toBe(true);
    });
  });

  it("also evaluates results that other processes add to its folder", async () => {
    const [out, other] = ["shared", "other-process"].map((name) => join(folder, name));
    const seeds = 12;
    await sweep(requestOf({ seeds }), other, code, { workers: 2 });
    const checkedSeeds = [];
    const added = [];
    const { study } = await sweep(requestOf({ seeds }), out, code, {
      workers: 1,
      isEnough: (study) => checkedSeeds.push(study.seeds.length) === seeds,
      onProgress: ({ simulationsDone }) => {
        if (simulationsDone > 0 && added.length === 0) added.push(mergeShards(out, [other]));
      },
    });
    await added[0];
    expect(checkedSeeds).toEqual(Array.from({ length: seeds }, (_, i) => i + 1));
    expect(study.arms.every(({ worlds }) => worlds.every((one) => one !== undefined))).toBe(true);
  });

  it("divides the work among shards without overlap", async () => {
    const parts = await Promise.all(
      [1, 2, 3].map((part) =>
        sweep(requestOf({ seeds: 5 }), join(folder, `part-${part}`), code, { workers: 1, shard: { part, of: 3 } }),
      ),
    );
    const ran = parts.map(({ study }) =>
      study.arms[0].worlds.flatMap((one, seed) => (one === undefined ? [] : [seed])),
    );
    // The indices of the seeds that each shard ran.
    expect(ran).toEqual([[0, 3], [1, 4], [2]]);
  });

  it("reports failed simulations, and continues with the rest", async () => {
    const failures = [];
    const { counts, study } = await sweep(
      // Tree routing reaches only the gateway, which is invalid when all nodes subscribe.
      requestOf({
        set: ["protocols.broken={ kind: resonance, threshold: 0.35, route: tree }", "audience=all"],
        seeds: 1,
      }),
      join(folder, "failing"),
      code,
      { workers: 1, onFailure: (sentence) => failures.push(sentence) },
    );
    expect(counts.done).toBe(3);
    expect(counts.failed).toBe(1);
    expect(failures.join()).toMatch(/^seed first: protocols\.broken\.route: .*tree/);
    expect(study.failures).toHaveLength(1);
  });

  it("reruns only the simulations that read a changed file, and finds moved files", async () => {
    const out = join(folder, "files");
    const project = (name) => join(folder, name);
    const line = (level, i) => `2024-01-01 00:${String(i).padStart(2, "0")}:00,${level + ((i * 7) % 11)}`;
    const log = (level) => ["timestamp,value", ...Array.from({ length: 60 }, (_, i) => line(level, i))].join("\n");
    mkdirSync(project("before"));
    for (const [name, level] of [
      ["a.csv", 20],
      ["b.csv", 40],
    ])
      writeFileSync(join(project("before"), name), log(level));
    writeFileSync(
      join(project("before"), "log.yaml"),
      `title: log
duration: 2 min
nodes: { count: 3 }
topology: { kind: line, link: { kind: lossy } }
sensor: { kind: csv, timestamp: timestamp, value: value, file: a.csv }
audience: sink
protocols: { send-all: , deadband: { delta: 2 °F } }
sweep: { sensor.file: [a.csv, b.csv] }
`,
    );
    const sweepIn = (name, { seeds }) =>
      sweep({ file: join(project(name), "log.yaml"), seed: undefined, set: [], seeds }, out, code, { workers: 1 });
    // 2 files × 2 protocols.
    expect((await sweepIn("before", { seeds: 1 })).simulated).toBe(4);
    writeFileSync(join(project("before"), "b.csv"), log(60));
    const changed = await sweepIn("before", { seeds: 1 });
    expect(changed.simulated).toBe(2);
    expect(changed.notes.join()).toContain("input file");
    renameSync(project("before"), project("after"));
    const moved = await sweepIn("after", { seeds: 2 });
    expect(moved.simulated).toBe(4);
    expect(moved.counts.failed).toBe(0);
    expect(moved.notes).toEqual([]);
  });

  it("stops if another sweep replaces the plan in its folder", async () => {
    const out = join(folder, "taken");
    const others = [];
    const onProgress = ({ simulationsDone }) => {
      if (simulationsDone === 0 || others.length > 0) return;
      others.push(sweep(requestOf({ set: ["nodes.count=4,5"], seeds: 1 }), out, code, { workers: 1 }));
    };
    await expect(sweep(requestOf({ seeds: 9 }), out, code, { workers: 1, onProgress })).rejects.toThrow(
      /different settings.*Finished results are kept/,
    );
    const { counts } = await others[0];
    expect(counts.done).toBe(6);
    expect(counts.arms).toBe(6);
  });

  it("simulates a damaged result again, and only that", async () => {
    const out = join(folder, "damaged");
    const whole = await sweep(requestOf({ seeds: 2 }), out, code, { workers: 1 });
    const store = await SweepStore.open(join(out, "results.sqlite"));
    // `sum` is the row's checksum.
    store.statement("UPDATE results SET sum = sum + 1 WHERE id = 2").run();
    store.close();
    await expect(loadStoredStudy(out)).rejects.toThrow("sweep again");
    const repaired = await sweep(requestOf({ seeds: 2 }), out, code, { workers: 1 });
    expect(repaired.simulated).toBe(1);
    expect(repaired.notes.join()).toContain("damaged");
    expect(energies(repaired)).toEqual(energies(whole));
  });

  it("throws a SweepStoreError with the cause if its folder cannot be created", async () => {
    const refused = sweep(requestOf({ seeds: 1 }), join(file, "inside"), code, { workers: 1 });
    await expect(refused).rejects.toThrow(SweepStoreError);
    await expect(refused).rejects.toThrow("not a directory");
  });
});

describe("the threads of a sweep", () => {
  // Shared, because starting a thread takes longer than these sweeps.
  const threads = new ThreadPool();
  afterAll(() => threads.end());

  it("give the same results for any thread count, and after an interruption", async () => {
    const whole = await sweep(requestOf({ set: [`${threshold}=0.1,0.2`], seeds: 4 }), join(folder, "whole"), code, {
      workers: 2,
      threads,
    });
    const out = join(folder, "cut");
    const cut = new AbortController();
    const part = await sweep(requestOf({ set: [`${threshold}=0.1,0.2`], seeds: 4 }), out, code, {
      workers: 1,
      threads,
      signal: cut.signal,
      onProgress: ({ simulationsDone }) => simulationsDone >= 4 && cut.abort(),
    });
    expect(part.isWhole).toBe(false);
    // 4 arms × 4 seeds.
    expect(part.counts.done).toBeLessThan(16);
    const rest = await sweep(requestOf({ set: [`${threshold}=0.1,0.2`], seeds: 4 }), out, code, {
      workers: 1,
      threads,
    });
    expect(part.simulated + rest.simulated).toBe(16);
    expect(energies(rest)).toEqual(energies(whole));
  });

  it("stop at the first sufficient seed count, whichever thread finishes first", async () => {
    for (const workers of [1, 2]) {
      const out = join(folder, `enough-${workers}`);
      const checkedSeeds = [];
      const isEnough = ({ seeds }) => checkedSeeds.push(seeds.length) === 3;
      const { study } = await sweep(requestOf({ seeds: 9 }), out, code, { workers, threads, isEnough });
      expect(checkedSeeds).toEqual([1, 2, 3]);
      expect(study.seeds).toHaveLength(3);
      expect(study.arms.every(({ worlds }) => worlds.every((one) => one !== undefined))).toBe(true);
      expect((await loadStoredStudy(out)).arms).toEqual(study.arms);
    }
  });
});
