/** Browser stub for `src/run/invariants/invariants.ts`: only `resonance run --check` needs it. */
export const Invariants = undefined;
