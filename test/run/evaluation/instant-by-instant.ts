/** A brute-force reference for the estimate metrics, which inspects every microsecond. */
import type { Scene, Update } from "./scene.ts";

/** Totals of one scene with integer times, in µs. */
export interface Recount {
  readonly events: number;
  readonly missedEvents: number;
  readonly falseAlarms: number;
  readonly delaysUs: readonly number[];
  readonly staleUs: readonly number[];
  readonly aoiUs: readonly number[];
  readonly aoiiUs: readonly number[];
  readonly knownUs: number;
  readonly squareUs: number;
  readonly changes: number;
  readonly followedUs: readonly number[];
}

/** The newest update received by the given time. @param isNewer decides which of two updates counts */
function newestUpdate(
  received: readonly Update[],
  atUs: number,
  isNewer: (a: Update, b: Update) => boolean,
): Update | undefined {
  let newest: Update | undefined;
  for (const update of received)
    if (update.atUs <= atUs && (newest === undefined || isNewer(update, newest))) newest = update;
  return newest;
}

export const byTimeStamp = (a: Update, b: Update) => a.ordinal > b.ordinal;
/** A deliberately faulty rule: the last update to arrive counts. */
export const byArrival = () => true;

/** Whether the signal is in alarm at the given time. */
function isAlarmed(signal: (atUs: number) => number, atUs: number, { rules }: Scene): boolean {
  const value = signal(atUs);
  const { outside, rate } = rules?.alarm ?? {};
  if (rate === undefined) return value < outside![0] || value > outside![1];
  for (let s = Math.max(0, atUs - rate.within); s <= atUs; s++)
    if (Math.abs(signal(s) - value) >= rate.change) return true;
  return false;
}

/** The runs of true in [0, n) as [start, end). */
function runs(n: number, is: (i: number) => boolean): [number, number][] {
  const found: [number, number][] = [];
  for (let i = 0; i < n; i++) {
    if (!is(i)) continue;
    if (i > 0 && is(i - 1)) found[found.length - 1][1] = i + 1;
    else found.push([i, i + 1]);
  }
  return found;
}

/** Assumes one subscriber, a sample in every period from time 0, and no labels. */
export function recount(scene: Scene, isNewer = byTimeStamp): Recount {
  const { samples, durationUs, periodUs, rules } = scene;
  const received = scene.received[0];
  const at = Array.from({ length: durationUs }, (_, t) => t);
  const truth = (t: number) => samples[Math.min(samples.length - 1, Math.floor(t / periodUs))][1];
  const newest = (t: number) => newestUpdate(received, t, isNewer);
  const estimate = (t: number) => {
    const update = newest(t);
    return update === undefined ? Number.NaN : (update.value ?? samples[update.ordinal][1]);
  };
  const grace = rules?.grace ?? 0;
  const events = runs(durationUs, (t) => isAlarmed(truth, t, scene));
  const delays = new Map<number, number>();
  let falseAlarms = 0;
  const alarmed = at.map((t) => isAlarmed(estimate, t, scene));
  for (const t of at.filter((one) => alarmed[one])) {
    const enters = t === 0 || !alarmed[t - 1];
    const event = events.findLastIndex(([start]) => start <= t);
    const isOutside = event < 0 || t > events[event][1] + grace;
    if (isOutside && enters) falseAlarms++;
    if (isOutside || delays.has(event)) continue;
    const [start] = events[event];
    const isFresh = newest(t) !== newest(t - 1) && newest(t)!.ordinal * periodUs >= start;
    const wasRight = start > 0 && Math.abs(estimate(start - 1) - truth(start - 1)) <= (rules?.tolerance ?? 0);
    if (enters || (isFresh && wasRight)) delays.set(event, t - events[event][0]);
  }
  const staleUs = [...delays].flatMap(([event, delay]) => {
    const [start, end] = events[event];
    if (end === durationUs) return [];
    const nextUs = events[event + 1]?.[0] ?? durationUs;
    let untilUs = Math.max(end, start + delay);
    while (untilUs < nextUs && isAlarmed(estimate, untilUs, scene)) untilUs++;
    return [Math.min(untilUs, nextUs) - end];
  });
  const isWrong = (t: number) => !(Math.abs(estimate(t) - truth(t)) <= rules!.tolerance!);
  const wrong = runs(durationUs, isWrong);
  const changes = wrong.filter(([start]) => !Number.isNaN(estimate(start)));
  const followed = changes.filter(([, end]) => end < durationUs && newest(end) !== newest(end - 1));
  const knownAt = at.filter((t) => !Number.isNaN(estimate(t)));
  return {
    events: events.length,
    missedEvents: events.length - delays.size,
    falseAlarms,
    delaysUs: [...delays.values()],
    staleUs,
    aoiUs: at.map((t) => t - (newest(t)?.ordinal ?? 0) * periodUs),
    aoiiUs: at.map((t) => (isWrong(t) ? t - wrong.find(([start, end]) => start <= t && t < end)![0] : -1)),
    knownUs: knownAt.length,
    squareUs: knownAt.reduce((sum, t) => sum + (estimate(t) - truth(t)) ** 2, 0),
    changes: changes.length,
    followedUs: followed.map(([start, end]) => end - start),
  };
}
