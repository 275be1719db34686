/** Asserts that a property holds, and that its generated cases reach the situations that it is about. */
import fc from "fast-check";

/** A situation is rare if fewer cases reach it. The value is our choice. */
export const REACHED_SHARE_MIN = 0.05;

/** The situations that the running case has reached. */
let reachedByCase = new Set<string>();

/** Records that the running case has reached `situation`, if `isReached`. Outside `assertProperty`, it has no effect. */
export function reach(situation: string, isReached = true): void {
  if (isReached) reachedByCase.add(situation);
}

/** Runs `fc.assert`, and then fails if any of `situations` was rare. The property reports each with `reach`. */
export function assertProperty<Values>(
  situations: readonly [string, ...string[]],
  property: fc.IPropertyWithHooks<Values>,
  parameters?: fc.Parameters<Values>,
): void {
  const cases: Set<string>[] = [];
  property.beforeEach((globalHook) => {
    globalHook();
    reachedByCase = new Set();
    cases.push(reachedByCase);
  });
  fc.assert(property, parameters);
  for (const situation of situations) {
    const count = cases.filter((reached) => reached.has(situation)).length;
    if (process.env.RESONANCE_TEST_REACHED) console.log(`${count} of ${cases.length} cases: ${situation}`);
    if (count < REACHED_SHARE_MIN * cases.length)
      throw new Error(`Only ${count} of ${cases.length} cases reach "${situation}". Make the generator draw more.`);
  }
}
