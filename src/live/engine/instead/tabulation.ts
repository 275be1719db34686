/** Browser stub for `src/experiment/tables/run-tables.ts`: only result folders need tables. */
export const Tabulation = undefined;
