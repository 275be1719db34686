/** Stubs for report pages: only `sweep --flip` and the adviser vary assumptions. */
export const planFlip = undefined;

/** Without variations, there is nothing to settle. */
export const isSensitivitySettled = (): boolean => true;
