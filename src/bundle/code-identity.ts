/**
 * Hash of the simulation code, which keys stored results. A behaviour change invalidates them; changes to comments, formatting, types or
 * documentation do not.
 */
import { createHash } from "node:crypto";
import { resolve } from "node:path";
import { digestOfSources } from "./bundled.mjs";
import { readCache, writeCache } from "./cache.ts";

/** Substituted by the bundler. */
declare const BUNDLED_CODE_IDENTITY: string;

/** Everything that affects results is reachable from this file. */
const SIMULATION = resolve(import.meta.dirname, "../run/run.ts");
/** Caches the last identity with the digest of its sources. */
const CACHE = "code-identity.json";
/** A version bump alone changes no result. */
const VERSION = /[\\/]src[\\/]run[\\/]version\.ts$/;
/** Minified help texts of settings, which the simulation does not read. */
const HELP = /\b(doc|summary):(["'`])(?:\\.|(?!\2)[^\\])*\2/gs;
/** 128 bits. */
const HEX_DIGITS = 32;

/**
 * The identity of the simulation code: 32 hex digits, equal for a bundle and its sources in any folder.
 * A bundle has it built in. For changed sources it takes about a second and needs the bundler. Without the
 * bundler every source byte counts, so results are recomputed too often but never wrongly reused.
 * @throws Error if the sources do not compile
 */
export async function codeIdentity(): Promise<string> {
  if (typeof BUNDLED_CODE_IDENTITY === "string") return BUNDLED_CODE_IDENTITY;
  const sources = digestOfSources();
  const identity = readCache<string>(CACHE, sources);
  if (identity !== undefined) return identity;
  const bundler = await import("rolldown").catch(() => undefined);
  if (bundler === undefined) return sources.slice(0, HEX_DIGITS);
  const computed = await hashMinifiedSimulation(bundler);
  if (digestOfSources() === sources) writeCache(CACHE, sources, computed); // else the sources changed meanwhile
  return computed;
}

/**
 * Hashes the minified simulation, without comments, types, variable names or dead code. Import order counts, as it determines execution
 * order.
 */
async function hashMinifiedSimulation({ rolldown }: typeof import("rolldown")): Promise<string> {
  const withoutVersion = {
    name: "without-version",
    load: { filter: { id: VERSION }, handler: () => `export const VERSION = "";` },
  };
  const build = await rolldown({ input: SIMULATION, platform: "node", plugins: [withoutVersion] });
  const { output } = await build.generate({ minify: true, comments: false, codeSplitting: false });
  await build.close();
  return createHash("sha256").update(output[0].code.replace(HELP, "")).digest("hex").slice(0, HEX_DIGITS);
}
