/** Browser replacement for alignment's `simd-kernels.ts`: the content security policy forbids WebAssembly. */
export function createSimdKernels(): undefined {
  return undefined;
}
