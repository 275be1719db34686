/** An expectation is a condition on a metric that must hold on a share of the seeds (`worlds`), by default 90 %. */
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
/** Evaluates an expectation over this many seeds; Resonance misses an alarm on `share` of them, and MQTT on none. */
const evaluate = (seeds: number, share: number, text = "missedAlarms = 0") => {
  const arms = [
    { protocol: "mqtt", energyJ: 1 },
    { protocol: "resonance", energyJ: 1, world: missing(share) },
  ];
  const expectations = evaluateExpectations({ ...studyOf(arms, seeds), expect: [text] });
  return { expectations, one: expectations[0]!, isDecided: areExpectationsDecided(expectations) };
};

describe("an expectation over several seeds", () => {
  it("is open until it has held on enough seeds, and is then met", () => {
    // It takes 32 seeds without a failure to establish 90 %, so 22 more after 10.
    expect(evaluate(31, 0)).toMatchObject({ one: { outcome: "open" }, isDecided: false });
    expect(seedsToDecide(evaluate(10, 0).one)).toBe(22);
    expect(evaluate(32, 0)).toMatchObject({ one: { outcome: "met", wanted: 0.9 }, isDecided: true });
    expect(evaluate(0, 0).one.outcome).toBe("open");
  });

  it("is not met if any protocol that it applies to fails it on half of the seeds", () => {
    const { one, isDecided } = evaluate(40, 0.5);
    expect({ outcome: one.outcome, isDecided }).toEqual({ outcome: "not met", isDecided: true });
    expect(one.protocols).toMatchObject([
      { protocol: "mqtt", outcome: "met", holds: 40, worlds: 40 },
      { protocol: "resonance", outcome: "not met", holds: 20, worlds: 40 },
    ]);
    expect(evaluate(40, 0.5, "mqtt: missedAlarms = 0").one.outcome).toBe("met");
  });

  it("can specify a lower required share of seeds", () => {
    expect(evaluate(100, 0.5, "missedAlarms = 0 in 30 % of worlds").one.outcome).toBe("met");
    expect(evaluate(100, 0.5, "missedAlarms = 0 in 50 % of worlds").one.outcome).toBe("open");
  });

  it("does not hold on seeds for which its metric is undefined", () => {
    const arm = { protocol: "mqtt", energyJ: 1, world: () => ({ events: 0, missedEvents: 0 }) };
    const [one] = evaluateExpectations({ ...studyOf([arm], 5), expect: ["missedAlarms = 0"] });
    expect(one).toMatchObject({
      outcome: "not met",
      protocols: [{ holds: 0, typical: null, why: "no alarm happened" }],
    });
  });
});
