/** The metrics divide a protocol's transmissions into updates, which report a value, and keep-alives. */
import { describe, expect, it } from "vitest";
import { runText } from "../../support/scenarios.ts";

/** Four sensors whose readings never leave the deadband. MeshCore sends on change, and Meshtastic every hour. */
const SCENARIO = `title: quiet sensors
duration: 330 min
nodes: { count: 4, board: rak4631, placement: { kind: grid, spacing: 10 m } }
radio: lora
sensor: { kind: vibration, every: 60 s, probability: 0 % }
encoder: { kind: level-hdc, dimensions: 96, range: [20 Hz, 80 Hz] }
audience: sink
protocols:
  meshcore: { report: { kind: change, delta: 30 Hz } }
  meshtastic: { report: { kind: clock, interval: 1 h } }
`;

describe("updates and keep-alives", () => {
  it("count a mesh's heartbeat as a keep-alive although its sample is new, but not a periodic report", () => {
    const { meshcore, meshtastic } = runText(SCENARIO).protocols;
    const firstReadings = 4;
    expect(meshcore.metrics.transmissions).toBeGreaterThan(20);
    expect(meshcore.metrics).toMatchObject({
      updates: firstReadings,
      keepAlives: meshcore.metrics.transmissions - firstReadings,
    });
    expect(meshtastic.metrics).toMatchObject({ updates: meshtastic.metrics.transmissions, keepAlives: 0 });
  });
});
