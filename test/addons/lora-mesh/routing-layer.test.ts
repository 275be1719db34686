import { describe, expect, it } from "vitest";
import { runText } from "../../support/scenarios.ts";

function metricsOf(settings: string) {
  const text = `title: routing\nduration: 20 min\nsensor: { kind: vibration, every: 60 s }\n${settings}`;
  const [{ metrics }] = Object.values(runText(text).protocols);
  expect(Object.values(metrics.bytesByLayer).reduce((a, b) => a + b)).toBe(metrics.bytesOnAir);
  expect(Object.values(metrics.airtimeByLayerS).reduce((a, b) => a + b)).toBeCloseTo(metrics.airtimeS, 9);
  return metrics;
}

describe("the routing layer", () => {
  it("includes MeshCore's adverts", () => {
    const { bytesByLayer } = metricsOf(`nodes: { count: 4, board: rak4631, placement: { kind: grid, spacing: 50 m } }
radio: lora
protocols: { meshcore: }`);
    expect(bytesByLayer.routing).toBeGreaterThan(100);
    expect(bytesByLayer.application).toBeGreaterThan(0);
  });
});
