/** Browser stub for `src/platform/node/machine-memory.ts`: pages cannot read the machine's memory, so they refuse no run for it. */
import type * as original from "../../../../platform/node/machine-memory.ts";
export const machineMemoryBytes: typeof original.machineMemoryBytes = (): number => Number.POSITIVE_INFINITY;
