import { describe, expect, it } from "vitest";
import { renderPages } from "../../src/tools/findings/paper.ts";
import { STUDIES } from "../../src/tools/findings/studies.ts";
import { findStale, readResults, SOURCES, SUMMARY_NAMES } from "../../src/tools/findings/summary.ts";
import { projectFiles, read } from "../../src/tools/project.ts";

describe("the summaries of the findings", () => {
  it("match the scenarios and the list of result changes", () => {
    expect(findStale(), "Run `npm run findings`").toEqual([]);
  });

  it("are stale where a scenario has changed", () => {
    const edited = (path: string) => read(path) + (path === STUDIES.anchors.file ? "battery: cr2032\n" : "");
    const stale = findStale({ ...SOURCES, read: edited }).filter(({ cause }) => cause === "scenario");
    expect(stale.map(({ name }) => name)).toEqual(["anchors"]);
  });

  const changes = [...SOURCES.changes, "Radios draw less."];

  it("of absent recordings are kept after a change of results, but not of their scenario", () => {
    const edited = (path: string) => read(path) + (path === STUDIES.skab.file ? "duration: 1 h\n" : "");
    const stale = findStale({ read: edited, changes, findRecording: () => undefined }).map(({ name }) => name);
    expect(SUMMARY_NAMES.filter((name) => !stale.includes(name))).toEqual(["hapt", "hapt-anchors"]);
  });

  it.each([
    [["lora"], ["claims", "bearing-radios"]],
    [
      ["rpl", "mobility"],
      ["claims", "mobility"],
    ],
    [["tsch"], ["claims"]],
  ] as const)("are stale after a change to %j only if a cell of the study uses it", (onlyWith, names) => {
    const changes = [...SOURCES.changes, { text: "Radios draw less.", onlyWith }];
    expect(findStale({ ...SOURCES, changes, findRecording: (path) => path }).map(({ name }) => name)).toEqual(names);
  });

  it("are all stale after a change of results", () => {
    const stale = findStale({ ...SOURCES, changes, findRecording: (path) => path });
    expect(stale.filter(({ cause }) => cause === "resultChanges").map(({ name }) => name)).toEqual(SUMMARY_NAMES);
  });
});

describe("the paper", () => {
  const [paper, readme] = [read("docs/findings.md"), read("README.md")];

  it("and the generated parts of other pages are what the summaries give", () => {
    const remedy = "Edit src/tools/findings/paper.ts, and run `npm run findings -- paper`";
    for (const [path, text] of Object.entries(renderPages(readResults(), read))) expect(read(path), remedy).toBe(text);
  });

  it("is refused if the results contradict a sentence", () => {
    const results = readResults();
    const mobility = { ...results.mobility, cells: results.mobility.cells.toReversed() };
    expect(() => renderPages({ ...results, mobility }, read)).toThrow(/gossip wins where all move/);
  });

  it("and the README show exactly the stored figures", () => {
    const shown = (paper + readme).match(/figures\/[\w-]+\.png/g)!.map((path) => `docs/${path}`);
    expect(shown.sort()).toEqual(projectFiles().filter((path) => path.startsWith("docs/figures/")));
  });
});
