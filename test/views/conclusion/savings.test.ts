/**
 * Attributes energy savings to design differences: "silence" is suppression, "form" the message format, and "transport" the
 * transport protocol. The studies are synthetic; an arm is one protocol at one setting, and its `world` gives the metrics of its runs.
 */
import { describe, expect, it } from "vitest";
import { concludeStudy } from "../../../src/study/conclusion/conclusion.ts";
import { attributeSavings } from "../../../src/study/conclusion/savings.ts";
import type { Study } from "../../../src/study/study.ts";
import { describeSavings } from "../../../src/views/conclusion/result-text.ts";
import { mqttMetrics } from "../../reports/sample.ts";
import { type MadeArm, studyOf as syntheticStudy } from "../../study/conclusion/made-study.ts";

const studyOf = (arms: readonly MadeArm[], { seeds = 12 } = {}) => syntheticStudy(arms, seeds);

const decisionOf = (study: Study) => concludeStudy(study, { isSequential: true });
const partsOf = (study: Study) => attributeSavings(decisionOf(study));
const savingsOf = (study: Study) => describeSavings(decisionOf(study), partsOf(study)).map(({ sentence }) => sentence);
const traffic =
  ({ transmissions, bytes, missedEvents = 0 }) =>
  () => ({
    transmissions,
    forwards: 0,
    bytesByLayer: { ...mqttMetrics.bytesByLayer, application: transmissions * bytes },
    events: 100,
    trueEvents: 100,
    missedEvents,
  });
const arms: readonly MadeArm[] = [
  { protocol: "mqtt", energyJ: 100, world: traffic({ transmissions: 1000, bytes: 80 }) },
  { protocol: "mqtt-short", kind: "mqtt", energyJ: 90, world: traffic({ transmissions: 1000, bytes: 30 }) },
  { protocol: "mqtt-deadband", energyJ: 50, world: traffic({ transmissions: 100, bytes: 80 }) },
  { protocol: "deadband", energyJ: 40, world: traffic({ transmissions: 100, bytes: 30 }) },
];

const [mqtt, , mqttDeadband] = arms;

describe("the attribution of savings", () => {
  it("compares pairs of protocols that differ in one respect, with intervals", () => {
    const parts = partsOf(studyOf(arms));
    // Energy ratios 50 ÷ 100, 90 ÷ 100 and 40 ÷ 50; the outcome "first" is a significant saving.
    expect(parts.map(({ part, comparison }) => [part, comparison.outcome, Math.exp(comparison.mean)])).toEqual([
      ["silence", "first", expect.closeTo(0.5)],
      ["form", "first", expect.closeTo(0.9)],
      ["transport", "first", expect.closeTo(0.8)],
    ]);
    expect(partsOf(studyOf(arms, { seeds: 2 }))[0].comparison.outcome).toBe("open");
  });

  it("reports the additional missed alarms that a saving costs", () => {
    const unreliable = arms.map((arm) =>
      arm.protocol === "mqtt-deadband"
        ? { ...arm, world: traffic({ transmissions: 100, bytes: 80, missedEvents: 30 }) }
        : arm,
    );
    expect(partsOf(studyOf(arms)).map(({ missedMore }) => missedMore)).toEqual([0, 0, 0]);
    const [suppression] = partsOf(studyOf(unreliable));
    expect(suppression).toMatchObject({ part: "silence", missedMore: 0.3 });
    expect(savingsOf(studyOf(unreliable))[0]).toContain("30 % more");
  });

  it("selects, on held-out seeds, the cheapest setting that misses no more alarms", () => {
    const deadband = ({ delta, energyJ, missedEvents = 0 }): MadeArm => ({
      protocol: "mqtt-deadband",
      choices: { "protocols.mqtt-deadband.delta": delta },
      energyJ,
      world: traffic({ transmissions: 100, bytes: 80, missedEvents }),
    });
    const settings = [
      mqtt,
      deadband({ delta: 1, energyJ: 70 }),
      deadband({ delta: 2, energyJ: 50 }),
      deadband({ delta: 9, energyJ: 20, missedEvents: 40 }),
    ];
    const [suppression] = partsOf(studyOf(settings, { seeds: 16 }));
    expect(suppression!.to.choices).toEqual({ "protocols.mqtt-deadband.delta": 2 });
    // Every fourth of the 16 seeds selects the setting; the other 12 compare.
    expect(suppression!.comparison.worlds).toBe(12);
  });

  it("attributes a saving to the transport if a datagram protocol sends the same traffic", () => {
    const light = { protocol: "mqtt-sn", energyJ: 60, world: traffic({ transmissions: 1010, bytes: 75 }) };
    expect(partsOf(studyOf([mqtt, light])).map(({ part, to }) => [part, to.kind])).toEqual([["transport", "mqtt-sn"]]);
    expect(partsOf(studyOf([mqtt, { ...light, world: traffic({ transmissions: 500, bytes: 75 }) }]))).toEqual([]);
  });

  it("skips protocols that deliver nothing or have no counterpart", () => {
    const lost = { ...mqttDeadband, world: () => ({ ...traffic({ transmissions: 100, bytes: 80 })(), deliveries: 0 }) };
    expect(partsOf(studyOf([mqtt, lost]))).toEqual([]);
    expect(savingsOf(studyOf([mqtt]))).toEqual([]);
  });
});
