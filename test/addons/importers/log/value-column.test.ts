/** Choosing the value column among the other columns that devices, gateways and historians write. */

import { describe, expect, it } from "vitest";
import { toLogText } from "../../../../models/data/table/sample.ts";
import { detectLog } from "../../../../src/addons/importers/log/detect-log.ts";
import { thrownBy } from "../../../input/support.ts";

const at = (i, stepS = 600) => new Date(Date.UTC(2026, 11, 1) + i * stepS * 1000).toISOString();
const temperature = (i) => (21 + Math.sin(i)).toFixed(2);
const rows = (make, count = 24) => Array.from({ length: count }, (_, i) => make(i));
const read = (lines, hints = {}) => detectLog(toLogText(lines.join("\n")), "log.csv", hints);

describe("the value column", () => {
  it.each([
    "uptime",
    "from",
    "hop_limit",
    "qos",
    "linkquality",
    "voltage",
    "free_heap",
    "air_util_tx",
    "anything_else",
  ])("is the column named after a physical quantity, not a preceding %s", (other) => {
    const log = read([`time,${other},temperature`, ...rows((i) => `${at(i)},${(i * 37) % 11},${temperature(i)}`)]);
    expect(log.columns.value).toBe("temperature");
  });

  it.each([
    ["Zähler Pakete", "Raumtemperatur"],
    ["Batteriespannung", "Außentemperatur"],
    ["reintentos", "temperatura"],
    ["signaalsterkte", "temperatuur"],
    ["Qualité", "Température extérieure"],
    ["crc_ok", "t_c"],
    ["errors", "t1"],
    ["tiempo_ms", "voltaje"],
    ["errors", "whatever"],
  ])("is not %s, but %s", (other, value) => {
    const log = read([`time,${other},${value}`, ...rows((i) => `${at(i)},${(i * 37) % 11},${temperature(i)}`)]);
    // `alikeValues` would list columns that appear to hold the same quantity.
    expect([log.columns.value, log.alikeValues]).toEqual([value, []]);
  });

  it.each(["Freezer", "Loop 1", "Signal", "Bathroom"])("may be called %s", (name) => {
    const log = read([`time,${name},Battery`, ...rows((i) => `${at(i)},${temperature(i)},${(i * 37) % 11}`)]);
    expect(log.columns.value).toBe(name);
    expect(
      read([`time,rssi,${name}`, ...rows((i) => `${at(i)},${(i * 37) % 11},${temperature(i)}`)]).columns.value,
    ).toBe(name);
  });

  it("may have a header that spans two lines", () => {
    const heads = ["            Temp    Hi   Out", "Date  Time   Out  Temp   Hum"];
    const log = read(
      [...heads, ...rows((i) => `01/12/26 ${at(i).slice(11, 16)} ${temperature(i)} 99.5 ${50 + (i % 7)}`)],
      {
        dateOrder: "day-month-year",
      },
    );
    expect([log.columns.value, log.rows.values[0], log.alikeValues]).toEqual(["Out", 21, []]);
  });

  it("is the only column named after a quantity, even if most of its values are missing", () => {
    const log = read(["time,tmpf, drct", ...rows((i) => `${at(i)},${i % 12 === 5 ? "48.00" : "M"},${100 + (i % 7)}`)]);
    expect([log.columns.value, log.rows.values.length, log.rows.emptyCount]).toEqual(["tmpf", 2, 22]);
  });

  it("may increase by one per row if it is named after a quantity", () => {
    const log = read(["time,linkquality,illuminance", ...rows((i) => `${at(i)},${(i * 37) % 11},${100 + i}`)]);
    expect(log.columns.value).toBe("illuminance");
  });

  it("is found in JSON embedded in a JSON string or a CSV cell", () => {
    const inside = (i) => JSON.stringify({ temperature: Number(temperature(i)), humidity: 50 });
    const json = rows((i) => JSON.stringify({ topic: `room/${i % 2}`, payload: inside(i), qos: 0, time: at(i >> 1) }));
    const csv = rows((i) => `${at(i >> 1)},room/${i % 2},"${inside(i).replaceAll('"', '""')}"`);
    for (const log of [read(json), read(["time,topic,payload", ...csv])]) {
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
    const log = read([
      "time,value,quality",
      ...rows((i) => `${at(i)},${i === 5 ? "0,Q" : `${temperature(i)},Q`}`.replace("Q", i === 5 ? bad : good)),
    ]);
    expect([log.rows.values.length, log.rows.emptyCount, log.format.quality]).toEqual([23, 1, "quality"]);
    expect(Math.min(...log.rows.values)).toBeGreaterThan(19);
  });

  it("is not detected in a counter column", () => {
    const log = read(["time,value,status", ...rows((i) => `${at(i)},${temperature(i)},${i % 3}`)]);
    expect([log.rows.values.length, log.format.quality]).toEqual([24, undefined]);
  });
});

it("a repeated round value far below the rest is dropped as a sentinel, but a plausible low value is kept", () => {
  // Four of the 24 rows have the low value.
  const log = (low) => read(["time,temperature", ...rows((i) => `${at(i)},${i % 6 === 5 ? low : temperature(i)}`)]);
  expect(log("-200").rows.values).toHaveLength(20);
  expect(log("-12").rows.values).toHaveLength(24);
});

it("the node column is detected from per-node time offsets, whatever its name", () => {
  // Three labels take turns, each 900 s apart; `late` times `stepS` is each label's offset in seconds.
  const late = [0, 7, 14];
  const log = (stepS) =>
    read([
      "time,who,temperature",
      ...rows((i) => `${at(1, (i - (i % 3)) * 300 + late[i % 3] * stepS)},n${i % 3},${temperature(i)}`, 36),
    ]);
  expect(log(1).columns.node).toBe("who");
  // Evenly spaced timestamps indicate a single node with a rotating label, such as a shift.
  expect(log(300 / 7).columns.node).toBeUndefined();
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

  it("are rejected if they are different quantities, unless --metric or --node is given", () => {
    expect(thrownBy(() => log(1.2)).found).toContain("2 quantities");
    expect(log(1.2, { metric: "TT101" }).rows.values).toHaveLength(12);
    expect(log(1.2, { node: "tag" }).rows.nodeNames).toEqual(["TT101", "PT205"]);
  });

  it("become nodes if their values are similar", () => {
    expect(log(21).rows.nodeNames).toEqual(["TT101", "PT205"]);
  });
});

it("text after a few numbers is not taken as the unit", () => {
  const unit = (cell) => read(["time,what", ...rows((i) => `${at(i)},${cell(i)}`)]).unit;
  expect(unit((i) => (i === 3 ? "3 doors" : temperature(i)))).toBeUndefined();
  expect(unit((i) => `${i} doors`)).toBe("doors");
  expect(unit((i) => (i % 2 === 0 ? `${i} kW` : i))).toBe("kW");
});
