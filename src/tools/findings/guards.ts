/** A sentence that depends on results has a condition on them, and its page is not written while that fails. */
import type { Value } from "./contest.ts";

/** Whether each statement holds. */
export type Statements = { readonly [statement: string]: boolean };

export const overlap = (a: Value, b: Value): boolean => a.low <= b.high && b.low <= a.high;

/**
 * @param source the files that hold the sentences
 * @throws with the statements that the results contradict
 */
export function requireStatements(statements: Statements, source: string): void {
  const contradicted = Object.entries(statements).flatMap(([statement, holds]) => (holds ? [] : statement));
  if (contradicted.length > 0)
    throw new Error(`The results contradict: ${contradicted.join("; ")}. Revise ${source} in src/tools/findings.`);
}
