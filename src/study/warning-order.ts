/** The order in which warnings are shown. */

/** Whether a warning is about nodes that deliver nothing. That of the set-up, on nodes out of range, carries no data. */
function isSilenceWarning(warning: string): boolean {
  return /\bnothing (?:\w+ ){1,3}from | cannot reach /.test(warning);
}

/** Orders warnings: silent nodes first, since they decide the result. */
export function silenceFirst(warnings: readonly string[]): string[] {
  return warnings.toSorted((a, b) => Number(isSilenceWarning(b)) - Number(isSilenceWarning(a)));
}
