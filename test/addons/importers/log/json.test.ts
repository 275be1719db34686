// `understood` detects a log's format and returns its summary. The fixture (`READINGS`, `lines`) has 12 readings, 600 s apart from
// 2026-03-14 13:00: `value` starts at 21.4 and ends at 21.1, and `other` runs from 40 to 44.

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { forEachRecord } from "../../../../models/data/table/records.ts";
import { textsOf } from "../../../support/diagnostics.ts";
import { choicesOf, lines, READINGS, understood } from "./support.ts";

// The third key and its value contain braces and a quote, which must not be taken for JSON structure.
const object = (r: (typeof READINGS)[number]) => ({ time: `${r.iso}Z`, temp: r.value, "a{b": 'x}"' });
const uplink = (r: (typeof READINGS)[number]) => ({
  end_device_ids: { device_id: "loft" },
  received_at: `${r.iso}Z`,
  uplink_message: { f_cnt: r.i, f_port: 2, decoded_payload: { temperature: r.value } },
});

describe("a JSON log", () => {
  it.each([
    ["as JSON Lines", lines((r) => JSON.stringify(object(r)))],
    ["in a list", JSON.stringify(READINGS.map(object))],
    ["in a list of lists over many lines", JSON.stringify([READINGS.map(object)], undefined, 2)],
    ["after an MQTT topic", lines((r) => `home/loft/SENSOR = ${JSON.stringify(object(r))}`)],
    ["with nested objects", lines((r) => JSON.stringify({ result: uplink(r) }))],
    [
      "with Mosquitto timestamps",
      lines((r) => JSON.stringify({ tst: `${r.iso}.000000Z+0000`, payload: { t: r.value } })),
    ],
    ["with a truncated last line", `${lines((r) => JSON.stringify(object(r)))}{"time":"2026-03-`],
  ])("is read %s", (_, text) => {
    const log = understood(text);
    expect([log.rows, log.periodS, textsOf(log)]).toEqual([12, 600, []]);
    expect(log.first).toMatchObject({ time: "2026-03-14T13:00:00Z", value: 21.4 });
    expect(log.last).toMatchObject({ time: "2026-03-14T14:50:00Z", value: 21.1 });
  });

  const channel = { id: 7, name: 'a "b" [c', created_at: "2020-01-01T00:00:00Z", field1: "Temperature" };
  const feed = (r: (typeof READINGS)[number]) => ({
    created_at: `${r.iso}Z`,
    entry_id: 90 + r.i,
    field1: `${r.value}`,
  });
  it.each([
    ["beside other keys", { channel, feeds: READINGS.map(feed), more: [{ a: 1 }] }],
    ["within objects", { status: "ok", data: { page: 1, readings: READINGS.map(feed) } }],
    ["with lists of their own", { rows: READINGS.map((r) => ({ ...feed(r), gateways: [{ rssi: 1 }, { rssi: 2 }] })) }],
    ["in a list of one object", [{ channel, feeds: READINGS.map(feed) }]],
  ])("is read where one object holds the list of readings %s", (_, content) => {
    for (const indent of [undefined, 2]) {
      const log = understood(JSON.stringify(content, undefined, indent), { value: "field1" });
      expect([log.rows, log.value, log.node, log.leftOut]).toEqual([12, "field1", null, 0]);
      expect([log.first.time, log.last.time]).toEqual(["2026-03-14T13:00:00Z", "2026-03-14T14:50:00Z"]);
    }
  });

  it("with several lists in one object requires --metric, or --node to read each as a node", () => {
    const listOf = (value: "value" | "other") =>
      READINGS.map((r) => ({ ts: r.date.getTime(), value: String(r[value]) }));
    const text = JSON.stringify({ temperature: listOf("value"), humidity: listOf("other") });
    expect(choicesOf(text, { value: "value" })).toEqual({ node: ["list", "none"], metric: ["list", "none"] });
    expect(understood(text, { metric: "humidity" })).toMatchObject({ rows: 12, min: 40, max: 44 });
    expect(understood(text, { node: "list" }).nodes).toEqual(["temperature", "humidity"]);
  });

  it("has the device ID of its uplinks as a column", () => {
    expect(
      understood(
        lines((r) => JSON.stringify(uplink(r))),
        { node: "device_id" },
      ),
    ).toMatchObject({ nodes: ["loft"] });
  });

  it("takes its columns from all leading objects, named by their last key if that is unique", () => {
    const text = '{"a":{"t":1},"b":{"t":2}}\n{"c":{"u":3}} {"a":4}\n';
    const records: unknown[] = [];
    // The separator "{" selects JSON, and "x" is the file name. Each record is [line number, ...cells], with the header first.
    forEachRecord([text], "{", "x", (cells, line) => {
      records.push([line, ...cells]);
      return undefined;
    });
    expect(records).toEqual([
      [0, "a.t", "b.t", "u", "a"],
      [1, "1", "2", "", ""],
      [2, "", "", "3", ""],
      [2, "", "", "", "4"],
    ]);
  });

  const odd = (r: (typeof READINGS)[number]) => ({ ...object(r), "\\": { n: r.i } });
  it.each([
    ["as JSON Lines", `[\n${lines((r) => `at ${r.clock} ${JSON.stringify(odd(r), undefined, r.i % 3)},`)}]`],
    ["in one object", JSON.stringify({ channel, feeds: READINGS.map(odd) }, undefined, 1)],
  ])("gives the same records for any chunk boundaries, %s", async (_, text) => {
    const recordsOf = (pieces: readonly string[]) => {
      const records: unknown[] = [];
      forEachRecord(pieces, "{", "x", (cells, line) => {
        records.push([line, cells]);
        return undefined;
      });
      return records;
    };
    const whole = recordsOf([text]);
    // The header and 12 readings.
    expect(whole).toHaveLength(13);
    await fc.assert(
      fc.property(fc.array(fc.nat(text.length), { maxLength: 20 }), (cuts) => {
        const at = [0, ...cuts.sort((a, b) => a - b), text.length];
        expect(recordsOf(at.slice(1).map((end, k) => text.slice(at[k], end)))).toEqual(whole);
      }),
      { numRuns: 50 },
    );
  });
});
