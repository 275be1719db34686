import { describe, expect, it } from "vitest";
import { build } from "../../../src/run/setup/build.ts";
import { setupErrorOf } from "../../run/setup-errors.ts";
import { violationsOf } from "../../support/invariants.ts";
import { runText, scenarioOf } from "../../support/scenarios.ts";

describe.each([
  { protocol: "{ kind: meshtastic }", bytesMax: 231 },
  { protocol: "{ kind: meshcore, to: gateway }", bytesMax: 171 },
  { protocol: "{ kind: meshcore, to: channel }", bytesMax: 171 },
])("generated traffic over $protocol", ({ protocol, bytesMax }) => {
  const text = `title: one sender
duration: 1210 s
warmup: 0 s
nodes: { count: 1, bootSpread: 0 s, board: rak4631, placement: { kind: disc, radius: 50 m } }
radio: { kind: lora }
traffic: { kind: periodic, every: 1 min, size: 20 B }
protocols: { mesh: ${protocol} }
`;
  const metricsOf = (...set: string[]) => runText(text, set).protocols.mesh.metrics;

  it.each([6, 20, bytesMax])("delivers every message of %i bytes", (size) => {
    expect(metricsOf(`traffic.size=${size} B`).throughputBps).toBeCloseTo((20 * size * 8) / 1210, 9);
  });

  it("puts added payload on the air", () => {
    const bytes = (size: number) => metricsOf(`traffic.size=${size} B`).bytesByLayer.application;
    expect(bytes(52) - bytes(20)).toBeGreaterThanOrEqual(20 * 32);
  });

  it("saturates the sender without overflowing its queue", () => {
    const set = ["traffic={ kind: saturated, size: 20 B }", "duration=3 min"];
    const { offeredLoadBps, throughputBps } = metricsOf(...set);
    expect(throughputBps).toBeGreaterThan(10 * metricsOf().throughputBps);
    expect(throughputBps / offeredLoadBps).toBeGreaterThan(0.8);
    const { world, protocols } = build(scenarioOf(text, set), () => "");
    expect(violationsOf(world, protocols[0].protocol)).toEqual([]);
  });

  it("sends saturated messages without waiting for the source's retry of one second", () => {
    const set = ["traffic={ kind: saturated, size: 20 B }", "duration=20 s", "radio.preset=ShortFast"];
    expect(metricsOf(...set).throughputBps).toBeGreaterThan(2 * 160);
  });

  it("refuses a filter, and a message that exceeds one packet", () => {
    const pathOf = (set: string) => setupErrorOf(() => metricsOf(set)).path.join(".");
    expect(pathOf("protocols.mesh.report={ kind: change, delta: 1 }")).toBe("protocols.mesh.report");
    expect(pathOf(`traffic.size=${bytesMax + 1} B`)).toBe("protocols.mesh");
  });
});
