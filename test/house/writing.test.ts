/** One module decides whether a file may be replaced or removed, so no other code may write where users keep files. */
import { expect, it } from "vitest";
import { isCode, projectFiles, read } from "../../src/tools/project.ts";

/** The code that may write, and where it does. */
const WRITERS = {
  "src/platform/node/output/": "results",
  "src/platform/node/fs-helpers.ts": "wherever its callers do",
  "src/platform/node/output-folder.ts": "a temporary folder",
  "src/features/capture/": "a staging folder",
  "src/study/store/store-file.ts": "a sweep's database, which it adds to",
  "src/cli/terminal.ts": "stdout",
  "src/addons/queue/input-cache.ts": "a worker's temporary folder",
  "src/addons/text/neural/hub/": "the cache of downloaded models",
  "src/addons/text/neural/model-hash.ts": "the cache of hashes",
  "src/addons/text/neural/vector-cache.ts": "the cache of vectors",
  "src/bundle/": "the package's own dist/",
  "src/tools/": "the project's own files",
};

/** What other code may import from a module that can write. Creating a folder replaces nothing. */
const HARMLESS =
  /^(type .*|constants|createReadStream|readFile|stat|makeFolder|resolveLinks|(access|close|exists|fstat|glob|lstat|open|read|readdir|readFile|readlink|realpath|stat)Sync)$/;
const CAN_WRITE = String.raw`"((?:node:)?(?:fs|fs/promises|sqlite)|[^"]*/fs-helpers\.ts)"`;

function waysToWrite(source: string): readonly string[] {
  const imports = source.matchAll(new RegExp(`^(?:import|export) (?!type )([^;]*?) from ${CAN_WRITE}`, "gm"));
  const names = [...imports].flatMap(([, list]) =>
    list
      .replace(/[{}]/g, "")
      .split(",")
      .map((name) => name.trim().split(" as ")[0]),
  );
  const loads = source.match(new RegExp(String.raw`(import|require|getBuiltinModule)\(${CAN_WRITE}`, "g")) ?? [];
  const opens = source.match(/openSync\([^,()]+, (?!"r"\))[^)]*\)/g) ?? [];
  return [...names.filter((name) => name !== "" && !HARMLESS.test(name)), ...loads, ...opens];
}

const code = projectFiles().filter((path) => isCode(path) && /^(sim|models|src|reports)\//.test(path));
const writing = code.filter((path) => waysToWrite(read(path)).length > 0);
const prefixes = Object.keys(WRITERS);

it("only src/platform/node/output/ writes results", () => {
  const others = writing.filter((path) => !prefixes.some((prefix) => path.startsWith(prefix)));
  expect(others.map((path) => `${path}: ${waysToWrite(read(path))}`)).toEqual([]);
});

it("each exception is needed", () => {
  expect(prefixes.filter((prefix) => !writing.some((path) => path.startsWith(prefix)))).toEqual([]);
});

it.each([
  `import { existsSync, writeFileSync } from "node:fs";`,
  `import {\n  rmSync as remove,\n} from "node:fs";`,
  `import fs from "node:fs";`,
  `import * as fs from "fs/promises";`,
  `import { replaceFile } from "../fs-helpers.ts";`,
  `const { rm } = await import("node:fs/promises");`,
  `openSync(path, "w");`,
])("the check detects a way to write: %s", (source) => {
  expect(waysToWrite(source)).toHaveLength(1);
});

it("the check accepts reading", () => {
  expect(waysToWrite(`import { openSync, readFileSync } from "node:fs";\nopenSync(path, "r");`)).toEqual([]);
});
