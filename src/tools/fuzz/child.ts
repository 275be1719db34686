/** Runs the cases and prints a line of JSON before and after each, so that a crash or hang can be attributed. */
import { writeSync } from "node:fs";
import { type FuzzOptions, MAX_BYTES, type Progress } from "./fuzz.ts";
import { mutatedInput, type Targets } from "./mutate.ts";

const { module, only, cases, seed, maxCpuMs }: Required<FuzzOptions> = JSON.parse(process.argv[2]);
const { TARGETS }: { TARGETS: Targets } = await import(module);
const print = (progress: Progress) => writeSync(1, `${JSON.stringify(progress)}\n`);

for (const [name, target] of Object.entries(TARGETS)) {
  if (only !== undefined && !only.includes(name)) continue;
  for (let index = 0; index < cases; index++) {
    const input = mutatedInput(target, seed, index);
    print({ target: name, index });
    const cpu = process.threadCpuUsage();
    const { arrayBuffers } = process.memoryUsage();
    let outcome: Progress["outcome"] = "read";
    let detail: string | undefined;
    try {
      await target.parse(input);
    } catch (error) {
      outcome = error instanceof target.typedError ? "refused" : "untyped error";
      if (outcome !== "refused") detail = String((error as Error).stack).slice(0, 600);
    }
    const { user, system } = process.threadCpuUsage(cpu);
    if (user + system > maxCpuMs * 1000) [outcome, detail] = ["too slow", `${(user + system) / 1000} ms`];
    // The heap has its own limit; buffers lie outside it.
    if (process.memoryUsage().arrayBuffers - arrayBuffers > MAX_BYTES) outcome = "too much memory";
    print({ target: name, index, outcome, detail });
  }
}
