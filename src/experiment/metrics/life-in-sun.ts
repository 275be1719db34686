/** Lifetime of a solar-charged battery, repeating the first year of the run's weather. */
import { type BatteryModel, createFullState } from "../../../models/battery/battery.ts";
import type { Panel } from "../../../models/solar/panel.ts";
import { S_PER_DAY, US_PER_S } from "../../../sim/base/units.ts";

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
export function solarLifetimeS(battery: BatteryModel, panel: Panel, currentA: number, startupC = 0): number {
  const days = cachedYear(panel);
  const state = stateAfter(battery, startupC);
  const longest = Math.min(battery.shelfLifeS / S_PER_DAY, 1000 * DAYS_A_YEAR);
  let leftC = battery.capacityC;
  for (let day = 0; day < longest; day++) {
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
    if (nowC >= leftC) break;
    leftC = nowC;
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
export interface SolarShortfall {
  /** Period from the start: the run's duration, at least {@link MIN_DAYS}. */
  readonly days: number;
  readonly takenC: number;
  /** Panel output in that period, even if the battery is full. */
  readonly givenC: number;
  /** Time to empty a full battery at that rate, s. */
  readonly lastsS: number;
}

/**
 * Compares harvest and load; `undefined` if the harvest suffices.
 * @param runS run duration
 * @param light scale factor for the irradiance
 */
export function computeSolarShortfall(
  battery: BatteryModel,
  panel: Panel,
  currentA: number,
  runS: number,
  light: number,
  startupC = 0,
): SolarShortfall | undefined {
  const year = cachedYear(panel);
  const days = Math.max(MIN_DAYS, Math.ceil(runS / S_PER_DAY));
  let givenC = 0;
  for (let day = 0; day < days; day++) {
    const { brightS, brightA } = year[day % DAYS_A_YEAR];
    givenC += light * brightS * brightA;
  }
  const takenC = currentA * days * S_PER_DAY;
  if (givenC >= takenC) return undefined;
  const lastsS = battery.secondsToEmpty(stateAfter(battery, startupC), 0, (takenC - givenC) / (days * S_PER_DAY));
  return { days, takenC, givenC, lastsS };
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
    const givenC = currentsA.reduce((sum, currentA) => sum + currentA * stepS, 0);
    return { darkS: S_PER_DAY - brightS, brightS, brightA: brightS === 0 ? 0 : givenC / brightS };
  });
}
