/**
 * The SQLite store of a sweep keeps each alarm's outcome; an arm (one protocol at one setting) reads them back by seed as `fates`.
 * `madeCells(1)` plans one MQTT and one Resonance arm, and `madeResult` is a synthetic result.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { mergeResults } from "../../../src/study/store/merge-stores.ts";
import { readStudy } from "../../../src/study/store/read-study.ts";
import { SweepStore } from "../../../src/study/store/sweep-store.ts";
import { madeCells, madeResult, madeSeeds, PLANNED } from "../../../src/tools/bench/made-sweep.ts";

const folder = mkdtempSync(join(tmpdir(), "resonance-alarms-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));
const open = (name) => SweepStore.open(join(folder, name));
const ARMS_PER_JOB = 16;
const VERSION = "1";
/** "hall", "hall/2" and "hall/3". */
const seeds = madeSeeds(3);
const studyIn = (store) => readStudy(store, { axes: [], seeds, code: PLANNED.code });

/** Two alarms of a log. The delay of the first depends on the seed; the second is missed. */
const outcomesOf = (seed) => [
  { node: "node-1", source: "pump 3", startMs: 1_700_000_000_000, lastsS: 90, delayS: seed.length / 7, staleS: 0 },
  { node: "node-2", source: "", startMs: 1_700_000_000_500, lastsS: 0.5, delayS: null, staleS: null },
];

async function storeWith(name, alarmsOf) {
  const store = await open(name);
  store.plan(madeCells(1), PLANNED);
  for (const { seed, arms } of store.missing(PLANNED.code, seeds, ARMS_PER_JOB)) {
    store.saveResults(
      PLANNED.code,
      VERSION,
      arms.map((arm) => ({ ...madeResult(arm, seed, {}), ...alarmsOf(arm, seed) })),
    );
  }
  return store;
}

describe("stored alarm outcomes", () => {
  it("are read back for each seed, also after a merge into another store", async () => {
    const store = await storeWith("with.sqlite", ({ kind }, seed) =>
      kind === "mqtt" && seed !== "hall/2" ? { alarms: outcomesOf(seed) } : {},
    );
    const other = await open("joined.sqlite");
    other.plan(madeCells(1), PLANNED);
    mergeResults(other, store);
    for (const one of [store, other]) {
      const [mqtt, resonance] = studyIn(one).arms;
      expect(mqtt.fates).toEqual([outcomesOf("hall"), undefined, outcomesOf("hall/3")]);
      expect(resonance).not.toHaveProperty("fates");
      // One row for each of the two runs with outcomes.
      expect(one.statement("SELECT count(*) n FROM alarms").get().n).toBe(2);
      one.close();
    }
  });

  it("are absent if none were stored, and empty if empty lists were stored", async () => {
    const store = await storeWith("without.sqlite", () => ({}));
    expect(studyIn(store).arms.some((arm) => "fates" in arm)).toBe(false);
    store.close();
    const silent = await storeWith("silent.sqlite", () => ({ alarms: [] }));
    expect(studyIn(silent).arms[0].fates).toEqual([[], [], []]);
    silent.close();
  });
});
