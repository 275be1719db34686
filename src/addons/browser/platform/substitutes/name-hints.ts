/** Stubs for `src/scenario/substitutes.ts`: a report page's scenario has run, so it has no unknown names. */
const noHint = (): undefined => undefined;

export { noHint as substituteForKey, noHint as substituteForKind, noHint as substituteForObjective };
