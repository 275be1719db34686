/**
 * The exported list of a sweep's results. `madeStore(path, cells, seeds, metrics)` builds a store of synthetic results.
 * `madeCells(n)` gives n cells (combinations of swept settings) with MQTT and Resonance. They differ in the Resonance threshold, so
 * MQTT's one simulation per seed is listed in every cell. `called` runs the command line.
 */
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parse } from "csv-parse/sync";
import * as fc from "fast-check";
import { parquetReadObjects } from "hyparquet";
import { afterAll, describe, expect, it } from "vitest";
import { openResults } from "../../../src/features/stored-sweep/stored-study.ts";
import { EXPORT_FORMATS } from "../../../src/features/sweep/export/formats.ts";
import { formatJsonDocument } from "../../../src/run/store/result-json.ts";
import { readStudy } from "../../../src/study/store/read-study.ts";
import { listResults } from "../../../src/study/store/result-list.ts";
import { SweepStore } from "../../../src/study/store/sweep-store.ts";
import { madeCells, madeResult, madeSeeds, madeStore, PLANNED } from "../../../src/tools/bench/made-sweep.ts";
import { called } from "../../cli/call.ts";
import { mqttMetrics, sample } from "../../reports/sample.ts";

const folder = mkdtempSync(join(tmpdir(), "resonance-results-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));
let files = 0;
const VERSION = "1";
const newPath = () => join(folder, `${++files}.sqlite`);

const exported = (store, form, { isDistinct = false } = {}) =>
  Buffer.concat([...EXPORT_FORMATS[form](listResults(store, isDistinct))].map((piece) => Buffer.from(piece)));
const rowsOf = (store) => JSON.parse(exported(store, "json").toString());
const tableOf = (store) => parse(exported(store, "csv"), { columns: true });

/** A cell with the given protocol and swept value. */
const cell = (protocol, value, index = 0) => ({
  index,
  parameters: { "sensor.file": value },
  world: { key: "w", settings: {} },
  arms: [{ key: `${protocol} ${value}`, protocol, kind: "mqtt", entry: { kind: "mqtt" } }],
});

describe("the list of a sweep's results", () => {
  it.each([
    [120, "inf"],
    [null, ""],
  ])("tells a lost alarm from none: one that began at %s has the delay '%s'", async (slowestAlarmAtS, delay) => {
    const metrics = { ...mqttMetrics, alarmDelayS: null, slowestAlarmAtS };
    const store = await madeStore(newPath(), madeCells(1), madeSeeds(1), metrics);
    expect(tableOf(store).map(({ alarmDelayS }) => alarmDelayS)).toEqual([delay, delay]);
    store.close();
  });

  it("is byte-identical for any order and batching of the results", async () => {
    const seeds = madeSeeds(11);
    const whole = await madeStore(newPath(), madeCells(3), seeds, mqttMetrics);
    const expected = Object.keys(EXPORT_FORMATS).map((form) => exported(whole, form).toString("latin1"));
    whole.close();
    await fc.assert(
      fc.property(
        fc.iterator(fc.nat(1000), { minLength: Infinity }),
        fc.integer({ min: 1, max: 7 }),
        async (order, batchSize) => {
          const store = await SweepStore.open(newPath());
          store.plan(madeCells(3), PLANNED);
          const all = [...store.missing(PLANNED.code, seeds, 1)].map(({ seed, arms }) => {
            const { losses, ...rest } = mqttMetrics;
            // The order of a result's metrics must not matter either.
            return [order.next().value, madeResult(arms[0], seed, { losses, ...rest })];
          });
          all.sort(([a], [b]) => a - b);
          for (let i = 0; i < all.length; i += batchSize) {
            const results = all.slice(i, i + batchSize).map(([, result]) => result);
            // Each simulation is first stored as a failure, which its result must replace.
            store.saveResults(
              PLANNED.code,
              VERSION,
              results.map(({ arm, seed }) => ({ arm, seed, tookS: 1, failure: "no" })),
            );
            store.saveResults(PLANNED.code, VERSION, results);
          }
          expect(Object.keys(EXPORT_FORMATS).map((form) => exported(store, form).toString("latin1"))).toEqual(expected);
          store.close();
        },
      ),
      { numRuns: 10 },
    );
  });

  it("is ordered by cell, seed and protocol, across blocks", async () => {
    const store = await madeStore(newPath(), madeCells(13), madeSeeds(120));
    const keys = rowsOf(store).map(({ cell, seed, protocol }) => [cell, Number(seed.split("/")[1] ?? 1), protocol]);
    const expected = [];
    for (let cell = 0; cell < 13; cell++)
      for (let seed = 1; seed <= 120; seed++) expected.push([cell, seed, "mqtt"], [cell, seed, "resonance"]);
    expect(keys).toEqual(expected);
    store.close();
  });

  it("has the same columns and values in every format, and column descriptions in Parquet", async () => {
    const store = await madeStore(newPath(), madeCells(2), madeSeeds(2), mqttMetrics);
    const rows = rowsOf(store);
    const bytes = exported(store, "parquet");
    const file = bytes.buffer.slice(bytes.byteOffset, bytes.byteOffset + bytes.length);
    expect(rows).toHaveLength(8);
    expect(rows[0]).toMatchObject({
      cell: 0,
      "nodes.count": 10,
      "protocols.resonance.threshold": 0.01,
      "latencyS.p50": mqttMetrics.latencyS.p50,
      "lifeDays.projected": mqttMetrics.lifeDays.projected,
    });
    expect(await parquetReadObjects({ file })).toEqual(rows);
    const texts = rows.map((row) => Object.values(row).map((value) => String(value ?? "")));
    expect(tableOf(store).map(Object.values)).toEqual(texts);
    expect(bytes.toString("latin1")).toContain('"energyJ":{"doc":');
    store.close();
  });

  it("appends swept quantities to CSV as plain numbers, and writes text without YAML quotes", async () => {
    const values = [
      ["-8 dBm", "500 ms", '"a,b/{node}"'],
      ["0 dBm", "2 s", '"=1,2"'],
      [null, "1.1 s", "plain"],
    ];
    const cells = values.map(([power, every, topic], index) => ({
      ...cell("mqtt", index, index),
      parameters: { power, every, topic },
    }));
    const store = await madeStore(newPath(), cells, madeSeeds(1));
    const [head, ...rows] = parse(exported(store, "csv"));
    const keys = Object.keys(rowsOf(store)[0]);
    const at = keys.indexOf("simulation") + 1;
    expect(head).toEqual(keys.toSpliced(at, 0, "power [dBm]", "every [ms]"));
    // The three swept settings, then the two appended columns.
    expect(rows.map((row) => [...row.slice(1, 4), ...row.slice(at, at + 2)])).toEqual([
      ["'-8 dBm", "500 ms", "a,b/{node}", "-8", "500"],
      ["0 dBm", "2 s", "'=1,2", "0", "2000"],
      ["", "1.1 s", "plain", "", "1100"],
    ]);
    expect(rowsOf(store).map(({ topic }) => topic)).toEqual(values.map(([, , topic]) => topic));
    store.close();
  });

  it("identifies simulations, and lists each once on request, in every format", async () => {
    const store = await madeStore(newPath(), madeCells(3), madeSeeds(2), mqttMetrics);
    const all = rowsOf(store);
    expect(Object.keys(tableOf(store)[0])).toEqual(Object.keys(all[0]));
    const list = listResults(store);
    // 3 cells × 2 seeds × 2 protocols; MQTT's rows in cells 1 and 2 repeat those of cell 0.
    expect([...list.results()]).toHaveLength(12);
    expect(list.repeats).toBe(4);
    const rows = JSON.parse(exported(store, "json", { isDistinct: true }).toString());
    expect(rows).toHaveLength(8);
    expect(rows.map((row) => row.simulation)).toEqual([...new Set(all.map((row) => row.simulation))]);
    const kept = all.filter((row) => row.protocol !== "mqtt" || row.cell === 0);
    const emptied = { "protocols.resonance.threshold": null };
    expect(rows).toEqual(kept.map((row) => (row.protocol === "mqtt" ? { ...row, ...emptied } : row)));
    expect(
      await parquetReadObjects({ file: new Uint8Array(exported(store, "parquet", { isDistinct: true })).buffer }),
    ).toEqual(rows);
    const texts = rows.map((row) => Object.values(row).map((value) => String(value ?? "")));
    expect(parse(exported(store, "csv", { isDistinct: true })).slice(1)).toEqual(texts);
    store.close();
  });

  it("writes an infinite lifetime as null in JSON and inf in CSV, distinct from an undefined one", async () => {
    const endless = { firstDead: Infinity, tenthDead: Infinity, median: Infinity, projected: true, atShelfLife: false };
    const store = await madeStore(newPath(), madeCells(1, ["mqtt"]), ["s"], { lifeDays: endless });
    const [row] = rowsOf(store);
    expect(row["lifeDays.firstDead"]).toBeNull();
    expect(row["lifeDays.projected"]).toBe(true);
    expect(tableOf(store)[0]["lifeDays.firstDead"]).toBe("inf");
    const header = { seeds: ["s"], axes: [], code: PLANNED.code };
    const { arms } = JSON.parse(JSON.stringify(readStudy(store, header)));
    expect(arms[0].worlds[0].lifeDays).toEqual({ ...endless, firstDead: null, tenthDead: null, median: null });
    const run = { ...sample, protocols: { mqtt: { ...sample.protocols.mqtt, metrics: { lifeDays: endless } } } };
    expect(JSON.parse(formatJsonDocument(run)).protocols.mqtt.metrics.lifeDays).toEqual(arms[0].worlds[0].lifeDays);
    const unknown = await madeStore(newPath(), madeCells(1, ["mqtt"]), ["s"], { lifeDays: null });
    expect(rowsOf(unknown)[0]["lifeDays.firstDead"]).toBeNull();
    expect(rowsOf(unknown)[0]["lifeDays.projected"]).toBeNull();
    expect(tableOf(unknown)[0]["lifeDays.firstDead"]).toBe("");
    for (const one of [store, unknown]) one.close();
  });

  it("writes absent counters as 0, and leaves undefined metrics empty", async () => {
    const store = await madeStore(newPath(), madeCells(1, ["mqtt"]), ["s"], { losses: {}, latencyS: null });
    const [{ id }] = [...store.missing(PLANNED.code, ["t", "u"], 9)][0].arms;
    const keep = (seed, metrics) =>
      store.saveResults(PLANNED.code, VERSION, [madeResult({ id, entry: "" }, seed, metrics)]);
    keep("t", { losses: { collision: 7 }, latencyS: { count: 1 } });
    store.saveResults(PLANNED.code, VERSION, [{ arm: id, seed: "u", tookS: 0, failure: "it broke" }]);
    expect(rowsOf(store)).toMatchObject([
      { "losses.collision": 0, "latencyS.count": null, failure: null },
      { "losses.collision": 7, "latencyS.count": 1, failure: null },
      { "losses.collision": null, "latencyS.count": null, failure: "it broke" },
    ]);
    store.close();
  });

  it("escapes text that a spreadsheet would read as a formula, but not numbers", async () => {
    for (const text of ["=1+1", "+1", "-1 °C", "@a", "\t=1", "\r=1"]) {
      const store = await madeStore(newPath(), [cell(text, text)], [text]);
      const [row] = tableOf(store);
      expect(row["sensor.file"]).toEqual(`'${text}`);
      expect(row.protocol).toEqual(`'${text}`);
      expect(row.seed).toEqual(`'${text}`);
      expect(rowsOf(store)[0]).toMatchObject({ "sensor.file": text, protocol: text, seed: text });
      store.close();
    }
    const store = await madeStore(newPath(), [cell("a", -5)], ["s"], { deliveries: -1e-7 });
    expect(tableOf(store)[0]).toMatchObject({ "sensor.file": "-5", deliveries: "-1e-7" });
    store.close();
  });

  it("reports omitted results: those of other code, and of settings that are no longer swept", async () => {
    const store = await madeStore(newPath(), madeCells(3, ["resonance"]), madeSeeds(2));
    expect(listResults(store).leftOut).toEqual([]);
    store.plan(madeCells(2, ["resonance"]), PLANNED);
    expect(rowsOf(store)).toHaveLength(4);
    expect(listResults(store).leftOut).toEqual([expect.stringMatching(/\b2 .*settings/)]);
    store.plan(madeCells(2, ["resonance"]), { ...PLANNED, code: "corrected" });
    expect(rowsOf(store)).toEqual([]);
    expect(await parquetReadObjects({ file: new Uint8Array(exported(store, "parquet")).buffer })).toEqual([]);
    expect(listResults(store).leftOut).toEqual([expect.stringMatching(/\b6 .*code/)]);
    store.close();
  });

  it("includes only the seeds of the reported study, not those that workers ran beyond them", async () => {
    const store = await madeStore(newPath(), madeCells(2), madeSeeds(3));
    store.note("study", JSON.stringify({ seeds: madeSeeds(2) }));
    expect(new Set(rowsOf(store).map(({ seed }) => seed))).toEqual(new Set(madeSeeds(2)));
    // The third seed's simulations: one of MQTT and two of Resonance.
    expect(listResults(store).leftOut).toEqual([expect.stringMatching(/\b3 .*reported/)]);
    store.close();
  });
});

describe("resonance results", () => {
  it("prints CSV, or writes a file in the format of its extension", async () => {
    const place = mkdtempSync(join(folder, "sweep-"));
    const store = await madeStore(join(place, "results.sqlite"), madeCells(2), madeSeeds(2));
    const csv = exported(store, "csv").toString();
    const parquet = exported(store, "parquet");
    store.close();
    expect(await called("results", place)).toEqual({
      code: 0,
      stdout: csv,
      stderr: expect.stringContaining("--distinct"),
    });
    const distinct = await called("results", place, "--distinct");
    // 8 rows, less MQTT's 2 repeats.
    expect(distinct.code).toBe(0);
    expect(distinct.stderr).toBe("");
    expect(parse(distinct.stdout, { columns: true })).toHaveLength(6);
    const file = join(place, "new/all.parquet");
    expect(await called("results", place, "--out", file)).toMatchObject({ code: 0, stdout: "" });
    expect(readFileSync(file).equals(parquet)).toBe(true);
    expect(readdirSync(join(place, "new"))).toEqual([".resonance.json", "all.parquet"]);
    const reopened = await openResults(place);
    expect(rowsOf(reopened)).toHaveLength(8);
    reopened.close();
  });

  it("rejects a folder without results or a bad --out, and changes no file", async () => {
    const empty = mkdtempSync(join(folder, "empty-"));
    expect(await called("results", empty)).toMatchObject({
      code: 2,
      stderr: expect.stringContaining("resonance sweep"),
    });
    expect(readdirSync(empty)).toEqual([]);
    writeFileSync(join(empty, "results.sqlite"), "");
    expect(await called("results", empty)).toMatchObject({
      code: 2,
      stderr: expect.stringContaining("no results yet"),
    });
    const place = mkdtempSync(join(folder, "sweep-"));
    const own = join(place, "results.sqlite");
    (await madeStore(own, madeCells(1), madeSeeds(1))).close();
    const before = readFileSync(own);
    expect(await called("results", place, "--out", own)).toMatchObject({ code: 2 });
    expect(await called("results", place, "--out", join(own, "x.csv"))).toMatchObject({ code: 2 });
    expect(readFileSync(own).equals(before)).toBe(true);
  });

  it("writes no text under the name of a spreadsheet", async () => {
    const place = mkdtempSync(join(folder, "sweep-"));
    (await madeStore(join(place, "results.sqlite"), madeCells(1), madeSeeds(1))).close();
    const file = join(place, "table.XLSX");
    expect(await called("results", place, "--out", file)).toMatchObject({ code: 2 });
    expect(() => readFileSync(file)).toThrow("ENOENT");
  });
});
