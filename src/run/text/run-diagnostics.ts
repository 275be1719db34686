/** A run's warnings and notes as lines for people. */

import { type Diagnostic, diagnosticLines, storedDiagnostics } from "../../../models/base/diagnostics/diagnostic.ts";
import type { RunResult } from "../result.ts";

/** Returns the warnings or the notes, diagnoses first, since they decide the result. */
export function formatRunDiagnostics(result: RunResult, level: Diagnostic["level"]): readonly string[] {
  const decisive = new Set<string>(
    Object.values(result.protocols).flatMap(({ diagnoses = [] }) => diagnoses.map(({ kind }) => kind)),
  );
  const sorted = storedDiagnostics(result).toSorted(
    (a, b) => Number(decisive.has(b.code)) - Number(decisive.has(a.code)),
  );
  return diagnosticLines(sorted, level);
}
