/** Exponential back-off for client reconnection. */

/**
 * Delay before the next attempt, µs. Doubles with each failure from `minUs` to `maxUs`; half is random jitter, to desynchronise nodes.
 * @param attempts failures so far
 * @param draw in [0, 1)
 */
export function backoffUs(attempts: number, minUs: number, maxUs: number, draw: number): number {
  let delayUs = minUs;
  for (let i = 0; i < attempts && delayUs < maxUs; i++) delayUs *= 2;
  return Math.ceil(Math.min(delayUs, maxUs) * (0.5 + 0.5 * draw));
}
