/**
 * Builds the package: the bundle that the launchers run, and the library's type declarations.
 * Usage: node src/bundle/make.ts [--if-possible]
 * With `--if-possible`, which npm uses to prepare a clone, an unsupported bundler or compiler is not an error: a clone also runs from
 * source.
 */
import { existsSync } from "node:fs";
import { BUNDLE, isToRun } from "./bundled.mjs";
import { makeProgram } from "./program.ts";
import { exitOnSignals } from "./signals.ts";
import { makeTypes, TYPES } from "./types.ts";

const firstLineOf = (error: Error) => error.message.split("\n")[0];

exitOnSignals();
const isOptional = process.argv.includes("--if-possible");
const isCleanInstall = isOptional && process.env.npm_command === "ci";
/** The declarations take half of the build. A clone needs them only once another project links to it, and they then stay current. */
const needsTypes = !isCleanInstall || existsSync(TYPES);
/** npm prepares twice when packing or installing from a git URL. `npm ci` always rebuilds, to repair a clone. */
const isUpToDate = isOptional && !isCleanInstall && [BUNDLE, TYPES].every(existsSync) && isToRun(BUNDLE);
if (!isUpToDate) await make();

async function make(): Promise<void> {
  const bundler = await import("rolldown").catch((error: NodeJS.ErrnoException) => error);
  if (bundler instanceof Error && bundler.code === "ERR_MODULE_NOT_FOUND") {
    console.error("resonance-sim is built with its development dependencies. Run: npm ci --include=dev");
    process.exitCode = 1;
    return;
  }
  const types = (needsTypes ? makeTypes(TYPES) : undefined)?.catch((error: Error) => {
    if (!isOptional) throw error;
    console.error(`Types not made: ${firstLineOf(error)}`);
  });
  if (bundler instanceof Error && isOptional) {
    console.error(`Not bundled, so commands take longer to start: ${firstLineOf(bundler)}`);
  } else {
    await makeProgram(BUNDLE);
  }
  await types;
}
