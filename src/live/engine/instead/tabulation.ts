/** Browser stub for `src/experiment/tables/tabulation.ts`: only result folders need tables. */
export const Tabulation = undefined;
