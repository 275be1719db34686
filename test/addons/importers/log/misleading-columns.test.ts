import { describe, expect, it } from "vitest";
import { parsePositions } from "../../../../models/data/site/position-table.ts";
import { unitInName } from "../../../../models/data/table/number.ts";
import { lines, READINGS, understood } from "./support.ts";

const day = (i) => `2026-03-${10 + i}`;

describe("a column beside a date", () => {
  it.each([
    ["airtime", (i) => `0.${100 + ((i * 370) % 900)}`],
    ["wait_time", (i) => (i * 7) % 20],
    ["sunshine hours", (i) => (i * 5) % 11],
    ["duration", (i) => `00:${10 + ((i * 7) % 40)}:00`],
  ])("%s is no time of day", (name, cell) => {
    const log = understood(`date,temperature,${name}\n${lines(({ i, value }) => `${day(i)},${value},${cell(i)}`)}`, {
      value: "temperature",
      node: "none",
    });
    expect(log).toMatchObject({ time: "date", periodS: 86_400 });
  });

  it.each(["hour", "sample_time"])("%s is one if it orders the rows of a day", (name) => {
    const log = understood(`date,${name},temperature\n${lines(({ i, value }) => `2026-03-14,${i},${value}`)}`);
    expect(log).toMatchObject({ time: `date + ${name}`, periodS: 3600 });
  });
});

describe("rows in no order", () => {
  const shuffled = READINGS.map((_, i) => READINGS[(i * 5 + 3) % 12]);
  const write = (readings, time) =>
    `time,device,temperature\n${["a", "b", "c"].flatMap((name, n) => readings.map((one) => `${time(one)},${name},${one.value + n}\n`)).join("")}`;

  it.each([
    ["dates", ({ iso }) => iso],
    ["epoch times", ({ date }) => date.getTime() / 1000],
  ])("with %s are read as if they were sorted", (_, time) => {
    const read = (readings) => understood(write(readings, time), { node: "device" });
    expect(read(shuffled)).toEqual(read(READINGS));
    expect(read(shuffled)).toMatchObject({ nodes: ["a", "b", "c"], periodS: 600, spanS: 6600 });
  });
});

it.each([
  ["PM10_ug/m3", "ug/m3"],
  ["PM10, mg/m3", "mg/m3"],
  ["wind m/s", "m/s"],
  ["flow_kg/h", "kg/h"],
  ["Volume/m3", "m3"],
  ["t/s", "s"],
  ["Sensor A/mV", "mV"],
])("the unit of %s is %s", (name, unit) => {
  expect(unitInName(name)).toBe(unit);
});

describe("--value all", () => {
  it("reads columns with and without exponents", () => {
    const text = `time,p-1,p-2\n${lines(({ iso, value }) => `${iso},${value.toExponential(2).replace("e+", "E+0")},${value}`)}`;
    expect(understood(text, { value: "all" })).toMatchObject({ nodes: ["p-1", "p-2"], rows: 24, diagnostics: [] });
  });
});

it("takes names that differ in the kind of space for one node", () => {
  const rows = lines(({ i, iso, value }) => `${iso},room${[" ", "\u00a0", "\u202f"][i % 3]}${i % 2},${value}`);
  expect(understood(`time,node,value\n${rows}`).nodes).toHaveLength(2);
});

it.each(["device_id", "Sensor Name", "dev_eui", "station"])("positions are named by %s, as in logs", (heading) => {
  const text = `${heading},platform,lat,lng\nroof-a,indoor,46.51,6.62\nroof-b,NA,46.52,6.63\n`;
  expect(parsePositions(text, "places.csv").map(({ name }) => name)).toEqual(["roof-a", "roof-b"]);
});
