/** Compares the digests of a run with the expected ones. */

/** Scenario → protocol → digest. */
export type Pass = { readonly [scenario: string]: { readonly [protocol: string]: string } };

/** Returns one line for each protocol of these scenarios whose digest differs, is missing or is unexpected. */
export function differencesFrom(expected: Pass, found: Pass, scenarios: readonly string[]): string[] {
  return scenarios.flatMap((scenario) => {
    const protocols = new Set([...Object.keys(expected[scenario] ?? {}), ...Object.keys(found[scenario] ?? {})]);
    return [...protocols].flatMap((protocol) => {
      const expectedDigest = expected[scenario]?.[protocol] ?? "no digest";
      const actualDigest = found[scenario]?.[protocol] ?? "no digest";
      return expectedDigest === actualDigest
        ? []
        : [`${scenario}, ${protocol}: ${actualDigest} instead of ${expectedDigest}`];
    });
  });
}
