// A short DIS interval lets 16 nodes collapse as hundreds do with the default.
import { describe, expect, it } from "vitest";
import { codesOf } from "../../support/diagnostics.ts";
import { runText } from "../../support/scenarios.ts";

const TEXT = `
title: A storm of DIS
seed: "2"
duration: 8 min
warmup: 4 min
nodes: { count: 16, placement: { kind: grid, spacing: 20 m } }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 1 s } }
sensor: { kind: vibration, every: 2 min }
routing: rpl
rpl: { start: cold, disInterval: 3 s, minInterval: 16 s }
protocols: { send-all: { route: tree } }
`;
const blamingDis = ({ diagnostics }) => codesOf(diagnostics.filter(({ path }) => path === "rpl.disInterval"));

describe("a storm of DIS", () => {
  it("is named by each warning that it causes", () => {
    const result = runText(TEXT);
    expect(result.protocols["send-all"].metrics.deliveryRatio).toBe(0);
    expect(blamingDis(result)).toEqual(["congestion", "no-route"]);
  });

  it("ends with ten times the interval", () => {
    const result = runText(TEXT, ["rpl.disInterval=30 s"]);
    expect(result.protocols["send-all"].metrics.deliveryRatio).toBe(1);
    expect(blamingDis(result)).toEqual([]);
  });

  it("is not blamed for congestion by data", () => {
    const overload = ["sensor.every=50 ms", "warmup=10 s", "duration=20 s"];
    const result = runText(TEXT, ["rpl.disInterval=30 s", "rpl.start=", ...overload]);
    expect(codesOf(result.diagnostics)).toContain("congestion");
    expect(blamingDis(result)).toEqual([]);
  });
});
