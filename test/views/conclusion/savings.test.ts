// Attributes energy savings to design differences: "silence" is suppression, "form" the message format, and "transport" the
// transport protocol. An arm is one protocol with its settings; the number passed to `studyOf` is the number of seeds.
import { describe, expect, it } from "vitest";
import { attributeSavings } from "../../../src/study/conclusion/attribution.ts";
import { describeSavings } from "../../../src/views/conclusion/result-text.ts";
import { mqttMetrics } from "../../reports/sample.ts";
import { type MadeArm, studyOf } from "../../study/conclusion/made-study.ts";

const savingsOf = (study: Parameters<typeof describeSavings>[0]) =>
  describeSavings(study, attributeSavings(study)).map(({ sentence }) => sentence);
const traffic =
  (transmissions: number, bytes: number, missedEvents = 0) =>
  () => ({
    transmissions,
    forwards: 0,
    bytesByLayer: { ...mqttMetrics.bytesByLayer, application: transmissions * bytes },
    events: 100,
    trueEvents: 100,
    missedEvents,
  });
const arms: readonly MadeArm[] = [
  { protocol: "mqtt", energyJ: 100, world: traffic(1000, 80) },
  { protocol: "mqtt-short", kind: "mqtt", energyJ: 90, world: traffic(1000, 30) },
  { protocol: "mqtt-deadband", energyJ: 50, world: traffic(100, 80) },
  { protocol: "deadband", energyJ: 40, world: traffic(100, 30) },
];

describe("the attribution of savings", () => {
  it("compares pairs of protocols that differ in one respect, with intervals", () => {
    const parts = attributeSavings(studyOf(arms, 12));
    // Energy ratios 50 ÷ 100, 90 ÷ 100 and 40 ÷ 50; the outcome "first" is a significant saving.
    expect(parts.map(({ part, comparison }) => [part, comparison.outcome, Math.exp(comparison.mean)])).toEqual([
      ["silence", "first", expect.closeTo(0.5)],
      ["form", "first", expect.closeTo(0.9)],
      ["transport", "first", expect.closeTo(0.8)],
    ]);
    expect(attributeSavings(studyOf(arms, 2))[0].comparison.outcome).toBe("open");
  });

  it("reports the additional missed alarms that a saving costs", () => {
    const unreliable = arms.map((arm) =>
      arm.protocol === "mqtt-deadband" ? { ...arm, world: traffic(100, 80, 30) } : arm,
    );
    expect(attributeSavings(studyOf(arms, 12)).map(({ missedMore }) => missedMore)).toEqual([0, 0, 0]);
    const [suppression] = attributeSavings(studyOf(unreliable, 12));
    expect(suppression).toMatchObject({ part: "silence", missedMore: 0.3 });
    expect(savingsOf(studyOf(unreliable, 12))[0]).toContain("30 % more");
  });

  it("selects, on held-out seeds, the cheapest setting that misses no more alarms", () => {
    const delta = (value: number, energyJ: number, missed: number): MadeArm => ({
      protocol: "mqtt-deadband",
      choices: { "protocols.mqtt-deadband.delta": value },
      energyJ,
      world: traffic(100, 80, missed),
    });
    const settings = [arms[0]!, delta(1, 70, 0), delta(2, 50, 0), delta(9, 20, 40)];
    const [suppression] = attributeSavings(studyOf(settings, 16));
    expect(suppression!.to.choices).toEqual({ "protocols.mqtt-deadband.delta": 2 });
    // Every fourth of the 16 seeds selects the setting; the other 12 compare.
    expect(suppression!.comparison.worlds).toBe(12);
  });

  it("attributes a saving to the transport if a datagram protocol sends the same traffic", () => {
    const light = { protocol: "mqtt-sn", energyJ: 60, world: traffic(1010, 75) };
    expect(attributeSavings(studyOf([arms[0]!, light], 12)).map(({ part, to }) => [part, to.kind])).toEqual([
      ["transport", "mqtt-sn"],
    ]);
    expect(attributeSavings(studyOf([arms[0]!, { ...light, world: traffic(500, 75) }], 12))).toEqual([]);
  });

  it("skips protocols that deliver nothing or have no counterpart", () => {
    const lost = { ...arms[2]!, world: () => ({ ...traffic(100, 80)(), deliveries: 0 }) };
    expect(attributeSavings(studyOf([arms[0]!, lost], 12))).toEqual([]);
    expect(savingsOf(studyOf([arms[0]!], 12))).toEqual([]);
  });
});
