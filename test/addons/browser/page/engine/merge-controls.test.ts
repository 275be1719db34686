/** A typed text gets the controls' changes, unless they would make it invalid. */
import { expect, it } from "vitest";
import { mergeControls } from "../../../../../src/addons/browser/page/engine/merge-controls.ts";
import { listFaultySettings } from "../../../../../src/addons/browser/page/engine/open-spec.ts";

const SITE = `duration: 10 min
nodes: { count: 2, placement: { kind: line, spacing: 10 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: lpl }
sensor: { kind: vibration }
protocols: [send-all]
`;
const PLACED = "nodes.placement={kind: points,nodes: [[5m,0m],[9m,3m]],gateways: [[0m,0m]]}";
const FAULT = 'faults=[{"who":"node-2","at":"1 min"}]';

it.each([
  ["duration: 10 min", "duration: 11 min", PLACED, [], []],
  ["spacing: 10 m", "spacing: 20 m", PLACED, ["nodes"], []],
  ["count: 2", "count: 5", PLACED, ["nodes"], []],
  ["kind: line", "kind: grid", PLACED, ["nodes"], []],
  ["duration: 10 min", "duration: 11 min", FAULT, [], []],
  ["count: 2", "count: 1", FAULT, ["faults"], []],
  ["duration: 10 min", "duration: long", PLACED, [], ["duration"]],
])("typing over `%s` with `%s` adds no error beside %s", (from, to, override, dropped, faulty) => {
  const after = { scenario: SITE, set: [override, "seed=7"] };
  const merged = mergeControls({ scenario: SITE.replace(from, to) }, [{ before: { scenario: SITE }, after }]);
  expect(merged).toMatchObject({
    dropped,
    taken: expect.arrayContaining(["seed"]),
    scenario: expect.stringContaining(to),
  });
  expect([...listFaultySettings(merged)]).toEqual(faulty);
});
