// `reserveFolder` creates a hidden staging folder (a draft), and `publishFolder` moves it into place. A draft's `.draft` file, the owner
// mark, names the host and process that write it.

import { spawnSync } from "node:child_process";
import {
  existsSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { hostname, tmpdir } from "node:os";
import { basename, join, normalize } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { writeRunPage } from "../../../../src/features/run/write-page.ts";
import {
  discardStaging,
  ownerMark,
  publishFolder,
  reserveFolder,
} from "../../../../src/platform/node/output/staged-folder.ts";
import { FolderError } from "../../../../src/platform/node/output/write-errors.ts";
import { REQUIRED_FILES } from "../../../../src/run/store/result-folder.ts";

let base = "";
beforeEach(() => {
  base = mkdtempSync(join(tmpdir(), "resonance-test-"));
});
afterEach(() => rmSync(base, { recursive: true }));

// The files of a minimal result folder, with `mark` as their content to tell versions apart.
const files = (mark: string) => ({
  ...Object.fromEntries(REQUIRED_FILES.map((name) => [name, mark])),
  "inputs/readings.csv": mark,
  "manifest.json": JSON.stringify({
    kind: "run",
    format: 1,
    version: "0",
    node: "",
    platform: "",
    scenario: { path: "", sha256: "", copy: "" },
    overrides: [],
    seed: "",
    resolved: "",
    command: "",
    repeat: "",
    files: [],
    digests: {},
    contents: { "inputs/readings.csv": "" },
  }),
});

/** The owner mark of a process that has exited. */
function deadMark(): string {
  const { pid } = spawnSync(process.execPath, ["-e", ""]);
  return JSON.stringify({ host: hostname(), pid });
}

/** The message of the FolderError that `act` throws, if any. */
function failureOf(act: () => unknown): string | undefined {
  try {
    act();
    return undefined;
  } catch (error) {
    expect(error).toBeInstanceOf(FolderError);
    return (error as FolderError).message;
  }
}

describe("a result folder", () => {
  it("appears only when complete, and leaves no staging folder", () => {
    const target = join(base, "deep", "out");
    const draft = reserveFolder(target);
    expect(existsSync(target)).toBe(false);
    publishFolder(draft, files("1"));
    discardStaging(draft);
    const there = readdirSync(target, { recursive: true }).filter((name) => String(name).includes("."));
    expect(there.sort()).toEqual([".resonance.json", ...Object.keys(files("1"))].map(normalize).sort());
    expect(readdirSync(join(base, "deep"))).toEqual(["out"]);
  });

  it("leaves nothing behind when it is discarded", () => {
    discardStaging(reserveFolder(join(base, "out")));
    expect(readdirSync(base)).toEqual([]);
  });

  it("replaces an empty folder or older results", () => {
    const target = join(base, "out");
    mkdirSync(target);
    for (const mark of ["1", "2"]) {
      const draft = reserveFolder(target);
      publishFolder(draft, files(mark));
      discardStaging(draft);
      expect(readFileSync(join(target, "result.json"), "utf8")).toBe(mark);
    }
    expect(readdirSync(base)).toEqual(["out"]);
  });

  it("never replaces a folder with other files", () => {
    const target = join(base, "out");
    mkdirSync(target);
    writeFileSync(join(target, "result.json"), "1");
    writeFileSync(join(target, "thesis.tex"), "precious");
    expect(failureOf(() => reserveFolder(target))).toContain(join(target, "thesis.tex"));
    expect(readdirSync(base)).toEqual(["out"]);
    expect(readFileSync(join(target, "thesis.tex"), "utf8")).toBe("precious");
  });

  it("replaces results that Finder or Explorer has shown", () => {
    const target = join(base, "out");
    const hidden = { ".DS_Store": "", "._result.json": "", "inputs/Thumbs.db": "", "desktop.ini": "" };
    publishFolder(reserveFolder(target), { ...files("1"), ...hidden });
    publishFolder(reserveFolder(target), files("2"));
    writeFileSync(join(target, ".notes"), "precious");
    expect(failureOf(() => reserveFolder(target))).toContain(".notes");
  });

  it("keeps the new and the old results if it cannot be moved into place", () => {
    const target = join(base, "out");
    publishFolder(reserveFolder(target), files("1"));
    const draft = reserveFolder(target);
    writeFileSync(join(draft.temporary, ".draft"), deadMark());
    mkdirSync(join(`${draft.temporary}-old`, "in the way"), { recursive: true });
    expect(failureOf(() => publishFolder(draft, files("2")))).toContain(`${target}-new`);
    discardStaging(draft);
    discardStaging(reserveFolder(target));
    expect([target, `${target}-new`].map((one) => readFileSync(join(one, "result.json"), "utf8"))).toEqual(["1", "2"]);
  });

  it.runIf(process.platform === "win32" && !existsSync("Q:/"))("is refused at once on a missing drive", () => {
    expect(failureOf(() => reserveFolder("Q:/deep/out"))).toContain("Q:");
  });

  it("rejects an empty name instead of using the working directory", () => {
    expect(failureOf(() => reserveFolder(""))).toContain("empty");
  });

  it("never replaces foreign files under inputs/ or tables/", () => {
    const target = join(base, "out");
    publishFolder(reserveFolder(target), files("1"));
    for (const own of ["inputs/mine.csv", "tables/mine.parquet"]) {
      writeFileSync(join(target, own), "precious");
      expect(failureOf(() => reserveFolder(target))).toContain(join(target, own));
      rmSync(join(target, own));
    }
    discardStaging(reserveFolder(target));
    for (const record of ["manifest.json", ".resonance.json"]) rmSync(join(target, record));
    expect(failureOf(() => reserveFolder(target))).toContain(join(target, "inputs/readings.csv"));
  });

  it("has its page and charts replaced without changes to other files", () => {
    const target = join(base, "out");
    publishFolder(reserveFolder(target), {
      ...files("1"),
      "report.html": "1",
      "charts/map.svg": "1",
      "charts/map.png": "1",
    });
    mkdirSync(join(target, "mine"));
    for (const own of ["mine/thesis.tex", "charts/mine.svg"]) writeFileSync(join(target, own), "precious");
    const filesIn = () => readdirSync(target, { recursive: true }).map(String);
    const before = filesIn();
    writeRunPage(target, { "charts/map.svg": "2", "report.html": "2" });
    const after = filesIn();
    expect(before.filter((name) => !after.includes(name))).toEqual([join("charts", "map.png")]);
    const read = (path: string) => readFileSync(join(target, path), "utf8");
    expect(["result.json", "report.html", "charts/map.svg", "charts/mine.svg"].map(read)).toEqual([
      "1",
      "2",
      "2",
      "precious",
    ]);
    expect(readdirSync(base)).toEqual(["out"]);
    expect(failureOf(() => reserveFolder(target))).toContain("mine");
  });

  it("keeps its page if the new one cannot be written", () => {
    const target = join(base, "out");
    publishFolder(reserveFolder(target), { ...files("1"), "report.html": "1" });
    writeFileSync(join(target, "charts"), "in the way");
    const failure = failureOf(() => writeRunPage(target, { "charts/map.svg": "2", "report.html": "2" }));
    expect(failure).toContain(target);
    expect(readFileSync(join(target, "report.html"), "utf8")).toBe("1");
    expect(readdirSync(base)).toEqual(["out"]);
  });

  it("never replaces a folder that holds only a scenario", () => {
    writeFileSync(join(base, "scenario.yaml"), "precious");
    expect(failureOf(() => reserveFolder(base))).toContain("scenario.yaml");
    expect(readFileSync(join(base, "scenario.yaml"), "utf8")).toBe("precious");
  });

  // On Windows, creating a symbolic link needs a privilege.
  it.skipIf(process.platform === "win32")("follows a symbolic link, even a dangling one", () => {
    for (const there of ["there", "not/yet"]) {
      if (there === "there") mkdirSync(join(base, there));
      const link = join(base, `link-to-${basename(there)}`);
      symlinkSync(there, link);
      for (const mark of ["1", "2"]) publishFolder(reserveFolder(link), files(mark));
      expect(lstatSync(link).isSymbolicLink()).toBe(true);
      expect(readFileSync(join(base, there, "result.json"), "utf8")).toBe("2");
    }
  });

  it.runIf(process.platform === "linux")("is refused at once in a file system that cannot create folders", () => {
    for (const place of ["/proc/out", "/proc/deeper/out"])
      expect(failureOf(() => reserveFolder(place))).toMatch(/no such/);
  });

  it("has the same permissions as any new folder", () => {
    const target = join(base, "out");
    publishFolder(reserveFolder(target), files("1"));
    mkdirSync(join(base, "plain"));
    expect(statSync(target).mode).toBe(statSync(join(base, "plain")).mode);
  });

  it("is refused if its path is a file or lies below one", () => {
    writeFileSync(join(base, "file"), "");
    for (const folder of [join(base, "file"), join(base, "file", "out")])
      expect(failureOf(() => reserveFolder(folder))).toContain(folder);
    expect(failureOf(() => reserveFolder(join(base, "fine")))).toBeUndefined();
  });
});

describe("the staging folder of a killed run", () => {
  const draftBy = (mark: string | undefined, name = ".out-abc123") => {
    mkdirSync(join(base, name), { recursive: true });
    writeFileSync(join(base, name, "result.json"), "half");
    if (mark !== undefined) writeFileSync(join(base, name, ".draft"), mark);
  };

  it("is removed and reported by the next run", () => {
    draftBy(deadMark());
    const draft = reserveFolder(join(base, "out"));
    expect(draft.cleared).toEqual([".out-abc123"]);
    discardStaging(draft);
    expect(readdirSync(base)).toEqual([]);
  });

  it.each([
    ["still running", ownerMark()],
    ["on another computer", JSON.stringify({ host: `not-${hostname()}`, pid: 1 })],
    ["not recorded", undefined],
    ["recorded in an unreadable mark", "{"],
  ])("is kept if its process is %s", (_, mark) => {
    draftBy(mark);
    const draft = reserveFolder(join(base, "out"));
    expect(draft.cleared).toEqual([]);
    discardStaging(draft);
    expect(readdirSync(base)).toEqual([".out-abc123"]);
  });

  it("is kept if it belongs to another target folder", () => {
    draftBy(deadMark(), ".outer-abc123");
    discardStaging(reserveFolder(join(base, "out")));
    expect(readdirSync(base)).toEqual([".outer-abc123"]);
  });

  it("is rolled back if the run died while replacing older results", () => {
    draftBy(deadMark());
    publishFolder(reserveFolder(join(base, "was")), files("older"));
    renameSync(join(base, "was"), join(base, ".out-abc123-old"));
    const draft = reserveFolder(join(base, "out"));
    expect(readFileSync(join(base, "out", "result.json"), "utf8")).toBe("older");
    discardStaging(draft);
    expect(readdirSync(base)).toEqual(["out"]);
  });

  it("is cleared, keeping the new results, if the run died just after replacing older ones", () => {
    publishFolder(reserveFolder(join(base, "out")), files("newer"));
    writeFileSync(join(base, "out", ".draft"), deadMark());
    publishFolder(reserveFolder(join(base, "was")), files("older"));
    renameSync(join(base, "was"), join(base, ".out-abc123-old"));
    discardStaging(reserveFolder(join(base, "out")));
    expect(readFileSync(join(base, "out", "result.json"), "utf8")).toBe("newer");
    expect(readdirSync(base)).toEqual(["out"]);
  });
});
