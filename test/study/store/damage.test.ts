/** Bits that turn in a file of results change no figure without a word. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import fc from "fast-check";
import { afterAll, describe, expect, it } from "vitest";
import { checkPlan } from "../../../src/study/store/checksums.ts";
import { DamagedResultsError, deleteResults } from "../../../src/study/store/damaged-results.ts";
import { mergeResults } from "../../../src/study/store/merge-stores.ts";
import { readStudy } from "../../../src/study/store/read-study.ts";
import { listResults } from "../../../src/study/store/result-list.ts";
import { SweepStore, SweepStoreError } from "../../../src/study/store/sweep-store.ts";
import { madeCells, madeSeeds, madeStore, PLANNED } from "../../support/made-sweep.ts";

const folder = mkdtempSync(join(tmpdir(), "resonance-damage-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));
let files = 0;
const newPath = () => join(folder, `${++files}.sqlite`);

const seeds = madeSeeds(6);
const made = () => madeStore(newPath(), madeCells(4), seeds, { events: 3, missedEvents: 1 });
const studyIn = (store) => readStudy(store, { warnings: [], axes: [], seeds, code: PLANNED.code });

/** Everything that is told of a store's results. */
const toldOf = (store) => {
  const list = listResults(store);
  const results = [...list.results()].map((one) => ({ ...one, numbers: [...one.numbers] }));
  return { results, damaged: list.damaged };
};

describe("a damaged result", () => {
  const turned = async () => {
    const store = await made();
    const { id, metrics } = store.statement("SELECT id, metrics FROM results ORDER BY id LIMIT 1 OFFSET 7").get();
    metrics[3] ^= 1;
    // As a disk does it: no trigger sees it.
    store.statement("DROP TRIGGER results_unsummed").run();
    store.statement("UPDATE results SET metrics = ? WHERE id = ?").run(metrics, id);
    return { store, id };
  };

  it("is refused by name in a study and where it would be added elsewhere, and is missing once it is forgotten", async () => {
    const { store, id } = await turned();
    expect(() => studyIn(store)).toThrow(/holds a damaged result \(\w+, seed hall.*\)\. Run the same sweep again/);
    const other = await SweepStore.open(newPath());
    expect(() => mergeResults(other, store)).toThrow(DamagedResultsError);
    const before = store.counts(PLANNED.code, seeds).done;
    deleteResults(store, [id]);
    expect(store.counts(PLANNED.code, seeds).done).toBe(before - 1);
    expect([...store.missing(PLANNED.code, seeds, 16)]).toHaveLength(1);
    studyIn(store);
    for (const one of [store, other]) one.close();
  });

  it("has no numbers in a list, and says why", async () => {
    const { store } = await turned();
    const { results, damaged } = toldOf(store);
    const failed = results.filter(({ failure }) => failure !== null);
    expect(failed.every(({ failure, digest }) => failure.includes("damaged") && digest === null)).toBe(true);
    expect(failed.length).toBeGreaterThan(0);
    expect(damaged).toContain("Run the same sweep again");
    store.close();
  });

  it("is taken as it is where a version without sums changed or wrote it", async () => {
    const store = await made();
    store.statement("UPDATE results SET digest = 'other', metrics = zeroblob(16) WHERE id = 5").run();
    store.statement("DELETE FROM cell_arms").run();
    store.statement("DELETE FROM cells").run();
    checkPlan(store);
    studyIn(store);
    expect(store.statement("SELECT sum FROM results WHERE id = 5").get().sum).toBe(null);
    store.close();
  });
});

describe("a file in which one bit has turned", () => {
  it("tells what it told before, or says that it is damaged", async () => {
    const store = await made();
    const expected = toldOf(store);
    const study = studyIn(store);
    const { path } = store;
    store.close();
    const bytes = readFileSync(path);
    const found = { same: 0, refused: 0 };
    await fc.assert(
      fc.asyncProperty(fc.nat(bytes.length - 1), fc.nat(7), async (at, bit) => {
        const turned = Buffer.from(bytes);
        turned[at] ^= 1 << bit;
        const copy = newPath();
        writeFileSync(copy, turned);
        let damaged: SweepStore | undefined;
        try {
          damaged = await SweepStore.open(copy, "read");
          const told = toldOf(damaged);
          const whole = studyIn(damaged);
          // A row that an index no longer finds is missing, which is told as such; figures are never others.
          const known = new Map(expected.results.map((one) => [`${one.cell} ${one.seed} ${one.protocol}`, one]));
          for (const one of told.results) {
            if (one.failure === null) expect(one).toEqual(known.get(`${one.cell} ${one.seed} ${one.protocol}`));
          }
          for (const [i, arm] of whole.arms.entries()) {
            for (const [place, world] of arm.worlds.entries()) {
              if (world !== undefined) expect(world).toEqual(study.arms[i].worlds[place]);
            }
          }
          found.same++;
        } catch (error) {
          const isTold = error instanceof SweepStoreError || (error as { code?: string }).code === "ERR_SQLITE_ERROR";
          if (!isTold) throw error;
          found.refused++;
        } finally {
          damaged?.close();
          rmSync(copy);
        }
      }),
      { numRuns: 150 },
    );
    expect(Math.min(found.same, found.refused)).toBeGreaterThan(10);
  });
});
