/** Idioms that the linter cannot see, and that spread if nothing holds them. */
import { describe, expect, it } from "vitest";
import { isCode, projectFiles, read } from "../../src/tools/project.ts";
import { tokenise } from "./tokens.ts";

const sources = projectFiles().filter((path) => isCode(path) && /^(src|sim|models|reports)\//.test(path));

const linesWithOne = (source: string) =>
  /\bone\b/.test(source)
    ? tokenise(source).flatMap(({ kind, text, line }) => (kind === "word" && text === "one" ? line : []))
    : [];

function repeatedImports(source: string) {
  const modules = Array.from(source.matchAll(/^import [^;]*? from "([^"]+)";$/gm), ([, module]) => module);
  return modules.filter((module, at) => modules.indexOf(module) !== at);
}

describe("the sources", () => {
  it("call nothing `one`, since a name says what it holds", () => {
    expect(sources.flatMap((path) => linesWithOne(read(path)).map((line) => `${path}:${line}`))).toEqual([]);
    expect(linesWithOne('// one\nconst text = "one";\nnodes.map((one) => 1);')).toEqual([3]);
  });

  it("import each module in one statement", () => {
    expect(sources.flatMap((path) => repeatedImports(read(path)).map((module) => `${path}: ${module}`))).toEqual([]);
    expect(repeatedImports('import type { A } from "./a.ts";\nimport {\n  a,\n} from "./a.ts";')).toEqual(["./a.ts"]);
  });
});
