import { describe, expect, it } from "vitest";
import {
  areExpectationsDecided,
  evaluateExpectations,
  seedsToDecide,
} from "../../../src/study/conclusion/expectations.ts";
import { studyOf } from "./made-study.ts";

const missing = (share: number) => (position: number) => ({
  events: 10,
  missedEvents: position % 10 < share * 10 ? 1 : 0,
});
const judged = (worlds: number, share: number, text = "missedAlarms = 0") => {
  const arms = [
    { protocol: "mqtt", energyJ: 1 },
    { protocol: "resonance", energyJ: 1, world: missing(share) },
  ];
  const expectations = evaluateExpectations({ ...studyOf(arms, worlds), expect: [text] });
  return { expectations, one: expectations[0]!, isDecided: areExpectationsDecided(expectations) };
};

describe("an expectation over worlds", () => {
  it("is met once it holds in enough of them, and open before", () => {
    expect(judged(31, 0)).toMatchObject({ one: { outcome: "open" }, isDecided: false });
    expect(seedsToDecide(judged(10, 0).one)).toBe(22);
    expect(judged(32, 0)).toMatchObject({ one: { outcome: "met", wanted: 0.9 }, isDecided: true });
    expect(judged(0, 0).one.outcome).toBe("open");
  });

  it("is not met where it holds in some worlds only, with any protocol that it is about", () => {
    const { one, isDecided } = judged(40, 0.5);
    expect({ outcome: one.outcome, isDecided }).toEqual({ outcome: "not met", isDecided: true });
    expect(one.protocols).toMatchObject([
      { protocol: "mqtt", outcome: "met", holds: 40, worlds: 40 },
      { protocol: "resonance", outcome: "not met", holds: 20, worlds: 40 },
    ]);
    expect(judged(40, 0.5, "mqtt: missedAlarms = 0").one.outcome).toBe("met");
  });

  it("may hold in fewer worlds where it says so", () => {
    expect(judged(100, 0.5, "missedAlarms = 0 in 30 % of worlds").one.outcome).toBe("met");
    expect(judged(100, 0.5, "missedAlarms = 0 in 50 % of worlds").one.outcome).toBe("open");
  });

  it("does not hold in worlds in which it is not known", () => {
    const arm = { protocol: "mqtt", energyJ: 1, world: () => ({ events: 0, missedEvents: 0 }) };
    const [one] = evaluateExpectations({ ...studyOf([arm], 5), expect: ["missedAlarms = 0"] });
    expect(one).toMatchObject({
      outcome: "not met",
      protocols: [{ holds: 0, typical: null, why: "no alarm happened" }],
    });
  });
});
