/** Reading the value column beside the other columns that devices, gateways and historians write. */

import { describe, expect, it } from "vitest";
import { toLogText } from "../../../../models/data/table/sample.ts";
import { detectLog } from "../../../../src/addons/importers/log/detect-log.ts";
import { questionsOf } from "./support.ts";

const at = (i, stepS = 600) => new Date(Date.UTC(2026, 11, 1) + i * stepS * 1000).toISOString();
const temperature = (i) => (21 + Math.sin(i)).toFixed(2);
const rows = (make, count = 24) => Array.from({ length: count }, (_, i) => make(i));
const read = (lines, hints = {}) => detectLog(toLogText(lines.join("\n")), "log.csv", hints);

describe("the value column", () => {
  it("may have a header that spans two lines", () => {
    const heads = ["            Temp    Hi   Out", "Date  Time   Out  Temp   Hum"];
    const lines = [...heads, ...rows((i) => `01/12/26 ${at(i).slice(11, 16)} ${temperature(i)} 99.5 ${50 + (i % 7)}`)];
    const hints = { dateOrder: "day-month-year", node: "none" } as const;
    expect(questionsOf(lines.join("\n"), hints)[0].choices[0]).toMatchObject({
      name: "Out",
      about: '"21.00" (Temp Out)',
    });
    expect(read(lines, { ...hints, value: "Out" }).rows.values[0]).toBe(21);
  });

  it("may lack most of its values", () => {
    const log = read(["time,tmpf, drct", ...rows((i) => `${at(i)},${i % 12 === 5 ? "48.00" : "M"},${100 + (i % 7)}`)], {
      value: "tmpf",
      node: "none",
    });
    expect([log.columns.value, log.rows.values.length, log.rows.emptyCount]).toEqual(["tmpf", 2, 22]);
  });

  it("is found in JSON embedded in a JSON string or a CSV cell", () => {
    const inside = (i) => JSON.stringify({ temperature: Number(temperature(i)), humidity: 50 });
    const json = rows((i) => JSON.stringify({ topic: `room/${i % 2}`, payload: inside(i), qos: 0, time: at(i >> 1) }));
    const csv = rows((i) => `${at(i >> 1)},room/${i % 2},"${inside(i).replaceAll('"', '""')}"`);
    for (const log of [json, ["time,topic,payload", ...csv]].map((lines, at) =>
      read(lines, { node: ["topic", "column 2"][at] }),
    )) {
      expect(log.columns.value).toBe("temperature");
      expect(log.rows.nodeNames).toEqual(["room/0", "room/1"]);
      expect(log.rows.values[0]).toBe(21);
    }
  });
});

describe("a quality column", () => {
  it.each([
    ["Good", "Bad"],
    ["192", "0"],
    ["true", "false"],
  ])("marks a reading as missing if it differs from the usual %s", (good, bad) => {
    const log = read(
      [
        "time,value,quality",
        ...rows((i) => `${at(i)},${i === 5 ? "0,Q" : `${temperature(i)},Q`}`.replace("Q", i === 5 ? bad : good)),
      ],
      { value: "value" },
    );
    expect([log.rows.values.length, log.rows.emptyCount, log.format.quality]).toEqual([23, 1, "quality"]);
    expect(Math.min(...log.rows.values)).toBeGreaterThan(19);
  });

  it("is not detected in a counter column", () => {
    const log = read(["time,value,status", ...rows((i) => `${at(i)},${temperature(i)},${i % 3}`)], {
      value: "value",
      node: "none",
    });
    expect([log.rows.values.length, log.format.quality]).toEqual([24, undefined]);
  });
});

it("a repeated round value far below the rest is dropped as a sentinel, but a plausible low value is kept", () => {
  // Four of the 24 rows have the low value.
  const log = (low) => read(["time,temperature", ...rows((i) => `${at(i)},${i % 6 === 5 ? low : temperature(i)}`)]);
  expect(log("-200").rows.values).toHaveLength(20);
  expect(log("-12").rows.values).toHaveLength(24);
});

describe("tags in one column", () => {
  const log = (pressure, hints = {}) =>
    read(
      [
        "time,tag,value",
        ...rows((i) => `${at(i >> 1)},${i % 2 === 0 ? "TT101" : "PT205"},${i % 2 === 0 ? temperature(i) : pressure}`),
      ],
      hints,
    );

  it("are quantities or nodes, as the user says", () => {
    expect(() => log(1.2, { value: "value" })).toThrow(/--node tag.*--metric/s);
    expect(log(1.2, { metric: "TT101" }).rows.values).toHaveLength(12);
    expect(log(1.2, { node: "tag" }).rows.nodeNames).toEqual(["TT101", "PT205"]);
  });
});

it("text after a few numbers is not taken as the unit", () => {
  const unit = (cell) => read(["time,what", ...rows((i) => `${at(i)},${cell(i)}`)]).unit;
  expect(unit((i) => (i === 3 ? "3 doors" : temperature(i)))).toBeUndefined();
  expect(unit((i) => `${i} doors`)).toBe("doors");
  expect(unit((i) => (i % 2 === 0 ? `${i} kW` : i))).toBe("kW");
});
