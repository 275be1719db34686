// The two-state Markov loss model, with loss rate π and mean burst length L: frames are lost in the bad state.
// `isLost` takes a link, a time in µs and the index of the frame within that microsecond. `linkNamed` derives a link's RNG keys.

import { describe, expect, it } from "vitest";
import { streamKey, uniform } from "../../../models/base/random.ts";
import { createGilbertElliott } from "../../../models/link/gilbert-elliott.ts";
import type { LossModel } from "../../../models/link/loss-model.ts";
import { linkNamed } from "../../support/laws/loss.ts";

const PAIRS = 20_000;
const key = streamKey("gilbert-elliott", "faults");

const modelOf = ({ rate, burstUs }) => createGilbertElliott(rate, burstUs);

/** The autocorrelation of a link's state at `lagUs`: e^(−λ·lag) with λ = 1/(L(1 − π)), at any time. */
const theory = ({ rate, burstUs, lagUs }) => Math.exp(-lagUs / (burstUs * (1 - rate)));

/** Correlation over independent links, the first instant of each pair chosen by `timeOf`. */
function correlation(model: LossModel, lagUs: number, timeOf: (i: number) => number): number {
  let both = 0;
  for (let i = 0; i < PAIRS; i++) {
    const link = linkNamed(`${i}`);
    const at = timeOf(i);
    if (model.isLost(link, at, 0) && model.isLost(link, at + lagUs, 0)) both++;
  }
  const rate = model.meanLoss;
  return (both / PAIRS - rate * rate) / (rate * (1 - rate));
}

/**
 * Compares at random times, and across multiples of a large power of two, where the RNG counter carries.
 * @throws Error where the correlation is off by more than four standard errors
 */
function checkAutocorrelation(model: LossModel, { burstUs, lagUs }: { burstUs: number; lagUs: number }): void {
  const rate = model.meanLoss;
  const expected = theory({ rate, burstUs, lagUs });
  const bothBad = rate * (rate + (1 - rate) * expected);
  const tolerance = (4 * Math.sqrt((bothBad * (1 - bothBad)) / PAIRS)) / (rate * (1 - rate));
  const anywhere = (i: number) => Math.floor(uniform(key, i) * 2 ** 40);
  const astride = (i: number) => 2 ** 36 * (1 + (i % 64)) - Math.ceil(lagUs / 2);
  for (const timeOf of [anywhere, astride]) {
    const found = correlation(model, lagUs, timeOf);
    if (Math.abs(found - expected) > tolerance) throw new Error(`correlation ${found} instead of ${expected}`);
  }
}

/** Mean dwell times of both states in µs, sampled every `stepUs`. */
function meanDwells(model: LossModel, { lengthUs, stepUs }: { lengthUs: number; stepUs: number }) {
  const link = linkNamed("dwell");
  const time = { bad: 0, good: 0 };
  const runs = { bad: 0, good: 0 };
  let before: "bad" | "good" | undefined;
  for (let at = 0; at < lengthUs; at += stepUs) {
    const now = model.isLost(link, at, 0) ? "bad" : "good";
    time[now] += stepUs;
    if (now !== before) runs[now]++;
    before = now;
  }
  return { bad: time.bad / runs.bad, good: time.good / runs.good };
}

describe("gilbert-elliott", () => {
  it("has mean dwell times of 100 µs (bad) and 300 µs (good) at a loss rate of 25 %", () => {
    // Sampling misses short visits: a run lasts 1/(1 − P(stay)) samples, with P from the chain's e^(−λ·step).
    const stepUs = 5;
    // 1/λ = L(1 − π) = 75 µs. The tolerance is four standard errors over 800,000 / 400 = 2000 visits to each state.
    const memory = Math.exp(-stepUs / 75);
    const { bad, good } = meanDwells(modelOf({ rate: 0.25, burstUs: 100 }), { lengthUs: 800_000, stepUs });
    expect(Math.abs(bad - stepUs / (0.75 * (1 - memory)))).toBeLessThan(100 * (4 / Math.sqrt(2000)));
    expect(Math.abs(good - stepUs / (0.25 * (1 - memory)))).toBeLessThan(300 * (4 / Math.sqrt(2000)));
  });

  it.each([0.25, 1, 3])("has the autocorrelation of a Markov chain at a lag of %f time constants", (times) => {
    const lagUs = Math.round(times * 20_000 * (1 - 0.2));
    checkAutocorrelation(modelOf({ rate: 0.2, burstUs: 20_000 }), { burstUs: 20_000, lagUs });
  });

  it.each([1, 2, 3, 10])("keeps its autocorrelation at a lag of 1 µs with bursts of %i µs", (burstUs) => {
    checkAutocorrelation(modelOf({ rate: 0.4, burstUs }), { burstUs, lagUs: 1 });
  });

  it("has the same loss rate and autocorrelation at every offset from time 0", () => {
    // The model draws its states in blocks of time. The offsets span two blocks, so that any seam between them shows.
    const model = modelOf({ rate: 0.5, burstUs: 8 });
    for (let atUs = 0; atUs <= 12; atUs++) {
      const correlationAt = (lagUs: number) => correlation(model, lagUs, () => atUs);
      expect(Math.abs(correlationAt(0) - 1)).toBeLessThan(8 / Math.sqrt(PAIRS));
      expect(Math.abs(correlationAt(2) - theory({ rate: 0.5, burstUs: 8, lagUs: 2 }))).toBeLessThan(
        8 / Math.sqrt(PAIRS),
      );
    }
  });

  it("keeps its loss rate after a century, even with the shortest time constants", () => {
    const link = linkNamed("century");
    const at = Array.from({ length: PAIRS }, (_, i) => 100 * 365 * 86_400e6 + 100 * i);
    for (const rate of [0.5, 0.999, 1]) {
      const model = modelOf({ rate, burstUs: 1 });
      const lost = at.filter((atUs) => model.isLost(link, atUs, 0)).length;
      expect(Math.abs(lost / PAIRS - rate)).toBeLessThanOrEqual(4 * Math.sqrt((rate * (1 - rate)) / PAIRS));
    }
  });

  it("has the Markov property", () => {
    // P(bad, bad, bad) at three instants is π·P(stay)² for a chain, more where dwells are not memoryless.
    const [rate, lagUs] = [0.3, 7000];
    const model = modelOf({ rate, burstUs: 10_000 });
    const stay = rate + (1 - rate) * theory({ rate, burstUs: 10_000, lagUs });
    let all = 0;
    for (let i = 0; i < PAIRS; i++) {
      const link = linkNamed(`${i}`);
      const at = Math.floor(uniform(key, i) * 2 ** 40);
      if ([0, 1, 2].every((step) => model.isLost(link, at + step * lagUs, 0))) all++;
    }
    const expected = rate * stay * stay;
    expect(Math.abs(all / PAIRS - expected)).toBeLessThan(4 * Math.sqrt(expected / PAIRS));
  });

  it("has the same state in both directions, regardless of the per-frame RNG key", () => {
    const model = modelOf({ rate: 0.5, burstUs: 1000 });
    const there = linkNamed("a – b");
    const back = { ...there, frame: linkNamed("b→a").frame };
    for (let at = 0; at < 50_000; at += 97) expect(model.isLost(back, at, 1)).toBe(model.isLost(there, at, 0));
  });

  it("handles extremes: rates of 0 and 1, and bursts of 1 µs and one day", () => {
    const at = Array.from({ length: 200 }, (_, i) => i * 12_345_678);
    const link = linkNamed("extreme");
    expect(at.some((t) => modelOf({ rate: 0, burstUs: 20_000 }).isLost(link, t, 0))).toBe(false);
    expect(at.every((t) => modelOf({ rate: 1, burstUs: 20_000 }).isLost(link, t, 0))).toBe(true);
    const fleeting = at.filter((t) => modelOf({ rate: 0.5, burstUs: 1 }).isLost(link, t, 0)).length;
    // Binomial(200, 1/2) has mean 100 and variance 50.
    expect(Math.abs(fleeting - 100)).toBeLessThan(4 * Math.sqrt(50));
    const stuck = modelOf({ rate: 0.5, burstUs: 86_400e6 });
    const flips = at.filter((t, i) => i > 0 && stuck.isLost(link, t, 0) !== stuck.isLost(link, at[i - 1], 0)).length;
    expect(flips).toBeLessThan(3);
  });
});

describe("the autocorrelation check catches", () => {
  it("a model that resets its state every epoch", () => {
    const correct = modelOf({ rate: 0.2, burstUs: 20_000 });
    const epochUs = 2 ** 20;
    const faulty: LossModel = {
      ...correct,
      isLost: (link, at, repeat) => {
        const epoch = Math.floor(at / epochUs);
        return correct.isLost({ ...link, state: linkNamed(`${link.state.k0} ${epoch}`).state }, at, repeat);
      },
    };
    expect(() => checkAutocorrelation(faulty, { burstUs: 20_000, lagUs: 4000 })).toThrow("correlation");
  });
  it("memoryless loss, and a wrong burst length", () => {
    const forgetful = { ...modelOf({ rate: 0.2, burstUs: 1 }), meanLoss: 0.2 };
    expect(() => checkAutocorrelation(forgetful, { burstUs: 20_000, lagUs: 4000 })).toThrow("correlation");
    expect(() =>
      checkAutocorrelation(modelOf({ rate: 0.2, burstUs: 25_000 }), { burstUs: 20_000, lagUs: 16_000 }),
    ).toThrow("correlation");
  });
});
