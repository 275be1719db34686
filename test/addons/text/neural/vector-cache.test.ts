/** The disk cache of text vectors. It has a folder per encoder, in which the texts are spread over many files. */
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { defaultCacheFolder } from "../../../../src/addons/text/neural/user-cache.ts";
import { VectorCache } from "../../../../src/addons/text/neural/vector-cache.ts";

const folder = mkdtempSync(join(tmpdir(), "vectors-"));
afterAll(() => rmSync(folder, { recursive: true }));

const encoded = (first: number) => ({
  vector: Float32Array.of(first, -0.5),
  operations: 7,
  weightCount: 3,
});

describe("the vector cache", () => {
  const cache = new VectorCache(folder, "encoder-a");
  const texts = Array.from({ length: 600 }, (_, i) => `text ${i}`);

  it("returns stored vectors unchanged, separately for each encoder", async () => {
    expect(await cache.store(new Map(texts.map((text, i) => [text, encoded(i)])))).toBeUndefined();
    expect(await cache.store(new Map([["late", encoded(-1)]]))).toBeUndefined();
    const known = cache.load([...texts, "late", "never"]);
    expect(known.size).toBe(601);
    expect(known.get("text 7")).toEqual(encoded(7));
    expect(known.get("late")).toEqual(encoded(-1));
    expect(new VectorCache(folder, "encoder-b").load(texts).size).toBe(0);
  });

  it("treats a corrupt or deleted file as a miss", () => {
    const [one, other] = readdirSync(join(folder, "vectors", "encoder-a")).map((name) =>
      join(folder, "vectors", "encoder-a", name),
    );
    const bytes = readFileSync(one!);
    bytes[bytes.length - 1]! ^= 1;
    writeFileSync(one!, bytes);
    rmSync(other!);
    const { size } = cache.load(texts);
    expect(size).toBeLessThan(600);
    expect(size).toBeGreaterThan(580);
  });

  it("returns an error instead of throwing if its folder cannot be written", async () => {
    const file = join(folder, "file");
    writeFileSync(file, "");
    const error = await new VectorCache(file, "encoder-a").store(new Map([["a", encoded(1)]]));
    // Windows reports a file in place of a folder as a missing path.
    const expected =
      process.platform === "win32"
        ? /could not be written: .*(no such file|already exists)/
        : /could not be written: .*folder|not a directory/;
    expect(error?.message).toMatch(expected);
  });
});

it("uses the platform's cache folder, unless RESONANCE_CACHE is set", () => {
  const folderFor = (platform: NodeJS.Platform, env: NodeJS.ProcessEnv) => defaultCacheFolder({ platform, env });
  expect(folderFor("linux", { XDG_CACHE_HOME: "/c" })).toBe(join("/c", "resonance-sim"));
  expect(folderFor("linux", {})).toMatch(/\.cache.resonance-sim$/);
  expect(folderFor("darwin", {})).toMatch(/Caches.resonance-sim$/);
  expect(folderFor("win32", { LOCALAPPDATA: "L" })).toBe(join("L", "resonance-sim", "cache"));
  expect(folderFor("win32", { LOCALAPPDATA: "L", RESONANCE_CACHE: "/own" })).toBe("/own");
});
