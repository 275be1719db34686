/** Battery life of a network: when the first node, a tenth of the nodes, and half of them are dead. */
import { type BatteryModel, fullState } from "../../../models/battery/battery.ts";
import type { Panel } from "../../../models/solar/panel.ts";
import { S_PER_DAY, US_PER_S } from "../../../sim/base/units.ts";
import { type Shortfall, secondsInSun, shortfallOf } from "./life-in-sun.ts";
import type { Life } from "./quantities.ts";

/** What a node drew in a part of the run. */
export interface Consumption {
  /** How long it was seen alive, µs. */
  readonly aliveUs: number;
  /** What it drew in that time, C. */
  readonly drawnC: number;
}

/** One battery-powered node, as far as it was seen; its own consumption is that after the warm-up. */
export interface LifeSource extends Consumption {
  readonly battery: BatteryModel;
  /** What charges it; left out: nothing. */
  readonly panel?: Panel | undefined;
  /** µs of the run at which it died or, with a panel, was down for the first time; or `Infinity`. */
  readonly diedUs: number;
  readonly bootUs: number;
  /** Its load during the warm-up, which is charged once; left out: there was none. */
  readonly warmup?: Consumption;
}

/**
 * Measured where the node died in the run, else projected from its mean current on what the warm-up left of the battery: up to the battery's shelf
 * life, and never less than it was seen to live. Where the sun gives less than a node takes, the projection goes on at that
 * rate: a summer to come does not make up for it. `null` without batteries.
 */
export function lifeDays(sources: readonly LifeSource[]): Life | null {
  if (sources.length === 0) return null;
  const lives = sources.map(lifeOf);
  lives.sort((a, b) => (a.days === b.days ? Number(b.isSeen) - Number(a.isSeen) : a.days - b.days));
  const first = lives[0];
  const tenth = lives[Math.ceil(lives.length / 10) - 1];
  const median = lives[Math.ceil(lives.length / 2) - 1];
  return {
    firstDead: first.days,
    tenthDead: tenth.days,
    median: median.days,
    projected: !(first.isSeen && tenth.isSeen && median.isSeen),
    atShelfLife: first.isAtShelfLife || tenth.isAtShelfLife || median.isAtShelfLife,
  };
}

/** The life of one node, d: seen, or projected; `Infinity` where it has no end. */
export function lifeOfDays(source: LifeSource): number {
  return lifeOf(source).days;
}

/**
 * By how much the sun falls short of what a node takes; `undefined` where it does not, or nothing charges the node.
 * @param light 0.5: were there half of the run's light
 */
export function shortfallOfSun(source: LifeSource, light = 1): Shortfall | undefined {
  const { battery, panel, bootUs } = source;
  const runS = (bootUs + seenAliveUs(source)) / US_PER_S;
  return panel && shortfallOf(battery, panel, steadyCurrentA(source), runS, light, startupChargeC(source));
}

function seenAliveUs({ aliveUs, warmup }: LifeSource): number {
  return aliveUs + (warmup?.aliveUs ?? 0);
}

/** Of a node that was down ever since the warm-up, no other current is known than that of the warm-up. */
function steadyCurrentA(source: LifeSource): number {
  return meanCurrentA(source.aliveUs > 0 ? source : (source.warmup ?? source));
}

/** What the warm-up drew beyond the steady current, C. */
function startupChargeC(source: LifeSource): number {
  const { aliveUs = 0, drawnC = 0 } = source.warmup ?? {};
  return Math.max(0, drawnC - (steadyCurrentA(source) * aliveUs) / US_PER_S);
}

function meanCurrentA({ aliveUs, drawnC }: Consumption): number {
  return aliveUs > 0 ? Math.max(0, drawnC) / (aliveUs / US_PER_S) : 0;
}

/** Until a full battery is empty, s. With a panel: at the rate of the run, or sooner where the weather has it so. */
function chargeLastsS(source: LifeSource): number {
  const { battery, panel, warmup } = source;
  const steadyA = steadyCurrentA(source);
  if (panel !== undefined) {
    const atThatRateS = shortfallOfSun(source)?.lastsS ?? Number.POSITIVE_INFINITY;
    return Math.min(atThatRateS, secondsInSun(battery, panel, steadyA, startupChargeC(source)));
  }
  const state = fullState(battery);
  const warmupS = (warmup?.aliveUs ?? 0) / US_PER_S;
  if (warmup !== undefined) battery.draw(state, 0, { currentA: meanCurrentA(warmup), durationS: warmupS });
  return warmupS + battery.secondsToEmpty(state, 0, steadyA);
}

/** The life of one node, and how it is known. */
interface NodeLife {
  readonly days: number;
  readonly isSeen: boolean;
  /** The charge would outlast the battery. */
  readonly isAtShelfLife: boolean;
}

function lifeOf(source: LifeSource): NodeLife {
  const { battery, diedUs, bootUs } = source;
  if (diedUs !== Number.POSITIVE_INFINITY) {
    return { days: (diedUs - bootUs) / US_PER_S / S_PER_DAY, isSeen: true, isAtShelfLife: false };
  }
  const chargeS = chargeLastsS(source);
  const days = Math.max(seenAliveUs(source) / US_PER_S, Math.min(chargeS, battery.shelfLifeS)) / S_PER_DAY;
  return { days, isSeen: false, isAtShelfLife: chargeS > battery.shelfLifeS };
}
