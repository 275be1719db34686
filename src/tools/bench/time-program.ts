/** Measures the whole process of another Node.js program. */
import { spawnSync } from "node:child_process";

export interface TimedProgram {
  readonly cpuS: number;
  readonly peakMb: number;
  readonly stdout: string;
}

/** Makes a process write its use of resources to its fourth descriptor, since Node.js does not report a child's. */
const REPORT_USAGE = `import { writeSync } from "node:fs";
import { isMainThread } from "node:worker_threads";
if (isMainThread) process.on("exit", () => writeSync(3, JSON.stringify(process.resourceUsage())));`;

/** @throws Error if the program fails */
export function timeProgram(...words: string[]): TimedProgram {
  const preload = `data:text/javascript,${encodeURIComponent(REPORT_USAGE)}`;
  const { status, stdout, output } = spawnSync(process.execPath, ["--import", preload, ...words], {
    stdio: ["ignore", "pipe", "inherit", "pipe"],
    encoding: "utf8",
    maxBuffer: Infinity,
  });
  if (status !== 0) throw new Error(`${words[0]} failed:\n${stdout}`);
  const { userCPUTime, systemCPUTime, maxRSS }: NodeJS.ResourceUsage = JSON.parse(output[3]!);
  return { cpuS: (userCPUTime + systemCPUTime) / 1e6, peakMb: Math.round(maxRSS / 1024), stdout };
}
