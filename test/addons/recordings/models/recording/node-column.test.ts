// A CSV sensor warns if an unconfigured column seems to identify nodes. `named(column, n)` is that warning's fields, for n nodes.

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { codesOf, valuesOf } from "../../../../support/diagnostics.ts";
import { csvSensor, minutely } from "../sensor/support.ts";

const FILE = "data/readings.csv";
const warningsOf = (rows: readonly string[], settings = {}) =>
  csvSensor({ [FILE]: rows.join("\n") }, settings).diagnostics;
const likelyNodeColumn = (rows: readonly string[]) => valuesOf(warningsOf(rows), "likely-node-column");
const named = (column: string, count: number) => ({ file: "readings.csv", column, distinctCount: count });

/** Rows of two alternating nodes, with increasing timestamps. */
const alternating = (column: string) => [
  `timestamp,value,${column}`,
  ...Array.from({ length: 20 }, (_, k) => `${30 * k},${k},${k % 2 === 0 ? "west" : "east"}`),
];
/** Both nodes at the same instants. */
const together = (column: string) => [
  `${column},timestamp,value`,
  ...Array.from({ length: 20 }, (_, k) => `${k % 2},${60 * Math.floor(k / 2)},${k}`),
];

describe("a likely node column that is not configured", () => {
  it.each(["node", "Node_ID", "sensor", "device id", "id"])(
    "produces a warning if it is named %s and its values alternate",
    (c) => {
      expect(warningsOf(alternating(c))).toHaveLength(1);
      expect(likelyNodeColumn(alternating(c))).toEqual(named(c, 2));
      expect(warningsOf(alternating(c), { node: c })).toEqual([]);
    },
  );

  it("produces a warning under any name if it explains repeated timestamps", () => {
    expect(likelyNodeColumn(together("place"))).toEqual(named("place", 2));
    expect(codesOf(warningsOf(together("place")).filter(({ level }) => level === "warning"))).toEqual([
      "likely-node-column",
    ]);
    const blocks = ["timestamp,value,place"];
    for (const place of ["a", "b", "c"]) for (let k = 0; k < 9; k++) blocks.push(`${60 * k},${k},${place}`);
    expect(likelyNodeColumn(blocks)).toEqual(named("place", 3));
  });

  it("is not detected in unrelated columns", () => {
    expect(warningsOf(alternating("state"))).toEqual([]);
    const rowNumbers = ["timestamp,value,id", ...Array.from({ length: 20 }, (_, k) => `${60 * k},${k},${k}`)];
    expect(warningsOf(rowNumbers)).toEqual([]);
    const one = ["timestamp,value,node", ...Array.from({ length: 20 }, (_, k) => `${60 * k},${k},west`)];
    expect(warningsOf(one)).toEqual([]);
    expect(csvSensor({ [FILE]: minutely([1, 2, 3, 4]) }).diagnostics).toEqual([]);
    // Times repeat, and the other column has nothing to do with it.
    const unrelated = Array.from({ length: 40 }, (_, k) => `${60 * Math.floor(k / 2)},${k},${k % 4 < 2 ? "a" : "b"}`);
    expect(likelyNodeColumn(["timestamp,value,state", ...unrelated])).toBeUndefined();
  });

  it("does not affect the duration, the period or the range of the first tenth of the samples", async () => {
    const rows = fc.array(fc.tuple(fc.nat(50), fc.constantFrom("a", "b")), { minLength: 3, maxLength: 40 });
    await fc.assert(
      fc.property(rows, (drawn) => {
        const timed = drawn.map(([late, node], k) => [60 * k + late, k, node] as const);
        const with_ = ["timestamp,value,node", ...timed.map((row) => row.join(","))].join("\n");
        const without = ["timestamp,value", ...timed.map(([time, value]) => `${time},${value}`)].join("\n");
        const [one, other] = [with_, without].map((text) => csvSensor({ [FILE]: text }));
        expect([one.durationUs, one.periodUs, one.earlyRange]).toEqual([
          other.durationUs,
          other.periodUs,
          other.earlyRange,
        ]);
      }),
      { numRuns: 50 },
    );
  });
});

it("a log of one node warns if a gap takes most of its time", () => {
  const withGap = (gapS) => [
    "timestamp,value",
    ...Array.from({ length: 40 }, (_, k) => `${60 * k + (k < 20 ? 0 : gapS)},${k}`),
  ];
  expect(valuesOf(warningsOf(withGap(20_000)), "log-reading").share).toBeCloseTo(0.9, 1);
  expect(codesOf(warningsOf(withGap(600)))).not.toContain("log-reading");
});
