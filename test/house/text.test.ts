/** Checks of the repository's own files: the lock file, package.json and README. */
import { describe, expect, it } from "vitest";
import { VERSION } from "../../src/run/version.ts";
import { has, read } from "../../src/tools/project.ts";

describe("the lock file", () => {
  const downloads = (text: string) => text.split("\n").filter((line) => /"resolved"\s*:(?! "src\/)/.test(line));

  it("names no registry host", () => {
    expect(downloads(read("package-lock.json"))).toEqual([]);
    expect(downloads(`{ "${"resolved"}": "https://example.org/x.tgz" }`)).toHaveLength(1);
  });

  it("lists the optional dependencies of every platform", () => {
    expect(missingFromLock(JSON.parse(read("package-lock.json")).packages)).toEqual([]);
    const lackingC = {
      "node_modules/a": { dependencies: { b: "1" }, optionalDependencies: { c: "1" } },
      "node_modules/b": {},
    };
    expect(missingFromLock(lackingC)).toEqual(["node_modules/a: c"]);
  });

  it("agrees with package.json", () => {
    const lock = JSON.parse(read("package-lock.json")).packages[""];
    const manifest = JSON.parse(read("package.json"));
    const agrees = (a: typeof manifest) =>
      ["name", "version", "engines", "bin", "dependencies", "devDependencies", "optionalDependencies"].every(
        (key) => JSON.stringify(sorted(a[key])) === JSON.stringify(sorted(lock[key])),
      );
    expect(agrees(manifest)).toBe(true);
    expect(agrees({ ...manifest, dependencies: {} })).toBe(false);
  });
});

interface Locked {
  readonly dependencies?: { readonly [name: string]: string };
  readonly optionalDependencies?: { readonly [name: string]: string };
}

/** Dependencies that `npm ci` would miss: looked for as Node does, from the innermost folder outwards. */
function missingFromLock(packages: { readonly [path: string]: Locked }): readonly string[] {
  const isThere = (path: string, name: string): boolean => {
    if (Object.hasOwn(packages, `${path}${path === "" ? "" : "/"}node_modules/${name}`)) return true;
    return path !== "" && isThere(path.slice(0, Math.max(0, path.lastIndexOf("node_modules/") - 1)), name);
  };
  return Object.entries(packages).flatMap(([path, { dependencies, optionalDependencies }]) =>
    Object.keys({ ...dependencies, ...optionalDependencies })
      .filter((name) => !isThere(path, name))
      .map((name) => `${path}: ${name}`),
  );
}

/** Objects with their keys in order; npm drops a leading `./` of paths. */
function sorted(value: unknown): unknown {
  if (typeof value === "string") return value.replace(/^\.\//, "");
  if (typeof value !== "object" || value === null) return value;
  return Object.entries(value)
    .map(([key, inner]) => [key, sorted(inner)] as const)
    .sort(([a], [b]) => (a < b ? -1 : 1));
}

describe("package.json", () => {
  const manifest = JSON.parse(read("package.json"));

  it("requires Node 26, and pins every version", () => {
    expect(manifest.engines).toEqual({ node: ">=26" });
    const unpinned = (dependencies: object) =>
      Object.entries(dependencies).filter(
        ([, version]) => !/^(npm:[\w-]+@)?\d+\.\d+\.\d+(-[\w.]+)?$/.test(version as string),
      );
    expect(unpinned({ ...manifest.dependencies, ...manifest.devDependencies })).toEqual([]);
    expect(unpinned({ x: "^1.0.0" })).toHaveLength(1);
  });

  it("has the version that results carry", () => {
    expect(manifest.version).toBe(VERSION);
  });

  it("names an existing file as its command", () => {
    expect(Object.values(manifest.bin as { [name: string]: string }).map(has)).toEqual([true]);
    expect(has("./bin/nowhere.mjs")).toBe(false);
  });
});

describe("README.md", () => {
  /** The first two commands that a newcomer sees. */
  const commands = (text: string) =>
    [...text.matchAll(/^```sh\n([\s\S]*?)^```/gm)].flatMap((match) => match[1]!.trim().split("\n")).slice(0, 2);

  it("begins with the commands that start and test the project", () => {
    expect(commands(read("README.md"))).toEqual(["npm ci && npm start", "npm ci && npm test"]);
    expect(commands("```sh\nnpm i\n```")).not.toEqual(["npm ci && npm start", "npm ci && npm test"]);
  });

  it("names only scripts that package.json has", () => {
    const { scripts } = JSON.parse(read("package.json"));
    const named = [...read("README.md").matchAll(/\bnpm (?:run ([\w:-]+)|(start|test)\b)/g)].map(
      ([, script, builtIn]) => script ?? builtIn,
    );
    expect(named).toContain("start");
    expect(Object.keys(scripts)).toEqual(expect.arrayContaining([...named, "check", "build"]));
    // Tests of the package take what was built before.
    expect(scripts.prepack).toBe("npm run build");
    expect(scripts.prepare).toBe("node src/bundle/prepare.mjs --if-possible");
  });
});
