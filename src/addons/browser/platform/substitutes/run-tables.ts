/** Browser stub for `src/run/tables/run-tables.ts`: only result folders need tables. */
export const Tabulation = undefined;
