// Each release lists how it changed simulation results, so that a reader of results stored by another version can be told.
import { describe, expect, it } from "vitest";
import table from "../../../src/run/result/result-changes.json" with { type: "json" };
import {
  changesSince,
  isNewer,
  MODEL_PARTS,
  precedes,
  versionSentence,
} from "../../../src/run/result/result-changes.ts";
import { VERSION } from "../../../src/run/version.ts";
import { read } from "../../../src/tools/project.ts";

const isSentence = (text) => typeof text === "string" && /^[A-Z].+\.$/.test(text);

function isChange(change) {
  if (typeof change === "string") return isSentence(change);
  const { onlyWith, text, ...others } = change;
  const hasParts =
    Array.isArray(onlyWith) && onlyWith.length > 0 && onlyWith.every((part) => MODEL_PARTS.includes(part));
  return hasParts && isSentence(text) && Object.keys(others).length === 0;
}

/** The versions that are malformed, empty or out of order, and the changes that are malformed. */
function findMistakes(changesByVersion) {
  return Object.entries(changesByVersion).flatMap(([version, changes], at, all) => {
    const isInOrder = /^\d+\.\d+\.\d+$/.test(version) && (at === 0 || precedes(all[at - 1][0], version));
    return isInOrder && changes.length > 0 ? changes.filter((change) => !isChange(change)) : [version];
  });
}

describe("the file of result changes", () => {
  it("lists versions in order, with full sentences and known parts of the models", () => {
    expect(findMistakes(table)).toEqual([]);
  });

  it.each([
    ["an unknown part", { "1.0.0": [{ onlyWith: ["lora", "tcsh"], text: "It changed." }] }],
    ["no part", { "1.0.0": [{ onlyWith: [], text: "It changed." }] }],
    ["a part outside a list", { "1.0.0": [{ onlyWith: "lora", text: "It changed." }] }],
    ["an unknown key", { "1.0.0": [{ onlyWith: ["lora"], text: "It changed.", unless: ["rpl"] }] }],
    ["no text", { "1.0.0": [{ onlyWith: ["lora"] }] }],
    ["no sentence", { "1.0.0": ["changed"] }],
    ["no version", { Unreleased: ["It changed."] }],
    ["a version without changes", { "1.0.0": [] }],
    ["versions out of order", { "1.10.0": ["It changed."], "1.9.0": ["It changed."] }],
  ])("is refused with %s", (_, broken) => {
    expect(findMistakes(broken)).toHaveLength(1);
  });

  it("has each version once, since a second key would hide the first", () => {
    const keys = read("src/run/result/result-changes.json").match(/(?<=^ {2}")[^"]+/gm);
    expect(keys).toEqual(Object.keys(table));
  });
});

describe("the list of result changes", () => {
  it("has changes for older versions, and none for the current or a newer one", () => {
    expect(changesSince("0.1.0").length).toBeGreaterThan(0);
    expect([VERSION, "99.0.0"].map(changesSince)).toEqual([[], []]);
  });

  it("compares versions numerically, not alphabetically", () => {
    for (const version of ["0.1.0", "0.1.10", "0.9.0", VERSION]) expect(isNewer(version), version).toBe(false);
    for (const version of ["0.100.0", "10.0.0"]) expect(isNewer(version), version).toBe(true);
  });

  it("is mentioned only for results written by another version", () => {
    expect(versionSentence("a", VERSION)).toBeUndefined();
    expect(versionSentence("a", "0.1.0")).toMatch(/^a .* 0\.1\.0\b/);
    expect(versionSentence("a", "0.1.0")).not.toContain("newer");
    expect(versionSentence("a", `${VERSION}-1`)).toContain("newer");
  });
});
