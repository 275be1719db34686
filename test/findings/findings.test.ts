import { describe, expect, it } from "vitest";
import { describeVersions, renderLaterCorrections } from "../../src/tools/findings/later-corrections.ts";
import { parseOptions } from "../../src/tools/findings/options.ts";
import { renderPages } from "../../src/tools/findings/pages.ts";
import { findStale, keepActionable } from "../../src/tools/findings/staleness.ts";
import { STUDIES } from "../../src/tools/findings/studies.ts";
import { hashStudy, readResults, SOURCES, type Sources } from "../../src/tools/findings/summary.ts";
import { TOPICS } from "../../src/tools/findings/topics/index.ts";
import { projectFiles, read } from "../../src/tools/project.ts";

describe("the summaries of the findings", () => {
  const NAMES = ["deep", "skab-1", "claims", "anchors"];
  // The summaries get the present scenarios' hashes, so that these tests hold after a scenario's revision too.
  const readSummary = (name) => {
    const stored = SOURCES.readSummary(name);
    const scenario = hashStudy(name, name === "claims" ? stored.files : [STUDIES[name].file]);
    return { ...stored, provenance: { ...stored.provenance, scenario } };
  };
  const staleWith = (changed: Partial<Sources>) => {
    const sources = { ...SOURCES, readSummary, changes: [], findRecording: () => "present", ...changed };
    return keepActionable(findStale(NAMES, sources), sources);
  };
  const staleNames = (sources: Partial<Sources>) => [...new Set(staleWith(sources).map(({ name }) => name))];
  const editing = (file: string, from: string, to: string) => ({
    read: (path: string) => (path === file ? read(path).replace(from, to) : read(path)),
  });
  // The real changes become ones that affect only the claims, so that these tests hold whether or not the paper lags.
  const earlier = SOURCES.changes.map(() => ({ text: "Wi-Fi scans longer.", onlyWith: ["wifi"] as const }));
  const changes = [...earlier, "Radios draw less."];

  it("survive a new comment, title or layout", () => {
    const reword = (path: string) =>
      `# New.\n\n${read(path).replace("title: ", "title: New ").replaceAll(" # ", "   # new ")}`;
    expect(staleWith({ read: reword })).toEqual([]);
  });

  it("are stale where a setting has changed", () => {
    // A claim runs this scenario too.
    expect(staleNames(editing(STUDIES.anchors.file, "seed: ", "seed: new-"))).toEqual(["claims", "anchors"]);
  });

  it("are stale in every study that runs a row's chosen settings, if those have changed", () => {
    const sources = { ...SOURCES, readSummary, ...editing(STUDIES.deep.file, "retries: 15", "retries: 14") };
    const names = ["near", "deep", "deep-latency", "new-tunnel"];
    expect(findStale(names, sources).flatMap(({ name, cause }) => (cause === "scenario" ? name : []))).toEqual(
      names.slice(1, -1),
    );
  });

  it("are all stale after a change of results", () => {
    expect(staleNames({ changes })).toEqual(NAMES);
  });

  it("of absent recordings are kept after a change of results, but not of their scenario", () => {
    const findRecording = () => undefined;
    expect(staleNames({ changes, findRecording })).not.toContain("skab-1");
    expect(staleNames({ ...editing(STUDIES["skab-1"].file, "seed: ", "seed: new-"), findRecording })).toEqual([
      "skab-1",
    ]);
  });

  it.each([
    [["rpl"], ["deep", "claims"]],
    [["rpl", "mobility"], ["claims"]],
    [["wifi"], ["claims"]],
  ] as const)("are stale after a change to %j only if they use it", (onlyWith, names) => {
    expect(staleNames({ changes: [...earlier, { text: "Radios draw less.", onlyWith }] })).toEqual(names);
  });

  it("give the paper the lagging studies whose scenarios were revised", () => {
    const stale = staleWith({ changes, ...editing(STUDIES.anchors.file, "seed: ", "seed: new-") });
    const row = renderLaterCorrections(stale, changes)!.split("\n").at(-1)!;
    expect(NAMES.filter((name) => row.includes(name))).toEqual(["claims", "anchors"]);
  });

  it("give the paper each later correction, with the studies that it can affect", () => {
    const changes = [...earlier, { text: "Routes are repaired sooner.", onlyWith: ["rpl"] as const }];
    const row = renderLaterCorrections(staleWith({ changes }), changes)!.split("\n").at(-1)!;
    expect(row).toContain("Routes are repaired sooner.");
    expect(NAMES.filter((name) => row.includes(name))).toEqual(["deep", "claims"]);
    expect(renderLaterCorrections([], changes)).toBeUndefined();
  });
});

describe("the options of npm run findings", () => {
  it("select nothing for the paper", () => {
    expect(parseOptions(["paper"]).names).toEqual([]);
  });

  it("select a short page's studies by its name", () => {
    expect(parseOptions(["alignment"]).names.toSorted()).toEqual([
      "anchors",
      "hapt-anchors",
      "no-server",
      "vector-anchors",
      "word-anchors",
      "word-cost",
    ]);
  });

  it.each(["nothing", "--tune", "--workers 0"])("refuse %s", (text) => {
    expect(() => parseOptions(text.split(" "))).toThrow();
  });
});

describe("the paper", () => {
  it("and the generated parts of other pages are what the summaries give", () => {
    const remedy = "Edit src/tools/findings/paper.ts, and run `npm run findings -- paper`";
    for (const [path, text] of Object.entries(renderPages(readResults(), findStale(), read)))
      expect(read(path), remedy).toBe(text);
  });

  it("names the usual version, and each study that another one measured", () => {
    const versions = { one: "1.0.0", two: "1.0.0", three: "2.0.0" };
    const text = describeVersions(versions);
    expect(text.match(/\d\.0\.0|one|two|three/g)).toEqual(["1.0.0", "three", "2.0.0"]);
  });

  it("is refused if the results contradict a sentence", () => {
    const results = readResults();
    expect(() => renderPages({ ...results, filtering: results["filtering-awake"] }, [], read)).toThrow(/contradict/);
  });

  it("and the other pages show exactly the stored figures", () => {
    const shown = ["docs/findings.md", "docs/findings-data.md", ...TOPICS.map(({ name }) => `docs/findings/${name}.md`)]
      .map(read)
      .join("")
      .match(/figures\/[\w-]+\.png/g)!
      .map((path) => `docs/${path}`);
    expect([...new Set(shown)].sort()).toEqual(projectFiles().filter((path) => path.startsWith("docs/figures/")));
  });
});
