/**
 * Hash of the simulation code, which keys stored results. A behaviour change invalidates them; changes to comments, formatting, types or
 * documentation do not.
 */
import { hash } from "node:crypto";
import { resolve } from "node:path";
import { ADDONS } from "../addons/assembled.ts";
import { digestOfSources } from "./bundled.mjs";
import { readCache, writeCache } from "./cache.ts";

interface CodeHashes {
  readonly core: string;
  /** The hash of each add-on with model kinds. */
  readonly addons: { readonly [name: string]: string };
  /** The hash of the code that tokenises texts and runs their networks, which that of its add-on covers too. */
  readonly networks?: string | undefined;
}

/** {@link CodeHashes} as JSON, substituted by the bundler. */
declare const BUNDLED_CODE_HASHES: string;

/** Everything in the core that affects results is reachable from this file. */
const SIMULATION = resolve(import.meta.dirname, "../run/run.ts");
/** Caches the last identity with the digest of its sources. */
const CACHE = "code-hashes.json";
/** A version bump alone changes no result. */
const VERSION = /[\\/]src[\\/]run[\\/]version\.ts$/;
const ADDON_LIST = /[\\/]src[\\/]addons[\\/]list\.ts$/;
/** Minified help texts of settings, which the simulation does not read. */
const HELP = /\b(doc|summary):(["'`])(?:\\.|(?!\2)[^\\])*\2/gs;
/** 128 bits. */
const HEX_DIGITS = 32;

/**
 * The identity of the core: 32 hex digits, equal for a bundle and its sources in any folder.
 * @throws Error if the sources do not compile
 */
export async function codeIdentity(): Promise<string> {
  return (await codeHashes()).core;
}

/** Combines the identity of the core with the code of the named add-ons. */
export async function withAddonCode(core: string, addons: readonly string[]): Promise<string> {
  return addons.length === 0 ? core : identityWith({ ...(await codeHashes()), core }, addons);
}

/** The identities of this code with every choice of add-ons. */
export async function currentIdentities(): Promise<ReadonlySet<string>> {
  const hashes = await codeHashes();
  let choices: string[][] = [[]];
  for (const name of Object.keys(hashes.addons)) choices = choices.flatMap((names) => [names, [...names, name]]);
  return new Set(choices.map((names) => identityWith(hashes, names)));
}

function identityWith({ core, addons }: CodeHashes, names: readonly string[]): string {
  return names.length === 0 ? core : hashOf([core, ...names.toSorted().map((name) => addons[name])].join());
}

function hashOf(text: string): string {
  return hash("sha256", text).slice(0, HEX_DIGITS);
}

/**
 * A bundle has the hashes built in. For changed sources they take about a second and need the bundler. Without the bundler every source
 * byte counts, so results are recomputed too often but never wrongly reused.
 * @throws Error if the sources do not compile
 */
export async function codeHashes(): Promise<CodeHashes> {
  if (typeof BUNDLED_CODE_HASHES === "string") return JSON.parse(BUNDLED_CODE_HASHES) as CodeHashes;
  const sources = digestOfSources();
  const cached = readCache<CodeHashes>(CACHE, sources);
  if (cached !== undefined) return cached;
  const bundler = await import("rolldown").catch(() => undefined);
  const hash = (input: string) => (bundler ? hashMinified(bundler, input) : sources.slice(0, HEX_DIGITS));
  const addons: { [name: string]: string } = {};
  let networks: string | undefined;
  for (const { name, kinds, networks: runner } of ADDONS) {
    const hashOwn = (path: string) => hash(resolve(import.meta.dirname, "../addons", name, path));
    if (kinds !== undefined) addons[name] = await hashOwn("kinds.ts");
    if (runner === undefined) continue;
    networks = await hashOwn(runner.program);
    addons[name] = hashOf(addons[name] + networks);
  }
  const computed = { core: await hash(SIMULATION), addons, networks };
  // The sources may have changed meanwhile.
  if (bundler !== undefined && digestOfSources() === sources) writeCache(CACHE, sources, computed);
  return computed;
}

/**
 * Hashes a module and its imports, minified: without comments, types, variable names or dead code. Import order counts, as it determines execution
 * order.
 */
async function hashMinified({ rolldown }: typeof import("rolldown"), input: string): Promise<string> {
  const withoutVersion = {
    name: "without-version",
    load: { filter: { id: VERSION }, handler: () => `export const VERSION = "";` },
  };
  const withoutAddons = {
    name: "without-addons",
    load: { filter: { id: ADDON_LIST }, handler: () => "export const ADDON_LIST = [];" },
  };
  const build = await rolldown({ input, platform: "node", plugins: [withoutVersion, withoutAddons] });
  const { output } = await build.generate({ minify: true, comments: false, codeSplitting: false });
  await build.close();
  return hashOf(output[0].code.replace(HELP, ""));
}
