/** Stub for report pages, which accept no uploads; only the simulator's own page does. */
export function isOnLog(): false {
  return false;
}

/** Never called: see {@link isOnLog}. */
export async function answerOnLog(): Promise<void> {}
