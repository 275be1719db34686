/** Overlapping exports are read once; equal measurements are all kept. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { toLogText } from "../../../../models/data/table/sample.ts";
import { inspectLogText } from "../../../../src/addons/advise/draft/inspect-log.ts";
import { detectLog } from "../../../../src/addons/importers/log/detect-log.ts";
import { checkProperty } from "../../../support/properties.ts";

const time = (i: number) => new Date(Date.UTC(2026, 9, 25, 0, 10 * i)).toISOString().slice(0, 19);
const range = (from: number, to: number) => Array.from({ length: to - from }, (_, i) => from + i);
const logOf = (header: string, rows: readonly string[]) => toLogText([header, ...rows].join("\n"));

function read(header: string, rows: readonly string[]) {
  const log = detectLog(logOf(header, rows), "a.csv", { value: "temp", node: /node|whereabouts/.exec(header)?.[0] });
  return {
    repeated: log.rows.repeated.count,
    nodes: log.recordings.nodes.map(({ timesUs, values }) => [timesUs, values]),
  };
}

const LAYOUTS: readonly [header: string, rowsAt: (i: number) => string[]][] = [
  ["time,temp", (i) => [`${time(i)},${i % 7}`]],
  ["time,temp", (i) => [`${time(i)},${i % 7}`, `${time(i)},${i % 7}`]],
  ["time,node,temp", (i) => [`${time(i)},a,${i % 7}`, `${time(i)},b,3`]],
  ["time,whereabouts,temp", (i) => [`${time(i)},a,${i % 7}`, `${time(i)},b,3`]],
];

describe("overlapping exports", () => {
  const readsOnce = (change: (row: string) => string) =>
    fc.property(
      fc.constantFrom(...LAYOUTS),
      fc.nat(15),
      fc.boolean(),
      fc.boolean(),
      ([header, rowsAt], from, isNewestFirst, isSwapped) => {
        const exported = (steps: number[]) => (isNewestFirst ? steps.toReversed() : steps).flatMap(rowsAt);
        const parts = [exported(range(0, 20)), exported(range(from, 30)).map(change)];
        expect(read(header, (isSwapped ? parts.toReversed() : parts).flat())).toEqual({
          nodes: read(header, range(0, 30).flatMap(rowsAt)).nodes,
          repeated: exported(range(from, 20)).length,
        });
      },
    );

  it("give the readings of a single export", () => fc.assert(readsOnce(String), { seed: 1 }));

  it("broken twin: not if the second has other digits", async () => {
    expect(
      (
        await checkProperty(
          readsOnce((row) => `${row}.0`),
          { seed: 1 },
        )
      ).failed,
    ).toBe(true);
  });

  it.each([
    ["time,temp", ""],
    ["time,message", "the pump has stopped in hall "],
  ])("get a note: %s", (header, text) => {
    const rows = [...range(0, 20), ...range(18, 30)].map((i) => `${time(i)},${text}${i % 7}`);
    const { data } = inspectLogText(logOf(header, rows), "a.csv", {});
    expect(data).toMatchObject({ rows: 30, diagnostics: [{ code: "rows-repeated", values: { count: 2 } }] });
  });
});

describe("the period", () => {
  const rowsOf = (stepMs: number, copies: number, length: number) => {
    const stamp = (i: number) => new Date(1_776_000_000_007 + i * stepMs).toISOString().slice(0, length);
    return range(0, 40).flatMap((i) => range(0, copies).map(() => `${stamp(i)},${i % 7}.5`));
  };
  const periodS = (...log: Parameters<typeof rowsOf>) =>
    detectLog(logOf("time,temp", rowsOf(...log)), "a.csv").recordings.periodUs / 1e6;

  it.each([2, 3, 12])("is that of the file's own times if each line is written %i times", (copies) => {
    expect([periodS(50_000, copies, 23), periodS(50_000, copies, 19)]).toEqual([50, 50]);
  });

  it.each([
    [50_000, 2, ["log-reading"]],
    [100, 1, []],
  ])("of %i ms with %i copies of each line has the warnings %j", (stepMs, copies, codes) => {
    const { diagnostics } = inspectLogText(logOf("time,temp", rowsOf(stepMs, copies, 19)), "a.csv", {}).data;
    const ofBursts = diagnostics.filter(({ code, level }) => code === "log-reading" && level === "warning");
    expect(ofBursts.map(({ code }) => code)).toEqual(codes);
  });

  it("divides the step of a clock that is coarser than the sampling", () => {
    expect(periodS(100, 1, 19)).toBe(0.1);
  });
});

const SET_BACK = [...range(0, 18), ...range(12, 30)];

it.each<[string, string, string[]]>([
  ["a sensor at rest when summer time ends", "time,temp", SET_BACK.map((i) => `${time(i)},20`)],
  [
    "a repeated hour with some equal readings",
    "time,temp",
    SET_BACK.map((i, at) => `${time(i)},${at === 21 ? 9 : i % 7}`),
  ],
  ["rows that differ in an unread column", "time,temp,seq", SET_BACK.map((i, at) => `${time(i)},${i % 7},${at}`)],
  ["a restart at rest", "time (s),temp", [...range(0, 20), ...range(0, 20)].map((i) => `${600 * i},20`)],
  [
    "a restart with the same first readings",
    "time (s),temp",
    [...range(0, 20), ...range(0, 8)].map((i) => `${10 * i},${i % 7}`),
  ],
])("keeps all rows of %s", (_, header, rows) => {
  expect(read(header, rows).repeated).toBe(0);
});
