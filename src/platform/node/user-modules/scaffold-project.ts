/** Creates a new project from an example in `scenarios/`. */

import { existsSync, readFileSync } from "node:fs";
import { basename, join, relative, resolve, sep } from "node:path";
import type { CustomFamily } from "../../../../sim/protocol/custom/custom-kind.ts";
import { PACKAGE_ROOT } from "../../../bundle/bundled.mjs";
import { isBuiltIn } from "../../../scenario/custom-kinds.ts";
import { addFolder } from "../output/single-file.ts";
import { FolderError } from "../output/write-errors.ts";

/** Valid both as a protocol name and as an npm package name. */
const VALID_NAME = /^[a-z][a-z0-9-]{0,31}$/;

/** Node runs the files as they are; the compiler only checks them. */
const COMPILER_OPTIONS = {
  target: "es2025",
  module: "nodenext",
  strict: true,
  noEmit: true,
  allowImportingTsExtensions: true,
  erasableSyntaxOnly: true,
  verbatimModuleSyntax: true,
  types: ["node"],
};

/** Their examples are protocols by the project's name, whose tests hunt for failing runs. */
const HUNTED_FAMILIES: readonly string[] = ["protocol", "rules"];

/** Simulations outlast the default timeout, and Vite would transform the whole linked simulator. */
const VITEST_CONFIG = "export default { test: { testTimeout: 600_000, experimental: { viteModuleRunner: false } } };\n";

/**
 * Writes the project folder atomically.
 * @param folder its base name names the new kind
 * @returns the file names, the module first
 * @throws {FolderError} if the name is invalid or the folder exists
 */
export function scaffoldProject(family: CustomFamily | "firmware", folder: string): readonly string[] {
  const absolute = resolve(folder);
  const name = basename(absolute);
  if (
    !VALID_NAME.test(name) ||
    isBuiltIn(family === "firmware" ? "protocol" : family, name) ||
    (family === "rules" && isBuiltIn("protocol", name)) ||
    name === "resonance-sim"
  )
    throw new FolderError(
      `${JSON.stringify(name)} is not a valid name: use up to 32 lower-case letters, digits and hyphens, such as my-${family}, and not the name of a built-in ${family === "rules" ? "protocol, or stock" : family}.`,
    );
  const example = (suffix: string) => {
    // Families without their own test share the board's.
    const template = join(PACKAGE_ROOT, `scenarios/own/my-${family}${suffix}`);
    const text = readFileSync(
      existsSync(template) ? template : join(PACKAGE_ROOT, `scenarios/own/my-board${suffix}`),
      "utf8",
    );
    return [`${name}${suffix}`, text.replace(new RegExp(`my-(${family}|board(?=\\.yaml))`, "g"), name)] as const;
  };
  const files =
    family === "firmware"
      ? firmwareFiles(name)
      : new Map([
          ...[".ts", ".yaml", ".test.ts"].map(example),
          ["package.json", `${JSON.stringify(createPackageJson(family, name, absolute), undefined, 2)}\n`],
          ["tsconfig.json", `${JSON.stringify({ compilerOptions: COMPILER_OPTIONS, exclude: ["out"] }, null, 2)}\n`],
          [".gitignore", "node_modules/\nout/\n"],
        ]);
  if (HUNTED_FAMILIES.includes(family)) files.set("vitest.config.js", VITEST_CONFIG);
  addFolder(folder, Object.fromEntries(files));
  return [...files.keys()];
}

/** The C example of `scenarios/firmware/`, which needs no npm packages. */
function firmwareFiles(name: string): Map<string, string> {
  const rename = (text: string) => text.replaceAll("my-firmware", name);
  const read = (file: string) => rename(readFileSync(join(PACKAGE_ROOT, "scenarios/firmware", file), "utf8"));
  const files = ["my-firmware.c", "my-firmware.yaml", "resonance.h", "resonance-radio.h", "Makefile"];
  return new Map(files.map((file) => [rename(file), read(file)]));
}

/** Depends on this installation, and on the types, compiler and test runner that it is tested with. */
function createPackageJson(family: CustomFamily, name: string, absolute: string): object {
  const manifest = JSON.parse(readFileSync(join(PACKAGE_ROOT, "package.json"), "utf8"));
  const { typescript, vitest, "@types/node": nodeTypes } = manifest.devDependencies ?? {};
  const hunts = HUNTED_FAMILIES.includes(family);
  return {
    name,
    private: true,
    type: "module",
    engines: manifest.engines,
    scripts: {
      start: `resonance sweep ${name}.yaml --seeds 5 --out out`,
      test: `tsc && ${hunts ? "vitest run" : "node --test"} ${name}.test.ts`,
    },
    dependencies: { "resonance-sim": `file:${relative(absolute, PACKAGE_ROOT).split(sep).join("/")}` },
    devDependencies: { "@types/node": nodeTypes, typescript, ...(hunts && { vitest }) },
  };
}
