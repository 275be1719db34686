import { deflateRawSync } from "node:zlib";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import {
  checkLinkLimits,
  decodeShareLink as decode,
  encodeShareLink as encode,
  isShareLink,
} from "../../../../../src/addons/browser/page/ask/share-link.ts";

const readPageFile = async (name: string) => (name === "example.csv" ? "the page's own" : undefined);
const encodeShareLink = (spec) => encode(spec, readPageFile);
const decodeShareLink = (hash: string) => decode(hash, readPageFile);
const packed = (text: string) => `#ask=${deflateRawSync(text).toString("base64url")}`;

describe("share links", () => {
  test("round-trip", async () => {
    const text = fc.string({ unit: "grapheme" });
    await fc.assert(
      fc.asyncProperty(text, fc.array(text), text, async (scenario, set, seed) => {
        const link = (await encodeShareLink({ scenario, set, seed }))!;
        expect(link).toMatch(/^#ask=[\w-]+$/);
        expect(isShareLink(link)).toBe(true);
        expect(await decodeShareLink(link)).toEqual({ scenario, set, seed });
      }),
      { numRuns: 10 },
    );
  });

  test("carry a sweep's number of seeds, which those of version 0.13.0 lack", async () => {
    const spec = { scenario: "title: x", set: ["nodes.count=7"], moved: 1, seed: "2" };
    expect(await decodeShareLink(packed(JSON.stringify(spec)))).toEqual(spec);
    expect(await decodeShareLink((await encodeShareLink({ ...spec, seeds: 4 }))!)).toEqual({ ...spec, seeds: 4 });
  });

  test("name the page's own files, but not another file of the same name", async () => {
    const spec = { scenario: "title: x", set: [], files: { "example.csv": "the page's own" } };
    const link = (await encodeShareLink(spec))!;
    expect(await decodeShareLink(link)).toEqual(spec);
    expect(await decode(link, async () => undefined)).toEqual({ scenario: "title: x", set: [] });
    expect(await encodeShareLink({ ...spec, files: { "example.csv": "private" } })).toBeUndefined();
  });

  test("are not created for logs or oversized scenarios", async () => {
    expect(await encodeShareLink({ scenario: "", files: { "log.csv": "private" } })).toBeUndefined();
    expect(await encodeShareLink({ scenario: "x".repeat(300_000) })).toBeUndefined();
  });

  test.each([
    ["truncated", packed(JSON.stringify({ scenario: "title: x", set: [] })).slice(0, -9)],
    ["invalid characters", "#ask=<script>"],
    ["invalid JSON", packed("title: x")],
    ["null", packed("null")],
    ["wrong structure", packed(JSON.stringify({ scenario: { title: "x" }, set: [] }))],
    ["more moved settings than changes", packed(JSON.stringify({ scenario: "", set: ["seed=1"], moved: 2 }))],
    ["changes that are not strings", packed(JSON.stringify({ scenario: "", set: [1] }))],
    ["a fraction of seeds", packed(JSON.stringify({ scenario: "", set: [], seeds: 2.5 }))],
    ["decompresses to 5 MB", packed(JSON.stringify({ scenario: " ".repeat(5e6), set: [] }).slice(0, 5e6))],
    ["too long", packed(JSON.stringify({ scenario: "", set: [] })) + "A".repeat(40_000)],
  ])("are rejected if malformed: %s", async (_, link) => {
    expect(await decodeShareLink(link)).toBeUndefined();
  });

  test("are limited in node count and duration", () => {
    const usual = { title: "", settings: [], command: "", nodes: 50, durationUs: 7_200_000_000 };
    expect(checkLinkLimits(usual)).toBeUndefined();
    expect(checkLinkLimits({ ...usual, nodes: null, durationUs: null })).toBeUndefined();
    expect(checkLinkLimits({ ...usual, nodes: 2001 })).toMatch(/2001 sensors/);
    expect(checkLinkLimits({ ...usual, durationUs: 40 * 86_400_000_000 })).toMatch(/40 days/);
  });
});

test("a link keeps a file's name, but no path or option", async () => {
  const nameAfter = async (name: string) =>
    (await decodeShareLink(await encodeShareLink({ name, scenario: "title: a" }))).name;
  const names = ["my site.yaml", "../site.yaml", "--out.yaml", "site.html"];
  expect(await Promise.all(names.map(nameAfter))).toEqual(["my site.yaml", undefined, undefined, undefined]);
});
