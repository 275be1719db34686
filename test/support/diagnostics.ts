import type { Diagnostic, DiagnosticCode } from "../../models/base/diagnostics/diagnostic.ts";

/** The codes, in order. */
export const codesOf = (diagnostics: readonly Diagnostic[]) => diagnostics.map(({ code }) => code);

/** The values of the first diagnostic with this code; `undefined` if there is none. */
export const valuesOf = (diagnostics: readonly Diagnostic[], code: DiagnosticCode) =>
  diagnostics.find((one) => one.code === code)?.values;
