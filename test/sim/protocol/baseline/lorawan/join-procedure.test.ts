/** The join airtime budget, the choice of data rate, and the join frames. */
import { describe, expect, it } from "vitest";
import { decodeJoin, encodeJoinAccept, encodeJoinRequest } from "../../../../../sim/protocol/baseline/lorawan/frame.ts";
import { createJoinBudget, spendJoinBudget } from "../../../../../sim/protocol/baseline/lorawan/join-procedure.ts";
import { drawDataRate } from "../../../../../sim/protocol/baseline/lorawan/join-strategies.ts";

const HOUR_US = 3.6e9;
/** 23 bytes at spreading factor 12. */
const REQUEST_US = 1_482_752;

/** The times of the Join-Requests, in hours since boot, of a device that tries every minute. */
function requestHours(untilH: number): number[] {
  const bootedUs = 5 * HOUR_US;
  let allowance = createJoinBudget(bootedUs);
  const hours: number[] = [];
  for (let afterUs = 0; afterUs < untilH * HOUR_US; afterUs += HOUR_US / 60) {
    const left = spendJoinBudget(allowance, REQUEST_US, bootedUs + afterUs);
    if (left !== undefined) hours.push(afterUs / HOUR_US);
    allowance = left ?? allowance;
  }
  return hours;
}

describe("Join-Requests", () => {
  it("are limited to 36 s of airtime in the first hour, 36 s in the next ten, and then 8.7 s a day", () => {
    const hours = requestHours(59);
    const within = (from: number, to: number) => hours.filter((hour) => hour >= from && hour < to).length;
    // At 1.48 s each, 24 requests fit into 36 s, and 5 into 8.7 s.
    expect([within(0, 1), within(1, 11), within(11, 35), within(35, 59)]).toEqual([24, 24, 5, 5]);
    // The 25th request waits for the second hour.
    expect(hours[24]).toBe(1);
  });
});

it("Join-Request data rates are drawn without replacement, in proportion to their shares", () => {
  const shares = [1, 2, 3, 4, 4, 6];
  const counts = shares.map(() => 0);
  let left: readonly number[] = [];
  for (let i = 0; i < 40; i++) {
    const taken = drawDataRate(shares, left, (i * 0.37) % 1);
    counts[taken.dataRate]++;
    left = taken.left;
  }
  // The shares sum to 20, so 40 draws use each share exactly twice.
  expect(counts).toEqual(shares.map((share) => 2 * share));
});

describe("join frames", () => {
  it("carry the device address and nonce, and are rejected if truncated", () => {
    expect(decodeJoin(encodeJoinRequest(0x1234567, 65_537))).toEqual({ kind: "request", device: 0x1234567 });
    expect(decodeJoin(encodeJoinAccept(7))).toEqual({ kind: "accept", device: 7 });
    expect(encodeJoinRequest(7, 0)).toHaveLength(23);
    expect(encodeJoinRequest(7, 1)).not.toEqual(encodeJoinRequest(7, 0));
    expect(decodeJoin(encodeJoinAccept(7).subarray(1))).toBeUndefined();
    expect(decodeJoin(new Uint8Array(0))).toBeUndefined();
  });
});
