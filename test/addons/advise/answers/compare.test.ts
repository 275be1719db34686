import seedrandom from "seedrandom";
import { describe, expect, it } from "vitest";
import type { Answer, Claim } from "../../../../src/study/conclusion/claims.ts";
import type { Measures } from "../../../../src/study/study.ts";
import { goalsOf, heldAgainst, isBetterNamed, isSlight, type Truth } from "./compare.ts";
import { medianOf, type Worlds } from "./fresh.ts";

const WORLDS = 20;
const ALARMS = 10;

/** Worlds in which an arm's first battery lasts about so long, and that each miss a tenth of its alarms or none. */
function worldsOf({ years, missed = 0 }: { years: number; missed?: number }): Worlds {
  return Array.from({ length: WORLDS }, (_, i) => {
    const days = 365.25 * years * (1 + (i - WORLDS / 2) / 1000);
    const measures = {
      energyJ: 1 / years,
      lifeDays: { firstDead: days, median: days },
      events: ALARMS,
      missedEvents: missed,
    };
    return measures as unknown as Measures;
  });
}

const truthOf = (arms: { readonly [id: string]: Worlds }, more: Partial<Truth> = {}): Truth => ({
  name: "fresh worlds",
  arms: new Map(Object.entries(arms)),
  ...more,
});
const claimOf = (quantity: Claim["quantity"], low: number, high: number, against?: string): Claim => ({
  arm: "a",
  ...(against !== undefined && { against }),
  quantity,
  value: low,
  range: { low, high },
  error: 0.05,
  worlds: 6,
});
const answerOf = (recommended: readonly string[], ...claims: readonly Claim[]): Answer => ({
  recommended,
  isSettled: true,
  claims,
});

describe("a claim", () => {
  const truth = truthOf({ a: worldsOf({ years: 4 }), b: worldsOf({ years: 5 }) });
  const failing = (claim: Claim, truths = [truth]) => heldAgainst(answerOf([], claim), truths, ["energy"]).wrong.length;

  it("passes where fresh worlds bear it out, and fails where they do not", () => {
    expect(failing(claimOf("life", 3.9, 4.1))).toBe(0);
    expect(failing(claimOf("life", 4.2, 4.5))).toBe(1);
    expect(failing(claimOf("need", 1.2, 1.3, "b"))).toBe(0);
    expect(failing(claimOf("need", 0.8, 0.95, "b"))).toBe(1);
    expect(failing(claimOf("missed", 0, 0.02))).toBe(0);
    expect(failing(claimOf("missed", 0.05, 0.2))).toBe(1);
  });

  it("has no end where JSON says null", () => {
    const endless = { ...claimOf("life", 3, 3), range: { low: 3, high: null as unknown as number } };
    expect(failing(endless)).toBe(0);
    expect(failing({ ...endless, range: { low: 5, high: null as unknown as number } })).toBe(1);
  });

  it("that is off by a little is told apart, and still false", () => {
    const slight = (claim: Claim) => heldAgainst(answerOf([], claim), [truth], ["energy"]).wrong.map(isSlight);
    expect(slight(claimOf("life", 4.1, 4.2))).toEqual([true]);
    expect(slight(claimOf("life", 3, 3.5))).toEqual([false]);
    expect(slight(claimOf("missed", 0.02, 0.04))).toEqual([false]);
  });

  it("fails once where several kinds of worlds contradict it", () => {
    expect(failing(claimOf("life", 1, 2), [truth, truth])).toBe(1);
  });

  it("is given the benefit of few different alarms", () => {
    const arms = { a: worldsOf({ years: 4, missed: 1 }) };
    expect(failing(claimOf("missed", 0, 0.01), [truthOf(arms)])).toBe(1);
    // One of ten alarms, always the same: the next ten may be noticed.
    expect(failing(claimOf("missed", 0, 0.02), [truthOf(arms, { alarms: 10 })])).toBe(0);
    expect(failing(claimOf("missed", 0, 0.02), [truthOf(arms, { alarms: 100 })])).toBe(1);
  });

  it("does not count where fresh worlds cannot tell", () => {
    const quiet = worldsOf({ years: 4 }).map((world) => ({ ...world, missedEvents: null }));
    const claims = [claimOf("missed", 0, 0.02), claimOf("life", 3.9, 4.1)];
    expect(heldAgainst(answerOf([], ...claims), [truthOf({ a: quiet })], ["energy"])).toEqual({
      checked: 1,
      wrong: [],
    });
  });

  it("about an arm that nobody simulated is an error", () => {
    expect(() => failing({ ...claimOf("life", 1, 2), arm: "c" })).toThrow(/an arm c/);
  });
});

describe("the better protocol", () => {
  const contenders = [
    { id: "a", protocol: "mqtt" },
    { id: "b", protocol: "resonance" },
  ];
  const isNamed = (recommended: readonly string[], arms: { readonly [id: string]: Worlds }, mayMiss?: number) =>
    isBetterNamed(answerOf(recommended), contenders, { truth: truthOf(arms), needs: ["energy"], mayMiss });

  it("has to be named where protocols differ by 10 %", () => {
    const arms = { a: worldsOf({ years: 4 }), b: worldsOf({ years: 5 }) };
    expect(isNamed(["b"], arms)).toBe(true);
    expect(isNamed(["a"], arms)).toBe(false);
    expect(isNamed(["a", "b"], arms)).toBe(false);
    expect(isNamed([], arms)).toBe(false);
  });

  it("is none where they differ by less, or only one does the work", () => {
    expect(isNamed(["a"], { a: worldsOf({ years: 4.8 }), b: worldsOf({ years: 5 }) })).toBeUndefined();
    const deaf = { a: worldsOf({ years: 4 }), b: worldsOf({ years: 5, missed: 5 }) };
    expect(isNamed(["b"], deaf)).toBeUndefined();
    expect(isNamed(["b"], deaf, 0.6)).toBe(true);
  });
});

describe("the goals", () => {
  const met = (claims: number, failed: number, different: number, named: number) =>
    Object.values(goalsOf({ claims, failed, different, named }));

  it("are 5 % of the claims and 90 % of the answers", () => {
    expect(met(100, 5, 10, 9)).toEqual([true, true]);
    expect(met(100, 6, 10, 9)).toEqual([false, true]);
    expect(met(100, 5, 10, 8)).toEqual([true, false]);
    expect(met(0, 0, 0, 0)).toEqual([true, true]);
  });
});

describe("the interval of a median", () => {
  it("leaves out as many values as a sign test allows", () => {
    const values = Array.from({ length: 20 }, (_, i) => i + 1);
    expect(medianOf(values)).toEqual({ value: 10.5, low: 6, high: 15 });
    expect(medianOf([1, 2, 3])).toEqual({ value: 2, low: Number.NEGATIVE_INFINITY, high: Number.POSITIVE_INFINITY });
    expect(medianOf([])).toBeUndefined();
  });

  it("misses the truth in no more than 5 % of studies", () => {
    const random = seedrandom("median");
    const studies = 2000;
    const missing = Array.from({ length: studies }, () => {
      const { low, high } = medianOf(Array.from({ length: 20 }, () => random() ** 3))!;
      return low > 0.125 || high < 0.125;
    }).filter(Boolean).length;
    expect(missing / studies).toBeLessThan(0.055);
    expect(missing / studies).toBeGreaterThan(0.03);
  });
});
