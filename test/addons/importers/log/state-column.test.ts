/** Binary sensors. */

import { describe, expect, it } from "vitest";
import { readRows } from "../../../../src/addons/recordings/models/recording/rows.ts";
import { textsOf } from "../../../support/diagnostics.ts";
import { choicesOf, lines, understood } from "./support.ts";

// `lines` writes one row for each of 12 readings with index `r.i`; `understood` detects the log's format and returns a summary.
const isOpen = (r) => r.i % 4 === 1;
const payload = (r) => ({ last_seen: `${r.iso}Z`, battery: 97, contact: !isOpen(r), linkquality: 90 + (r.i % 7) });

describe("a binary state column", () => {
  it("is read from JSON", () => {
    const log = understood(
      lines((r) => JSON.stringify(payload(r))),
      { value: "contact", node: "none" },
    );
    expect(log).toMatchObject({ value: "contact", node: null, rows: 12, min: 0, max: 1, first: { value: 1 } });
    expect(textsOf(log)).toEqual([expect.stringMatching(/"contact".* 0 .*false.* 1 .*true/)]);
  });

  it.each([
    ["open", "closed"],
    ["ON", "OFF"],
    ["auf", "zu"],
  ])("maps %s to 1, whatever its name, if it is the only candidate", (one, zero) => {
    const log = understood(
      `time,shed\n${lines((r) => `${r.iso},${r.i === 5 ? "unavailable" : isOpen(r) ? one : zero}`)}`,
    );
    expect(log).toMatchObject({ value: "shed", rows: 11, empty: 1, first: { value: 0 }, max: 1 });
  });

  it("is offered beside a numeric quantity", () => {
    const text = `time,contact,temp\n${lines((r) => `${r.iso},${isOpen(r)},${r.value}`)}`;
    expect(choicesOf(text).value).toEqual(["contact", "temp"]);
    expect(understood(text, { value: "contact" }).max).toBe(1);
  });
});

it("rows with a state that the format does not list are skipped", () => {
  // `names` and `data` are the line numbers of the header and the first row; `states` are the words for 0 and 1.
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
