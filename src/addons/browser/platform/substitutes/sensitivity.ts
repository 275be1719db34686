/** Stubs for report pages: only `sweep --flip` and the adviser vary assumptions. */
export const planFlip = undefined;
export const isSensitivitySettled = undefined;
