/** Sensors that say one of two things. */
import { describe, expect, it } from "vitest";
import { readRows } from "../../../models/data/recording/rows.ts";
import { lines, understood } from "./support.ts";

const isOpen = (r) => r.i % 4 === 1;
const payload = (r) => ({ last_seen: `${r.iso}Z`, battery: 97, contact: !isOpen(r), linkquality: 90 + (r.i % 7) });

describe("a sensor of two states", () => {
  it("is the reading beside how well its radio is heard", () => {
    const log = understood(lines((r) => JSON.stringify(payload(r))));
    expect(log).toMatchObject({ value: "contact", node: null, rows: 12, min: 0, max: 1, first: { value: 1 } });
    expect(log.warnings).toEqual(['"contact" is read as 0 for false and 1 for true.']);
  });

  it.each([
    ["open", "closed"],
    ["ON", "OFF"],
    ["auf", "zu"],
  ])("says %s for 1, whatever its column is called, where there is nothing else", (one, zero) => {
    const log = understood(
      `time,shed\n${lines((r) => `${r.iso},${r.i === 5 ? "unavailable" : isOpen(r) ? one : zero}`)}`,
    );
    expect(log).toMatchObject({ value: "shed", rows: 11, empty: 1, first: { value: 0 }, max: 1 });
  });

  it("does not come before a quantity, unless somebody asks for it", () => {
    const text = `time,contact,temp\n${lines((r) => `${r.iso},${isOpen(r)},${r.value}`)}`;
    expect(understood(text).value).toBe("temp");
    expect(understood(text, { value: "contact" }).max).toBe(1);
  });
});

it("rows whose words the format does not name have no reading", () => {
  const format = {
    separator: "comma",
    names: 1,
    data: 2,
    time: "any",
    order: "oldest-first",
    states: ["shut", "open"],
  };
  const rows = readRows(["t,door\n1,open\n2,ajar\n3,shut\n"], "x.csv", { timestamp: "t", value: "door" }, format);
  expect([[...rows.values], rows.skipped.count]).toEqual([[1, 0], 1]);
});
