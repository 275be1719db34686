import { dirname, join } from "node:path/posix";
import { describe, expect, it } from "vitest";
import { BENCHMARKS } from "../../src/tools/bench/catalogue.ts";
import { has, projectFiles, read } from "../../src/tools/project.ts";

const pages = projectFiles().filter((path) => path.endsWith(".md"));

/** How a heading is linked to: "The same result" → "the-same-result". */
const anchorOf = (heading: string) =>
  heading
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N} _-]/gu, "")
    .replaceAll(" ", "-");

const anchorsOf = (text: string) => [...text.matchAll(/^#+ (.+)$/gm)].map(([, heading]) => anchorOf(heading!));

/** Files that a page links to, without places on the web. */
const linksOf = (text: string) =>
  [...text.matchAll(/\]\(([^)\s]+)\)/g)].map(([, link]) => link!).filter((link) => !/^[a-z]+:/.test(link));

/** Links of a page that lead nowhere. */
function deadLinks(path: string, text: string): readonly string[] {
  return linksOf(text).filter((link) => {
    const [file = "", anchor] = link.split("#");
    const target = file === "" ? path : join(dirname(path), file);
    if (!has(target)) return true;
    return anchor !== undefined && !anchorsOf(file === "" ? text : read(target)).includes(anchor);
  });
}

describe("the manual", () => {
  it("has no broken link", () => {
    expect(pages.flatMap((path) => deadLinks(path, read(path)).map((link) => `${path}: ${link}`))).toEqual([]);
  });

  it("would be reported for a link to a missing file or heading", () => {
    const page =
      "# One, two\n[a](#one-two) [b](#three) [c](README.md) [d](nowhere.md) [e](README.md#nowhere) [f](https://x.org)";
    expect(deadLinks("README.md", page)).toEqual(["#three", "nowhere.md", "README.md#nowhere"]);
  });

  it("names only scripts and benchmarks that exist", () => {
    const text = pages.map(read).join("\n");
    const unknown = (pattern: RegExp, known: object) => text.match(pattern)!.filter((name) => !(name in known));
    expect(unknown(/(?<=npm run )\w[\w:-]*/g, JSON.parse(read("package.json")).scripts)).toEqual([]);
    expect(unknown(/(?<=npm run bench -- )[a-z][\w-]*/g, BENCHMARKS)).toEqual([]);
  });

  it("is reachable from the README", () => {
    const reached = new Set(["README.md"]);
    for (const path of reached) {
      for (const link of linksOf(read(path))) {
        const target = join(dirname(path), link.split("#")[0]!);
        if (target.endsWith(".md") && has(target)) reached.add(target);
      }
    }
    const lost = pages.filter((path) => !reached.has(path) && !path.startsWith("test/fixtures/"));
    expect(lost).toEqual([]);
  });
});
