import { mkdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { afterAll, afterEach, beforeEach, expect, it } from "vitest";
import { writeManaged } from "../../../src/platform/node/output/managed-files.ts";
import { readInputFile } from "../../../src/platform/node/scenario-file.ts";
import { FileWatch, noteFile } from "../../../src/platform/node/watched-files.ts";
import { temporaryFolder } from "../../cli/temporary.ts";

const { folder, write, remove } = temporaryFolder();
afterAll(remove);

let watch: FileWatch;
beforeEach(() => {
  watch = new FileWatch();
});
afterEach(() => watch[Symbol.dispose]());

/** Compares the files once. */
const changed = () => watch.nextChange(AbortSignal.abort()).catch(() => undefined);

it("a save between two readings of a file is a change, until the files have settled", async () => {
  const file = write("twice.csv", "1");
  readInputFile(file);
  expect(await changed()).toBeUndefined();
  readInputFile(write("twice.csv", "22"));
  expect(await changed()).toBe(file);
  await watch.settle();
  expect(await changed()).toBeUndefined();
});

it.each([
  ["a folder of recordings", "set", "set/b.csv"],
  ["a pattern", "set/*.csv", "set/b.csv"],
  ["a table in an archive", "set/tables.zip#b.csv", "set/tables.zip"],
])("%s changes with its files, and not with others", async (_, name, added) => {
  rmSync(join(folder, "set"), { recursive: true, force: true });
  mkdirSync(join(folder, "set"));
  write("set/a.csv", "x\n1\n");
  readInputFile(join(folder, name), "recordings");
  write("set/notes.md", "");
  expect(await changed()).toBeUndefined();
  write(added, "x\n2\n");
  expect(await changed()).toBe(join(folder, name));
});

it("a file that the command writes itself has not changed, but is still watched", async () => {
  const file = join(folder, "model.json");
  readInputFile(file);
  writeManaged(folder, { "model.json": "{}", "other.json": "{}" });
  expect(await changed()).toBeUndefined();
  expect(watch.endRound(true)).toEqual([file]);
  write("model.json", "{ }");
  expect(await changed()).toBe(file);
});

it("a file that is no longer read stays only after a failed round", () => {
  const [kept, dropped] = [write("kept.csv", ""), write("dropped.csv", "")];
  const round = (files: string[], isComplete: boolean) => {
    for (const file of files) noteFile(file);
    return watch.endRound(isComplete);
  };
  round([kept, dropped], true);
  expect(round([kept], false)).toEqual([kept, dropped]);
  expect(round([kept], true)).toEqual([kept]);
});
