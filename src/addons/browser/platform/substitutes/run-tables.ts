/** Browser stubs for `run-tables.ts` and `estimate-trace.ts` in `src/run/`: only result folders need tables. */
export const Tabulation = undefined;
export const buildEstimateTrace = undefined;
