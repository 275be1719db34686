/**
 * A sensor that replays a log of text messages. A sample is an index into the text table. Its subject is the ID of the event that it
 * belongs to (0: none), and `isAbout(text, subject)` is true if any node used that text for that event.
 */
import { describe, expect, it } from "vitest";
import { streamKey } from "../../../../../models/base/random.ts";
import { builtInCatalogues } from "../../../../../src/scenario/built-in-catalogues.ts";
import { thrownBy } from "../../../../input/support.ts";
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
    expect(sensor.diagnostics).toMatchObject([
      { code: "rows-skipped", values: { count: 1, emptyCount: 1, lines: "line 7" } },
      { code: "log-reading", values: { alarmRows: 4, rows: 8 } },
    ]);
  });

  it("maps each message to its subject, and each subject to its texts", () => {
    const sensor = build();
    const { subjects, texts } = seriesOf(sensor);
    const [none, leak, belt] = [0, 1, 2];
    expect([0, 1, 2, 3, 4, 5].map((sample) => subjects.at(sample))).toEqual([none, none, leak, leak, belt, none]);
    expect(subjects.isAbout(texts.numberOf("Oil leaks"), leak)).toBe(true);
    expect(subjects.isAbout(texts.numberOf("Oil leaks"), belt)).toBe(false);
    // The last row of machine b.
    expect(subjects.isAbout(texts.numberOf("All well"), belt)).toBe(true);
  });

  it("starts a new event after a long pause for a priority label, but not for an incident number", () => {
    const log = (event) => {
      const rows = [0, 1, 3, 3.5, 27].map((hour) => `${3600 * hour},a,Emergency stop,${event}`);
      return ["timestamp,machine,text,event", ...rows].join("\n");
    };
    /** For each message, the index of the first message of its event. */
    const eventStarts = (label) => {
      const { subjects } = seriesOf(build(log(label)));
      const ids = [0, 1, 2, 3, 4].map(subjects.at);
      expect(ids.map(subjects.nameOf)).toEqual(Array(5).fill(label));
      expect(ids.every((id) => subjects.isAbout(0, id))).toBe(true);
      return ids.map((id) => ids.indexOf(id));
    };
    expect(eventStarts("high")).toEqual([0, 0, 0, 0, 4]);
    expect(eventStarts("incident 7")).toEqual([0, 0, 0, 0, 0]);
  });

  it("counts only the listed eventValues as events, and starts a new one after a pause", () => {
    const entries = [
      { hour: 0, label: "B2" },
      { hour: 1, label: "b2" },
      { hour: 2, label: "high" },
      { hour: 6, label: "B2" },
      { hour: 9, label: "b2" },
    ];
    const rows = entries.map(({ hour, label }) => `${3600 * hour},a,Oil leaks,${label}`);
    const sensor = build(["timestamp,machine,text,event", ...rows].join("\n"), { eventValues: ["b2"] });
    const ids = entries.map((_, sample) => seriesOf(sensor).subjects.at(sample));
    const eventStartHours = ids.map((id) => (id === 0 ? "no event" : entries[ids.indexOf(id)].hour));
    expect(eventStartHours).toEqual([0, 0, "no event", 0, 9]);
  });

  it("has no events without an event column", () => {
    const series = seriesOf(build(LOG, { event: undefined }));
    expect(series.windows).toBeUndefined();
    expect(series.subjects).toBeUndefined();
  });

  it("obeys the sensor laws when rotated or truncated", () => {
    for (const settings of [{}, { node: undefined }, { event: undefined, speedup: 7 }]) {
      const sensor = build(LOG, settings);
      const [phaseUs, durationUs] = [7, sensor.durationUs * 0.8];
      const partialRead = [0.2, 0.7] as const;
      const seriesFactory = (node: string, nodeIndex: number) => () =>
        sensor.series(node, nodeIndex, streamKey("", "sensor"), phaseUs, durationUs);
      obeysSensorLaws(seriesFactory("a", 3), seriesFactory("b", 1), durationUs, [partialRead]);
    }
  });

  it("cuts a text above 1,000 bytes between characters, and rejects more than 250,000 distinct texts", () => {
    const rows = (count, text) => Array.from({ length: count }, (_, i) => `${i * 60},a,${text(i)},`).join("\n");
    const log = (count, text) => `timestamp,machine,text,event\n${rows(count, text)}\n`;
    const cut = build(log(3, () => `a${"ä".repeat(500)}`));
    expect(cut.texts.texts).toEqual([`a${"ä".repeat(499)}`]);
    expect(cut.diagnostics.slice(0, 1)).toMatchObject([{ code: "texts-cut", values: { count: 3 } }]);
    expect(build(log(20_001, (i) => `Cycle ${i}`)).texts.texts).toHaveLength(20_001);
    expect(() => build(log(250_001, (i) => `Cycle ${i}`))).toThrow("more than 250000 distinct texts");
    expect(build(log(3, () => "ä".repeat(500))).durationUs).toBe(3 * MINUTE);
  });

  it("names the setting that refers to a missing column", () => {
    expect(thrownBy(() => build(LOG, { text: "message" }))).toMatchObject({
      path: "text",
      found: expect.stringContaining('no column "message"'),
    });
    expect(() => build(LOG, { event: "evnt" })).toThrow('Did you mean "event"?');
  });
});
