import { describe, expect, it } from "vitest";
import { streamKey, uniform } from "../../models/base/random.ts";
import { DiagnosticTally } from "../../src/study/diagnostic-tally.ts";
import { driftDiagnostics } from "../../src/study/settling.ts";
import type { Arm } from "../../src/study/study.ts";

/** Arms whose halves have skewed noise. `current` and `error` scale one half. */
function makeArms(
  seed: number,
  { arms = 1, seeds = 8, noise = 0.1, current = 1, error = 1, driftExpected = 0, followedDays = null },
) {
  const key = streamKey(String(seed), "sensor");
  let draws = 0;
  const draw = () => 1 - noise * Math.log(1 - uniform(key, draws++));
  const run = () => ({
    followedDays,
    halves: {
      midpointS: 300,
      driftExpected,
      firstCurrentA: current * draw(),
      secondCurrentA: draw(),
      firstError: draw(),
      secondError: error * draw(),
    },
  });
  return Array.from(
    { length: arms },
    () => ({ protocol: "p", worlds: Array.from({ length: seeds }, run) }) as unknown as Arm,
  );
}
const diagnose = (arms: Arm[]) => driftDiagnostics({ arms }).map(({ diagnostic }) => diagnostic);

describe("drift between the halves", () => {
  it.each([
    [1, 2],
    [1, 20],
    [10, 3],
    [20, 8],
  ])("is found in at most 1 of 20 stationary studies of %i arms and %i seeds", (arms, seeds) => {
    const studies = Array.from({ length: 500 }, (_, seed) => makeArms(seed, { arms, seeds, noise: 1 }));
    expect(studies.filter((all) => diagnose(all).length > 0).length).toBeLessThanOrEqual(25);
    // Testing each arm alone would break the promise.
    if (arms > 1)
      expect(studies.filter((all) => all.some((arm) => diagnose([arm]).length > 0)).length).toBeGreaterThan(25);
  });

  it.each(["current", "error"])("is found in the one arm whose %s drifts", (figure) => {
    const arms = [...makeArms(1, { [figure]: 1.5, noise: 0.05 }), ...makeArms(2, { arms: 20 })];
    const diagnostic = {
      code: "not-settled",
      level: "warning",
      protocol: "p",
      values: { figure, suggestedWarmupS: 300 },
    };
    expect(driftDiagnostics({ arms })).toMatchObject([{ arm: arms[0], diagnostic }]);
  });

  it.each([
    [{ reason: "boot" }, []],
    [{ reason: "first-estimates" }, ["current"]],
    [{ reason: "trickle", maxIntervalS: 60 }, ["error"]],
  ])("is left to the runs' warning of %o, except for %j", (values, left) => {
    const ofRuns = () => [{ code: "not-settled", values }];
    const isFound = (figure: string) => driftDiagnostics({ arms: makeArms(1, { [figure]: 2 }) }, ofRuns).length > 0;
    expect(["current", "error"].filter(isFound)).toEqual(left);
  });

  it("is a note where it is expected", () => {
    expect(diagnose(makeArms(1, { current: 2, driftExpected: 1 }))).toMatchObject([{ level: "note" }]);
  });

  it("is a note for the current of a followed life, unless energy is asked for", () => {
    const arms = makeArms(1, { current: 2, followedDays: 100 });
    expect(diagnose(arms)).toMatchObject([{ level: "note" }]);
    expect(driftDiagnostics({ arms, verdict: { by: "energy" } })).toMatchObject([{ diagnostic: { level: "warning" } }]);
    const both = makeArms(1, { current: 2, error: 2, followedDays: 100 });
    expect(diagnose(both)).toMatchObject([{ level: "warning", values: { figure: "error" } }]);
  });

  it("needs over 10 %, two seeds and stored halves", () => {
    expect(diagnose(makeArms(1, { current: 1.09, noise: 0 }))).toEqual([]);
    expect(diagnose(makeArms(1, { current: 2, seeds: 1 }))).toEqual([]);
    expect(diagnose([{ worlds: [{}, { halves: null }, undefined] } as unknown as Arm])).toEqual([]);
  });
});

it.each([[[0, 1, 2]], [[2, 1, 0]]])("quotes the first seed with the longest warm-up, in the order %j", (order) => {
  const tally = new DiagnosticTally();
  for (const i of order)
    tally.add("arm", i, { cell: 0, seed: `${i}` }, [
      { code: "not-settled", values: { suggestedWarmupS: [60, 600, 600][i] } },
    ]);
  expect([...tally.of("arm").values()]).toMatchObject([{ run: { seed: "1" }, runs: 3 }]);
});
