/** One node timer shared by several deadlines. */
import type { Host } from "../../host.ts";

/** Arms a timer for the earliest of some local times; with none, leaves it as it is. */
export function armForEarliest(host: Host, timer: number, pending: readonly { dueUs: number }[], name: string): void {
  let firstUs = Number.POSITIVE_INFINITY;
  for (const { dueUs } of pending) firstUs = Math.min(firstUs, dueUs);
  if (pending.length > 0) host.setTimer(timer, Math.max(0, firstUs - host.clockUs()), name);
}
