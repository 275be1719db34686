import * as fc from "fast-check";
import { expect, it } from "vitest";
import { buildFaultTable } from "../../../src/views/faults/fault-table.ts";
import { faultNotes, faultSentences } from "../../../src/views/faults/fault-text.ts";

// Occurrences, alarms missed and late, recovery time, nodes never heard again, and energy as seconds of fault-free operation.
const impact = (more = {}) => ({
  ...{ strikes: 6, missed: 1, late: 2, heardAgainS: 137, unheard: 0, energyS: 22_900 },
  ...more,
});
// `gateway` and `rival` are the impacts of a gateway outage on MQTT and on Resonance.
const reportOf = (gateway, rival, relayLoss) => ({
  protocols: [
    { id: "a", label: "MQTT", harms: gateway === undefined ? {} : { gateway } },
    { id: "b", label: "Resonance", harms: rival === undefined ? {} : { gateway: rival } },
  ],
  nodes: 8,
  gateways: 1,
  relayLoss,
});

it("a fault's summary gives missed alarms, late alarms, recovery time and battery cost, in that order", () => {
  expect(faultSentences(reportOf(impact({ missed: 0 }), impact({ heardAgainS: 3100 })))).toEqual([
    "In 6 gateway outages of 1 h, MQTT hears 2 alarms late, summed over the nodes.",
    "After each gateway outage, MQTT recovers within 3 min, and has lost 6 h of battery life.",
  ]);
  expect(faultSentences(reportOf(impact({ energyS: 0 }), impact({ heardAgainS: 3100 })))).toEqual([
    "In 6 gateway outages of 1 h, MQTT misses 1 alarm and hears 2 late, summed over the nodes.",
    "After each gateway outage, MQTT recovers within 3 min (Resonance: 52 min).",
  ]);
});

it("the notes and sentences state the limits of what was simulated", () => {
  expect(faultSentences(reportOf())).toEqual([]);
  const notes = (report) => faultNotes(report).join("\n");
  const sentences = (report) => faultSentences(report).join("\n");
  expect(notes(reportOf())).toContain('--set "duration=1 d"');
  const untested = /gateway.* 1 h: Resonance/;
  expect(notes(reportOf(impact()))).toMatch(untested);
  expect(notes(reportOf(impact(), impact()))).not.toMatch(untested);
  expect(sentences(reportOf(impact({ missed: 0, late: 0 })))).toContain("none occurred");
  expect(sentences(reportOf(impact({ heardAgainS: undefined, unheard: 2 })))).toContain("2 nodes unheard");

  // Four nodes route through the main relay; `stranded` of them have no other path.
  const relayLoss = (more) => reportOf(undefined, undefined, { relays: 3, vital: 1, behind: 4, ...more });
  expect(sentences(relayLoss({ stranded: 4 }))).toContain("no alternative");
  expect(faultSentences(relayLoss({ stranded: 1 }))[0]).toMatch(/4 of 8 .*, 1 of which/);
  expect(notes(relayLoss({ stranded: 1 }))).toContain("routing: known");
  const repaired = relayLoss({ vital: 0, stranded: 0, isRepaired: true });
  expect(sentences(repaired)).toMatch(/4 of 8 .*another route/);
  expect(notes(repaired)).not.toContain("routing: known");
});

it("with several gateways, the text states that all fail together", () => {
  const several = { ...reportOf(impact()), gateways: 2 };
  expect(faultSentences(several)[0]).toContain("all gateways for 1 h");
  expect(buildFaultTable(several).groups[0].heading).toContain("all gateways");
});

it("the table omits rows and columns without data", () => {
  const late = ({ columns }) => columns.findIndex(({ title }) => title.includes("late"));
  const table = buildFaultTable(reportOf(impact({ late: undefined })));
  expect(late(table)).toBe(-1);
  expect(table.groups.flatMap(({ rows }) => rows.map(({ label }) => label))).toEqual(["MQTT"]);
  const mixed = buildFaultTable(reportOf(impact({ late: undefined }), impact()));
  expect(mixed.groups[0].rows.map(({ cells }) => cells[late(mixed)])).toEqual(["not known", "2"]);
});

it("the brief table keeps only the notes on what was left out, unless it has no rows", () => {
  const notes = (report, isFull) => buildFaultTable(report, { isFull }).notes;
  const complete = reportOf(impact(), impact(), { relays: 3, vital: 1, behind: 4, stranded: 1 });
  expect(notes(complete, true)).not.toEqual([]);
  expect(notes(complete, false)).toEqual([]);
  expect(notes(reportOf(impact()), false)).toEqual([expect.stringContaining("Resonance")]);
  expect(notes(reportOf(), false)).toEqual(faultNotes(reportOf()));
});

it("the table's durations have at most two units", () => {
  const cells = (seconds) =>
    buildFaultTable(reportOf(impact({ heardAgainS: seconds, energyS: seconds }))).groups[0].rows[0].cells.slice(3);
  expect([0, 0.2, 20, 2100, 4380, 219_720].map(cells)).toEqual([
    ["0 s", "< 1 min"],
    ["1 s", "< 1 min"],
    ["20 s", "< 1 min"],
    ["35 min", "35 min"],
    ["1 h 13 min", "1.2 h"],
    ["2 d 14 h", "2.5 d"],
  ]);
});

it("each sentence on a fault is at most 100 characters long", async () => {
  const number = fc.option(fc.integer({ min: 0, max: 1e7 }), { nil: undefined });
  const any = fc.record({
    ...{ strikes: fc.integer({ min: 1, max: 120 }), missed: number, late: number },
    ...{ heardAgainS: number, unheard: number, energyS: number },
  });
  const lengths = (one, other) => faultSentences(reportOf(one, other)).map(({ length }) => length);
  await fc.assert(fc.property(any, any, (one, other) => lengths(one, other).every((length) => length <= 100)));
});
