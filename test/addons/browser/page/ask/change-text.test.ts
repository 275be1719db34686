/**
 * The what-if panel's sentences, which compare a result with the baseline. A result has one row per protocol: `amount` is the lifetime as
 * text, `firstBatteryDays` the lifetime, `leastDays` its worst case, `missedRange` the miss rate's interval, `missedIn` misses per seed.
 */
import { describe, expect, test } from "vitest";
import { formatChangeEffect, formatChanges } from "../../../../../src/addons/browser/page/ask/change-text.ts";
import { fakeUpdate } from "./fake-engine.ts";

const { rows, ...rest } = fakeUpdate({ scenario: "" }, 1);
const alarms = (missed: number) => ({ missed, of: 93, share: missed / 93 });
/** The baseline's row, for CoAP. */
const row = {
  ...rows[0]!,
  amount: "3.3 years",
  leastDays: 1205,
  firstBatteryDays: 1205,
  alarms: alarms(1),
  missedRange: [0, 0.06],
  missedIn: [1, 1, 1, 1, 1, 1],
};
/** A result that differs from the baseline in these fields of its row, and in these fields of the whole result. */
const resultWith = (rowFields: object, resultFields: object = {}) =>
  ({ ...rest, rows: [{ ...row, ...rowFields }], ...resultFields }) as never;
const BASELINE = resultWith({});
const [TEMPORARY_FAULT, PERMANENT_FAULT] = ["passing", "lasting"] as const;

describe("the description of a change", () => {
  test("begins with the change", () => {
    const listening = { doing: "Listening", label: "every 125 ms", before: "every 250 ms" };
    expect(formatChanges([listening])).toBe("Listening every 125 ms instead of 250 ms");
    expect(formatChanges([{ ...listening, label: "once a second" }])).toBe(
      "Listening once a second instead of every 250 ms",
    );
    const battery = { doing: "battery", label: "CR2450", before: "CR2032" };
    expect(formatChanges([battery, listening])).toBe(
      "Battery CR2450 instead of CR2032, listening every 125 ms instead of 250 ms",
    );
    expect(formatChanges([{ doing: "nodes", label: "as placed on the map" }])).toBe("Nodes as placed on the map");
  });

  test("gives lifetime and missed alarms, and marks a difference that is not significant", () => {
    const now = { amount: "2.1 years", firstBatteryDays: 767, alarms: alarms(0), missedRange: [0, 0.04] };
    expect(formatChangeEffect(resultWith(now), BASELINE)).toBe(
      "the network lifetime is 2.1 years instead of 3.3 years; alarms missed: none instead of 1 of 93, which is not significant.",
    );
    const many = { alarms: alarms(40), missedRange: [0.33, 0.53] };
    expect(formatChangeEffect(resultWith(many), BASELINE)).toBe(
      "the network lifetime is 3.3 years, as before; alarms missed: 40 instead of 1 of 93.",
    );
  });

  test("treats a difference as significant if all six seeds show it", () => {
    const now = { alarms: alarms(7), missedRange: [0.02, 0.13], missedIn: [7, 7, 7, 7, 7, 7] };
    expect(formatChangeEffect(resultWith(now), BASELINE)).toMatch(/7 instead of 1 of 93\.$/);
    const inFiveSeeds = { ...now, missedIn: [7, 7, 7, 7, 7, 1] };
    expect(formatChangeEffect(resultWith(inFiveSeeds), BASELINE)).toMatch(/which is not significant\.$/);
  });

  test("treats lifetimes within 5 % as equal, and omits unknown values", () => {
    const now = { amount: "3.4 years", firstBatteryDays: 1240, alarms: null, missedRange: null };
    expect(formatChangeEffect(resultWith(now), BASELINE)).toBe("the network lifetime is 3.4 years, about as before.");
  });

  test("does not treat lifetimes as equal if their worst cases differ", () => {
    const [now, before] = [
      { amount: "3.7 to 10 years", firstBatteryDays: 3653, leastDays: 1351 },
      { amount: "4.6 to 10 years", firstBatteryDays: 3653, leastDays: 1680 },
    ];
    expect(formatChangeEffect(resultWith(now), resultWith(before))).toMatch(
      /is 3.7 to 10 years instead of 4.6 to 10 years;/,
    );
  });

  test("gives the lifetime cost of a temporary fault, and the nodes lost to a permanent one", () => {
    // The first seed uses 25 % more energy than the fault-free 1 J in 24 h, which equals 6 h of operation.
    const now = { amount: "2.1 years", energiesJ: [1.25, 9], alarms: alarms(2) };
    expect(formatChangeEffect(resultWith(now), BASELINE, TEMPORARY_FAULT)).toBe(
      "alarms missed: 2 instead of 1 of 93; it costs 6 h of lifetime.",
    );
    expect(formatChangeEffect(resultWith({ energiesJ: [0.9] }), BASELINE, TEMPORARY_FAULT)).toMatch(
      /costs less than 1 h of/,
    );
    expect(formatChangeEffect(resultWith({ ...now, unheard: 1 }), BASELINE, PERMANENT_FAULT)).toBe(
      "alarms missed: 2 instead of 1 of 93; 1 node is not heard from again.",
    );
  });

  test("uses bytes if links cost no energy, and names the best protocol affected", () => {
    const bytes = { metric: "bytes" };
    const old = { amount: "30 kB", firstBatteryDays: null, alarms: null, missedRange: null };
    const now = { ...old, amount: "56 kB" };
    expect(formatChangeEffect(resultWith(now, bytes), resultWith(old, bytes))).toBe(
      "the traffic is 56 kB instead of 30 kB.",
    );
    const worse = { ...row, protocol: "other", label: "Other", alarms: alarms(80), missedRange: [0.77, 0.92] };
    const other = { ...row, protocol: "other", label: "Other" };
    expect(formatChangeEffect(resultWith({}, { rows: [row, worse] }), resultWith({}, { rows: [row, other] }))).toMatch(
      /^with Other, the network lifetime is 3.3 years, as before; alarms missed: 80 instead of 1 of 93\.$/,
    );
    const two = { rows: [{ ...row, protocol: "other" }, row] };
    expect(formatChangeEffect(resultWith({}, two), BASELINE)).toMatch(
      /^with CoAP, the network lifetime is 3.3 years, as before/,
    );
  });
});
