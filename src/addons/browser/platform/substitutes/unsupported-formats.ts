/** Stubs for `src/input/log/unsupported-formats.ts`: a report page holds only files that its scenario has already read. */
export const ACCEPTED_FORMS = "";
export const describeText = (): undefined => undefined;
export const rejectUnsupportedFormat = (): void => {};
