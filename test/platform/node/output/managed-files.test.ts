// Managed files are those that the program wrote and may replace. `checkFiles` checks their names before the work begins, and throws if
// one is the user's; `writeManaged` writes them.
import {
  chmodSync,
  cpSync,
  linkSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { checkFiles, removeManaged, writeManaged } from "../../../../src/platform/node/output/managed-files.ts";
import { SweepStore } from "../../../../src/study/store/sweep-store.ts";
import { thrownBy } from "../../../input/support.ts";

let base = "";
beforeEach(() => {
  base = mkdtempSync(join(tmpdir(), "resonance-own-"));
});
afterEach(() => rmSync(base, { recursive: true }));

const write = (name, text) => writeFileSync(join(base, name), text);
const read = (name) => readFileSync(join(base, name), "utf8");
const NAMES = ["scenario.yaml", "report.html", "data/settings.csv"];

describe("managed files in a shared folder", () => {
  it("never replace a foreign file, and stay together in another folder on a conflict", () => {
    write("report.html", "precious");
    write("notes.txt", "precious");
    const { message } = thrownBy(() => checkFiles(base, NAMES));
    expect(message).toMatch(/report\.html.*--out/);
    expect(message).not.toContain("notes.txt");
    expect(() => writeManaged(base, { "scenario.yaml": "1", "report.html": "1" })).toThrow("report.html");
    expect(readdirSync(base).sort()).toEqual(["new-files", "notes.txt", "report.html"]);
    expect(["new-files/scenario.yaml", "new-files/report.html"].map(read)).toEqual(["1", "1"]);
    expect(read("report.html")).toBe("precious");
  });

  it("are removed only if they are unchanged, inside the folder and not the input", () => {
    const folder = join(base, "out");
    writeManaged(folder, { "a.svg": "1", "edited.svg": "1", "input.yaml": "1" });
    write("outside.svg", "1");
    const ledger = JSON.parse(read("out/.resonance.json"));
    ledger.files["../outside.svg"] = ledger.files["a.svg"];
    write("out/.resonance.json", JSON.stringify(ledger));
    for (const name of ["out/edited.svg", "out/own.svg"]) write(name, "precious");
    expect(removeManaged(folder, () => true, { input: join(folder, "input.yaml") })).toEqual({
      removed: ["a.svg"],
      changed: ["edited.svg"],
    });
    expect(readdirSync(folder).sort()).toEqual([".resonance.json", "edited.svg", "input.yaml", "own.svg"]);
    expect(read("outside.svg")).toBe("1");
  });

  it.each(["{", "<<<<<<< HEAD\n{}", "[]", '{ "about": "", "files": { "a.svg": 1 } }'])(
    "are the user's if the ledger is damaged (%j), and new ones are written",
    (damaged) => {
      writeManaged(base, { "a.svg": "1" });
      write(".resonance.json", damaged);
      expect(() => checkFiles(base, ["a.svg"])).toThrow("a.svg");
      for (const content of ["1", "2"]) writeManaged(base, { "b.svg": content });
      expect(["a.svg", "b.svg"].map(read)).toEqual(["1", "2"]);
    },
  );

  it("are replaced repeatedly, until the user edits them", () => {
    write("notes.txt", "precious");
    checkFiles(base, NAMES);
    for (const content of ["1", "2", "1"]) {
      writeManaged(base, { "scenario.yaml": content, "data/settings.csv": content });
      expect(read("scenario.yaml")).toEqual(content);
      expect(read("data/settings.csv")).toEqual(content);
      checkFiles(base, NAMES);
    }
    write("scenario.yaml", "1, and my remarks");
    expect(() => checkFiles(base, NAMES)).toThrow("scenario.yaml");
    expect(() => writeManaged(base, { "scenario.yaml": "3" })).toThrow("scenario.yaml");
    writeManaged(base, { "report.html": "3" });
    expect(read("scenario.yaml")).toBe("1, and my remarks");
    expect(read("report.html")).toBe("3");
  });

  it.skipIf(process.platform === "win32")(
    "keep their inode, and so any access control list, unless a backup shares it",
    () => {
      const file = join(base, "data/a.csv");
      writeManaged(base, { "data/a.csv": "first" });
      chmodSync(file, 0o640);
      const { ino, mode } = statSync(file);
      writeManaged(base, { "data/a.csv": "2" });
      expect([statSync(file), read("data/a.csv")]).toMatchObject([{ ino, mode }, "2"]);
      linkSync(file, join(base, "backup.csv"));
      writeManaged(base, { "data/a.csv": "3" });
      expect([statSync(file).mode, read("data/a.csv"), read("backup.csv")]).toEqual([mode, "3", "2"]);
    },
  );

  it("never include or overwrite the input file", () => {
    write("scenario.yaml", "mine");
    const input = join(base, ".", "scenario.yaml");
    checkFiles(base, NAMES, { input });
    writeManaged(base, { "scenario.yaml": "not mine" }, { input });
    expect(read("scenario.yaml")).toBe("mine");
    expect(() => checkFiles(base, NAMES)).toThrow("scenario.yaml");
  });

  it("are recognised in folders of versions that kept no record of them", async () => {
    mkdirSync(join(base, "data"));
    for (const name of NAMES) write(name, "older");
    write("results.sqlite", "somebody's own");
    expect(() => checkFiles(base, NAMES)).toThrow("data/settings.csv");
    rmSync(join(base, "results.sqlite"));
    (await SweepStore.open(join(base, "results.sqlite"))).close();
    checkFiles(base, NAMES);
    writeManaged(base, { "report.html": "newer" });
    expect(read("earlier-files/report.html")).toBe("older");
    writeManaged(base, { "data/settings.csv": "newer" });
    write("data/settings.csv", "mine");
    expect(() => checkFiles(base, NAMES)).toThrow("data/settings.csv");
  });

  it("are still recognised in a copy of the folder", () => {
    writeManaged(join(base, "one"), { "report.html": "1" });
    cpSync(join(base, "one"), join(base, "two"), { recursive: true });
    writeManaged(join(base, "two"), { "report.html": "2" });
    expect(read("one/report.html")).toBe("1");
    expect(read("two/report.html")).toBe("2");
  });

  it("stay unchanged if one of them cannot be written", () => {
    writeManaged(base, { "report.html": "1" });
    write("data", "in the way");
    expect(() => writeManaged(base, { "data/settings.csv": "2", "report.html": "2" })).toThrow();
    expect(read("report.html")).toBe("1");
    rmSync(join(base, "data"));
    writeManaged(base, { "data/settings.csv": "2", "report.html": "2" });
    expect(read("report.html")).toBe("2");
    expect(readdirSync(base).filter((name) => name.startsWith(".resonance-"))).toEqual([]);
  });
});
