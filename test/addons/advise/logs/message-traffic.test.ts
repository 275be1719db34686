/**
 * Send filters for logs of text messages. A log holds indices into a table of three texts, of which "Oil leaks" is an alarm.
 * An alarm is stale from its end until the sink receives the node's next message.
 */
import { describe, expect, it } from "vitest";
import { isCodable } from "../../../../models/base/text-novelty.ts";
import { TextTable } from "../../../../models/base/text-table.ts";
import { filterLog, trafficLines } from "../../../../src/addons/advise/logs/text-question.ts";

const HOUR = 3600e6;
const [OK, LEAK, FIXED] = [0, 1, 2];
const textTable = ({ urgent }: { urgent?: readonly number[] } = {}) =>
  new TextTable(["All well", "Oil leaks", "Well again"], urgent && new Set(urgent));
const alarmAt = (series: number, hour: number) => {
  return { series, startUs: hour * HOUR, endUs: (hour + 1) * HOUR, before: Number.NaN };
};
/** One list of messages per node, with one message an hour. */
function logOf(...messages: readonly (readonly number[])[]) {
  const series = messages.map((values) => ({
    timesUs: Float64Array.from(values, (_, i) => i * HOUR),
    values: Float64Array.from(values),
    alarm: undefined,
  }));
  const alarms = messages.flatMap((values, node) =>
    values.flatMap((text, i) => (text === LEAK && values[i - 1] !== LEAK ? [alarmAt(node, i)] : [])),
  );
  return { series, alarms, durationUs: 9 * HOUR };
}

describe("the traffic of a filtered text log", () => {
  const log = logOf([OK, OK, OK, LEAK, FIXED, FIXED, OK, OK, OK], Array(9).fill(OK));

  it("lists the messages sent, the alarms detected and the longest stale alarm", () => {
    const withoutRepetitions = filterLog(log, (text, lastSent) => text !== lastSent);
    // The last text is that of the second node.
    expect(withoutRepetitions).toMatchObject({ texts: [OK, LEAK, FIXED, OK, OK], detected: [true], staleUs: 0 });
    // Nothing follows the alarm message, so the alarm is stale from hour 4 to the log's end at hour 9.
    const onlyAlarms = filterLog(log, (text) => text === LEAK);
    expect(onlyAlarms).toMatchObject({ texts: [LEAK], detected: [true], staleUs: 5 * HOUR });
    expect(filterLog(log, (text) => text === FIXED).detected).toEqual([false]);
  });

  it("is described in messages and bytes, with the duration of stale alarms", () => {
    const resonanceResult = { delta: 0.7, reports: 3, detected: [true], staleUs: 3 * HOUR };
    expect(trafficLines(textTable({ urgent: [LEAK] }), log, resonanceResult)).toEqual([
      "Of the log’s 18 messages (149 bytes of text), 5 without repetitions (43 bytes), 1 by priority (9 bytes) and 3 with Resonance at 0.7 are left to send.",
      "The cost of filtering: by priority, an alarm stays raised for up to 5 h after its end; with Resonance at 0.7, an alarm stays raised for up to 3 h after its end.",
      "A code for each of the 3 texts takes 1 byte a message.",
    ]);
    // Without urgent texts or a safe threshold, only the total is reported.
    expect(trafficLines(textTable(), log, undefined)[0]).toBe("The log has 18 messages (149 bytes of text).");
  });

  it("reports missed alarms, such as a verbatim repeat of an earlier one", () => {
    const repeatedAlarm = { ...logOf([OK, LEAK, LEAK, OK]), alarms: [1, 2].map((hour) => alarmAt(0, hour)) };
    const resonanceResult = { delta: 0.1, reports: 3, detected: [true, true], staleUs: 0 };
    expect(trafficLines(textTable(), repeatedAlarm, resonanceResult)).toContain(
      "The cost of filtering: without repetitions, 1 of 2 alarms is missed.",
    );
  });

  it("can use one-byte codes if the second half has no new text and there are at most 256 texts", () => {
    expect(isCodable(textTable(), logOf([OK, LEAK, FIXED, OK, LEAK, FIXED, OK]).series)).toBe(true);
    expect(isCodable(textTable(), logOf([OK, LEAK, OK, LEAK, OK, LEAK, FIXED]).series)).toBe(false);
    const many = new TextTable(Array.from({ length: 257 }, (_, i) => `Cycle ${i}`));
    const twice = logOf([...many.texts.keys(), ...many.texts.keys()]);
    expect(isCodable(many, twice.series)).toBe(false);
  });
});
