import { describe, expect, it } from "vitest";
import { runText } from "../../support/scenarios.ts";

/** Four sensors whose readings never leave the deadband. */
const quiet = (protocols: string, radio = "ieee802154") => `title: quiet sensors
duration: 330 min
nodes: { count: 4, ${radio.includes("lora") ? "board: rak4631, " : ""}placement: { kind: grid, spacing: 10 m } }
radio: ${radio}
sensor: { kind: vibration, every: 60 s, probability: 0 % }
encoder: { kind: level-hdc, dimensions: 96, range: [20 Hz, 80 Hz] }
audience: sink
protocols: { ${protocols} }
`;

describe("updates and keep-alives", () => {
  it("count a mesh's heartbeat as a keep-alive although its sample is new, but not a periodic report", () => {
    const protocols =
      "meshcore: { report: { kind: change, delta: 30 Hz } }, meshtastic: { report: { kind: clock, interval: 1 h } }";
    const { meshcore, meshtastic } = runText(quiet(protocols, "lora")).protocols;
    expect(meshcore.metrics.transmissions).toBeGreaterThan(20);
    expect(meshcore.metrics).toMatchObject({ updates: 4, keepAlives: meshcore.metrics.transmissions - 4 });
    expect(meshtastic.metrics).toMatchObject({ updates: meshtastic.metrics.transmissions, keepAlives: 0 });
  });
});
