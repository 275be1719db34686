/** Browser replacement for alignment's `simd-kernels.ts`: the content security policy forbids WebAssembly. */
import type * as original from "../../../../../sim/protocol/resonance/alignment/simd-kernels.ts";
export const createSimdKernels: typeof original.createSimdKernels = () => undefined;
