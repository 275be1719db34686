/** A reader asks what a column means, and its heading decides nothing. All rows are model-written. */

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { formatQuestions } from "../../../../src/addons/importers/log/open-questions.ts";
import { checkProperty } from "../../../support/properties.ts";
import { choicesOf, messagesOf, questionsOf, understood } from "./support.ts";

const at = (row, stepS = 600) => new Date(Date.UTC(2026, 3, 16) + row * stepS * 1000).toISOString();
const tableOf = (head, cellsAt, { rows = 24, timeAt = at } = {}) =>
  [`time,${head}`, ...Array.from({ length: rows }, (_, row) => `${timeAt(row)},${cellsAt(row)}`)].join("\n");
const wave = (row) => (8 + Math.sin(row / 3)).toFixed(3);
const CAUSES = ["pump_dry", "link_down", "mains_low"];

describe("the column of values", () => {
  const pond = (head) => tableOf(head, (row) => `${3.5 + (row % 2) / 100},${wave(row)}`);

  it("is asked for if several columns change, with a cell of each", () => {
    const [question, ...others] = questionsOf(pond("BV (Volts),DO (mg/l)"));
    expect(question.choices.slice(0, 2)).toMatchObject([
      { name: "BV (Volts)", about: '"3.5"' },
      { name: "DO (mg/l)", about: '"8.000"' },
    ]);
    expect(others).toEqual([]);
    expect(understood(pond("BV (Volts),DO (mg/l)"), { value: "DO (mg/l)" }).first.value).toBe(8);
  });

  it("is asked for under any headings", async () => {
    const headings = ["temperature", "value", "battery", "rssi", "id", "noise", "message", "count", "level", "text"];
    const property = fc.property(fc.shuffledSubarray(headings, { minLength: 2, maxLength: 2 }), (names) => {
      expect(choicesOf(pond(names.join()))).toEqual({ value: [...names, "all"] });
    });
    await fc.assert(property, { seed: 1 });
  });

  it.each([
    ["a constant", (row) => `probe-7,${wave(row)}`],
    ["row numbers", (row) => `${row + 1},${wave(row)}`],
    ["a further time", (row) => `${at(row + 1)},${wave(row)}`],
    ["an empty column", (row) => `,${wave(row)}`],
  ])("needs no answer beside %s", (_, cellsAt) => {
    expect(understood(tableOf("other,depth", cellsAt))).toMatchObject({ value: "depth", node: null, rows: 24 });
  });

  it("may be a constant text, if only names change", () => {
    expect(choicesOf(tableOf("device,message", (row) => `pump-${row % 3},Supply has failed`)).value).toEqual([
      "device",
      "message",
    ]);
  });

  it("is chosen among all columns of a table without headings, whose first rows are short", () => {
    const cellsAt = (row) => (row < 3 ? "12.79" : `0.5,${wave(row)},${wave(row + 1)}`);
    const text = tableOf("", cellsAt).replace("time,\n", "");
    expect(choicesOf(text).value).toEqual(["column 3", "column 4", "all"]);
    expect(understood(text, { value: "column 3" }).rows).toBe(21);
  });

  it("may change only in rows beyond the sample", () => {
    const text = tableOf("door,supply", (row) => `${row === 30_011 ? 1 : 0},${wave(row)}`, { rows: 40_000 });
    expect(choicesOf(text).value).toContain("door");
  });
});

describe("the column of nodes", () => {
  it.each([
    ["names that take turns", (row) => `n${row % 3}`, at],
    ["numbers that take turns", (row) => 41 + (row % 2), at],
    ["nodes that are listed one after the other", (row) => 7 + Math.floor(row / 12), (row) => at(row % 12)],
    ["addresses with bursts of rows", (row) => `10.0.0.${11 + ((row >> 2) % 2)}`, (row) => at(row * row, 7)],
  ])("is asked for, and never assumed, for %s", (_, nameAt, timeAt) => {
    const text = tableOf("x,depth", (row) => `${nameAt(row)},${wave(row)}`, { timeAt });
    expect(choicesOf(text, { value: "depth" }).node).toEqual(["x", "none"]);
    expect(understood(text, { value: "depth", node: "x", betweenRows: "missing" }).nodes.length).toBeGreaterThan(1);
  });

  it.each([
    ["fractions", (row) => `3.${1 + (row % 2)}`],
    ["negative numbers", (row) => -90 - (row % 2)],
    ["a slow change in an even series", (row) => 40 + (row >> 3)],
  ])("is not asked for beside %s", (_, cellAt) => {
    expect(
      choicesOf(
        tableOf("x,depth", (row) => `${cellAt(row)},${wave(row)}`),
        { value: "depth" },
      ),
    ).toEqual({});
  });
});

describe("a column of quantities", () => {
  const cellsAt = (row) => `n${row % 2},hall ${row % 2},${row % 4 < 2 ? "depth" : "flow"},${wave(row)}`;
  const text = tableOf("a,b,c,d", cellsAt, { timeAt: (row) => at(row >> 2) });

  it("is asked for if it changes within a node's rows", () => {
    expect(choicesOf(text, { value: "d", node: "a" })).toEqual({ metric: ["c", "none"] });
    expect(understood(text, { value: "d", node: "a", metric: "flow" })).toMatchObject({
      rows: 12,
      nodes: ["n0", "n1"],
    });
  });
});

describe("all questions come at once", () => {
  const COLUMNS = {
    address: (row) => 11 + (row % 4),
    cause: (row) => CAUSES[row % 3],
    note: (row) => (row % 5 ? "Entered by the night shift" : ""),
    state: (row) => ((row >> 2) % 2 ? "raised" : "gone"),
    depth: wave,
    channel: (row) => 11 + (row % 5),
  };
  const logs = fc.record({
    names: fc.shuffledSubarray(Object.keys(COLUMNS), { minLength: 2 }),
    timeAt: fc.constantFrom(at, (row) => at(row * row, 7)),
    picks: fc.array(fc.nat(), { minLength: 4, maxLength: 4 }),
  });

  /** Whatever is answered, no question comes up that the first round lacked. */
  const law = (firstRoundOf) =>
    fc.property(logs, ({ names, timeAt, picks }) => {
      const text = tableOf(names.join(), (row) => names.map((name) => COLUMNS[name](row)).join(), { timeAt });
      const first = firstRoundOf(text);
      const hints = {};
      for (const [round, flag] of ["value", "node"].entries()) {
        const choices = choicesOf(text, hints)[flag];
        if (choices !== undefined) hints[flag] = choices[picks[round] % choices.length];
        fc.pre(hints.value !== "all");
        for (const [later, offered] of Object.entries(choicesOf(text, hints)))
          expect(first[later]).toEqual(expect.arrayContaining(offered));
      }
    });

  it("for any columns", () => fc.assert(law(choicesOf), { seed: 1 }));

  it("broken twin: not if the first round has only one", async () => {
    expect(
      (
        await checkProperty(
          law((text) => ({ value: choicesOf(text).value })),
          { seed: 1 },
        )
      ).failed,
    ).toBe(true);
  });

  it.each([
    ["date-order", "Date,a,b\n03/04/2026,1.5,2.5\n04/05/2026,2.5,3.5\n03/06/2026,3.5,1.5"],
    ["timestamp", "time,a,b\n0,1.5,2.5\n10,2.5,3.5\n20,3.5,1.5"],
  ])("with that about the %s", (flag, text) => {
    expect(Object.keys(choicesOf(text))).toEqual([flag, "value"]);
  });
});

describe("the alarms of a table of messages", () => {
  const journal = tableOf("cause,grade", (row) => `${CAUSES[row % 3]},${row % 8 ? "ok" : "severe"}`);

  it("are asked for with the values of each column, rarest first", () => {
    const [{ flag, choices }] = questionsOf(journal, { value: "cause" });
    expect([flag, choices[0].name, choices[0].values]).toEqual(["event", "grade", ["severe", "ok"]]);
    expect(messagesOf(journal, { value: "cause", event: "grade=severe" }).eventRowCount).toBe(3);
    expect(messagesOf(journal, { value: "cause", event: "none" }).eventRowCount).toBe(0);
  });

  it("cannot be named for readings", () => {
    const text = tableOf("depth,grade", (row) => `${wave(row)},${row % 8 ? "ok" : "severe"}`);
    expect(() => understood(text, { value: "depth", event: "grade" })).toThrow("--event is for a log of messages");
  });
});

describe("a table whose headings all name roles", () => {
  const cellsAt = (row) => `n${row % 2},${CAUSES[row % 3]},${row % 8 ? "" : "leak"}`;

  it("needs no answer", () => {
    expect(messagesOf(tableOf("node,text,event", cellsAt)).columns).toMatchObject({
      text: "text",
      node: "node",
      event: "event",
    });
    expect(understood(tableOf("node,value", (row) => `n${row % 2},${wave(row)}`)).nodes).toEqual(["n0", "n1"]);
  });

  it("is asked about as soon as one heading does not", () => {
    expect(Object.keys(choicesOf(tableOf("node,text,remark", cellsAt)))).toContain("value");
  });
});

it("prints a flag that can be pasted for each choice, and keeps the last one in a long list", () => {
  const names = Array.from({ length: 60 }, (_, k) => `tank \u001b$${k}`);
  const [question] = questionsOf(tableOf(names.join(), (row) => names.map(() => wave(row)).join()));
  const lines = formatQuestions([question])[0].split("\n");
  expect(lines[1]).toContain("--value $'tank \\033$0'");
  expect([lines.length, lines.at(-2)]).toEqual([42, expect.stringContaining("--value all")]);
  expect(lines.join("")).not.toContain("\u001b");
});
