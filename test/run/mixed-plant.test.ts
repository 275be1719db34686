/** A plant whose relays and leaves are of different makes, from its file to the answer. */
import { describe, expect, it } from "vitest";
import { renderSummary } from "../../src/features/compare/index.ts";
import { run } from "../../src/run/run.ts";
import { scenarioOf } from "../support/scenarios.ts";

/** Relays on large batteries check the channel; leaves on coin cells sleep, and measure CO2. */
const plant = (groups: string, mains = "none") =>
  scenarioOf(`title: mixed plant
duration: 2 h
nodes:
  count: 4
  mains: ${mains}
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

const resultOf = (scenario: ReturnType<typeof plant>) => run(scenario, () => "").result;

describe("a mixed plant", () => {
  it("tells whose battery runs out first, and what parts take", () => {
    const result = resultOf(plant(`[${BIG}, ${SMALL}]`));
    const { metrics, firstBattery } = result.protocols.mqtt!;
    expect(firstBattery).toMatchObject({ among: "leaves" });
    expect(metrics.deliveryRatio).toBeGreaterThan(0.95);
    const text = renderSummary(result).replace(/\s+/gu, " ");
    expect(text).toContain("The battery of a leaf runs out first. Sensors and other parts (nodes.draws) take");
    expect(result.assumptions.join("\n")).toContain("2 relays (board, battery); 2 leaves (battery, draws)");
    expect(result.assumptions.join("\n")).toContain("2 of 4 battery-powered nodes have none that are counted");
  });

  it("turns round where relays have the small cells", () => {
    const result = resultOf(plant(`[{ who: relays, battery: cr2032 }, { who: leaves, battery: { capacity: 19 Ah } }]`));
    expect(result.protocols.mqtt!.firstBattery).toMatchObject({ among: "relays" });
    expect(renderSummary(result)).toContain("The battery of a relay runs out first.");
    expect(renderSummary(result)).not.toContain("nodes.draws");
  });

  it("draws asleep what each board does", () => {
    const sleepJ = (group: string) => resultOf(plant(`[${group}]`)).protocols["send-all"]!.metrics.energyByStateJ.sleep;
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
