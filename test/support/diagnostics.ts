import { type Diagnostic, type DiagnosticCode, diagnosticText } from "../../models/base/diagnostics/diagnostic.ts";

/** The codes, in order. */
export const codesOf = (diagnostics: readonly Diagnostic[]) => diagnostics.map(({ code }) => code);

/** The values of the first diagnostic with this code; `undefined` if there is none. */
export const valuesOf = (diagnostics: readonly Diagnostic[], code: DiagnosticCode) =>
  diagnostics.find((one) => one.code === code)?.values;

/** The notes that many sound runs have. */
const ROUTINE = ["deaths-projected", "mixed-encoders", "relays-surveyed", "slowest-alarm", "worst-node"];

/** The texts of a result's warnings and notes, each after its protocol, except the routine notes. */
export const textsOf = ({ diagnostics }: { readonly diagnostics: readonly Diagnostic[] }) =>
  diagnostics.filter(({ code, level }) => level !== "note" || !ROUTINE.includes(code)).map(diagnosticText);
