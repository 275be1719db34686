/** Counts garbage collections, to show that the steady state allocates nothing. */
import { PerformanceObserver } from "node:perf_hooks";

/**
 * Starts counting. The returned function stops and gives the number of collections.
 * (Entries are delivered by the event loop, so it waits one turn for those of synchronous work.)
 */
export function countCollections(): () => Promise<number> {
  let count = 0;
  const observer = new PerformanceObserver((list) => {
    count += list.getEntries().length;
  });
  observer.observe({ entryTypes: ["gc"] });
  return async () => {
    await new Promise((resolve) => setTimeout(resolve, 10));
    observer.disconnect();
    return count;
  };
}
