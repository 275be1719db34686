/**
 * Runs a whole command line on virtual cores, whose jobs are answered from a recording. At its exit, it writes what the command took.
 * Usage: node command.ts RECORDING RESULT free|charged WORDS…
 */

import { readFileSync, writeFileSync } from "node:fs";
import { deserialize } from "node:v8";
import { poolThreads } from "../../../platform/node/thread-pool.ts";
import { threadCpuSeconds } from "../measure.ts";
import { type Recording, replay } from "./recording.ts";
import { VirtualCores } from "./virtual-cores.ts";

export interface CommandTimes extends Pick<VirtualCores, "nowS" | "jobs" | "workS"> {
  /** The processor time of the command's own thread, from the start of the process. */
  readonly coordinatorS: number;
}

const [recordingFile, resultFile, coordinator] = process.argv.splice(2, 3);
const beforeS = threadCpuSeconds();
const recording: Recording = deserialize(readFileSync(recordingFile));
const readingS = threadCpuSeconds() - beforeS;
const coordinatorS = (): number => threadCpuSeconds() - readingS;
const cores = new VirtualCores((job) => replay(recording, job), coordinator === "free" ? undefined : coordinatorS);
poolThreads.begin = () => cores.begin();
process.on("exit", () => {
  const { nowS, jobs, workS } = cores;
  writeFileSync(resultFile, JSON.stringify({ nowS, jobs, workS, coordinatorS: coordinatorS() } satisfies CommandTimes));
});
await import("../../../cli/main.ts");
