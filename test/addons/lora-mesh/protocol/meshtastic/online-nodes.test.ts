/** The node database: eviction, and the count of online nodes. */
import { expect, test } from "vitest";
import { OnlineNodes } from "../../../../../src/addons/lora-mesh/protocol/meshtastic/online-nodes.ts";

const HOUR_US = 3_600_000_000;

test("evicts the least recently heard node when the database is full", () => {
  const capacity = 3;
  const online = new OnlineNodes(capacity);
  const heard = [7, 4_000_000_000, 9, 7, 5];
  for (const [atUs, node] of heard.entries()) online.markHeard(node, atUs);
  // Pairs of [node, time last heard], oldest first.
  const state = [
    [9, 2],
    [7, 3],
    [5, 4],
  ];
  expect(online.snapshot()).toEqual(state);
  const restored = new OnlineNodes(capacity, state);
  restored.markHeard(9, 5);
  restored.markHeard(8, 6);
  expect(restored.snapshot()).toEqual([
    [5, 4],
    [9, 5],
    [8, 6],
  ]);
});

test("counts the node itself and those heard within two hours", () => {
  const online = new OnlineNodes(80);
  for (let node = 1; node <= 60; node++) online.markHeard(node, node < 20 ? 0 : HOUR_US);
  expect(online.count(HOUR_US)).toBe(61);
  // Nodes 1 to 19 have expired, which leaves 41 and the node itself.
  expect(online.count(2 * HOUR_US)).toBe(42);
});
