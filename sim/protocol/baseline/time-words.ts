/** How long something takes, for sentences to users. */
const US_PER_MIN = 60e6;
const US_PER_HOUR = 60 * US_PER_MIN;
/** Longer intervals are shown in hours. */
const HOURS_FROM_US = 10 * US_PER_HOUR;

/** Formats an interval with two significant digits: "5 min", "12 h". */
export function formatInterval(us: number): string {
  const [count, unit] = us < HOURS_FROM_US ? [us / US_PER_MIN, "min"] : [us / US_PER_HOUR, "h"];
  return `${Number(count.toPrecision(2))} ${unit}`;
}
