/**
 * Filters for logs of text messages. A log holds indices into the text table: 0 "All well", 1 "Oil leaks" (the alarm), 2 "Well again". An
 * alarm is stale from its end until the sink receives the node's next message.
 */
import { describe, expect, it } from "vitest";
import { TextTable } from "../../../../models/base/text-table.ts";
import { filterLog, isCodable, trafficLines } from "../../../../src/addons/advise/logs/text-question.ts";

const HOUR = 3600e6;
const texts = (urgent?: readonly number[]) =>
  new TextTable(["All well", "Oil leaks", "Well again"], urgent && new Set(urgent));
const alarmAt = (series: number, hour: number) => {
  return { series, startUs: hour * HOUR, endUs: (hour + 1) * HOUR, before: Number.NaN };
};
/** A message an hour, and an alarm wherever oil leaks. */
function logOf(...messages: readonly (readonly number[])[]) {
  const series = messages.map((values) => ({
    timesUs: Float64Array.from(values, (_, i) => i * HOUR),
    values: Float64Array.from(values),
    alarm: undefined,
  }));
  const alarms = messages.flatMap((values, node) =>
    values.flatMap((text, i) => (text === 1 && values[i - 1] !== 1 ? [alarmAt(node, i)] : [])),
  );
  return { series, alarms, durationUs: 9 * HOUR };
}

describe("the traffic of a filtered text log", () => {
  const log = logOf([0, 0, 0, 1, 2, 2, 0, 0, 0], [0, 0, 0, 0, 0, 0, 0, 0, 0]);

  it("lists the messages sent, the alarms detected and the longest stale alarm", () => {
    const variations = filterLog(log, (text, last) => text !== last);
    expect([variations.texts, variations.detected, variations.staleUs]).toEqual([[0, 1, 2, 0, 0], [true], 0]);
    // Nothing follows the alarm message, so the alarm is stale from hour 4 to the log's end at hour 9.
    const urgent = filterLog(log, (text) => text === 1);
    expect([urgent.texts, urgent.detected, urgent.staleUs]).toEqual([[1], [true], 5 * HOUR]);
    expect(filterLog(log, (text) => text === 2).detected).toEqual([false]);
  });

  it("is described in messages and bytes, with the duration of stale alarms", () => {
    const safest = { delta: 0.7, reports: 3, detected: [true], staleUs: 3 * HOUR };
    expect(trafficLines(texts([1]), log, safest)).toEqual([
      "Of the log’s 18 messages (149 bytes of text), 5 without repetitions (43 bytes), 1 by priority (9 bytes) and 3 with Resonance at 0.7 are left to send.",
      "The cost of filtering: by priority, an alarm stays raised for up to 5 h after its end; with Resonance at 0.7, an alarm stays raised for up to 3 h after its end.",
      "A code for each of the 3 texts takes 1 byte a message.",
    ]);
    // Without urgent texts or a safe threshold, only the total is reported.
    expect(trafficLines(texts(), log, undefined)[0]).toBe("The log has 18 messages (149 bytes of text).");
  });

  it("reports missed alarms, such as a verbatim repeat of an earlier one", () => {
    const again = { ...logOf([0, 1, 1, 0]), alarms: [1, 2].map((hour) => alarmAt(0, hour)) };
    const fine = { delta: 0.1, reports: 3, detected: [true, true], staleUs: 0 };
    expect(trafficLines(texts(), again, fine)).toContain(
      "The cost of filtering: without repetitions, 1 of 2 alarms is missed.",
    );
  });

  it("can use one-byte codes if the second half has no new text and there are at most 256 texts", () => {
    expect(isCodable(texts(), logOf([0, 1, 2, 0, 1, 2, 0]).series)).toBe(true);
    expect(isCodable(texts(), logOf([0, 1, 0, 1, 0, 1, 2]).series)).toBe(false);
    const many = new TextTable(Array.from({ length: 257 }, (_, i) => `Cycle ${i}`));
    const twice = logOf([...many.texts.keys(), ...many.texts.keys()]);
    expect(isCodable(many, twice.series)).toBe(false);
  });
});
