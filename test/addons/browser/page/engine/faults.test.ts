/** The faults that the engine reports to the animation, for the example factory-hall: scenario `entries`, and `intervals` per node. */
import { expect, test } from "vitest";
import { handleSimulationRequest } from "../../../../../src/addons/browser/page/engine/run-requests.ts";
import { askedOfShipped } from "./engine-page.ts";

function faultsOf(...faults) {
  const set = faults.length > 0 ? ["routing=known", `faults=${JSON.stringify(faults)}`] : [];
  return [...handleSimulationRequest({ id: 1, kind: "open", asked: askedOfShipped("factory-hall", set) })][0].faults;
}

test("the site layout lists faults as entries that round-trip", () => {
  expect(faultsOf()).toBeUndefined();
  const gateway = { kind: "down", who: ["gateway"], at: "100.1 s", for: "1 h" };
  const [{ entry, atUs }] = faultsOf(gateway).entries;
  expect(entry).toMatchObject(gateway);
  expect(atUs).toBe(100.1e6);
  expect(faultsOf(entry)).toEqual(faultsOf(gateway));
});

test("merges overlapping outages of a node", () => {
  const down = { who: ["node-3"], for: "10 min" };
  const shown = faultsOf({ ...down, at: "1 min" }, { ...down, at: "5 min" }, { who: ["node-4"], at: "1 min" });
  // `node` is a zero-based index. The outages from 1 to 11 min and from 5 to 15 min become one.
  expect(shown.intervals).toEqual([
    { what: "down", node: 2, fromUs: 60e6, untilUs: 900e6 },
    { what: "down", node: 3, fromUs: 60e6, untilUs: Infinity },
  ]);
});

test("resolves a jammed area to its nodes", () => {
  const { intervals } = faultsOf({
    kind: "jammed",
    who: { near: "node-1", within: "26 m" },
    at: "1 min",
    for: "1 min",
  });
  // The indices of node-1 and of its two neighbours in a grid of ten columns.
  expect(intervals.map(({ node }) => node)).toEqual([0, 1, 10]);
  expect(intervals[0]).toEqual({ what: "jammed", node: 0, fromUs: 60e6, untilUs: 120e6 });
});
