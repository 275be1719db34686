/** A deployment whose relays and leaves have different hardware, from scenario to summary. */
import { describe, expect, it } from "vitest";
import { renderTable } from "../../src/features/answer/index.ts";
import { run } from "../../src/run/run.ts";
import { scenarioOf } from "../support/scenarios.ts";

/** Relays have large batteries and use low-power listening; leaves have coin cells, sleep and measure CO2. */
const deployment = (groups: string) =>
  scenarioOf(`title: mixed plant
duration: 2 h
nodes:
  count: 4
  relays: [node-2, node-3]
  placement: { kind: line, spacing: 40 m }
  groups: ${groups}
radio: { kind: ieee802154, ccaThreshold: 0 dB, leaves: sleepy-leaf }
channel: { pathLoss: { kind: log-distance, exponent: 3, referenceLoss: 46.6777 dB } }
battery: { kind: linear, capacity: 2000 mAh }
sensor: { kind: vibration, every: 1 min }
protocols: { mqtt: , send-all: }
`);
const BIG = "{ who: relays, board: telosb, battery: { capacity: 19 Ah } }";
const SMALL = "{ who: leaves, battery: cr2032, draws: [scd41] }";

const resultOf = (scenario: ReturnType<typeof deployment>) => run(scenario, () => "").result;

describe("a heterogeneous deployment", () => {
  it("reports which group's battery is depleted first, and the energy share of peripherals", () => {
    const result = resultOf(deployment(`[${BIG}, ${SMALL}]`));
    const { metrics, firstBattery } = result.protocols.mqtt!;
    expect(firstBattery).toMatchObject({ among: "leaves" });
    expect(metrics.deliveryRatio).toBeGreaterThan(0.95);
    expect(renderTable(result)).toMatch(/battery.* leaf\b/);
    expect(renderTable(result)).toMatch(/nodes\.draws.* \d+ %/);
    expect(result.assumptions.join("\n")).toContain("2 relays (board, battery); 2 leaves (battery, draws)");
    expect(result.assumptions.join("\n")).toMatch(/\b2 of 4 .*parts/);
  });

  it("reports a relay first if relays have the small batteries", () => {
    const result = resultOf(
      deployment(`[{ who: relays, battery: cr2032 }, { who: leaves, battery: { capacity: 19 Ah } }]`),
    );
    expect(result.protocols.mqtt!.firstBattery).toMatchObject({ among: "relays" });
    expect(renderTable(result)).toMatch(/battery.* relay\b/);
    expect(result.protocols.mqtt!.metrics.energyByStateJ.parts).toBeUndefined();
  });

  it("uses each board's own sleep current", () => {
    const sleepJ = (group: string) =>
      resultOf(deployment(`[${group}]`)).protocols["send-all"]!.metrics.energyByStateJ.sleep;
    const [same, relays, all] = [
      "relays, board: nrf52840",
      "relays, board: telosb",
      "[node-1, node-2, node-3, node-4], board: telosb",
    ].map((who) => sleepJ(`{ who: ${who} }`));
    // Two of four nodes take 20 µA instead of 3.16 µA.
    expect(relays! / same!).toBeCloseTo((20 + 3.16) / (2 * 3.16), 1);
    expect(all! / same!).toBeCloseTo(20 / 3.16, 1);
  });
});
