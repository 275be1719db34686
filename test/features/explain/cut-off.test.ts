// The scenario (explain-scenario.ts) is the line node-1, node-2, gateway, node-3, node-4.
// The optional last argument of `cutOff` restricts the question to one node.
import { describe, expect, it } from "vitest";
import { explained } from "./explain-scenario.ts";

/** The findings about nodes cut off by a fault at 4 minutes. */
function cutOff(protocol: string, fault: object, set: readonly string[] = [], node?: string): readonly string[] {
  const faults = `faults=${JSON.stringify([{ kind: "down", at: "4 min", ...fault }])}`;
  const { counts, findings } = explained([faults, ...set], protocol, { node }).survey!;
  const found = findings.filter(({ kind }) => kind === "cut off").map(({ sentence }) => sentence);
  expect(counts["cut off"] > 0).toBe(found.length > 0);
  return found;
}

const SINCE = "cut off from 2026-01-01 00:04 UTC on, since";
const RING = ["topology.kind=ring"];

describe("a permanently failed relay", () => {
  it.each(["deadband", "resonance", "mqtt", "mqtt-sn", "coap"])("cuts off the node behind it: %s", (protocol) => {
    const expected = [`node-1 is ${SINCE} node-2 is down: its alarms would be missed.`];
    expect(cutOff(protocol, { who: ["node-2"] })).toEqual(expected);
    expect(cutOff(protocol, { who: ["node-2"] }, [], "node-1")).toEqual(expected);
  });

  it("cuts off only nodes behind it, and none if it recovers", () => {
    expect(cutOff("deadband", { who: ["node-1"] })).toEqual([]);
    expect(cutOff("mqtt", { who: ["node-2"], for: "5 min" })).toEqual([]);
    expect(cutOff("deadband", { who: ["node-2"] }, [], "node-3")).toEqual([]);
  });

  it("cuts off a node with an alternative path under tree routing, but not under flooding", () => {
    expect(cutOff("deadband", { who: ["node-1"] }, RING)).toEqual([
      `node-2 is ${SINCE} node-1 is down: its alarms would be missed.`,
    ]);
    expect(cutOff("flood", { who: ["node-1"] }, RING)).toEqual([]);
  });
});

it("a permanently failed gateway cuts off all nodes", () => {
  expect(cutOff("mqtt", { who: ["gateway"] })).toEqual([
    `node-1, node-2, node-3 and node-4 are ${SINCE} gateway is down: their alarms would be missed.`,
  ]);
});
