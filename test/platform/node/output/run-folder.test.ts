// `reserveFolder` checks a folder and creates a hidden staging folder in it, and `publishRun` moves the files into place.

import { spawnSync } from "node:child_process";
import {
  existsSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { hostname, tmpdir } from "node:os";
import { basename, join, normalize } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { writeRunPage } from "../../../../src/features/run/write-page.ts";
import { publishRun, reserveFolder } from "../../../../src/platform/node/output/run-folder.ts";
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

function publish(folder, files) {
  using staging = reserveFolder(folder);
  publishRun(staging, files);
}

const discard = (staging) => staging[Symbol.dispose]();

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
  it("is created with its parents, and keeps no staging folder", () => {
    const target = join(base, "deep", "out");
    publish(target, files("1"));
    const there = readdirSync(target, { recursive: true }).filter((name) => String(name).includes("."));
    expect(there.sort()).toEqual([".resonance.json", ...Object.keys(files("1"))].map(normalize).sort());
    expect(readdirSync(join(base, "deep"))).toEqual(["out"]);
  });

  it("leaves nothing behind when it is discarded", () => {
    discard(reserveFolder(join(base, "out")));
    expect(readdirSync(base)).toEqual([]);
  });

  it("takes results if it is empty or has older ones", () => {
    const target = join(base, "out");
    mkdirSync(target);
    for (const mark of ["1", "2"]) {
      publish(target, files(mark));
      expect(readFileSync(join(target, "result.json"), "utf8")).toBe(mark);
    }
    expect(readdirSync(base)).toEqual(["out"]);
  });

  it("takes results beside other files, but not in place of one", () => {
    const target = join(base, "out");
    mkdirSync(target);
    for (const own of ["result.json", "thesis.tex"]) writeFileSync(join(target, own), "precious");
    expect(failureOf(() => reserveFolder(target))).toContain(join(target, "result.json"));
    expect(readdirSync(target)).toEqual(["result.json", "thesis.tex"]);
    rmSync(join(target, "result.json"));
    for (const mark of ["1", "2"]) publish(target, files(mark));
    expect(readFileSync(join(target, "thesis.tex"), "utf8")).toBe("precious");
  });

  it("loses the files that only the earlier run had, unless the user changed them", () => {
    const target = join(base, "out");
    const earlier = ["trace/a.parquet", "inputs/code-1/lib/a.ts", "figures/a.svg", "figures/edited.svg"];
    publish(target, { ...files("1"), ...Object.fromEntries(earlier.map((path) => [path, "1"])) });
    writeFileSync(join(target, "figures/edited.svg"), "precious");
    publish(target, files("2"));
    expect(earlier.filter((path) => existsSync(join(target, path)))).toEqual(["figures/edited.svg"]);
  });

  it("replaces results that Finder or Explorer has shown", () => {
    const target = join(base, "out");
    const hidden = { ".DS_Store": "", "._result.json": "", "inputs/Thumbs.db": "", "desktop.ini": "" };
    publish(target, files("1"));
    for (const path of Object.keys(hidden)) writeFileSync(join(target, path), "");
    publish(target, files("2"));
    expect(readFileSync(join(target, "result.json"), "utf8")).toBe("2");
  });

  it("keeps the new and the old results if a file appears in the way", () => {
    const target = join(base, "out");
    publish(target, files("1"));
    const staging = reserveFolder(target);
    writeFileSync(join(target, "log.txt"), "precious");
    const kept = join(target, "new-files");
    expect(failureOf(() => publishRun(staging, files("2")))).toContain(kept);
    discard(staging);
    expect([target, kept].map((one) => readFileSync(join(one, "result.json"), "utf8"))).toEqual(["1", "2"]);
    expect(existsSync(join(target, "INCOMPLETE.txt"))).toBe(false);
  });

  it.runIf(process.platform === "win32" && !existsSync("Q:/"))("is refused at once on a missing drive", () => {
    expect(failureOf(() => reserveFolder("Q:/deep/out"))).toContain("Q:");
  });

  it("rejects an empty name instead of using the working directory", () => {
    expect(failureOf(() => reserveFolder(""))).toContain("empty");
  });

  it("never replaces foreign files under inputs/ or tables/", () => {
    const target = join(base, "out");
    publish(target, files("1"));
    for (const own of ["inputs/mine.csv", "tables/mine.parquet"]) {
      writeFileSync(join(target, own), "precious");
      expect(failureOf(() => reserveFolder(target))).toContain(join(target, own));
      rmSync(join(target, own));
    }
    discard(reserveFolder(target));
    for (const record of ["manifest.json", ".resonance.json"]) rmSync(join(target, record));
    expect(failureOf(() => reserveFolder(target))).toContain(join(target, "result.json"));
  });

  it("has its page and charts replaced without changes to other files", () => {
    const target = join(base, "out");
    publish(target, {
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
    publish(target, { ...files("1"), "report.html": "1" });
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
      for (const mark of ["1", "2"]) publish(link, files(mark));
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
    publish(target, files("1"));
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

describe("the staging folder of another command", () => {
  const deadPid = spawnSync(process.execPath, ["-e", ""]).pid;

  it.each([
    ["is removed if its process has ended", `${hostname()}-${deadPid}`, false],
    ["stays while its process runs", `${hostname()}-${process.pid}`, true],
    ["stays if it is another computer's", `not-${hostname()}-${deadPid}`, true],
  ])("%s", (_, owner, stays) => {
    const other = join(base, `.resonance-${owner}-abc123`);
    mkdirSync(other);
    writeFileSync(join(other, "result.json"), "half");
    publish(base, files("1"));
    expect(existsSync(other)).toBe(stays);
  });
});
