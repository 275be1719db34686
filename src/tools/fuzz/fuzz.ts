/** A mutation fuzzer. The cases run in a child process with a limited heap, so that crashes and hangs are findings too. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { createInterface } from "node:readline";

export const MAX_BYTES = 300e6;

export interface FuzzOptions {
  /** URL of a module that exports `TARGETS`. */
  readonly module: string;
  readonly only?: readonly string[];
  /** Per target. */
  readonly cases: number;
  readonly seed: number;
  readonly maxCpuMs?: number;
  /** Wall time after which a case counts as hung; long, so that load does not matter. */
  readonly hangMs?: number;
}

/** Progress of one case; `outcome` is absent when the case starts. */
export interface Progress {
  readonly target: string;
  readonly index: number;
  readonly outcome?: "read" | "refused" | "untyped error" | "too slow" | "too much memory" | "hang" | "crash";
  readonly detail?: string | undefined;
}

export interface FuzzResult {
  readonly counts: { readonly [target: string]: { readonly read: number; readonly refused: number } };
  readonly findings: readonly Progress[];
}

/** Runs all cases, or those up to the first crash or hang. */
export async function fuzz({ maxCpuMs = 2000, hangMs = 60_000, ...options }: FuzzOptions): Promise<FuzzResult> {
  const script = join(import.meta.dirname, "child.ts");
  const child = spawn(process.execPath, [
    `--max-old-space-size=${MAX_BYTES / 1e6}`,
    script,
    JSON.stringify({ ...options, maxCpuMs }),
  ]);
  const closed = once(child, "close");
  let errors = "";
  child.stderr.on("data", (text) => {
    errors += text;
  });
  const counts: { [target: string]: { read: number; refused: number } } = {};
  const findings: Progress[] = [];
  let last: Progress = { target: "none", index: 0 };
  let watchdog: NodeJS.Timeout | undefined;
  for await (const line of createInterface(child.stdout)) {
    last = JSON.parse(line) as Progress;
    const { target, outcome } = last;
    clearTimeout(watchdog);
    counts[target] ??= { read: 0, refused: 0 };
    if (outcome === undefined) watchdog = setTimeout(() => child.kill("SIGKILL"), hangMs);
    else if (outcome === "read" || outcome === "refused") counts[target][outcome]++;
    else findings.push(last);
  }
  clearTimeout(watchdog);
  const [code] = await closed;
  if (code !== 0) findings.push({ ...last, outcome: child.killed ? "hang" : "crash", detail: errors.slice(0, 1000) });
  return { counts, findings };
}
