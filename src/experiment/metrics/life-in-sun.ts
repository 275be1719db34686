/** How long a battery that the sun charges carries its node: a year of the run's weather, from its begin on, again and again. */
import { type BatteryModel, fullState } from "../../../models/battery/battery.ts";
import type { Panel } from "../../../models/solar/panel.ts";
import { S_PER_DAY, US_PER_S } from "../../../sim/base/units.ts";

const DAYS_A_YEAR = 365;

/** What a panel gives in a day: nothing at first, then an even current. */
interface Day {
  readonly darkS: number;
  readonly brightS: number;
  readonly brightA: number;
}

/** Working out a year takes a while, and the nodes of a world share their panel. */
const years = new WeakMap<Panel, readonly Day[]>();

/**
 * Seconds until a full battery is empty for the first time under a constant current; `Infinity` where the year leaves it as
 * full as it was.
 * @param startupC drawn once, at the start
 */
export function secondsInSun(battery: BatteryModel, panel: Panel, currentA: number, startupC = 0): number {
  const days = daysOf(panel);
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

/** A full battery less a charge, drawn within an hour: slowly enough for any cell. Own choice. */
function stateAfter(battery: BatteryModel, chargeC: number): Float64Array {
  const state = fullState(battery);
  if (chargeC > 0) battery.draw(state, 0, { currentA: chargeC / 3600, durationS: 3600 });
  return state;
}

/** Days over which the sun is compared with a node at least: fewer are a matter of a few clouds. Own choice. */
const FEWEST_DAYS = 30;

/** A node that takes more than the sun gives. */
export interface Shortfall {
  /** From the begin of the run: as long as it lasts, and {@link FEWEST_DAYS} at least. */
  readonly days: number;
  readonly takenC: number;
  /** What the panel gives in that time, whether or not the battery has room for it. */
  readonly givenC: number;
  /** When a full battery is empty at that rate, s. */
  readonly lastsS: number;
}

/** @param runS how long the run lasted @param light share of the panel's light that is there @returns `undefined` where the sun gives as much as the node takes */
export function shortfallOf(
  battery: BatteryModel,
  panel: Panel,
  currentA: number,
  runS: number,
  light: number,
  startupC = 0,
): Shortfall | undefined {
  const year = daysOf(panel);
  const days = Math.max(FEWEST_DAYS, Math.ceil(runS / S_PER_DAY));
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

function daysOf(panel: Panel): readonly Day[] {
  const days = years.get(panel) ?? yearOf(panel);
  years.set(panel, days);
  return days;
}

function yearOf(panel: Panel): readonly Day[] {
  const stepS = panel.stepUs / US_PER_S;
  const steps = Math.round(S_PER_DAY / stepS);
  return Array.from({ length: DAYS_A_YEAR }, (_, day) => {
    const currentsA = Array.from({ length: steps }, (_, step) => panel.currentA(day * steps + step));
    const brightS = currentsA.filter((currentA) => currentA > 0).length * stepS;
    const givenC = currentsA.reduce((sum, currentA) => sum + currentA * stepS, 0);
    return { darkS: S_PER_DAY - brightS, brightS, brightA: brightS === 0 ? 0 : givenC / brightS };
  });
}
