/** Browser stub for the importers' `sets/`: pages have no folders. */
export const recordingSets = undefined;
export const describeRecordings = undefined;
