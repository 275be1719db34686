/** Runs the command line as a child process. */
import { type SpawnSyncOptions, spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";

export const launcher = fileURLToPath(new URL("../../src/cli/resonance.mjs", import.meta.url));

/** Guards against a hanging process. Equal to the test timeout in `vitest.config.ts`. */
const TIMEOUT_MS = 120_000;

export interface Ended {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** Runs `resonance …` to completion, without the colour settings of the test's environment. */
export function resonance(args: readonly string[], options: SpawnSyncOptions & { nodeOptions?: string[] } = {}): Ended {
  const { NO_COLOR: _, FORCE_COLOR: __, ...environment } = process.env;
  const { status, stdout, stderr } = spawnSync(process.execPath, [...(options.nodeOptions ?? []), launcher, ...args], {
    ...options,
    encoding: "utf8",
    env: { ...environment, ...options.env },
    timeout: options.timeout ?? TIMEOUT_MS,
    maxBuffer: 1 << 24,
  });
  return { code: status, stdout: String(stdout), stderr: String(stderr) };
}

/** Node options that fake `process.versions.node`. */
export function claiming(version: string): string[] {
  const code = `Object.defineProperty(process, "versions", { value: { ...process.versions, node: "${version}" } })`;
  return ["--import", `data:text/javascript,${encodeURIComponent(code)}`];
}
