/** The simulator's version; results may differ between versions. A test keeps it equal to package.json. */
export const VERSION = "0.20.0";
