import { describe, expect, it } from "vitest";
import { runText } from "../../support/scenarios.ts";

const SCENARIO = `title: routing
duration: 20 min
sensor: { kind: vibration, every: 60 s }
nodes: { count: 4, board: rak4631, placement: { kind: grid, spacing: 50 m } }
radio: lora
protocols: { meshcore: }`;

const sum = (byLayer: object) => Object.values(byLayer).reduce((a, b) => a + b);

describe("MeshCore's traffic by layer", () => {
  const { metrics } = runText(SCENARIO).protocols.meshcore;

  it("counts adverts as routing, and readings as application data", () => {
    expect(metrics.bytesByLayer.routing).toBeGreaterThan(100);
    expect(metrics.bytesByLayer.application).toBeGreaterThan(0);
  });

  it("adds up to the total bytes and airtime", () => {
    expect(sum(metrics.bytesByLayer)).toBe(metrics.bytesOnAir);
    expect(sum(metrics.airtimeByLayerS)).toBeCloseTo(metrics.airtimeS, 9);
  });
});
