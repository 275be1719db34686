// The rules for questions that are not a ranking of lifetimes.
import { describe, expect, it } from "vitest";
import { concludeStudy, findNeededMultiple, poseQuestion, rankArms } from "../../../src/study/conclusion/index.ts";
import { Scorer } from "../../../src/study/search/score.ts";
import { studyOf } from "./made-study.ts";
import { resultOf } from "./made-sweep.ts";

const delivering = (pdr, messages) => () => ({
  ...{ deliveryRatio: pdr, deliveries: pdr * messages, expectedDeliveries: messages, transmissions: messages },
  ...{ settledDeliveryRatio: pdr, settledDeliveries: messages },
});
const study = (verdict, ...worlds) => ({
  ...studyOf(
    worlds.map((world, at) => ({ protocol: ["coap", "mqtt"][at], energyJ: 1, world })),
    3,
  ),
  verdict,
});
function searchGain(asked) {
  const scorer = new Scorer(poseQuestion(asked), asked.arms[0], 3);
  const [first, second] = asked.arms.map((arm) => scorer.score({ arm, diagnostics: [[]] }).gain);
  return second - first;
}

describe("delivery", () => {
  it.each([
    [0.989, 0.969, 10_000, "winner"],
    [1, 0.96, 1000, "winner"],
    [0.04, 0.01, 10_000, "winner"],
    [0.97, 0.9695, 100_000, "tie"],
    [1, 0.9999, 10_000, "tie"],
    [1, 0.9, 10, "undecided"],
  ])("of %s against %s, on %s messages, gives: %s", (a, b, messages, outcome) => {
    const asked = study({ by: "pdr" }, delivering(a, messages), delivering(b, messages));
    expect(concludeStudy(asked).groups[0].outcome).toBe(outcome);
  });

  it("gains in a search by the losses that it saves", () => {
    expect(searchGain(study({ by: "pdr" }, delivering(0.99, 1e5), delivering(0.995, 1e5)))).toBeCloseTo(Math.LN2, 1);
  });

  it("meets a borderline limit with the multiple of messages that is named", () => {
    const entryWith = (messages) =>
      concludeStudy(study({ by: "energy", require: ["pdr >= 99 %"] }, delivering(1, messages))).groups[0].entries[0];
    const { quoted, limits } = entryWith(30);
    const multiple = findNeededMultiple(quoted, limits[0]);
    expect([multiple / 2, multiple].map((times) => entryWith(30 * times).limits[0].status)).toEqual([
      "borderline",
      "met",
    ]);
  });
});

it("prefers the lowest draw among lifetimes at the shelf life", () => {
  const capped = (draw) => () => ({
    lifeDays: { firstDead: 3650, median: 3650, atShelfLife: true },
    ...{ energyJ: draw, meanCurrentA: draw * 1e-6 },
  });
  const asked = study({ by: "lifetime" }, capped(9), capped(3));
  expect(rankArms(asked.arms, poseQuestion(asked))[0].arm.protocol).toBe("mqtt");
  expect(concludeStudy(asked).groups[0].entries[0].arm.protocol).toBe("mqtt");
  expect(searchGain(asked)).toBeGreaterThan(0.1);
});

it("gives a search no jump in gain at the shelf life", () => {
  const lasting = (days) => () => ({
    lifeDays: { firstDead: Math.min(days, 3650), median: Math.min(days, 3650), atShelfLife: days > 3650 },
    ...{ energyJ: 1, meanCurrentA: 1e-2 / days },
  });
  const gainAt = (days) => searchGain(study({ by: "lifetime" }, lasting(1000), lasting(days)));
  expect(gainAt(3660) - gainAt(3640)).toBeCloseTo(Math.log(3660 / 3640), 3);
});

it("lets missed alarms bar a protocol only where it has a rival, and otherwise warns", () => {
  const missing = () => ({
    events: 100,
    trueEvents: 100,
    missedEvents: 38,
    settledEvents: 100,
    settledMissedEvents: 38,
    nrmse: 1,
  });
  const outcomes = [[missing], [missing, missing]].map((worlds) => {
    const { conclusion, diagnostics } = resultOf(study({ by: "energy", require: ["nrmse <= 5"] }, ...worlds));
    return [
      conclusion.groups[0].protocols[0].isEligible,
      diagnostics.find(({ code }) => code === "poor-reliability")?.values.missed,
    ];
  });
  expect(outcomes).toEqual([
    [true, 0.38],
    [false, undefined],
  ]);
});

it("counts a limit of zero as missed once one run has broken it", () => {
  const asked = study({ by: "energy", require: ["nrmse <= 0"] }, (seed) => ({ nrmse: Number(seed === 0) }));
  expect(concludeStudy(asked).groups[0].outcome).toBe("none");
});
