/** Browser stub for the importers' `sets/open-set.ts`: pages have no folders. */
export const recordingSets = undefined;
