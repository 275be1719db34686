import { describe, expect, it } from "vitest";
import { streamKey } from "../../../../../models/base/random.ts";
import { builtInCatalogues } from "../../../../../src/scenario/built-in-catalogues.ts";
import { MINUTE } from "../../../../models/sensor/support.ts";
import { obeysSensorLaws, samplesOf } from "../../../../support/laws/sensor.ts";

const LOG = `timestamp,machine,text,event
2026-01-01T00:00Z,a,All well,
2026-01-01T00:01Z,a,"=1+1, <b>bold</b>",no
2026-01-01T00:02Z,a,Oil leaks,leak
2026-01-01T00:03Z,a,The valve loses oil,leak
2026-01-01T00:04Z,a,The belt slips,belt
2026-01-01T00:05Z,a,,
2026-01-01T00:06Z,a,All well,
2026-01-01T00:00Z,b,offline,
2026-01-01T00:01Z,b,All well,belt
`;

const build = (text = LOG, settings = {}) =>
  builtInCatalogues.sensors.text.build(
    { file: "log.csv", timestamp: "timestamp", text: "text", event: "event", node: "machine", speedup: 1, ...settings },
    { text: () => text },
  );
const seriesOf = (sensor, node = "a", durationUs = sensor.durationUs) =>
  sensor.series(node, 0, streamKey("", "sensor"), 0, durationUs);

describe("a log of messages", () => {
  it("indexes each distinct text, whatever it contains", () => {
    const sensor = build();
    const textsOf = (node) => samplesOf(seriesOf(sensor, node)).values.map((value) => sensor.texts.textOf(value));
    expect(textsOf("a")).toEqual([
      "All well",
      "=1+1, <b>bold</b>",
      "Oil leaks",
      "The valve loses oil",
      "The belt slips",
      "All well",
    ]);
    expect(textsOf("b")).toEqual(["offline", "All well"]);
    expect(sensor.texts.texts).toHaveLength(6);
    expect(sensor.warnings).toEqual(["log.csv: 1 missing message left out (line 7)."]);
  });

  it("maps each message to its subject, and each subject to its texts", () => {
    const sensor = build();
    const { subjects, texts } = seriesOf(sensor);
    expect([0, 1, 2, 3, 4, 5].map((ordinal) => subjects.at(ordinal))).toEqual([0, 0, 1, 1, 2, 0]);
    expect(subjects.isAbout(texts.numberOf("Oil leaks"), 1)).toBe(true);
    expect(subjects.isAbout(texts.numberOf("Oil leaks"), 2)).toBe(false);
    expect(subjects.isAbout(texts.numberOf("All well"), 2)).toBe(true);
  });

  it("starts a new event after a long pause for a priority label, but not for an incident number", () => {
    const log = (event) => {
      const rows = [0, 1, 3, 3.5, 27].map((hour) => `${3600 * hour},a,Emergency stop,${event}`);
      return ["timestamp,machine,text,event", ...rows].join("\n");
    };
    const eventsOf = (event) => {
      const { subjects } = seriesOf(build(log(event)));
      const numbers = [0, 1, 2, 3, 4].map(subjects.at);
      expect(numbers.map(subjects.nameOf)).toEqual(Array(5).fill(event));
      expect(numbers.every((number) => subjects.isAbout(0, number))).toBe(true);
      return numbers.map((number) => numbers.indexOf(number));
    };
    expect(eventsOf("high")).toEqual([0, 0, 0, 0, 4]);
    expect(eventsOf("incident 7")).toEqual([0, 0, 0, 0, 0]);
  });

  it("counts only the listed eventValues as events, and starts a new one after a pause", () => {
    const cells = [
      [0, "B2"],
      [1, "b2"],
      [2, "high"],
      [6, "B2"],
      [9, "b2"],
    ];
    const rows = cells.map(([hour, event]) => `${3600 * Number(hour)},a,Oil leaks,${event}`);
    const sensor = build(["timestamp,machine,text,event", ...rows].join("\n"), { eventValues: ["b2"] });
    const numbers = cells.map((_, ordinal) => seriesOf(sensor).subjects.at(ordinal));
    expect(numbers.map((number) => number && numbers.indexOf(number) + 1)).toEqual([1, 1, 0, 1, 5]);
  });

  it("has no events without an event column", () => {
    const series = seriesOf(build(LOG, { event: undefined }));
    expect([series.windows, series.subjects]).toEqual([undefined, undefined]);
  });

  it("obeys the sensor laws when rotated or truncated", () => {
    for (const settings of [{}, { node: undefined }, { event: undefined, speedup: 7 }]) {
      const sensor = build(LOG, settings);
      const make = (node: string, index: number) => () =>
        sensor.series(node, index, streamKey("", "sensor"), 7, sensor.durationUs * 0.8);
      obeysSensorLaws(make("a", 3), make("b", 1), sensor.durationUs * 0.8, [[0.2, 0.7]]);
    }
  });

  it("rejects a text above 1,000 bytes, and more than 20,000 distinct texts", () => {
    const rows = (count, text) => Array.from({ length: count }, (_, i) => `${i * 60},a,${text(i)},`).join("\n");
    const log = (count, text) => `timestamp,machine,text,event\n${rows(count, text)}\n`;
    expect(() => build(log(3, () => "ä".repeat(501)))).toThrow("a text of 1002 bytes on line 2");
    expect(() => build(log(20_001, (i) => `Cycle ${i}`))).toThrow("more than 20000 distinct texts");
    expect(build(log(3, () => "ä".repeat(500))).durationUs).toBe(3 * MINUTE);
  });

  it("names the setting that refers to a missing column", () => {
    expect(() => build(LOG, { text: "message" })).toThrow('text: found no column "message"');
    expect(() => build(LOG, { event: "evnt" })).toThrow('Did you mean "event"?');
  });
});
