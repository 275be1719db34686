import { describe, expect, test } from "vitest";
import { formatChangeEffect, formatChanges } from "../../../../../src/addons/browser/page/ask/change-text.ts";
import { madeUpJudged } from "./made-up.ts";

const { rows, ...rest } = madeUpJudged({ scenario: "" }, 1);
const alarms = (missed: number) => ({ missed, of: 93, share: missed / 93 });
const row = {
  ...rows[0]!,
  amount: "3.3 years",
  leastDays: 1205,
  firstBatteryDays: 1205,
  alarms: alarms(1),
  missedRange: [0, 0.06],
  missedIn: [1, 1, 1, 1, 1, 1],
};
const judged = (change: object, more: object = {}) => ({ ...rest, rows: [{ ...row, ...change }], ...more }) as never;

describe("what a change changes", () => {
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

  test("is told in years and alarms, chance by its name", () => {
    const now = { amount: "2.1 years", firstBatteryDays: 767, alarms: alarms(0), missedRange: [0, 0.04] };
    expect(formatChangeEffect(judged(now), judged({}))).toBe(
      "the network lifetime is 2.1 years instead of 3.3 years; alarms missed: none instead of 1 of 93, which is not significant.",
    );
    const many = { alarms: alarms(40), missedRange: [0.33, 0.53] };
    expect(formatChangeEffect(judged(many), judged({}))).toBe(
      "the network lifetime is 3.3 years, as before; alarms missed: 40 instead of 1 of 93.",
    );
  });

  test("calls nothing chance that each of many worlds shows", () => {
    const now = { alarms: alarms(7), missedRange: [0.02, 0.13], missedIn: [7, 7, 7, 7, 7, 7] };
    expect(formatChangeEffect(judged(now), judged({}))).toMatch(/7 instead of 1 of 93\.$/);
    const few = { ...now, missedIn: [7, 7, 7, 7, 7, 1] };
    expect(formatChangeEffect(judged(few), judged({}))).toMatch(/which is not significant\.$/);
  });

  test("calls equal what is no more than a twentieth apart, and leaves out what is not known", () => {
    const now = { amount: "3.4 years", firstBatteryDays: 1240, alarms: null, missedRange: null };
    expect(formatChangeEffect(judged(now), judged({}))).toBe("the network lifetime is 3.4 years, about as before.");
  });

  test("is not called equal where only the best case is", () => {
    const [now, before] = [
      { amount: "3.7 to 10 years", firstBatteryDays: 3653, leastDays: 1351 },
      { amount: "4.6 to 10 years", firstBatteryDays: 3653, leastDays: 1680 },
    ];
    expect(formatChangeEffect(judged(now), judged(before))).toMatch(/is 3.7 to 10 years instead of 4.6 to 10 years;/);
  });

  test("is what a passing fault costs, not a shorter life", () => {
    const now = { amount: "2.1 years", energiesJ: [1.25, 9], alarms: alarms(2) };
    expect(formatChangeEffect(judged(now), judged({}), "passing")).toBe(
      "alarms missed: 2 instead of 1 of 93; it costs 6 h of lifetime.",
    );
    expect(formatChangeEffect(judged({ energiesJ: [0.9] }), judged({}), "passing")).toMatch(/costs less than 1 h of/);
    expect(formatChangeEffect(judged({ ...now, unheard: 1 }), judged({}), "lasting")).toBe(
      "alarms missed: 2 instead of 1 of 93; 1 node is not heard from again.",
    );
  });

  test("is told of bytes where links cost no energy, and of the best protocol that it changes", () => {
    const bytes = { metric: "bytes" };
    const old = { amount: "30 kB", firstBatteryDays: null, alarms: null, missedRange: null };
    const now = { ...old, amount: "56 kB" };
    expect(formatChangeEffect(judged(now, bytes), judged(old, bytes))).toBe("the traffic is 56 kB instead of 30 kB.");
    const worse = { ...row, protocol: "other", label: "Other", alarms: alarms(80), missedRange: [0.77, 0.92] };
    const other = { ...row, protocol: "other", label: "Other" };
    expect(formatChangeEffect(judged({}, { rows: [row, worse] }), judged({}, { rows: [row, other] }))).toMatch(
      /^with Other, the network lifetime is 3.3 years, as before; alarms missed: 80 instead of 1 of 93\.$/,
    );
    const two = { rows: [{ ...row, protocol: "other" }, row] };
    expect(formatChangeEffect(judged({}, two), judged({}))).toMatch(
      /^with CoAP, the network lifetime is 3.3 years, as before/,
    );
  });
});
