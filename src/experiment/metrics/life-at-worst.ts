/**
 * Worst-case lifetime, for parameters that a scenario leaves unspecified. Hand estimates for published nodes are up to three times too
 * long, not because of airtime but because they omit usable cell capacity, quiescent currents and awake time.
 */
import type { BoardRadio } from "../../../models/board/board.ts";
import { US_PER_S } from "../../../sim/base/units.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import type { LifetimeInput } from "./life.ts";

/**
 * Quiescent current with regulators and sensors, A. Watteco's published lifetimes for five settings fit 15 µA (support.watteco.com);
 * Lansitec states 5 µA for a node without sensors.
 */
export const REST_A = 15e-6;

/**
 * Processor awake time per message, s: a Thread SensorTag draws 125 µA for 1.7 s per message, equal to 64 ms of its processor
 * (cnx-software.com, 2021-08-24).
 */
export const AWAKE_S = 0.064;

/**
 * Awake time for slower radios. LoRa: software without a sleep mode waits until LoRaWAN's second receive window (RECEIVE_DELAY2 of the
 * regional parameters).
 */
const LONG_AWAKE_S: { readonly [radio in BoardRadio]?: number } = { lora: 2 };

/** Extra load and reduced capacity in the worst case. */
export interface WorstCaseAssumptions {
  /** Usable share of the battery's charge. */
  readonly share: number;
  /** Extra quiescent current, A. */
  readonly restA: number;
  /** Extra current while awake, A, and awake time per message, s. */
  readonly awakeA: number;
  readonly awakeS: number;
}

/** Returns worst-case values for what a node's spec leaves unspecified. */
export function worstCaseAssumptions({ battery, board, parts, awake }: NodeSpec, medium: BoardRadio | "links"): WorstCaseAssumptions {
  const awakeS = (medium === "links" ? undefined : LONG_AWAKE_S[medium]) ?? AWAKE_S;
  return {
    share: battery?.leastShare ?? 1,
    restA: parts === undefined ? Math.max(0, REST_A - board.sleepA) : 0,
    awakeA: board.cpuA - board.sleepA,
    awakeS: awake === undefined ? awakeS : 0,
  };
}

/** Applies the assumptions to a node. Its lifetime is then projected even if it died in the run. */
export function applyWorstCase(source: LifetimeInput, { share, restA, awakeA, awakeS }: WorstCaseAssumptions, messages: number): LifetimeInput {
  const { battery, aliveUs, drawnC, warmup } = source;
  const aliveS = aliveUs / US_PER_S;
  if (!(aliveS > 0)) return source;
  const currentA = drawnC / aliveS + restA + Math.min(1, (messages * awakeS) / aliveS) * awakeA;
  // Reduced capacity is modelled as a higher current, including self-discharge.
  const equivalentA = (currentA + battery.leakA) / share - battery.leakA;
  const worst = { ...source, diedUs: Number.POSITIVE_INFINITY, bootUs: 0, aliveUs: US_PER_S, drawnC: equivalentA };
  if (warmup === undefined) return worst;
  const warmupC = (warmup.drawnC + (restA * warmup.aliveUs) / US_PER_S) / share;
  return { ...worst, warmup: { aliveUs: warmup.aliveUs, drawnC: warmupC } };
}
