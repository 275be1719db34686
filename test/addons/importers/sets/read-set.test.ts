import { renameSync, symlinkSync, truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { InputFiles } from "../../../../src/platform/node/sweep-inputs.ts";
import { checkProperty } from "../../../support/properties.ts";
import { csv, edgeImpulse, filesOf, noise, openSet, readSet, TRIALS, wav, writeFolder, zip } from "./examples.ts";

const FILES = filesOf(TRIALS, ".csv", csv);
const SAMPLES = TRIALS.flatMap((_, at) => noise(at));
const FORMS: readonly (readonly [ending: string, write: (values: number[]) => string | Uint8Array])[] = [
  [".csv", csv],
  [".csv", (values) => csv(values).replaceAll(",", ";").replaceAll(".", ",")],
  [".tsv", (values) => csv(values).replaceAll(",", "\t").replaceAll("\n", "\r\n")],
  [".csv", (values) => `# logger 7\n${csv(values)}`],
  [".csv", (values) => `time (s),x\n${csv(values).trim().split("\n").slice(1).reverse().join("\n")}`],
  [".csv", (values) => `x,time (ms)\n${values.map((x, at) => `${x},${20 * at}`).join("\n")}`],
  [".txt", (values) => `x\n${values.join("\n")}`],
  [".json", edgeImpulse],
  [".zip", (values) => zip({ "Raw Data.csv": csv(values), "meta/device.csv": "a,b\n1,2\n" })],
];

describe("a set of recordings", () => {
  const keepsSamples = (damage: (values: number[]) => number[]) =>
    fc.property(fc.array(fc.constantFrom(...FORMS), { minLength: 6, maxLength: 6 }), (forms) => {
      const files = forms.map(([ending, write], at) => [TRIALS[at] + ending, write(damage(noise(at)))]);
      expect(readSet(writeFolder(Object.fromEntries(files)))).toMatchObject({
        samples: SAMPLES,
        states: ["ok", "worn"],
        skipped: undefined,
      });
    });

  it("keeps every sample in any mix of formats", async () => {
    await fc.assert(
      keepsSamples((values) => values),
      { seed: 1, numRuns: 30 },
    );
    expect(
      (
        await checkProperty(
          keepsSamples((values) => values.with(7, 99)),
          { seed: 1, endOnFailure: true },
        )
      ).failed,
    ).toBe(true);
  });

  it("is the same as a folder, pattern, list and zip", () => {
    const folder = writeFolder(FILES);
    const archive = join(
      writeFolder({
        "a.zip": zip(
          filesOf(
            TRIALS.map((name) => `data/${name}`),
            ".csv",
            csv,
          ),
        ),
      }),
      "a.zip",
    );
    for (const file of ["*/*.csv", ["worn", "ok", "ok/*"], Object.keys(FILES), archive])
      expect(readSet(folder, { file })).toEqual(readSet(folder));
  });

  it("reads WAV and packed files", () => {
    expect(readSet(writeFolder(filesOf(TRIALS, ".wav", wav)), { channels: ["audio"] }).samples).toEqual(SAMPLES);
    expect(readSet(writeFolder({ ...FILES, "worn/z.csv.gz": gzipSync(csv(noise(9))) })).samples).toEqual([
      ...SAMPLES,
      ...noise(9),
    ]);
  });

  it.each([1, 0])("reads WAV with %i pad bytes after each odd chunk", (padBytes) => {
    const chunk = Buffer.concat([Buffer.from("note\x03\0\0\0abc", "latin1"), Buffer.alloc(padBytes)]);
    const write = (values: number[]) => {
      const plain = wav(values);
      const bytes = Buffer.concat([plain.subarray(0, 12), chunk, plain.subarray(12, 38), chunk, plain.subarray(38)]);
      bytes.writeUInt32LE(bytes.length - 8, 4);
      return bytes;
    };
    expect(readSet(writeFolder(filesOf(TRIALS, ".wav", write)), { channels: ["audio"] }).samples).toEqual(SAMPLES);
  });

  it("names the files that it skips, and ends a cycle of links", () => {
    const folder = writeFolder({ ...FILES, "ok/a.csv": "", "ok/b.mat": "", "ok/c.csv": "y,z\n1,2\n3,4\n" });
    symlinkSync(folder, join(folder, "ok/loop"), "junction");
    expect(readSet(folder)).toMatchObject({ samples: SAMPLES, skipped: ["ok/a.csv", "ok/b.mat", "ok/c.csv"] });
  });

  it("does not take another table without a header for a recording", () => {
    const files = { ...filesOf(TRIALS, ".csv", (values) => values.join("\n")), "ok/a.txt": "1 2 3\n".repeat(40) };
    expect(readSet(writeFolder(files), { channels: ["column 1"] })).toMatchObject({
      samples: SAMPLES,
      skipped: ["ok/a.txt"],
    });
  });

  it("takes states from a table of labels among its files", () => {
    const labels = `file,first,last,state\n${TRIALS.map((name) => `${name}.csv,1,20,a\n${name}.csv,21,40,b\n`).join("")}`;
    expect(readSet(writeFolder({ ...FILES, "l.csv": labels }), { state: undefined, labels: "l.csv" })).toMatchObject({
      states: ["a", "b"],
      skipped: undefined,
    });
  });

  it.each([
    ["cut.wav", wav(noise(1)).subarray(0, 100)],
    ["text.wav", "no sound at all"],
    ["cut.json", edgeImpulse(noise(1)).slice(0, 100)],
    ["ragged.json", edgeImpulse([[1], [2, 3]])],
    ["cut.zip", zip(FILES).subarray(0, 100)],
    ["info.labels", "{}"],
    ["structured_labels.labels", "{}"],
  ])("refuses %s by name", (name, content) => {
    expect(() => readSet(writeFolder({ ...FILES, [`ok/${name}`]: content }))).toThrow(name);
  });

  it("refuses MAT files with a way to convert them", () => {
    const folder = writeFolder({ "a.mat": "MATLAB 5.0 MAT-file\0\0" });
    for (const file of [".", "a.mat"]) expect(() => readSet(folder, { file })).toThrow(/a\.mat.*loadmat/);
  });

  it("refuses unknown columns, empty patterns and too many bytes", () => {
    const folder = writeFolder(FILES);
    expect(() => readSet(folder, { channels: ["q"] })).toThrow('"q"');
    expect(() => readSet(folder, { group: "name:9" })).toThrow("name:9");
    expect(() => readSet(folder, { file: "*.wav" })).toThrow("*.wav");
    truncateSync(join(folder, "ok/trial-1.csv"), 2.1e9);
    expect(() => openSet(folder)).toThrow("2 GB");
  });

  it("may be the folder of a sweep's scenario", () => {
    const folder = writeFolder(FILES);
    const inputs = new InputFiles(join(folder, "study.yaml"));
    inputs.read(folder, "recordings");
    expect(inputs.hashes).toEqual({ ".": openSet(folder).files[0]!.sha256 });
  });

  it("is hashed by names and content, but not by its place or a study's files", () => {
    const hashOf = (folder: string) => openSet(folder).files[0]!.sha256;
    const folder = writeFolder({ ...FILES, "model.json": "{}", "out/resolved.yaml": "", "out/nodes.csv": "x,y\n1,2" });
    const hashes = [hashOf(folder)];
    expect(hashOf(writeFolder(FILES))).toBe(hashes[0]);
    renameSync(join(folder, "worn"), join(folder, "wrong"));
    hashes.push(hashOf(folder));
    writeFileSync(join(folder, "ok/trial-1.csv"), csv(noise(8, 50)));
    expect(new Set([...hashes, hashOf(folder)]).size).toBe(3);
  });
});
