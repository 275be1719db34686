import { describe, expect, it } from "vitest";
import { explained } from "./explain-scenario.ts";

/** Sentences about nodes that are cut off after 4 minutes. */
function cutOff(protocol: string, fault: object, set: readonly string[] = [], node?: string): readonly string[] {
  const faults = `faults=${JSON.stringify([{ kind: "down", at: "4 min", ...fault }])}`;
  const { counts, findings } = explained([faults, ...set], protocol, { node }).survey!;
  const found = findings.filter(({ kind }) => kind === "cut off").map(({ sentence }) => sentence);
  expect(counts["cut off"] > 0).toBe(found.length > 0);
  return found;
}

const SINCE = "cut off from 2026-01-01 00:04 UTC on, since";
const RING = ["topology.kind=ring"];

describe("a relay that is down for good", () => {
  it.each(["deadband", "resonance", "mqtt", "mqtt-sn", "coap"])("cuts off the node behind it: %s", (protocol) => {
    const told = [`node-1 is ${SINCE} node-2 is down: its alarms would be missed.`];
    expect(cutOff(protocol, { who: ["node-2"] })).toEqual(told);
    expect(cutOff(protocol, { who: ["node-2"] }, [], "node-1")).toEqual(told);
  });

  it("cuts off nobody who is not behind it, nor when it comes back", () => {
    expect(cutOff("deadband", { who: ["node-1"] })).toEqual([]);
    expect(cutOff("mqtt", { who: ["node-2"], for: "5 min" })).toEqual([]);
    expect(cutOff("deadband", { who: ["node-2"] }, [], "node-3")).toEqual([]);
  });

  it("cuts off who has another way only where messages keep to their routes", () => {
    expect(cutOff("deadband", { who: ["node-1"] }, RING)).toEqual([
      `node-2 is ${SINCE} node-1 is down: its alarms would be missed.`,
    ]);
    expect(cutOff("flood", { who: ["node-1"] }, RING)).toEqual([]);
  });
});

it("a gateway that is down for good cuts off all", () => {
  expect(cutOff("mqtt", { who: ["gateway"] })).toEqual([
    `node-1, node-2, node-3 and node-4 are ${SINCE} gateway is down: their alarms would be missed.`,
  ]);
});
