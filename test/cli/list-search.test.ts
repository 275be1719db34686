/** `resonance list WORD` searches the settings of all catalogues (protocols, radios, boards …), each of which has several kinds. */
import { describe, expect, it } from "vitest";
import { describe as defineParameters } from "../../models/base/parameters.ts";
import { catalogueNames, sectionPath } from "../../src/features/list/catalogue-names.ts";
import { CATALOGUES } from "../../src/features/list/catalogues.ts";
import type { ListedKind } from "../../src/features/list/listing.ts";
import { searchableRows } from "../../src/features/list/setting-rows.ts";
import { scenarioDescription } from "../../src/scenario/description.ts";
import { called } from "./call.ts";

async function search(word: string): Promise<{ readonly [catalogue: string]: readonly ListedKind[] }> {
  const { code, stdout } = await called("list", word, "--json");
  expect(code).toBe(0);
  return JSON.parse(stdout);
}

const pathsFound = async (word: string) =>
  Object.values(await search(word)).flatMap((kinds) =>
    kinds.flatMap(({ settings }) => settings.map((row) => row.fullPath)),
  );

describe("list WORD", () => {
  it("finds a choice in the accelerators, encoders and packings that mention it", async () => {
    expect((await search("ternary")).accelerators!.map(({ kind }) => kind)).toContain("tellme");
    expect((await search("ternary")).accelerators!.map(({ kind }) => kind)).not.toContain("cpu");
    const paths = await pathsFound("ternary");
    expect(paths).toEqual(expect.arrayContaining(["nodes.accelerator", "encoder.form", "protocols.resonance.vector"]));
    expect(paths).not.toContain("protocols.resonance.threshold");
    const { stdout } = await called("list", "ternary");
    for (const path of paths) expect(stdout).toContain(path);
  });

  it("ignores case and hyphens", async () => {
    expect(await pathsFound("vframe")).toContain("protocols.inference.format");
    for (const word of ["v-frame", "V-Frame", "VFRAME"]) expect(await search(word)).toEqual(await search("vframe"));
  });

  it("searches the descriptions of groups, and full paths", async () => {
    expect(await pathsFound("semantic filter")).toContain("protocols.resonance.filter");
    expect(await pathsFound("topology.link.loss")).toContain("topology.link.loss");
    expect(await pathsFound("maymiss")).toEqual(["verdict.mayMiss"]);
  });

  it("returns only the setting itself for an exact setting name", async () => {
    expect(await pathsFound("security")).toEqual(["security"]);
    expect((await pathsFound("Security")).length).toBeGreaterThan(0);
  });

  it.each(["xylophone", " ", "–", ".*"])("exits with 2 if %j matches nothing", async (word) => {
    expect(await called("list", word)).toMatchObject({ code: 2, stdout: "" });
  });

  it("covers the settings inside each form of a setting", () => {
    const members = defineParameters({ anchors: { type: "integer", doc: "How many." } });
    const off = { type: "choice", doc: "Off.", options: ["none"] } as const;
    const rows = searchableRows({
      part: { type: "one-of", doc: "A part.", options: [off, { type: "group", doc: "On.", members }] },
    });
    expect(rows.map(({ path }) => path)).toEqual(["part", "part.anchors"]);
  });

  it("prints only paths that exist in the scenario schema", () => {
    const real = new Set(searchableRows(scenarioDescription.settings).map(({ path }) => path));
    const sectionPaths = catalogueNames
      .filter((name) => name !== "protocols" && name !== "studies")
      .flatMap((name) => Object.keys(CATALOGUES[name]).map((kind) => sectionPath(name, kind)));
    expect(sectionPaths.filter((place) => place !== "" && !real.has(place))).toEqual([]);
  });
});

describe("the text of list", () => {
  const textOf = async (word: string) => (await called("list", word)).stdout;
  const firstWords = (text: string) => text.match(/(?<=^ {2})\S+/gm);
  const rows = searchableRows(CATALOGUES.protocols.resonance.parameters);

  it.each(["accelerators", "protocols"] as const)("has one line for each of the %s", async (name) => {
    const [text, kinds] = [await textOf(name), Object.keys(CATALOGUES[name])];
    expect(firstWords(text)).toEqual(kinds);
    expect(text.trim().split("\n")).toHaveLength(kinds.length + 3);
  });

  it("has the nested settings of a kind and of a setting, also in JSON", async () => {
    expect(firstWords(await textOf("resonance"))).toEqual(expect.arrayContaining(rows.map(({ path }) => path)));
    expect(firstWords(await textOf("resonance.alignment"))).toContain("protocols.resonance.alignment.anchors");
    const nested = rows.filter(({ path }) => path.split(".")[0] === "alignment");
    expect(await pathsFound("resonance.alignment")).toEqual(nested.map(({ path }) => `protocols.resonance.${path}`));
  });

  it.each([
    ["resonance", false],
    ["resonance.alignment", false],
    ["resonance.alignment.noise", true],
    ["protocols.resonance", true],
  ])("for %s has the source of a default: %s", async (word, hasSource) => {
    const { source } = rows.find(({ path }) => path === "alignment.noise");
    expect((await textOf(word)).replace(/\s+/g, " ").includes(`: ${source}.`)).toBe(hasSource);
  });
});
