/** Network lifetime (time until the first node, 10 % and 50 % of the nodes are dead), nominal and worst case. */

import { sumBy } from "../../../models/base/sums.ts";
import { S_PER_DAY, US_PER_S } from "../../../models/base/units.ts";
import { type BatteryModel, createFullState } from "../../../models/battery/battery.ts";
import type { Panel } from "../../../models/solar/panel.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import type { Life, NetworkLife } from "../base/metric-types.ts";

// Lifetime of a solar-charged battery, repeating the first year of the run's weather.

const DAYS_A_YEAR = 365;

/** A panel's daily output, simplified to darkness followed by a constant current. */
interface SolarDay {
  readonly darkS: number;
  readonly brightS: number;
  readonly brightA: number;
}

/** Computing a year is slow, and the nodes of a run share their panel. */
const yearCache = new WeakMap<Panel, readonly SolarDay[]>();

/**
 * Returns the seconds until a full battery is first empty at a constant current; `Infinity` if a year causes no net loss.
 * @param startupC charge drawn once at the start
 */
function solarLifetimeS(battery: BatteryModel, panel: Panel, currentA: number, startupC = 0): number {
  const days = cachedYear(panel);
  const state = stateAfter(battery, startupC);
  const maxDays = Math.min(battery.shelfLifeS / S_PER_DAY, 1000 * DAYS_A_YEAR);
  let previousC = battery.capacityC;
  for (let day = 0; day < maxDays; day++) {
    const { darkS, brightS, brightA } = days[day % DAYS_A_YEAR];
    for (const [durationS, sunA] of [
      [darkS, 0],
      [brightS, brightA],
    ]) {
      if (sunA > currentA) battery.charge(state, 0, { currentA: sunA - currentA, durationS });
      else {
        const lastsS = battery.secondsToEmpty(state, 0, currentA - sunA);
        if (lastsS <= durationS) return day * S_PER_DAY + (sunA === 0 ? 0 : darkS) + lastsS;
        battery.draw(state, 0, { currentA: currentA - sunA, durationS });
      }
    }
    if ((day + 1) % DAYS_A_YEAR !== 0) continue;
    const nowC = battery.remainingC(state, 0);
    if (nowC >= previousC) break;
    previousC = nowC;
  }
  return Number.POSITIVE_INFINITY;
}

/** State after drawing a charge over one hour, which is slow enough for any cell. Our choice. */
function stateAfter(battery: BatteryModel, chargeC: number): Float64Array {
  const state = createFullState(battery);
  if (chargeC > 0) battery.draw(state, 0, { currentA: chargeC / 3600, durationS: 3600 });
  return state;
}

/** Minimum period for comparing harvest and load; shorter ones depend on a few clouds. Our choice. */
const MIN_DAYS = 30;

/** Charge balance of a node that draws more than it harvests. */
interface SolarShortfall {
  /** Period from the start: the run's duration, at least {@link MIN_DAYS}. */
  readonly days: number;
  readonly loadC: number;
  /** Panel output in that period, even if the battery is full. */
  readonly harvestC: number;
  /** Time to empty a full battery at that rate, s. */
  readonly lastsS: number;
}

function cachedYear(panel: Panel): readonly SolarDay[] {
  const days = yearCache.get(panel) ?? computeYear(panel);
  yearCache.set(panel, days);
  return days;
}

function computeYear(panel: Panel): readonly SolarDay[] {
  const stepS = panel.stepUs / US_PER_S;
  const steps = Math.round(S_PER_DAY / stepS);
  return Array.from({ length: DAYS_A_YEAR }, (_, day) => {
    const currentsA = Array.from({ length: steps }, (_, step) => panel.currentA(day * steps + step));
    const brightS = currentsA.filter((currentA) => currentA > 0).length * stepS;
    const harvestC = sumBy(currentsA, (currentA) => currentA * stepS);
    return { darkS: S_PER_DAY - brightS, brightS, brightA: brightS === 0 ? 0 : harvestC / brightS };
  });
}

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
  /** Present if the measured time stands for a later part of the life. It is then charged once, instead of the warm-up. */
  readonly past?: PastLife | undefined;
}

/** A node's life up to some time. `aliveUs` counts from its first boot, outages included. */
export interface PastLife extends Consumption {
  /** With a panel: the charge that its battery then lacks, C. */
  readonly lacksC: number;
  /** Whether the battery is projected to be empty then. */
  readonly isEmptied: boolean;
}

/** One node's battery life. */
export interface NodeLifetime {
  /** May be `Infinity`. */
  readonly days: number;
  /** Whether it was observed or followed, rather than projected. */
  readonly isMeasured: boolean;
  /** Whether the charge would outlast the battery. */
  readonly isAtShelfLife: boolean;
}

/** By node; `undefined` for one on mains power, or whose battery life faults leave unknown. */
export type NodeLifetimes = readonly (NodeLifetime | undefined)[];

/** Projects the network lifetime, as {@link nodeLifetime} does for each node; `null` without batteries. */
export function networkLifetimeDays(sources: readonly LifetimeInput[]): Life | null {
  return summariseLifetimes(sources.map(nodeLifetime));
}

/** The network lifetime with the last death, if that is not a projection; `null` without batteries. */
export function networkLife(lifetimes: NodeLifetimes): NetworkLife | null {
  const known = lifetimes.filter((lifetime) => lifetime !== undefined);
  const life = summariseLifetimes(known);
  const lastDays = known.reduce((last, { days }) => Math.max(last, days), 0);
  return life && { ...life, lastDead: known.every(({ isMeasured }) => isMeasured) ? lastDays : null };
}

function summariseLifetimes(lifetimes: NodeLifetime[]): Life | null {
  if (lifetimes.length === 0) return null;
  lifetimes.sort((a, b) => (a.days === b.days ? Number(b.isMeasured) - Number(a.isMeasured) : a.days - b.days));
  const first = lifetimes[0];
  const tenth = lifetimes[Math.ceil(lifetimes.length / 10) - 1];
  const median = lifetimes[Math.ceil(lifetimes.length / 2) - 1];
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

/** Compares a node's harvest and load; `undefined` if the harvest suffices or the node has no panel. */
export function nodeSolarShortfall(source: LifetimeInput): SolarShortfall | undefined {
  const { battery, panel, bootUs } = source;
  if (panel === undefined) return undefined;
  const year = cachedYear(panel);
  const days = Math.max(MIN_DAYS, Math.ceil((bootUs + totalUptimeUs(source)) / US_PER_S / S_PER_DAY));
  let harvestC = 0;
  for (let day = 0; day < days; day++) {
    const { brightS, brightA } = year[day % DAYS_A_YEAR];
    harvestC += brightS * brightA;
  }
  const loadC = steadyCurrentA(source) * days * S_PER_DAY;
  if (harvestC >= loadC) return undefined;
  const deficitA = (loadC - harvestC) / (days * S_PER_DAY);
  const lastsS = battery.secondsToEmpty(stateAfter(battery, startupChargeC(source)), 0, deficitA);
  return { days, loadC, harvestC, lastsS };
}

function totalUptimeUs({ aliveUs, warmup, past }: LifetimeInput): number {
  return past?.aliveUs ?? aliveUs + (warmup?.aliveUs ?? 0);
}

/** The mean current of the node that dies first, A; of several, as at the shelf life, the highest. `null` without batteries. */
export function firstDeadCurrentA(sources: readonly LifetimeInput[]): number | null {
  const nodes = sources.map((source) => ({ days: nodeLifetimeDays(source), currentA: steadyCurrentA(source) }));
  if (nodes.length === 0) return null;
  return nodes.reduce((a, b) => (b.days < a.days || (b.days === a.days && b.currentA > a.currentA) ? b : a)).currentA;
}

/** A node's mean current while it is up, A. Falls back to the warm-up current for a node whose battery has been empty since. */
export function steadyCurrentA(source: LifetimeInput): number {
  return meanCurrentA(source.aliveUs > 0 ? source : (source.warmup ?? source));
}

/** Charge that a part of the life drew beyond the steady current, C. */
export function excessChargeC(source: LifetimeInput, part: Consumption | undefined): number {
  return part === undefined ? 0 : Math.max(0, part.drawnC - (steadyCurrentA(source) * part.aliveUs) / US_PER_S);
}

/** The charge that a solar node's battery lacks because of its start-up or of past faults, C. */
function startupChargeC(source: LifetimeInput): number {
  const { warmup, past } = source;
  return Math.min(excessChargeC(source, past ?? warmup), past?.lacksC ?? Infinity);
}

/**
 * Continues a node's past for some time at its steady current, or until its battery is empty.
 * @param source `undefined` for a node that is down in that time
 */
export function extendPast(past: PastLife, source: LifetimeInput | undefined, forUs: number): PastLife {
  if (past.isEmptied) return past;
  if (source === undefined) return { ...past, aliveUs: past.aliveUs + forUs };
  const leftS = Math.max(0, timeToEmptyS(source) - past.aliveUs / US_PER_S);
  const spanS = Math.min(leftS, forUs / US_PER_S);
  const { days = 1, loadC = 0, harvestC = 0 } = nodeSolarShortfall(source) ?? {};
  return {
    aliveUs: past.aliveUs + spanS * US_PER_S,
    drawnC: past.drawnC + steadyCurrentA(source) * spanS,
    lacksC: past.lacksC + ((loadC - harvestC) * spanS) / (days * S_PER_DAY),
    isEmptied: spanS === leftS,
  };
}

function meanCurrentA({ aliveUs, drawnC }: Consumption): number {
  return aliveUs > 0 ? Math.max(0, drawnC) / (aliveUs / US_PER_S) : 0;
}

/** With a panel: the earlier of the run's extrapolated rate and the weather simulation. */
function timeToEmptyS(source: LifetimeInput): number {
  const { battery, panel, past } = source;
  if (past?.isEmptied) return past.aliveUs / US_PER_S;
  const warmup = past ?? source.warmup;
  const steadyA = steadyCurrentA(source);
  if (panel !== undefined) {
    const extrapolatedS = nodeSolarShortfall(source)?.lastsS ?? Number.POSITIVE_INFINITY;
    return Math.min(extrapolatedS, solarLifetimeS(battery, panel, steadyA, startupChargeC(source)));
  }
  const state = createFullState(battery);
  const warmupS = (warmup?.aliveUs ?? 0) / US_PER_S;
  if (warmup !== undefined) battery.draw(state, 0, { currentA: meanCurrentA(warmup), durationS: warmupS });
  return warmupS + battery.secondsToEmpty(state, 0, steadyA);
}

/**
 * A node's lifetime is measured if it died in the run, else projected from its mean current and the charge left after the warm-up: at most
 * the shelf life, at least its observed uptime. A solar shortfall is extrapolated without credit for a later summer.
 */
export function nodeLifetime(source: LifetimeInput): NodeLifetime {
  const { battery, diedUs, bootUs } = source;
  if (battery.failsFresh) return { days: 0, isMeasured: false, isAtShelfLife: false };
  if (diedUs !== Number.POSITIVE_INFINITY) {
    return { days: (diedUs - bootUs) / US_PER_S / S_PER_DAY, isMeasured: true, isAtShelfLife: false };
  }
  const chargeS = timeToEmptyS(source);
  const days = Math.max(totalUptimeUs(source) / US_PER_S, Math.min(chargeS, battery.shelfLifeS)) / S_PER_DAY;
  return { days, isMeasured: false, isAtShelfLife: chargeS > battery.shelfLifeS };
}

// Worst-case lifetime, for parameters that a scenario leaves unspecified. Hand estimates for published nodes are up to three times too
// long, not because of airtime but because they omit usable cell capacity, quiescent currents and awake time.

/**
 * Quiescent current with regulators and sensors, A. Watteco's published lifetimes for five settings fit 15 µA (support.watteco.com);
 * Lansitec states 5 µA for a node without sensors.
 */
const QUIESCENT_A = 15e-6;

/**
 * Processor awake time per message, s: a Thread SensorTag draws 125 µA for 1.7 s per message, equal to 64 ms of its processor
 * (cnx-software.com, 2021-08-24).
 */
const AWAKE_S = 0.064;

/** Extra load and reduced capacity in the worst case. */
export interface WorstCaseAssumptions {
  /** Usable share of the battery's charge. */
  readonly share: number;
  /** Extra mean current that does not depend on messages, A. */
  readonly restA: number;
  /** Extra current while awake, A, and awake time per message, s. */
  readonly awakeA: number;
  readonly awakeS: number;
}

/**
 * Returns worst-case values for what a node's spec leaves unspecified.
 * @param rx2DelayUs on LoRa, where software without a sleep mode waits until the second receive window
 */
export function worstCaseAssumptions(node: NodeSpec, rx2DelayUs?: number): WorstCaseAssumptions {
  const { battery, board, parts, awake } = node;
  const quiescentA = parts === undefined ? Math.max(0, (board.worstSleepA ?? QUIESCENT_A) - board.sleepA) : 0;
  const awakeS = rx2DelayUs === undefined ? AWAKE_S : rx2DelayUs / US_PER_S;
  return {
    share: battery?.leastShare ?? 1,
    restA: quiescentA + (awake === undefined ? slowBootA(node) : 0),
    awakeA: board.cpuA - board.sleepA,
    awakeS: awake === undefined ? awakeS : 0,
  };
}

/** The mean current that the slowest measured firmware adds to a node that boots the default one for each sample, A. */
function slowBootA({ board, boot, sensor }: NodeSpec): number {
  const slowest = board.otherBoots?.micropython;
  if (slowest === undefined || boot === undefined || sensor === undefined || sensor.count < 2) return 0;
  // A scenario that names another firmware has settled the question.
  if (boot.currentA !== board.boot?.currentA) return 0;
  const periodUs = (sensor.timeUs(sensor.count - 1) - sensor.timeUs(0)) / (sensor.count - 1);
  const meanA = ({ currentA, lastsUs }: typeof boot) => currentA * Math.min(1, lastsUs / periodUs);
  return Math.max(0, meanA(slowest) - meanA(boot));
}

/** Applies the assumptions to a node. Its lifetime is then projected even if it died in the run. */
export function applyWorstCase(
  source: LifetimeInput,
  { share: usableShare, restA: quiescentA, awakeA, awakeS }: WorstCaseAssumptions,
  messages: number,
): LifetimeInput {
  const { battery, aliveUs, drawnC, warmup, past } = source;
  const aliveS = aliveUs / US_PER_S;
  if (!(aliveS > 0)) return source;
  const currentA = drawnC / aliveS + quiescentA + Math.min(1, (messages * awakeS) / aliveS) * awakeA;
  // Reduced capacity is modelled as a higher current, including self-discharge.
  const equivalentA = (currentA + battery.leakA) / usableShare - battery.leakA;
  const worst = { ...source, diedUs: Number.POSITIVE_INFINITY, bootUs: 0, aliveUs: US_PER_S, drawnC: equivalentA };
  const atWorst = <Part extends Consumption>(part: Part): Part => ({
    ...part,
    drawnC: (part.drawnC + (quiescentA * part.aliveUs) / US_PER_S) / usableShare,
  });
  return { ...worst, ...(warmup && { warmup: atWorst(warmup) }), past: past && atWorst(past) };
}
