/** Runs programs in processes of their own, on the test copies of the protocols. */
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { root } from "../../project.ts";

export const CLI = join(root, "src/cli/resonance.mjs");
export const GENERAL_SCENARIO = join(import.meta.dirname, "general.yaml");

/**
 * Runs a program to its end.
 * @param bugs keys of `BUGS`; none for the sound copies
 * @throws unless it exits with 0 or 1
 */
export function runPlanted(bugs: readonly string[], ...command: string[]): { status: number; stdout: string } {
  const preload = new URL("preload.ts", import.meta.url).href;
  const { status, stdout, stderr } = spawnSync(process.execPath, ["--import", preload, ...command], {
    env: { ...process.env, RESONANCE_PLANTED: bugs.join() },
    encoding: "utf8",
    maxBuffer: Number.POSITIVE_INFINITY,
  });
  if (status !== 0 && status !== 1) throw new Error(`${command.join(" ")}: ${status}\n${stderr}`);
  return { status, stdout };
}
