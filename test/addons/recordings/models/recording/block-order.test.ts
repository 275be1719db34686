/** Blocks of rows in the wrong order, and the clocks that resemble them. */

import * as fc from "fast-check";
import { expect, it } from "vitest";
import { toLogText } from "../../../../../models/data/table/sample.ts";
import { detectAnyLog } from "../../../../../src/addons/importers/log/detect-log.ts";
import { assertProperty, reach } from "../../../../support/properties.ts";

const minutes = (from, count) => Array.from({ length: count }, (_, at) => from + at);

function recordingsOf(rowMinutes) {
  const timeOf = (minute) => new Date(Date.UTC(2026, 2, 14) + minute * 60e3).toISOString();
  const rows = rowMinutes.map((minute, row) => `${timeOf(minute)},${20 + (row % 7)}`);
  return detectAnyLog(toLogText(["time,value", ...rows].join("\n")), "my.csv", {}).recordings;
}

it("puts blocks back in order, however short the late ones are", async () => {
  const logs = fc.record({
    lengths: fc.array(fc.oneof(fc.integer({ min: 4, max: 12 }), fc.constant(200)), { minLength: 4, maxLength: 4 }),
    order: fc.shuffledSubarray([0, 1, 2, 3], { minLength: 4 }),
  });
  const property = fc.property(logs, ({ lengths, order }) => {
    const sorted = minutes(0, lengths[0] + lengths[1] + lengths[2] + lengths[3]);
    const rest = [...sorted];
    const blocks = lengths.map((length) => rest.splice(0, length));
    const setbacks = order.filter((block, at) => block < order[at - 1]).length;
    if (setbacks > 0) reach(setbacks === 1 ? "one step back" : "several steps back");
    const { nodes, outOfOrder } = recordingsOf(order.flatMap((block) => blocks[block]));
    expect([outOfOrder.count, [...nodes[0].timesUs]]).toEqual([0, sorted.map((minute) => minute * 60e6)]);
  });
  await assertProperty(["one step back", "several steps back"], property, { numRuns: 60 });
});

it.each([
  ["is set back", [...minutes(0, 100), ...minutes(70, 100)]],
  ["is set back between two readings", [...minutes(0, 100), ...minutes(70.5, 100)]],
  ["shows last month for a while", [...minutes(0, 100), ...minutes(-43_100, 10), ...minutes(110, 100)]],
])("keeps the order of rows whose clock %s", (_, rowMinutes) => {
  const { nodes, sortedCount } = recordingsOf(rowMinutes);
  expect([sortedCount, [...nodes[0].lines]]).toEqual([0, minutes(2, rowMinutes.length)]);
});
