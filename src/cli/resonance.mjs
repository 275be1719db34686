#!/usr/bin/env node
/**
 * Starts the CLI from the bundle, or from source if the bundle is stale. Uses only syntax that old versions of Node parse, so that
 * they can hand over to a newer Node, or print a clear message.
 */
// biome-ignore-all lint/style/useNodejsImportProtocol: old versions of Node do not know the protocol
import { readFileSync, realpathSync } from "fs";
import module from "module";
import { fileURLToPath } from "url";

import { bundledOrSource, NOT_BUILT } from "../bundle/bundled.mjs";
import { complaintOfOldNode } from "../bundle/old-node.mjs";

/** From sysexits.h. */
const EX_SOFTWARE = 70;

/** In this environment variable, a launcher tells its process id to the Node that it restarts. */
const LAUNCHER_VARIABLE = "RESONANCE_LAUNCHER";

const versionError = complaintOfOldNode("resonance");

const isInstalled = /[\\/]node_modules[\\/]/.test(fileURLToPath(import.meta.url));
const MANIFEST = new URL("../../package.json", import.meta.url);

function fail(message) {
  console.error(message);
  const error = { code: "internal", message, exitCode: EX_SOFTWARE };
  if (process.argv.includes("--json")) console.log(JSON.stringify({ error }));
  process.exitCode = EX_SOFTWARE;
}

/** Repeats the command line with a newer Node, and ends as it does. */
async function restartWithOwnNode() {
  const { provideOwnNode } = await import("../bundle/own-node.mjs");
  const node = provideOwnNode(isInstalled);
  if (node === undefined || node === realpathSync(process.execPath)) return fail(versionError);
  const { spawn } = await import("child_process");
  const { isatty } = await import("tty");
  // A terminal sends Ctrl-C to both processes.
  const isTerminal = [0, 1, 2].some(isatty);
  // Old versions of Node abort if they exit normally after their terminal has closed.
  let hangUp = null;
  process.on("SIGHUP", (signal) => (hangUp = signal));
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"])
    process.on(signal, () => (signal === "SIGINT" && isTerminal) || child.kill(signal));
  const env = Object.assign({}, process.env, { [LAUNCHER_VARIABLE]: String(process.pid) });
  const child = spawn(node, [...process.execArgv, ...process.argv.slice(1)], { stdio: "inherit", env });
  child.on("error", (error) => fail(`${versionError} Its own Node did not start: ${error.message}.`));
  child.on("exit", (code, childSignal) => {
    const signal = childSignal || hangUp;
    if (signal === null) process.exit(code);
    process.removeAllListeners(signal).kill(process.pid, signal);
  });
}

/** A launcher cannot pass on SIGKILL. A thread watches for its end, since the main one may be simulating. */
async function endWithLauncher() {
  const launcher = Number(process.env[LAUNCHER_VARIABLE]);
  delete process.env[LAUNCHER_VARIABLE];
  if (!launcher) return;
  const { Worker } = await import("worker_threads");
  const watch = `const timer = setInterval(() => {
    if (process.ppid === ${launcher}) return;
    clearInterval(timer);
    process.kill(process.pid, "SIGTERM");
  }, 250);`;
  new Worker(watch, { eval: true, execArgv: [] }).unref();
}

if (versionError !== undefined) {
  restartWithOwnNode().catch((error) => {
    const remedy =
      "Install a newer Node, or repeat the command where npm reaches its registry and RESONANCE_CACHE names a writable folder.";
    fail(`${versionError} Its own Node could not be installed: ${error.message}. ${remedy}`);
  });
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
    await endWithLauncher();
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
