import { deflateRawSync } from "node:zlib";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import {
  checkLinkLimits,
  decodeShareLink,
  encodeShareLink,
  isShareLink,
} from "../../../../../src/addons/browser/page/ask/share-link.ts";

const packed = (text: string) => `#ask=${deflateRawSync(text).toString("base64url")}`;

describe("links", () => {
  test("bring back what they were made of", async () => {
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

  test("do not carry logs, nor scenarios without end", async () => {
    expect(await encodeShareLink({ scenario: "", files: { "log.csv": "private" } })).toBeUndefined();
    expect(await encodeShareLink({ scenario: "x".repeat(300_000) })).toBeUndefined();
  });

  test.each([
    ["cut off", packed(JSON.stringify({ scenario: "title: x", set: [] })).slice(0, -9)],
    ["no letters of a link", "#ask=<script>"],
    ["no JSON", packed("title: x")],
    ["nothing", packed("null")],
    ["another form", packed(JSON.stringify({ scenario: { title: "x" }, set: [] }))],
    ["more moved than there is", packed(JSON.stringify({ scenario: "", set: ["seed=1"], moved: 2 }))],
    ["changes that are no texts", packed(JSON.stringify({ scenario: "", set: [1] }))],
    ["short, and unfolds to 5 MB", packed(JSON.stringify({ scenario: " ".repeat(5e6), set: [] }).slice(0, 5e6))],
    ["long", packed(JSON.stringify({ scenario: "", set: [] })) + "A".repeat(40_000)],
  ])("that are damaged are refused: %s", async (_, link) => {
    expect(await decodeShareLink(link)).toBeUndefined();
  });

  test("may ask for so much and no more", () => {
    const usual = { title: "", settings: [], command: "", nodes: 50, durationUs: 7_200_000_000 };
    expect(checkLinkLimits(usual)).toBeUndefined();
    expect(checkLinkLimits({ ...usual, nodes: null, durationUs: null })).toBeUndefined();
    expect(checkLinkLimits({ ...usual, nodes: 2001 })).toMatch(/2001 sensors/);
    expect(checkLinkLimits({ ...usual, durationUs: 40 * 86_400_000_000 })).toMatch(/40 days/);
  });
});
