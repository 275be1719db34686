/**
 * Acceleration at the bearing of a rotating machine. Each ball that passes a defect strikes it, and the structure rings at its resonance.
 * Sources: P. D. McFadden, J. D. Smith, "Model for the vibration produced by a single point defect in a rolling element bearing", J. Sound
 * Vib. 96(1), 1984 (impacts, load zone, ringing); R. B. Randall, J. Antoni, "Rolling element bearing diagnostics: a tutorial", Mech. Syst.
 * Signal Process. 25(2), 2011 (ball-pass frequencies, slip). The amplitudes are our choice, in m/s².
 */
import { cos, exp, sin, TWO_PI } from "../../base/maths.ts";
import { deriveKey, normal, normals, type RngKey, uniform } from "../../base/random.ts";

/** Sorted, as a signal's states are. */
export const BEARING_STATES = ["healthy", "imbalance", "inner-race", "outer-race"] as const;
export type BearingState = (typeof BEARING_STATES)[number];

/** SKF 6205, as in the Case Western Reserve University bearing data: nine balls of 0.3126 in on a pitch circle of 1.537 in, no contact angle. */
const BALLS = 9;
const DIAMETER_RATIO = 0.3126 / 1.537;
/** Impacts per revolution: the ball-pass frequencies of the outer and inner race (BPFO, BPFI) over the shaft rate. */
export const BALL_PASS_ORDERS = {
  "outer-race": (BALLS / 2) * (1 - DIAMETER_RATIO),
  "inner-race": (BALLS / 2) * (1 + DIAMETER_RATIO),
} as const;
/** Standard deviation of the time between impacts, relative to its mean; Randall and Antoni give 1 to 2 %. */
const SLIP_JITTER = 0.015;
/** An induction motor slows down by a few per cent at full load. */
const FULL_LOAD_SLIP = 0.03;
/** Amplitudes at severity 1: of the shaft tone at the reference speed, and of an impact at full load. */
const REFERENCE_HZ = 27;
const IMBALANCE = 1.5;
const IMPACT = 7;
/** Share of the broadband noise that also drives the resonance. */
const NOISE_COUPLING = 0.3;

/** What differs between machines and their sensors' mountings. */
export interface Machine {
  readonly idleHz: number;
  readonly resonanceHz: number;
  readonly dampingRatio: number;
  readonly gain: number;
  /** Standard deviation at full load. */
  readonly noise: number;
  /** Amplitudes of a healthy machine at once and twice the shaft rate. */
  readonly residualImbalance: number;
  readonly misalignment: number;
}

/** A machine's condition during one burst. */
export interface Condition {
  readonly state: BearingState;
  /** Both from 0 to 1. */
  readonly severity: number;
  readonly load: number;
}

/** Highest resonance of a mounting. */
export const MAX_RESONANCE_HZ = 1500;

/** Draws a four-pole motor on a 50 or 60 Hz drive, and its mounting. The ranges are our choice. */
export function drawMachine(key: RngKey): Machine {
  let ordinal = 0;
  const between = (low: number, high: number) => low + (high - low) * uniform(key, ordinal++);
  return {
    idleHz: between(24, 30),
    resonanceHz: between(800, MAX_RESONANCE_HZ),
    dampingRatio: between(0.04, 0.08),
    gain: between(0.7, 1.4),
    noise: between(0.25, 0.5),
    residualImbalance: between(0.1, 0.4),
    misalignment: between(0.05, 0.4),
  };
}

/** The shaft rate under a load. */
export function shaftHz({ idleHz }: Machine, load: number): number {
  return idleHz * (1 - FULL_LOAD_SLIP * load);
}

/** Fills `into` with one burst, which begins at a random angle of the shaft. */
export function synthesiseBurst(
  machine: Machine,
  condition: Condition,
  key: RngKey,
  rateHz: number,
  into: Float32Array,
): void {
  const { state, severity, load } = condition;
  const speedHz = shaftHz(machine, load);
  const step = (TWO_PI * speedHz) / rateHz;
  const startAngle = TWO_PI * uniform(key, 0);
  // Centrifugal force grows with the square of the speed.
  const imbalance = machine.residualImbalance + (state === "imbalance" ? severity * IMBALANCE : 0);
  const tone = imbalance * (speedHz / REFERENCE_HZ) * (speedHz / REFERENCE_HZ);
  const loadFactor = (1 + load) / 2;
  const noise = normals(deriveKey(key, "noise"), 0, into.length);
  const noiseLevel = machine.noise * loadFactor;

  // The resonance is a decaying phasor, in radians and nepers per sample.
  const turn = (TWO_PI * machine.resonanceHz) / rateHz;
  const decay = machine.dampingRatio * turn;
  const poleRe = exp(-decay) * cos(turn);
  const poleIm = exp(-decay) * sin(turn);
  const stepRe = cos(step);
  const stepIm = sin(step);
  const isDefective = state === "inner-race" || state === "outer-race";
  const interval = isDefective ? rateHz / (speedHz * BALL_PASS_ORDERS[state]) : 0;
  const slipKey = deriveKey(key, "slip");
  const defectAngle = TWO_PI * uniform(key, 1);
  // The last impact before the burst still rings.
  let impactAt = isDefective ? -interval * uniform(key, 2) : Number.POSITIVE_INFINITY;
  let impacts = 0;
  let ringRe = 0;
  let ringIm = 0;
  let shaftRe = cos(startAngle);
  let shaftIm = sin(startAngle);
  for (let n = 0; n < into.length; n++) {
    for (; impactAt <= n; impactAt += interval * (1 + SLIP_JITTER * normal(slipKey, impacts++))) {
      // An inner-race defect turns with the shaft; an outer-race defect stays in the middle of the load zone.
      const share = state === "inner-race" ? loadShare(defectAngle + step * impactAt) : 1;
      const age = n - impactAt;
      const amplitude = IMPACT * severity * loadFactor * share * exp(-decay * age);
      ringRe += amplitude * cos(turn * age);
      ringIm += amplitude * sin(turn * age);
    }
    const broadband = noiseLevel * noise[n];
    into[n] = machine.gain * (tone * shaftIm + machine.misalignment * 2 * shaftRe * shaftIm + ringIm + broadband);
    const drivenRe = ringRe + NOISE_COUPLING * broadband;
    ringRe = drivenRe * poleRe - ringIm * poleIm;
    ringIm = drivenRe * poleIm + ringIm * poleRe;
    const turnedRe = shaftRe * stepRe - shaftIm * stepIm;
    shaftIm = shaftRe * stepIm + shaftIm * stepRe;
    shaftRe = turnedRe;
  }
}

/** Stribeck's load on a ball, (1 − (1 − cos θ) / 2ε)^1.5, without clearance (ε = 0.5): half of the bearing carries the load. */
function loadShare(angle: number): number {
  const share = Math.max(0, cos(angle));
  return share * Math.sqrt(share);
}
