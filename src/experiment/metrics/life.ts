/** Network lifetime (time until the first node, 10 % and 50 % of the nodes are dead), nominal and worst case. */
import { type BatteryModel, createFullState } from "../../../models/battery/battery.ts";
import type { Panel } from "../../../models/solar/panel.ts";
import { S_PER_DAY, US_PER_S } from "../../../sim/base/units.ts";
import { type SolarShortfall, solarLifetimeS, computeSolarShortfall } from "./life-in-sun.ts";
import type { Life } from "./quantities.ts";

/** A node's consumption in part of the run. */
export interface Consumption {
  /** Uptime, µs. */
  readonly aliveUs: number;
  /** Charge drawn, C. */
  readonly drawnC: number;
}

/** Measurements of one battery-powered node; the inherited consumption excludes the warm-up. */
export interface LifetimeInput extends Consumption {
  readonly battery: BatteryModel;
  readonly panel?: Panel | undefined;
  /** Time of death or, with a panel, of the first outage, µs; or `Infinity`. */
  readonly diedUs: number;
  readonly bootUs: number;
  /** Consumption during the warm-up, if any; charged once. */
  readonly warmup?: Consumption;
}

/**
 * Computes the network lifetime; `null` without batteries. A node's lifetime is measured if it died in the run, else projected from its
 * mean current and the charge left after the warm-up: at most the shelf life, at least its observed uptime. A solar shortfall is
 * extrapolated without credit for a later summer.
 */
export function networkLifetimeDays(sources: readonly LifetimeInput[]): Life | null {
  if (sources.length === 0) return null;
  const lives = sources.map(nodeLifetime);
  lives.sort((a, b) => (a.days === b.days ? Number(b.isMeasured) - Number(a.isMeasured) : a.days - b.days));
  const first = lives[0];
  const tenth = lives[Math.ceil(lives.length / 10) - 1];
  const median = lives[Math.ceil(lives.length / 2) - 1];
  return {
    firstDead: first.days,
    tenthDead: tenth.days,
    median: median.days,
    projected: !(first.isMeasured && tenth.isMeasured && median.isMeasured),
    atShelfLife: first.isAtShelfLife || tenth.isAtShelfLife || median.isAtShelfLife,
  };
}

/** Measured or projected lifetime of one node, in days; may be `Infinity`. */
export function nodeLifetimeDays(source: LifetimeInput): number {
  return nodeLifetime(source).days;
}

/**
 * Returns a node's solar shortfall; `undefined` if it has none or no panel.
 * @param light scale factor for the irradiance
 */
export function nodeSolarShortfall(source: LifetimeInput, light = 1): SolarShortfall | undefined {
  const { battery, panel, bootUs } = source;
  const runS = (bootUs + seenAliveUs(source)) / US_PER_S;
  return panel && computeSolarShortfall(battery, panel, steadyCurrentA(source), runS, light, startupChargeC(source));
}

function seenAliveUs({ aliveUs, warmup }: LifetimeInput): number {
  return aliveUs + (warmup?.aliveUs ?? 0);
}

/** Falls back to the warm-up current for a node that has been down since. */
function steadyCurrentA(source: LifetimeInput): number {
  return meanCurrentA(source.aliveUs > 0 ? source : (source.warmup ?? source));
}

/** Charge that the warm-up drew beyond the steady current, C. */
function startupChargeC(source: LifetimeInput): number {
  const { aliveUs = 0, drawnC = 0 } = source.warmup ?? {};
  return Math.max(0, drawnC - (steadyCurrentA(source) * aliveUs) / US_PER_S);
}

function meanCurrentA({ aliveUs, drawnC }: Consumption): number {
  return aliveUs > 0 ? Math.max(0, drawnC) / (aliveUs / US_PER_S) : 0;
}

/** With a panel: the earlier of the run's extrapolated rate and the weather simulation. */
function timeToEmptyS(source: LifetimeInput): number {
  const { battery, panel, warmup } = source;
  const steadyA = steadyCurrentA(source);
  if (panel !== undefined) {
    const atThatRateS = nodeSolarShortfall(source)?.lastsS ?? Number.POSITIVE_INFINITY;
    return Math.min(atThatRateS, solarLifetimeS(battery, panel, steadyA, startupChargeC(source)));
  }
  const state = createFullState(battery);
  const warmupS = (warmup?.aliveUs ?? 0) / US_PER_S;
  if (warmup !== undefined) battery.draw(state, 0, { currentA: meanCurrentA(warmup), durationS: warmupS });
  return warmupS + battery.secondsToEmpty(state, 0, steadyA);
}

interface NodeLifetime {
  readonly days: number;
  readonly isMeasured: boolean;
  /** The charge would outlast the battery. */
  readonly isAtShelfLife: boolean;
}

function nodeLifetime(source: LifetimeInput): NodeLifetime {
  const { battery, diedUs, bootUs } = source;
  if (diedUs !== Number.POSITIVE_INFINITY) {
    return { days: (diedUs - bootUs) / US_PER_S / S_PER_DAY, isMeasured: true, isAtShelfLife: false };
  }
  const chargeS = timeToEmptyS(source);
  const days = Math.max(seenAliveUs(source) / US_PER_S, Math.min(chargeS, battery.shelfLifeS)) / S_PER_DAY;
  return { days, isMeasured: false, isAtShelfLife: chargeS > battery.shelfLifeS };
}
