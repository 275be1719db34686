/** Logs for `advise`, each with one property that makes a correct answer difficult. */
import { atRandom, between, type Form, type InjectedAlarm, type Process } from "./synthetic-log.ts";

/** A log and the options for `advise`. */
export interface LogCase {
  readonly name: string;
  /** Part of the quick check. */
  readonly isQuick?: true;
  readonly form?: Form;
  readonly process: Process;
  readonly options: readonly string[];
}

const daily = (atH: number) => Math.sin((2 * Math.PI * atH) / 24);

/** A machine at 60 °C, some degrees warmer by day, whose limit is 70 °C. */
const MACHINE: Process = {
  days: 7,
  everyMin: 10,
  nodes: ["temperature"],
  limit: 70,
  noise: 0.4,
  decimals: 2,
  healthy: (atH) => 60 + 3 * daily(atH),
  alarms: () => [],
};
const WEEK_H = 24 * MACHINE.days;

const machine = (changes: Partial<Process>): Process => ({ ...MACHINE, ...changes });
const rooms = (count: number) => Array.from({ length: count }, (_, i) => `room-${i + 1}`);

/** A small battery separates the protocols: at 2000 mAh most nodes reach the shelf life. */
const SMALL = ["--alarm", ">70", "--nodes", "3", "--battery", "300 mAh"];

export const LOG_CASES: readonly LogCase[] = [
  {
    name: "many-alarms",
    isQuick: true,
    process: machine({
      alarms: (random) => atRandom(random, WEEK_H, { everyH: 4, lastsH: [0.3, 1.5], rise: [14, 25] }),
    }),
    options: SMALL,
  },
  {
    name: "few-alarms",
    process: machine({
      alarms: (random) => atRandom(random, WEEK_H, { everyH: 40, lastsH: [0.5, 2], rise: [14, 25] }),
    }),
    options: SMALL,
  },
  {
    name: "single-alarm",
    isQuick: true,
    process: machine({
      alarms: (random) => [{ fromH: between(random, 20, WEEK_H - 20), lastsH: 1, rise: between(random, 13, 20) }],
    }),
    options: SMALL,
  },
  {
    name: "failure-at-the-end",
    process: machine({ alarms: (random) => [{ fromH: between(random, 0.85, 0.97) * WEEK_H, lastsH: 0.5, rise: 14 }] }),
    options: SMALL,
  },
  {
    // The early alarms suggest coarse thresholds; later ones barely exceed the limit.
    name: "shrinking-alarms",
    process: machine({ alarms: (random) => changingAlarms(random, [18, 25], [10.5, 12]) }),
    options: SMALL,
  },
  {
    name: "growing-alarms",
    process: machine({ alarms: (random) => changingAlarms(random, [10.5, 12], [18, 25]) }),
    options: SMALL,
  },
  {
    name: "slow-drift",
    process: machine({
      healthy: (atH) => 60 + (8.5 * (atH % WEEK_H)) / WEEK_H + daily(atH),
      alarms: (random) => atRandom(random, WEEK_H, { everyH: 24, lastsH: [0.3, 1], rise: [3, 9] }),
    }),
    options: SMALL,
  },
  {
    name: "hot-afternoons",
    process: machine({ healthy: (atH) => 62 + 8.4 * daily(atH) + 0.8 * Math.sin(atH / 17) }),
    options: SMALL,
  },
  {
    name: "gaps",
    process: machine({
      alarms: (random) => atRandom(random, WEEK_H, { everyH: 15, lastsH: [0.5, 2], rise: [14, 25] }),
      isAbsent: (atH) => atH % 31 > 27,
    }),
    options: SMALL,
  },
  {
    name: "gaps-inside-alarms",
    process: machine({
      alarms: (random) => atRandom(random, WEEK_H, { everyH: 15, lastsH: [1, 2], rise: [14, 25] }),
      isAbsent: (atH, _, injected) => injected.some(({ fromH }) => atH >= fromH + 0.3 && atH < fromH + 0.75),
    }),
    options: SMALL,
  },
  {
    // Alarms of 0.1004 and little more above 0.1.
    name: "small-values",
    isQuick: true,
    process: {
      ...MACHINE,
      limit: 0.1,
      noise: 0.0006,
      decimals: 6,
      healthy: (atH) => 0.07 + 0.004 * daily(atH),
      alarms: (random) =>
        atRandom(random, WEEK_H, { everyH: 12, lastsH: [0.5, 1.5], rise: [0, 1] }).map((one) => ({
          ...one,
          rise: 0.102 - (0.07 + 0.004 * daily(one.fromH)),
        })),
    },
    options: ["--alarm", ">0.1", "--nodes", "3", "--battery", "300 mAh"],
  },
  {
    name: "rooms-in-columns",
    process: machine({
      nodes: rooms(4),
      healthy: (atH, node) => 55 + node + 3 * daily(atH + node),
      alarms: (random, node) =>
        node % 2 === 1 ? [] : [{ fromH: between(random, 5, WEEK_H - 5), lastsH: 1, rise: 20 }],
    }),
    options: ["--value", "all", "--alarm", ">70", "--battery", "300 mAh"],
  },
  {
    name: "rooms-in-rows",
    form: "rows",
    process: machine({
      nodes: rooms(4),
      healthy: (atH, node) => 55 + node + 3 * daily(atH + node),
      alarms: (random) => atRandom(random, WEEK_H, { everyH: 60, lastsH: [0.5, 2], rise: [15, 25] }),
    }),
    options: ["--alarm", ">70", "--battery", "300 mAh"],
  },
  {
    name: "brief-peaks",
    process: machine({
      days: 2,
      everyMin: 1,
      alarms: (random) => atRandom(random, 48, { everyH: 3, lastsH: [1 / 60, 3 / 60], rise: [14, 25] }),
    }),
    options: SMALL,
  },
  {
    name: "limit-in-the-noise",
    process: machine({ noise: 1.5, healthy: (atH) => 66 + 2 * daily(atH) }),
    options: SMALL,
  },
  {
    // One week in three has an alarm, and this one has none.
    name: "no-alarm-yet",
    process: machine({ healthy: (atH) => 60 + 3 * daily(atH) + (atH > WEEK_H + 50 && atH < WEEK_H + 51 ? 12 : 0) }),
    options: SMALL,
  },
  {
    name: "every-minute",
    process: machine({
      days: 1,
      everyMin: 1,
      alarms: (random) => atRandom(random, 24, { everyH: 5, lastsH: [0.2, 0.5], rise: [14, 25] }),
    }),
    options: ["--alarm", ">70", "--nodes", "4", "--battery", "500 mAh", "--board", "telosb"],
  },
];

/** Alarms every few hours, of one size in the first half of a week and of another in the second. */
function changingAlarms(
  random: () => number,
  before: readonly [number, number],
  after: readonly [number, number],
): readonly InjectedAlarm[] {
  return atRandom(random, WEEK_H, { everyH: 10, lastsH: [0.4, 1], rise: [0, 1] }).map((one) => {
    const [low, high] = one.fromH < WEEK_H / 2 ? before : after;
    // Above the usual value of that hour, so that the size does not depend on the time of day.
    return { ...one, rise: between(random, low, high) - 3 * daily(one.fromH) };
  });
}
