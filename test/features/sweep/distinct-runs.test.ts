// Sweeps whose protocols have axes of their own. Only the cells with new settings are planned and stored; the others are derived.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as fc from "fast-check";
import { afterAll, describe, expect, it } from "vitest";
import { codeIdentity } from "../../../src/bundle/code-identity.ts";
import { run } from "../../../src/features/run/run.ts";
import { openResults, readStoredCell } from "../../../src/features/stored-sweep/index.ts";
import { mergeShards } from "../../../src/features/sweep/merge-shards.ts";
import { sweep } from "../../../src/features/sweep/run-sweep.ts";
import { planStudyFromText } from "../../../src/features/sweep/study-plan.ts";
import { cellOverrides, firstCells } from "../../../src/loader/sweep/cells.ts";
import { checkCells } from "../../../src/platform/node/check-cells.ts";
import { loadScenario } from "../../../src/platform/node/load-scenario.ts";
import { buildSeries } from "../../../src/study/series.ts";
import { computeCacheKeys } from "../../../src/study/store/cache-keys.ts";
import { listCells } from "../../../src/study/store/plan-cells.ts";
import { listResults } from "../../../src/study/store/result-list.ts";
import { SweepStore, SweepStoreError } from "../../../src/study/store/sweep-store.ts";
import { sweepHere } from "../../support/threads-here.ts";

const folder = mkdtempSync(join(tmpdir(), "resonance-distinct-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));
const code = await codeIdentity();

const LINE = {
  title: "line",
  duration: "1 min",
  nodes: { count: 2 },
  topology: { kind: "line" },
  sensor: { kind: "vibration", every: "5 s" },
  protocols: { a: { kind: "deadband", delta: "1 Hz" }, b: { kind: "mqtt-deadband", delta: "1 Hz" }, c: "send-all" },
};
const textOf = (section, base = LINE) => JSON.stringify({ ...base, sweep: section });
const planOf = (text) => planStudyFromText(text, { file: "a.yaml", set: [] });
const allCells = ({ axes, except }) => [...firstCells(axes, except, [[...axes.keys()]])];

async function withStore(out, read) {
  const store = await openResults(out);
  try {
    return read(store);
  } finally {
    store.close();
  }
}

describe("a stored plan", () => {
  const DELTAS = { "protocols.a.delta": ["1 Hz", "2 Hz", "3 Hz"], "protocols.b.delta": ["1 Hz", "2 Hz"] };
  const FURTHER = {
    "nodes.count": [2, 3],
    "protocols.b.qos": [0, 1],
    "protocols.c": ["send-all", { kind: "deadband", delta: "5 Hz" }],
  };
  const CONDITIONS = [
    "protocols.a.delta = 1 Hz",
    "protocols.a.delta = protocols.b.delta",
    "protocols.a.delta = 3 Hz and protocols.b.delta = 1 Hz",
  ];
  const sections = fc
    .tuple(fc.subarray(Object.entries(FURTHER)), fc.subarray(CONDITIONS, { maxLength: 2 }))
    .chain(([further, except]) => {
      const entries = [...Object.entries(DELTAS), ...further];
      const shuffled = fc.shuffledSubarray(entries, { minLength: entries.length });
      return shuffled.map((axes) => ({ ...Object.fromEntries(axes), except }));
    });

  /** The number, values and arms of every cell: as derived from the store, and as found by loading it. */
  async function derivedAndLoaded(text, change = (grid) => grid) {
    const plan = planOf(text);
    const store = await SweepStore.open(":memory:");
    store.plan(plan.cells(), { fingerprint: "", code }, change(plan.grid));
    const keyOf = (arm) => store.statement("SELECT key FROM arms WHERE id = ?").get(arm).key;
    const derived = [...listCells(store)].map(({ arms, ...cell }) => ({
      ...cell,
      keys: arms.map(({ arm }) => keyOf(arm)),
    }));
    store.close();
    const loaded = allCells(plan.varied).map((cell) => ({
      ...cell,
      keys: computeCacheKeys(plan.varied.scenario(cell.parameters).scenario, []).arms.map(({ key }) => key),
    }));
    return [derived, loaded];
  }

  it("gives every cell the arms that loading it gives", async () => {
    const law = fc.asyncProperty(sections, async (section) => {
      const [derived, loaded] = await derivedAndLoaded(textOf(section));
      expect(derived).toEqual(loaded);
    });
    await fc.assert(law, { numRuns: 25 });
  });

  it("would not if a protocol's axis were overlooked", async () => {
    const forget = (grid) => ({
      ...grid,
      protocolAxes: { shared: [], byProtocol: grid.protocolAxes.byProtocol.slice(1) },
    });
    const [derived, loaded] = await derivedAndLoaded(textOf(DELTAS), forget);
    expect(derived).not.toEqual(loaded);
  });

  it("crosses the kinds of protocols, since together they decide the radio's defaults", async () => {
    const lora = {
      ...LINE,
      topology: undefined,
      nodes: { count: 2, placement: { kind: "grid", spacing: "50 m" } },
      channel: { environment: "ideal" },
    };
    const base = { ...lora, radio: { kind: "lora" }, protocols: { a: "mqtt", b: "mqtt" } };
    const [derived, loaded] = await derivedAndLoaded(
      textOf({ "protocols.a": ["mqtt", "send-all"], "protocols.b.kind": ["mqtt", "send-all"] }, base),
    );
    expect(derived).toEqual(loaded);
  });
});

describe("a sweep of three protocols' own axes", () => {
  sweepHere();
  const file = join(folder, "crossed.yaml");
  const section = { "protocols.a.delta": ["1 Hz", "8 Hz", "30 Hz"], "nodes.count": [2, 3], "protocols.b.qos": [0, 1] };
  writeFileSync(file, textOf({ ...section, except: ["protocols.a.delta = 8 Hz and nodes.count = 2"] }));
  const request = { file, seed: undefined, set: [], seeds: 1 };
  const rowsIn = (out, isDistinct = false) => withStore(out, (store) => [...listResults(store, isDistinct).results()]);

  it("lists, and repeats, each cell with the digests of a single run", async () => {
    const out = join(folder, "rows");
    const { study, counts, simulated } = await sweep(request, out, code, { workers: 1 });
    expect([counts.cells, simulated]).toEqual([10, 5 + 4 + 2]);
    expect(study.arms.filter(({ protocol }) => protocol === "a").map(({ choices }) => Object.keys(choices))).toEqual(
      Array(5).fill(["protocols.a.delta"]),
    );
    const rows = await rowsIn(out);
    expect(rows).toHaveLength(30);
    expect(await rowsIn(out, true)).toHaveLength(simulated);
    for (const { index, parameters } of allCells(planOf(readFileSync(file, "utf8")).varied)) {
      const { protocols } = run(loadScenario(file, { set: cellOverrides(parameters) })).result;
      const digests = Object.entries(protocols).map(([name, { digest }]) => [name, digest]);
      const listed = rows.filter(({ cell }) => cell === index);
      expect(listed.map(({ protocol, digest }) => [protocol, digest])).toEqual(digests);
      expect(listed[0].parameters).toEqual(parameters);
      expect([...(await readStoredCell(out, String(index), "1")).digests]).toEqual(digests);
    }
  });

  it("does not attribute a setting to another protocol whose arm `except` leaves with one of its values", async () => {
    const crossed = join(folder, "excepted.yaml");
    const deltas = { "protocols.a.delta": ["1 Hz", "8 Hz"], "protocols.b.delta": ["1 Hz", "8 Hz"] };
    writeFileSync(crossed, textOf({ ...deltas, except: ["protocols.a.delta = 8 Hz and protocols.b.delta = 1 Hz"] }));
    const { study } = await sweep({ ...request, file: crossed }, join(folder, "excepted"), code, { workers: 1 });
    expect(study.arms.map(({ protocol, choices }) => [protocol, ...Object.keys(choices)]).sort()).toEqual([
      ...Array(2).fill(["a", "protocols.a.delta"]),
      ...Array(2).fill(["b", "protocols.b.delta"]),
      ["c"],
    ]);
  });

  it("gives the same rows from merged shards", async () => {
    const [whole, merged, ...shards] = ["whole", "merged", "one", "two"].map((name) => join(folder, name));
    await sweep(request, whole, code, { workers: 1 });
    for (const [i, out] of shards.entries())
      await sweep(request, out, code, { workers: 1, shard: { part: i + 1, of: 2 } });
    await mergeShards(merged, shards);
    expect(await rowsIn(merged)).toEqual(await rowsIn(whole));
  });

  it("raises the format of an older store before it leaves cells out", async () => {
    const out = join(folder, "formats");
    const format = () => withStore(out, (store) => store.statement("PRAGMA user_version").get().user_version);
    await sweep({ ...request, set: ["protocols.b.qos=0"] }, out, code, { workers: 1 });
    expect(await format()).toBe(2);
    await withStore(out, (store) => store.statement("PRAGMA user_version = 1").run());
    await sweep(request, out, code, { workers: 1 });
    expect(await format()).toBe(2);
  });

  it("notices a damaged grid", async () => {
    const out = join(folder, "damaged");
    await sweep(request, out, code, { workers: 1 });
    await withStore(out, (store) => store.note("grid", store.getMeta("grid").replace("30 Hz", "31 Hz")));
    await expect(rowsIn(out)).rejects.toThrow(SweepStoreError);
  });

  it("costs only its distinct runs, even with millions of cells", async () => {
    const names = [..."abcdefgh"];
    const protocols = Object.fromEntries(names.map((name) => [name, { kind: "deadband", delta: "1 Hz" }]));
    const axes = names.map((name) => [`protocols.${name}.delta`, "1 Hz..6 Hz:1 Hz"]);
    const [huge, out] = ["huge.yaml", "huge"].map((name) => join(folder, name));
    writeFileSync(huge, textOf(Object.fromEntries(axes), { ...LINE, protocols }));
    const stages = [];
    const options = { workers: 1, checksCells: true, onStage: (stage) => stages.push(stage) };
    const { study, counts } = await sweep({ ...request, file: huge }, out, code, options);
    expect(counts.cells).toBe(6 ** 8);
    expect(stages.at(-1)).toEqual({ name: "planning", done: 8 * 5, total: 1 + 8 * 5 });
    expect((await readStoredCell(out, String(6 ** 8 - 1), "1")).parameters).toHaveLength(8);
    expect(await rowsIn(out, true)).toHaveLength(6);
    await expect(rowsIn(out)).rejects.toThrow(/--distinct/);
    expect(() => buildSeries(study, "energyJ")).toThrow(/--distinct/);
  });
});

it("checks each protocol's settings once, and finds an invalid one", () => {
  const check = (section) => {
    const counts = [];
    return { ...checkCells({ file: "a.yaml", text: textOf(section) }, (count) => counts.push(count)), counts };
  };
  const section = { "protocols.a.delta": "1 Hz..10 Hz:1 Hz", "protocols.b.delta": "1 Hz..10 Hz:1 Hz" };
  expect(check(section)).toMatchObject({ problems: [], checked: 100, counts: { length: 19 } });
  const { problems } = check({ ...section, "protocols.b.qos": [0, 7] });
  expect(problems.map(({ path }) => path)).toEqual(["protocols.b.qos"]);
});
