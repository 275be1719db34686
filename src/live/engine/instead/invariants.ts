/** Browser stub for `src/experiment/invariants/invariants.ts`: only `resonance run --check` needs it. */
export const Invariants = undefined;
