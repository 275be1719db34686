/** Asserts that a property holds, and that its generated cases reach the situations that it is about. */
import * as fc from "fast-check";

/** A situation is rare if fewer cases reach it. The value is our choice. */
export const REACHED_SHARE_MIN = 0.05;

/** The situations that the running case has reached. */
let reachedByCase = new Set<string>();

/** Records that the running case has reached `situation`, if `isReached`. Outside `assertProperty`, it has no effect. */
export function reach(situation: string, isReached = true): void {
  if (isReached) reachedByCase.add(situation);
}

/** Runs `fc.assert`, and then fails if any of `situations` was rare. The property reports each with `reach`. */
export async function assertProperty<Values>(
  situations: readonly [string, ...string[]],
  property: fc.Property<Values>,
  parameters: fc.Parameters<Values> = {},
): Promise<void> {
  const cases: Set<string>[] = [];
  const beginCase = fc.beforeEach(() => {
    reachedByCase = new Set();
    cases.push(reachedByCase);
  });
  await fc.assert(property, { ...parameters, plugins: [...(parameters.plugins ?? []), beginCase] });
  for (const situation of situations) {
    const count = cases.filter((reached) => reached.has(situation)).length;
    if (process.env.RESONANCE_TEST_REACHED) console.log(`${count} of ${cases.length} cases: ${situation}`);
    if (count < REACHED_SHARE_MIN * cases.length)
      throw new Error(`Only ${count} of ${cases.length} cases reach "${situation}". Make the generator draw more.`);
  }
}

/** Runs a property that may fail, such as a broken twin, and returns the details instead of throwing. */
export async function checkProperty<Values>(
  property: fc.Property<Values>,
  parameters: fc.Parameters<Values> = {},
): Promise<fc.RunDetails<Values>> {
  const { promise, resolve } = Promise.withResolvers<fc.RunDetails<Values>>();
  await fc.assert(property, {
    ...parameters,
    noDefaultPlugins: true,
    plugins: [() => ({ onAllRunsComplete: resolve })],
  });
  return promise;
}
