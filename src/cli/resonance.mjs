#!/usr/bin/env node
/**
 * Starts the CLI from the bundle, or from source if the bundle is stale. Uses only syntax that old versions of Node parse, so that
 * they print a clear message instead of a syntax error.
 */
// biome-ignore-start lint/style/useNodejsImportProtocol: old versions of Node do not know the protocol
import { readFileSync } from "fs";
import module from "module";
import { fileURLToPath } from "url";

// biome-ignore-end lint/style/useNodejsImportProtocol: old versions of Node do not know the protocol
import { bundledOrSource } from "../bundle/bundled.mjs";
import { complaintOfOldNode } from "../bundle/old-node.mjs";

/** From sysexits.h. */
const EX_SOFTWARE = 70;

const versionError = complaintOfOldNode("resonance");

if (versionError !== undefined) {
  console.error(versionError);
  process.exitCode = EX_SOFTWARE;
} else if (process.argv.length === 3 && process.argv[2] === "--version") {
  // A shortcut: the full CLI takes ten times as long to load. It handles --version in any other position.
  const { version } = JSON.parse(readFileSync(new URL("../../package.json", import.meta.url), "utf8"));
  console.log(`resonance ${version}`);
} else {
  // The compile cache cuts start-up time by a third. It stays off if its folder is not writable.
  const isInstalled = /[\\/]node_modules[\\/]/.test(fileURLToPath(import.meta.url));
  const cache = isInstalled ? "../../../.cache/resonance-sim" : "../../node_modules/.cache/resonance-sim";
  const { directory } = module.enableCompileCache(fileURLToPath(new URL(cache, import.meta.url)));
  if (directory !== undefined) process.env.NODE_COMPILE_CACHE = directory; // for threads
  const load = (name) => import(bundledOrSource(`src/cli/${name}.ts`));
  const start = async () => {
    (await load("early-thread")).beginThreadFor(process.argv.slice(2));
    await load("main");
  };
  start().catch((error) => {
    const what = error.code === "ERR_MODULE_NOT_FOUND" ? "is not completely installed" : "could not start";
    console.error(`resonance ${what}: ${error.message.split("\n")[0]} (in a clone, run npm ci).`);
    process.exitCode = EX_SOFTWARE;
  });
}
