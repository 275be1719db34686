import { expect, it } from "vitest";
import { isNewerReading } from "../../../../sim/protocol/baseline/reading-timestamps.ts";

it("newer readings are news, copies and older ones are not, unless what is known was from the future", () => {
  const nowMs = 1_767_225_600_000;
  const isNewsNow = (timestampMs: number, newestMs: number) => isNewerReading(timestampMs, newestMs, nowMs * 1000);
  expect(isNewsNow(nowMs, nowMs - 1)).toBe(true);
  expect(isNewsNow(nowMs, nowMs)).toBe(false);
  expect(isNewsNow(nowMs - 1, nowMs)).toBe(false);
  expect(isNewsNow(nowMs, nowMs + 60_000)).toBe(false);
  expect(isNewsNow(nowMs, nowMs + 3_600_000)).toBe(true);
  expect(isNewsNow(nowMs + 3_600_000, nowMs + 3_600_000)).toBe(false);
});
