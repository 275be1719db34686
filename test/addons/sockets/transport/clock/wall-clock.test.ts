import { afterEach, describe, expect, it, vi } from "vitest";
import { WallClock } from "../../../../../src/addons/sockets/transport/clock/wall-clock.ts";

afterEach(() => vi.useRealTimers());

describe("the wall clock", () => {
  it("gives the time since the epoch and the time since the start of the run", () => {
    const clock = new WallClock();
    expect(Math.abs(clock.localUs() / 1000 - Date.now())).toBeLessThan(5000);
    expect(clock.runUs()).toBeLessThan(1_000_000);
    expect(clock.localUsAt(7)).toBe(clock.localUsAt(0) + 7);
  });

  it("restarts the run time at begin()", () => {
    vi.useFakeTimers();
    const clock = new WallClock();
    vi.advanceTimersByTime(5000);
    expect(clock.runUs()).toBe(5_000_000);
    clock.begin();
    expect(clock.runUs()).toBe(0);
    expect(clock.localUsAt(0)).toBe(clock.localUs());
  });

  it("fires a timer at most 0.5 ms early, and an overdue timer asynchronously", async () => {
    const clock = new WallClock();
    const scheduledUs = clock.localUs();
    const firedUs = await new Promise<number>((resolve) => clock.after(2500, () => resolve(clock.localUs())));
    expect(firedUs - scheduledUs).toBeGreaterThanOrEqual(2000);
    let isReturned = false;
    const past = new Promise<boolean>((resolve) => clock.at(-5, () => resolve(isReturned)));
    isReturned = true;
    expect(await past).toBe(true);
  });

  it("supports delays beyond the range of setTimeout, and cancellation", () => {
    vi.useFakeTimers();
    const clock = new WallClock();
    const fired: string[] = [];
    const thirtyDaysUs = 30 * 86_400_000_000;
    clock.after(thirtyDaysUs, () => fired.push("after a month"));
    const cancelled = clock.after(thirtyDaysUs, () => fired.push("cancelled"));
    vi.advanceTimersByTime(29 * 86_400_000);
    cancelled.cancel();
    expect(fired).toEqual([]);
    vi.advanceTimersByTime(86_400_001);
    expect(fired).toEqual(["after a month"]);
  });
});
