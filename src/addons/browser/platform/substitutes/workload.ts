/** Stub for report pages: only commands print the warnings that precede a simulation. */
export const workloadWarnings = (): readonly never[] => [];
