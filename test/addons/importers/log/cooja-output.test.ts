/** Cooja's mote output. All lines are model-written. */

import { describe, expect, it } from "vitest";
import { messagesOf, understood } from "./support.ts";

const TEXTS = ["[INFO: RPL       ] Joined the network", "[WARN: App       ] No reply,\ttrying again", "Load 12"];
const padded = (value, digits = 2) => String(Math.floor(value)).padStart(digits, "0");
const timeOf = (ms) =>
  `${ms < 3600e3 ? "" : `${Math.floor(ms / 3600e3)}:`}${padded((ms / 60e3) % 60)}:${padded((ms / 1e3) % 60)}.${padded(ms % 1e3, 3)}`;
const STEP_MS = 37_131;
const linesFrom = (startMs, lineAt) =>
  Array.from({ length: 24 }, (_, row) => lineAt(timeOf(startMs + row * STEP_MS), row)).join("\n");
const outputFrom = (startMs) => linesFrom(startMs, (time, row) => `${time}\tID:${1 + (row % 4)}\t${TEXTS[row % 3]}`);
const timesMs = ({ recordings }) =>
  recordings.nodes.flatMap(({ timesUs }) => Array.from(timesUs, (us) => us / 1000)).sort((a, b) => a - b);
const EXPECTED_MS = Array.from({ length: 24 }, (_, row) => row * STEP_MS);

describe("Cooja's mote output", () => {
  it.each([
    ["in the first hour", 0],
    ["across its end", 3300e3],
    ["after a day", 25 * 3600e3],
  ])("has its motes, texts and times read %s", (_, startMs) => {
    const log = messagesOf(outputFrom(startMs));
    expect([log.rows.nodeNames, log.texts, timesMs(log)]).toEqual([["1", "2", "3", "4"], TEXTS, EXPECTED_MS]);
  });

  it("has the levels of Contiki-NG, which are alarms only on request", () => {
    expect(messagesOf(outputFrom(0))).toMatchObject({ eventRowCount: 0, levelQuestion: { flag: "event" } });
    expect(messagesOf(outputFrom(0), { event: "severity=warn" }).eventRowCount).toBe(8);
  });

  it("counts the lines of another form", () => {
    const { rows } = messagesOf(`Random seed: 123456\n${outputFrom(0)}\nTEST OK`);
    expect([rows.values.length, String(rows.untimed)]).toEqual([24, "lines 1 and 26"]);
  });

  it.each([
    ["Random seed: -7\n", ":", ":"],
    ["Random seed: 7\nSimulation started\n", " ", " "],
    ["", " ID:", " "],
  ])("is also read as a test script writes it: %j, %j", (head, beforeMote, beforeText) => {
    const lines = EXPECTED_MS.map(
      (ms, row) => `${ms * 1000 + 5}${beforeMote}${1 + (row % 4)}${beforeText}${TEXTS[row % 3]}`,
    );
    const log = messagesOf(head + lines.join("\n"));
    expect([log.rows.nodeNames, log.texts, timesMs(log)]).toEqual([["1", "2", "3", "4"], TEXTS, EXPECTED_MS]);
    const inMs = messagesOf(head + lines.join("\n"), { timestamp: "time (ms)" });
    expect(timesMs(inMs)).toEqual(EXPECTED_MS.map((ms) => ms * 1000));
  });

  it("is not seen in a table of numbers", () => {
    const rows = EXPECTED_MS.map((_, row) => `${1_773_500_000 + 60 * row} ${row % 4} ${20 + row / 10}`);
    expect(understood(rows.join("\n"), { value: "column 3", node: "none", metric: "none" }).periodS).toBe(60);
  });

  it("has its times read in a table too", () => {
    const table = (head, cellAt) =>
      `${head}\n${linesFrom(0, (time, row) => `${time},${1 + (row % 4)},${cellAt(row)}`)}`;
    expect(timesMs(messagesOf(table("time,node,text", () => "Valve is open")))).toEqual(EXPECTED_MS);
    expect(understood(table("time,node,value", (row) => row / 10)).periodS).toBe((4 * STEP_MS) / 1000);
  });
});
