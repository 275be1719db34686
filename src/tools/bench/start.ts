/**
 * Runs a benchmark from a bundle, as users run the program.
 * Usage: npm run bench -- NAME [OPTIONS]
 * It runs in its own process, so that the bundler's time and memory are not counted.
 */
import { type ChildProcess, spawn } from "node:child_process";
import { join } from "node:path";
import { bundle } from "../../bundle/bundle.ts";
import { temporaryFolder } from "../../bundle/folders.ts";
import { exitOnSignals, shellExitCode } from "../../bundle/signals.ts";
import { root } from "../project.ts";
import { BENCHMARKS } from "./catalogue.ts";

const WRONG_USAGE = 2;
const [name = "", ...words] = process.argv.slice(2);
const source = join(import.meta.dirname, `${name}.ts`);
if (!Object.hasOwn(BENCHMARKS, name)) {
  if (!["", "--help"].includes(name)) console.error(`There is no benchmark ${JSON.stringify(name)}.`);
  console.error("Usage: npm run bench -- NAME [OPTIONS]");
  for (const [known, { summary }] of Object.entries(BENCHMARKS)) console.error(`  ${known.padEnd(20)}${summary}`);
  process.exit(WRONG_USAGE);
}

let bench: ChildProcess | undefined;
// Forward signals to a running benchmark, so that its last output is printed. Registered before the temporary folder exists.
exitOnSignals((signal) => bench?.kill(signal) ?? false);
const program = BENCHMARKS[name].runsFromSource ? source : await bundleBenchmark();
bench = spawn(process.execPath, [...process.execArgv, program, ...words], { stdio: "inherit" });
bench.on("close", (code, signal) => {
  process.exitCode = shellExitCode(code, signal);
});

async function bundleBenchmark(): Promise<string> {
  // Two levels below the root, like project.ts, which finds the root by a relative path.
  const folder = temporaryFolder(join(root, "dist/bench-"));
  await bundle([source], folder);
  return join(folder, `${name}.js`);
}
