/**
 * Runs `resonance hunt` on each scenario in the folder `scenarios` beside it, and ends with the highest exit code.
 * Usage: npm run test:hunt -- [options of resonance hunt]
 */

import { spawnSync } from "node:child_process";
import { readdirSync } from "node:fs";
import { resolve } from "node:path";
import { isDesktopFile } from "../../bundle/bundled.mjs";

const INTERRUPTED = 130;
const CLI = resolve(import.meta.dirname, "../../cli/resonance.mjs");
const FOLDER = resolve(import.meta.dirname, "scenarios");

for (const file of readdirSync(FOLDER).filter((name) => !isDesktopFile(name))) {
  const words = [CLI, "hunt", resolve(FOLDER, file), ...process.argv.slice(2)];
  const { status } = spawnSync(process.execPath, words, { stdio: "inherit" });
  process.exitCode = Math.max(Number(process.exitCode ?? 0), status ?? INTERRUPTED);
  if (process.exitCode === INTERRUPTED) break;
}
