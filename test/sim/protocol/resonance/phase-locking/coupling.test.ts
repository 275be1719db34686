/**
 * The coupling rules of phase locking against theory. Phases are in cycles; r is Kuramoto's order parameter, K the coupling strength,
 * and γ the half-width of the distribution of natural frequencies, here 1.
 */
import { describe, expect, it } from "vitest";
import { normalFromUniforms, vectorAngle } from "../../../../../models/base/maths.ts";
import { streamKey, uniform } from "../../../../../models/base/random.ts";
import {
  kuramotoShift,
  meanShift,
  pulseShift,
  REFRACTORY,
} from "../../../../../sim/protocol/resonance/phase-locking/phase-locking.ts";
import {
  phaseCoherence,
  wrapPhase,
  wrapPhaseDifference,
} from "../../../../../sim/protocol/resonance/phase-locking/phase-math.ts";

describe("phases", () => {
  it("wrap to [0, 1), and their differences to [−0.5, 0.5)", () => {
    expect([0.75, -0.75, 0.5, -0.5, 3.25].map(wrapPhaseDifference)).toEqual([-0.25, 0.25, -0.5, -0.5, 0.25]);
    expect([1.25, -0.25, 0, 2].map(wrapPhase)).toEqual([0.25, 0.75, 0, 0]);
    expect(wrapPhase(-1e-20)).toBe(0);
  });

  it("have an order parameter of 1 if equal, and 0 if evenly spread", () => {
    expect(phaseCoherence([0.3, 0.3, 0.3])).toEqual({
      orderParameter: expect.closeTo(1, 12),
      meanPhase: expect.closeTo(0.3, 12),
    });
    expect(phaseCoherence([0, 0.25, 0.5, 0.75]).orderParameter).toBeLessThan(1e-12);
    expect(phaseCoherence([0.9, 0.1]).meanPhase % 1).toBeCloseTo(0, 12);
    expect(phaseCoherence([]).orderParameter).toBeNaN();
  });

  it("are computed by `vectorAngle` as by Math.atan2", () => {
    let worst = 0;
    for (let i = 0; i <= 2000; i++) {
      const angle = (i / 1000 - 1) * Math.PI;
      const length = 10 ** ((i % 40) - 20);
      const found = vectorAngle(length * Math.cos(angle), length * Math.sin(angle));
      worst = Math.max(worst, Math.abs(found - Math.atan2(Math.sin(angle), Math.cos(angle))));
    }
    expect(worst).toBeLessThan(1e-15);
    expect(vectorAngle(0, 0)).toBe(0);
    expect(vectorAngle(3, 0)).toBe(0);
    expect(vectorAngle(-1, 0)).toBe(Math.PI);
    expect(vectorAngle(0, -2)).toBe(-Math.PI / 2);
  });
});

/** r at the end of the mean-field model, averaged over its last third; angles in cycles, K in radians as in the rule. */
function meanFieldOrder(coupling: number, frequencies: readonly number[], steps = 1500, stepLength = 0.05): number {
  let phases = frequencies.map((_, i) => wrapPhase(i * 0.618034));
  let sum = 0;
  for (let step = 0; step < steps; step++) {
    const { orderParameter, meanPhase } = phaseCoherence(phases);
    if (step >= (2 * steps) / 3) sum += orderParameter;
    // Mean of sin(φⱼ − φᵢ) over all j is r sin(ψ − φᵢ): one other at the mean phase, with strength K r.
    const strength = stepLength * coupling * orderParameter;
    phases = phases.map(
      (phase, i) =>
        phase +
        (stepLength * frequencies[i]) / (2 * Math.PI) +
        kuramotoShift(strength, [wrapPhaseDifference(meanPhase - phase)]),
    );
  }
  return sum / Math.ceil(steps / 3);
}

const quantiles = (of: (share: number) => number) => Array.from({ length: 400 }, (_, i) => of((i + 0.5) / 400));
const lorentz = quantiles((share) => Math.tan(Math.PI * (share - 0.5)));
const uniformly = quantiles((share) => 2 * share - 1);

describe("Kuramoto's coupling", () => {
  it("in an all-to-all network equals its mean-field form", () => {
    const phases = [0.1, 0.25, 0.7];
    const { orderParameter, meanPhase } = phaseCoherence(phases);
    phases.forEach((phase) => {
      const all = kuramotoShift(
        0.8,
        phases.map((other) => wrapPhaseDifference(other - phase)),
      );
      expect(all).toBeCloseTo(kuramotoShift(0.8 * orderParameter, [wrapPhaseDifference(meanPhase - phase)]), 12);
    });
    expect(kuramotoShift(1, [])).toBe(0);
  });

  // Tolerances: 400 oscillators instead of infinitely many, Euler's steps of 0.05.
  it.each([
    ["Lorentzian, K = 2.5 γ", lorentz, 2.5, Math.sqrt(1 - 2 / 2.5)],
    ["Lorentzian, K = 3 γ", lorentz, 3, Math.sqrt(1 - 2 / 3)],
    ["Lorentzian, K = 4 γ", lorentz, 4, Math.sqrt(1 - 2 / 4)],
    // These solve r = (√(1 − x²) + asin(x)/x)/2 with x = γ/(K r).
    ["uniform, K = 1.4 γ", uniformly, 1.4, 0.87308],
    ["uniform, K = 2 γ", uniformly, 2, 0.95187],
  ])("reaches r(K): %s", (_, frequencies, coupling, expected) => {
    expect(Math.abs(meanFieldOrder(coupling, frequencies) - expected)).toBeLessThan(0.02);
  });

  it("does not lock below K_c = 2γ (Lorentzian), and misses r(K) at half the strength", () => {
    expect(meanFieldOrder(1, lorentz)).toBeLessThan(0.15);
    expect(Math.abs(meanFieldOrder(3 / 2, lorentz) - Math.sqrt(1 - 2 / 3))).toBeGreaterThan(0.2);
  });
});

/** One synchronous round on a ring: each node uses the phases of the previous round. */
function ringRound(phases: readonly number[], strength: number): number[] {
  const count = phases.length;
  return phases.map((phase, i) => {
    const others = [phases[(i + count - 1) % count], phases[(i + 1) % count]];
    return (
      phase +
      meanShift(
        strength,
        others.map((other) => wrapPhaseDifference(other - phase)),
      )
    );
  });
}

describe("mean coupling", () => {
  // Each round, a node moves the share s (the strength) towards the mean of its two neighbours: W = I − (s/2) L, with the Laplacian L.
  // Mode k is a cosine with k periods around the ring.
  const eigenvalue = (strength: number, count: number, k: number) =>
    1 - 2 * strength * Math.sin((Math.PI * k) / count) ** 2;

  it.each([
    [10, 0.5, 1],
    [10, 0.5, 3],
    [20, 0.15, 2],
    [7, 0.8, 3],
  ])("shrinks each mode of a ring of %i by its eigenvalue (s = %d, mode %i)", (count, strength, k) => {
    const mode = Array.from({ length: count }, (_, i) => 0.01 * Math.cos((2 * Math.PI * k * i) / count));
    const after = ringRound(mode, strength);
    after.forEach((phase, i) => {
      expect(phase).toBeCloseTo(eigenvalue(strength, count, k) * mode[i], 14);
    });
    expect(eigenvalue(strength, count, k)).not.toBeCloseTo(eigenvalue(strength / 1.5, count, k), 3);
  });

  it("converges by a factor of 1,000 in the number of rounds that the slowest mode predicts", () => {
    // rounds = ln(1/1000) ÷ ln(eigenvalue of mode 1), rounded up, for s = 1/3.
    for (const { count, rounds } of [
      { count: 10, rounds: 106 },
      { count: 20, rounds: 420 },
    ]) {
      let phases = Array.from({ length: count }, (_, i) => 0.01 * Math.cos((2 * Math.PI * i) / count));
      let taken = 0;
      for (; Math.abs(phases[0]) > 1e-5; taken++) phases = ringRound(phases, 1 / 3);
      expect(taken).toBe(rounds);
    }
  });

  it("has the stationary variance predicted from noise and eigenvalues", () => {
    // A ring of 10 with s = 1/3, and noise of σ = 1e-4 after each round. The variance around the mean phase is then 2.756186 σ².
    const predictedVariance = 2.756186 * 1e-4 ** 2;
    const key = streamKey("ring noise", "node");
    let drawn = 0;
    const normal = () => normalFromUniforms(uniform(key, drawn++), uniform(key, drawn++));
    let phases: number[] = new Array(10).fill(0);
    let sum = 0;
    const rounds = 40_000;
    for (let round = -500; round < rounds; round++) {
      phases = ringRound(phases, 1 / 3).map((phase) => phase + 1e-4 * normal());
      const middle = phases.reduce((a, b) => a + b, 0) / 10;
      if (round >= 0) sum += phases.reduce((squares, phase) => squares + (phase - middle) ** 2, 0) / 10;
    }
    // About 2 × 40,000 / 30 independent values of each of the slow modes: 2 % is over three standard errors.
    expect(sum / rounds / predictedVariance).toBeGreaterThan(0.95);
    expect(sum / rounds / predictedVariance).toBeLessThan(1.05);
  });

  it("gives no shift without neighbours", () => {
    expect(meanShift(0.5, [])).toBe(0);
  });
});

describe("pulse coupling", () => {
  it("advances an oscillator, except during its refractory period", () => {
    // The arguments are strength and phase. The shift stops at the end of the cycle.
    expect(pulseShift(0.3, 0.99)).toBeCloseTo(0.01, 12);
    expect(pulseShift(0.3, REFRACTORY - 1e-9)).toBe(0);
    // α = e^0.9, β = (e^0.9 − 1)/(e³ − 1).
    const expected = Math.exp(0.9) * 0.3 + (Math.exp(0.9) - 1) / (Math.exp(3) - 1) - 0.3;
    expect(pulseShift(0.3, 0.3)).toBeCloseTo(expected, 12);
    expect(pulseShift(0.6, 0.3)).toBeGreaterThan(pulseShift(0.3, 0.3));
  });

  it("synchronises two oscillators of equal frequency from any initial offset", () => {
    for (let i = 1; i < 50; i++) {
      let [a, b] = [0, i / 50];
      for (let pulse = 0; pulse < 200 && Math.abs(wrapPhaseDifference(a - b)) > 1e-12; pulse++) {
        // The oscillator nearer to the end of its cycle fires next; the other receives the pulse.
        const wait = 1 - Math.max(a, b);
        const fires = a >= b ? "a" : "b";
        [a, b] = [a + wait, b + wait];
        if (fires === "a") [a, b] = [0, wrapPhase(b + pulseShift(0.3, b))];
        else [a, b] = [wrapPhase(a + pulseShift(0.3, a)), 0];
      }
      expect(Math.abs(wrapPhaseDifference(a - b))).toBeLessThan(1e-9);
    }
  });
});
