/**
 * The least that a battery lasts, as far as a scenario leaves open what decides over it. Hand estimates of published nodes are up to
 * three times too long, and not for their time on the air: the usable part of the cell, parts at rest, and the time awake are missing.
 */
import type { BoardRadio } from "../../../models/board/board.ts";
import { US_PER_S } from "../../../sim/base/units.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import type { LifeSource } from "./life.ts";

/**
 * What a node draws at rest with its regulators and sensors, A: Watteco's published lives of five settings agree with 15 µA
 * (support.watteco.com), where Lansitec states 5 µA for a node without sensors.
 */
export const REST_A = 15e-6;

/**
 * For how long processors stay awake around a message, s: a Thread SensorTag takes 125 µA for 1.7 s around one, which is 64 ms of its
 * processor (cnx-software.com, 2021-08-24).
 */
export const AWAKE_S = 0.064;

/**
 * The same with radios that keep them awake for longer. LoRa: until the second window in which a device of LoRaWAN listens for an answer
 * (RECEIVE_DELAY2 of the regional parameters), through which software waits that has no sleep of its own.
 */
const LONG_AWAKE_S: { readonly [radio in BoardRadio]?: number } = { lora: 2 };

/** What may come to a node's draw, and what may go off its battery. */
export interface LeftOpen {
  /** Part of the battery's charge that can be used. */
  readonly share: number;
  /** At rest, A. */
  readonly restA: number;
  /** While the processor is awake, A, and for how long around each message, s. */
  readonly awakeA: number;
  readonly awakeS: number;
}

/** What a node's description leaves open, at its worst. */
export function leftOpen({ battery, board, parts, awake }: NodeSpec, medium: BoardRadio | "links"): LeftOpen {
  const awakeS = (medium === "links" ? undefined : LONG_AWAKE_S[medium]) ?? AWAKE_S;
  return {
    share: battery?.leastShare ?? 1,
    restA: parts === undefined ? Math.max(0, REST_A - board.sleepA) : 0,
    awakeA: board.cpuA - board.sleepA,
    awakeS: awake === undefined ? awakeS : 0,
  };
}

/** The same node under these conditions: its life is projected, also where it was seen to die. */
export function atWorst(source: LifeSource, { share, restA, awakeA, awakeS }: LeftOpen, messages: number): LifeSource {
  const { battery, aliveUs, drawnC, warmup } = source;
  const aliveS = aliveUs / US_PER_S;
  if (!(aliveS > 0)) return source;
  const currentA = drawnC / aliveS + restA + Math.min(1, (messages * awakeS) / aliveS) * awakeA;
  // Less charge is as if more were drawn of the full one, self-discharge included.
  const asIfA = (currentA + battery.leakA) / share - battery.leakA;
  const worst = { ...source, diedUs: Number.POSITIVE_INFINITY, bootUs: 0, aliveUs: US_PER_S, drawnC: asIfA };
  if (warmup === undefined) return worst;
  const warmupC = (warmup.drawnC + (restA * warmup.aliveUs) / US_PER_S) / share;
  return { ...worst, warmup: { aliveUs: warmup.aliveUs, drawnC: warmupC } };
}
