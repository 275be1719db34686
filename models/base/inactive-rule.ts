/** If it applies, the settings at these dotted paths have no effect, for this reason. */
export type InactiveRule<Path extends string = string> = readonly [
  applies: boolean,
  paths: readonly Path[],
  reason: string,
];

/** Rules on the settings `V`. The compiler refuses a path that starts with none of them. */
export type InactiveRules<V> = readonly InactiveRule<(keyof V & string) | `${keyof V & string}.${string}`>[];
