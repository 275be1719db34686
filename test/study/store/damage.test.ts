/**
 * A bit flip in a sweep's SQLite file never changes a value silently. The store has synthetic results of MQTT and Resonance for four
 * cells (combinations of swept values) and six seeds. An arm is one protocol at one setting, and its `worlds` are its results by seed.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as fc from "fast-check";
import { afterAll, describe, expect, it } from "vitest";
import { checkPlan } from "../../../src/study/store/checksums.ts";
import { DamagedResultsError, deleteResults } from "../../../src/study/store/damaged-results.ts";
import { mergeResults } from "../../../src/study/store/merge-stores.ts";
import { readStudy } from "../../../src/study/store/read-study.ts";
import { listResults } from "../../../src/study/store/result-list.ts";
import { SweepStore, SweepStoreError } from "../../../src/study/store/sweep-store.ts";
import { madeCells, madeSeeds, madeStore, PLANNED } from "../../../src/tools/bench/made-sweep.ts";

const folder = mkdtempSync(join(tmpdir(), "resonance-damage-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));
let files = 0;
const newPath = () => join(folder, `${++files}.sqlite`);

const ARMS_PER_JOB = 16;
const seeds = madeSeeds(6);
const createStore = () => madeStore(newPath(), madeCells(4), seeds, { events: 3, missedEvents: 1 });
const studyIn = (store) => readStudy(store, { axes: [], seeds, code: PLANNED.code });

/** All results that a store lists, and its damage notice. */
const listingOf = (store) => {
  const list = listResults(store);
  const results = [...list.results()].map((one) => ({ ...one, numbers: [...one.numbers] }));
  return { results, damaged: list.damaged };
};

describe("a damaged result", () => {
  const corrupted = async () => {
    const store = await createStore();
    const { id, metrics } = store.statement("SELECT id, metrics FROM results ORDER BY id LIMIT 1 OFFSET 7").get();
    metrics[3] ^= 1;
    store.statement("UPDATE results SET metrics = ? WHERE id = ?").run(metrics, id);
    return { store, id };
  };

  it("is rejected with its id when read or merged, and counts as missing once deleted", async () => {
    const { store, id } = await corrupted();
    expect(() => studyIn(store)).toThrow(DamagedResultsError);
    expect(() => studyIn(store)).toThrow(
      expect.objectContaining({ ids: [id], message: expect.stringMatching(/\(\w+, seed hall/) }),
    );
    const other = await SweepStore.open(newPath());
    expect(() => mergeResults(other, store)).toThrow(DamagedResultsError);
    const before = store.counts(PLANNED.code, seeds).done;
    deleteResults(store, [id]);
    expect(store.counts(PLANNED.code, seeds).done).toBe(before - 1);
    expect([...store.missing(PLANNED.code, seeds, ARMS_PER_JOB)]).toHaveLength(1);
    expect(() => studyIn(store)).not.toThrow();
    for (const one of [store, other]) one.close();
  });

  it("is listed as a failure, with a remedy", async () => {
    const { store } = await corrupted();
    const { results, damaged } = listingOf(store);
    const failed = results.filter(({ failure }) => failure !== null);
    expect(failed.every(({ failure, digest }) => failure.includes("damaged") && digest === null)).toBe(true);
    expect(failed.length).toBeGreaterThan(0);
    expect(String(damaged)).toContain("sweep again");
    store.close();
  });

  it("is not reported for rows that a release without checksums wrote", async () => {
    const store = await createStore();
    store.statement("UPDATE results SET digest = 'other', metrics = zeroblob(16), sum = NULL WHERE id = 5").run();
    store.statement("DELETE FROM about WHERE name = 'plan-sum'").run();
    store.statement("UPDATE cells SET parameters = parameters || ' '").run();
    expect(() => checkPlan(store)).not.toThrow();
    expect(() => studyIn(store)).not.toThrow();
    store.close();
  });
});

describe("a file with one flipped bit", () => {
  it("returns unchanged results or reports the damage", async () => {
    const store = await createStore();
    const expected = listingOf(store);
    const study = studyIn(store);
    const { path } = store;
    store.close();
    const bytes = readFileSync(path);
    const found = { same: 0, refused: 0 };
    await fc.assert(
      fc.property(fc.nat(bytes.length - 1), fc.nat(7), async (byteIndex, bit) => {
        const corrupted = Buffer.from(bytes);
        corrupted[byteIndex] ^= 1 << bit;
        const copy = newPath();
        writeFileSync(copy, corrupted);
        let damaged: SweepStore | undefined;
        try {
          damaged = await SweepStore.open(copy, "read");
          const listing = listingOf(damaged);
          const reread = studyIn(damaged);
          // A row lost from an index is reported as missing; the values of the other rows never change.
          const keyOf = ({ cell, seed, protocol }) => `${cell} ${seed} ${protocol}`;
          const originals = new Map(expected.results.map((result) => [keyOf(result), result]));
          for (const result of listing.results) {
            if (result.failure === null) expect(result).toEqual(originals.get(keyOf(result)));
          }
          for (const [i, arm] of reread.arms.entries()) {
            for (const [seedIndex, world] of arm.worlds.entries()) {
              if (world !== undefined) expect(world).toEqual(study.arms[i].worlds[seedIndex]);
            }
          }
          found.same++;
        } catch (error) {
          const isReported =
            error instanceof SweepStoreError || (error as { code?: string }).code === "ERR_SQLITE_ERROR";
          if (!isReported) throw error;
          found.refused++;
        } finally {
          damaged?.close();
          rmSync(copy);
        }
      }),
      { numRuns: 150 },
    );
    // Both cases occurred often enough for the test to mean something.
    expect(Math.min(found.same, found.refused)).toBeGreaterThan(10);
  });
});
