/** The present readers return every value that a release stored. `test/cli/releases.test.ts` tries the other commands. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "csv-parse/sync";
import { parquetMetadata, parquetReadObjects } from "hyparquet";
import { describe, expect, it, onTestFinished } from "vitest";
import { diagnosticText } from "../../models/base/diagnostics/diagnostic.ts";
import { formatDistilledModel, parseDistilledModel } from "../../models/encoder/distilled/model-file.ts";
import { formatModelFile, parseModelFile } from "../../models/encoder/trained/model-file.ts";
import { openEncoder } from "../../src/addons/text/neural/open-encoder.ts";
import { openTrace } from "../../src/features/trace/read-trace.ts";
import { openResults } from "../../src/index.ts";
import { TABLE_NAMES, tableFile, traceFile } from "../../src/run/store/result-folder.ts";
import { sha256Hex } from "../../src/run/store/sha256.ts";
import { StoreError } from "../../src/run/store/store-error.ts";
import { TABLES } from "../../src/run/tables/table-schemas.ts";
import { called } from "../cli/call.ts";
import { RELEASES, RUNS, RUNS_WITH_MODELS, readJson, SWEEPS } from "./fixtures.ts";

const bufferOf = (bytes: Uint8Array) => Uint8Array.from(bytes).buffer;
const rowCount = (bytes: Uint8Array) => Number(parquetMetadata(bufferOf(bytes)).num_rows);

it("the fixtures of each release have rows in all the tables of that release", () => {
  const counts = RELEASES.map(({ version, files }) => {
    const filled = Object.keys(files).filter((path) => path.includes("/tables/") && rowCount(files[path]) > 0);
    return [version, new Set(filled.map((path) => path.split("/").at(-1))).size];
  });
  expect(Object.fromEntries(counts)).toEqual({
    "0.1.0": 10,
    "0.2.0": 11,
    "0.4.0": 11,
    "0.5.0": 12,
    "0.6.0": 18,
    "0.7.0": 19,
    "0.8.0": 19,
    "0.9.0": 19,
    "0.10.0": 19,
    "0.11.0": 19,
    "0.12.0": 19,
    "0.13.0": 19,
    "0.14.0": 19,
    "0.15.0": 19,
    "0.16.0": 19,
    "0.17.0": 19,
    "0.18.0": 19,
    "0.19.0": 19,
  });
});

it.each(RUNS)("$name of $version opens with its headers, tables and traces", async ({ version, unpack }) => {
  const folder = unpack();
  const { result, manifest, tables } = await openResults(folder);
  expect(manifest).toMatchObject({ ...readJson(folder, "manifest.json"), version });
  const { warnings, ...fields } = readJson(folder, "result.json");
  expect(JSON.parse(JSON.stringify(result))).toMatchObject(fields);
  expect(result).not.toHaveProperty("warnings");
  expect(result.diagnostics.map(diagnosticText)).toEqual(expect.arrayContaining(warnings ?? []));
  for (const name of TABLE_NAMES) {
    const path = join(folder, tableFile(name));
    const rows = existsSync(path) ? await parquetReadObjects({ file: bufferOf(readFileSync(path)) }) : [];
    for (const column of Object.keys({ ...rows[0], ...TABLES[name] })) {
      // `upgrades.test.ts` has the parents that are derived.
      if (name === "nodes" && column === "parent" && !(column in rows[0])) continue;
      const isText = TABLES[name][column].type === "text";
      const stored = rows.map((row) => (isText ? (row[column] ?? "") : Number(row[column] ?? Number.NaN)));
      expect([...tables[name][column]], `${name}.${column}`).toEqual(stored);
    }
  }
  for (const protocol of Object.keys(result.protocols)) {
    const { trace } = await openTrace(folder, protocol);
    expect(trace.length).toBe(rowCount(readFileSync(join(folder, traceFile(protocol)))));
  }
});

describe("a column that no release wrote", () => {
  function openWith(column: object) {
    TABLES.nodes.added = { type: "text", doc: "", ...column };
    onTestFinished(() => void delete TABLES.nodes.added);
    return openResults(RUNS[0].unpack());
  }

  it("makes the fixtures fail without `isLater`", async () => {
    await expect(openWith({})).rejects.toThrow(StoreError);
  });

  it("reads as empty text with `isLater`", async () => {
    expect(new Set((await openWith({ isLater: true })).tables.nodes.added)).toEqual(new Set([""]));
  });
});

it.each(SWEEPS)("`results` exports $name of $version as that release did", async ({ unpack }) => {
  const folder = unpack();
  const stored = parse(readFileSync(`${folder}.csv`), { columns: true });
  const { code, stdout } = await called("results", folder);
  expect(code).toBe(0);
  expect(stored.length).toBeGreaterThan(1);
  expect(parse(stdout, { columns: true })).toMatchObject(stored);
});

it.each(RUNS_WITH_MODELS)("the model file of $version is read with its header and all weights", ({ unpack }) => {
  const text = readFileSync(join(unpack(), "inputs/model.json"), "utf8");
  const { version: _, ...stored } = JSON.parse(text);
  expect(JSON.parse(formatModelFile(parseModelFile(text)))).toMatchObject(stored);
});

/** The hash of the vectors that each release computed with its own table. */
const DISTILLED_VECTORS = {
  "0.14.0": "0a9268e9ee365ce6b401c20142e6322317f177e2d43c97911ac8073391ff36c4",
  "0.15.0": "2c1f8874bc9dafa92e28d82d99ec3d6e88144f8e9bcfc731671a404901cd8af3",
  "0.16.0": "2c1f8874bc9dafa92e28d82d99ec3d6e88144f8e9bcfc731671a404901cd8af3",
  "0.17.0": "2c1f8874bc9dafa92e28d82d99ec3d6e88144f8e9bcfc731671a404901cd8af3",
  "0.18.0": "2c1f8874bc9dafa92e28d82d99ec3d6e88144f8e9bcfc731671a404901cd8af3",
  "0.19.0": "2c1f8874bc9dafa92e28d82d99ec3d6e88144f8e9bcfc731671a404901cd8af3",
};
const DISTILLED_RUNS = RUNS.filter(({ name }) => name === "runs/distilled");

describe.each(DISTILLED_RUNS)("the distilled table of $version", ({ version, unpack }) => {
  it("is read with its header and all rows", () => {
    const text = readFileSync(join(unpack(), "inputs/distilled.json"), "utf8");
    const { version: _, ...stored } = JSON.parse(text);
    expect(JSON.parse(formatDistilledModel(parseDistilledModel(text)))).toMatchObject(stored);
  });

  it("gives the vectors that its release computed, also for characters that it lacks", async () => {
    const encoder = await openEncoder(join(unpack(), "inputs/distilled.json"));
    const vectors = await encoder.vectorsOf(["The pump is hot", "Oil at 85°C", "насос valve"]);
    expect(sha256Hex(vectors.join(";"))).toBe(DISTILLED_VECTORS[version]);
  });

  // The digest differs from that of 0.14.0, since encoding now takes the time of its rounding too.
  it("sends the stored messages without its teacher and training texts", async () => {
    const folder = unpack();
    const sentBy = ({ protocols }) => {
      const { samples, updates, deliveries, bytesOnAir, understoodShare } = protocols.resonance.metrics;
      return { samples, updates, deliveries, bytesOnAir, understoodShare };
    };
    const { stdout } = await called("run", join(folder, "resolved.yaml"), "--json");
    expect(sentBy(JSON.parse(stdout))).toEqual(sentBy(readJson(folder, "result.json")));
  });
});

it.each(RUNS.filter(({ name }) => name === "runs/tried"))(
  "the trials of $version are read, and shown on the page that `report` writes",
  async ({ unpack }) => {
    const folder = unpack();
    const { trials } = readJson(folder, "result.json");
    expect(JSON.parse(JSON.stringify((await openResults(folder)).result.trials))).toMatchObject(trials);
    expect((await called("report", folder)).code).toBe(0);
    const page = readFileSync(join(folder, "report.html"), "utf8").replace(/<script.*?<\/script>/gs, "");
    const labels = trials.flatMap(({ rows }) => rows.map(({ label }) => label));
    expect(labels.length).toBeGreaterThan(2);
    expect(labels.filter((label) => !page.includes(label))).toEqual([]);
  },
);
