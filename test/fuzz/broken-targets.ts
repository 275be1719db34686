/** Parsers with one defect each, which the fuzzer must find. */
import type { Target, Targets } from "../../src/tools/fuzz/mutate.ts";

const target = (parse: Target["parse"]): Target => ({ examples: ['{"a":[1,2]}'], parse, typedError: RangeError });
const kept: unknown[] = [];

export const TARGETS: Targets = {
  throws: target((bytes) => JSON.parse(bytes.toString())),
  slow: target(() => {
    for (const start = process.threadCpuUsage(); process.threadCpuUsage(start).user < 20_000;);
  }),
  allocates: target(() => kept.push(new ArrayBuffer(400e6))),
  hangs: target(() => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)),
  dies: target(() => process.exit(134)),
};
