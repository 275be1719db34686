import * as fc from "fast-check";
import { expect, it } from "vitest";
import { NodeLog } from "../../../src/run/recorders/node-log.ts";
import { assertProperty, reach } from "../../support/properties.ts";

const NODES = 3;
const step = fc.record({ node: fc.nat(NODES - 1), gap: fc.nat(2), sought: fc.nat(20), isQuery: fc.boolean() });

it("finds what a plain list for each node finds, also between appends", async () => {
  const property = fc.property(fc.array(step, { minLength: 20, maxLength: 60 }), (steps) => {
    const log = new NodeLog(NODES, 2);
    const lists = Array.from({ length: NODES }, () => []);
    const wasQueried = new Set();
    let time = 0;
    for (const [index, { node, gap, sought, isQuery }] of steps.entries()) {
      if (isQuery) {
        const [places, first] = log.seek(node, 0, sought);
        const found = places.slice(first).map((at) => [log.values[at], log.values[at + 1]]);
        expect(found).toEqual(lists[node].filter(([at]) => at >= sought));
        reach("a query skips records", first > 0 && found.length > 0);
        wasQueried.add(node);
      } else {
        time += gap;
        const at = log.append(node);
        log.values.set([time, index], at);
        lists[node].push([time, index]);
        expect(log.latestOf(node)).toBe(at);
        reach("an append follows a query", wasQueried.has(node));
      }
    }
  });
  await assertProperty(["a query skips records", "an append follows a query"], property);
});
