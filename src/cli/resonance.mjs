#!/usr/bin/env node
/**
 * Starts the CLI from the bundle, or from source if the bundle is stale. Uses only syntax that old versions of Node parse, so that
 * they can print a clear message.
 */
import { readFileSync } from "node:fs";
import module from "node:module";
import { fileURLToPath } from "node:url";

import { bundledOrSource, NOT_BUILT } from "../bundle/bundled.mjs";
import { complaintOfOldNode } from "../bundle/old-node.mjs";

/** From sysexits.h. */
const EX_SOFTWARE = 70;

const versionError = complaintOfOldNode("resonance");

const isInstalled = /[\\/]node_modules[\\/]/.test(fileURLToPath(import.meta.url));
const MANIFEST = new URL("../../package.json", import.meta.url);

function fail(message) {
  console.error(message);
  const error = { code: "internal", message, exitCode: EX_SOFTWARE };
  if (process.argv.includes("--json")) console.log(JSON.stringify({ error }));
  process.exitCode = EX_SOFTWARE;
}

if (versionError !== undefined) {
  fail(versionError);
} else if (process.argv.length === 3 && process.argv[2] === "--version") {
  // A shortcut: the full CLI takes ten times as long to load. It handles --version in any other position.
  console.log(`resonance ${JSON.parse(readFileSync(MANIFEST, "utf8")).version}`);
} else {
  // The compile cache cuts start-up time by a third. It stays off if its folder is not writable.
  const cache = isInstalled ? "../../../.cache/resonance-sim" : "../../node_modules/.cache/resonance-sim";
  const { directory } = module.enableCompileCache(fileURLToPath(new URL(cache, import.meta.url)));
  if (directory !== undefined) process.env.NODE_COMPILE_CACHE = directory; // for threads
  const load = (name) => import(bundledOrSource(`src/cli/${name}.ts`));
  const start = async () => {
    (await load("early-thread")).beginThreadFor(process.argv.slice(2));
    await load("main");
  };
  start().catch((error) => {
    if (error.code === NOT_BUILT) return fail(error.message);
    const remedy = isInstalled ? "install it again" : "in a clone, run npm ci";
    const what = error.code === "ERR_MODULE_NOT_FOUND" ? "is not completely installed" : "could not start";
    fail(`resonance ${what}: ${error.message.split("\n")[0]} (${remedy}).`);
  });
}
