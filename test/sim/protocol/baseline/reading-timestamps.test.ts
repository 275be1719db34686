import { expect, it } from "vitest";
import { isNewerReading } from "../../../../sim/protocol/baseline/reading-timestamps.ts";

it("only a later timestamp counts as newer, unless the stored one is far in the future", () => {
  const nowMs = 1_767_225_600_000;
  const isNewer = (timestampMs: number, newestMs: number) => isNewerReading(timestampMs, newestMs, nowMs * 1000);
  expect(isNewer(nowMs, nowMs - 1)).toBe(true);
  expect(isNewer(nowMs, nowMs)).toBe(false);
  expect(isNewer(nowMs - 1, nowMs)).toBe(false);
  // Up to 10 min ahead of the receiver's clock counts as clock skew; an hour ahead does not.
  expect(isNewer(nowMs, nowMs + 60_000)).toBe(false);
  expect(isNewer(nowMs, nowMs + 3_600_000)).toBe(true);
  expect(isNewer(nowMs + 3_600_000, nowMs + 3_600_000)).toBe(false);
});
