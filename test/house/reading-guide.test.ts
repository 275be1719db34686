/** The tables of entry files in `src/README.md` mark the tests that `npm test` runs, and its table of `src/run` follows the house. */
import { expect, it } from "vitest";
import { read } from "../../src/tools/project.ts";
import configure from "../../vitest.config.ts";
import { RUN_ORDER } from "./parts.ts";

const [section] = /^## Where to start reading$.*?^## /ms.exec(read("src/README.md"));
const quickFiles = configure({ mode: "quick" }).test.include;

function findWronglyMarked(text: string): string[] {
  return [...text.matchAll(/\]\(\.\.\/(test\/[^)]+)\)( ✓)?/g)]
    .filter(([, path, mark]) => quickFiles.includes(path) !== (mark !== undefined))
    .map(([, path]) => path);
}

it("the reading guide marks exactly the tests that `npm test` runs", () => {
  expect(findWronglyMarked(section)).toEqual([]);
});

it("a missing mark and a surplus mark are reported", () => {
  expect(findWronglyMarked(section.replace(".test.ts) ✓", ".test.ts)"))).toHaveLength(1);
  expect(findWronglyMarked(section.replace(/\.test\.ts\)(?! ✓)/, "$& ✓"))).toHaveLength(1);
});

it.each(["accelerator/processor", "link/loss", "channel/path-loss"])(
  "`npm test` runs the property tests of %s",
  (model) => {
    const path = `test/models/${model}.test.ts`;
    expect(quickFiles).toContain(path);
    expect(read(path)).toContain("fc.property(");
  },
);

it("the table of a run's folders lists them all, in the order of their imports", () => {
  const [table] = /^## The folders of a run$.*?^### /ms.exec(read("src/README.md"));
  const firstColumn = table.match(/^\| `[^|]+/gm).join("");
  const listed = firstColumn.match(/[\w-]+\//g).map((folder) => `src/run/${folder}`);
  expect(listed).toEqual(RUN_ORDER.filter((part) => part.endsWith("/")));
});
