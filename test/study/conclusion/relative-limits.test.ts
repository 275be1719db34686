/** Limits and expectations that name another protocol are judged on paired seeds. */
import * as fc from "fast-check";
import seedrandom from "seedrandom";
import { describe, expect, it } from "vitest";
import { checkExpectations } from "../../../src/run/expect/check.ts";
import { parseExpectations, readExpectation } from "../../../src/run/expect/parse-expectation.ts";
import { verdictErrors } from "../../../src/run/expect/parse-verdict.ts";
import { InputError } from "../../../src/run/input-error.ts";
import { compareStudy } from "../../../src/study/comparison.ts";
import { judgeCondition } from "../../../src/study/conclusion/conditions.ts";
import {
  concludeStudy,
  evaluateExpectations,
  seedsToDecide,
  toConclusion,
} from "../../../src/study/conclusion/index.ts";
import { applyOnly, selectProtocols } from "../../../src/study/protocol-selection.ts";
import { assertProperty, reach } from "../../support/properties.ts";
import { scenarioOf } from "../../support/scenarios.ts";
import { studyOf } from "./made-study.ts";

const GATE = "lazy: pdr >= stock - 1 %";
const delivering = (pdr, messages = 1000) => ({
  ...{ transmissions: messages, expectedDeliveries: messages, deliveries: pdr * messages },
  ...{ deliveryRatio: pdr, settledDeliveryRatio: pdr },
});
const armOf = (protocol, pdrs, more = {}) => ({
  ...{ protocol, kind: "resonance", energyJ: 1, world: (seed) => delivering(pdrs[seed]) },
  ...more,
});
/** The sites differ far more than the protocols do, so only paired seeds can decide. */
const STOCK = [0.7, 0.95, 0.8, 0.9, 0.85];
const shifted = (shifts) => STOCK.map((pdr, seed) => pdr + (shifts[seed] ?? shifts));
const pairOf = (lazy, stock = STOCK) => studyOf([armOf("lazy", lazy), armOf("stock", stock)], stock.length);

const expected = (study, text = GATE) => evaluateExpectations({ ...study, expect: [text] })[0];
function required(study, text = GATE) {
  const { groups } = toConclusion(concludeStudy({ ...study, verdict: { by: "energy", require: [text] } }));
  return groups.map(({ protocols }) =>
    Object.fromEntries(protocols.map((own) => [own.protocol, own.limits[0].status])),
  );
}

describe("the text of a relative limit", () => {
  it.each([
    ["pdr >= stock - 1 %", "stock", 1, -0.01],
    ["pdr ≥ stock−1%", "stock", 1, -0.01],
    ["pdr >= stock-1 %", "stock", 1, -0.01],
    ["pdr >= stock-0.01", "stock", 1, -0.01],
    ["pdr >= qos-1", "qos-1", 1, 0],
    ["pdr >= qos-1 - 2 %", "qos-1", 1, -0.02],
    ["lifetime at least 0.98 * mqtt-sn", "mqtt-sn", 0.98, 0],
    ["lifetime >= stock×0.98", "stock", 0.98, 0],
    ["p90 latency <= 2 * stock + 50 ms", "stock", 2, 0.05],
    ["error <= stock", "stock", 1, 0],
    ["missed alarms <= stock + 1 %", "stock", 1, 0.01],
    ["energy / bytes < stock", "stock", 1, 0],
  ])("%s is measured from %s", (text, name, factor, offset) => {
    const { reference, limit, unit, ambiguity } = readExpectation(text);
    expect([reference, ambiguity]).toEqual([{ name, factor }, undefined]);
    expect((limit * unit.times) / unit.per).toBeCloseTo(offset, 12);
  });

  it.each([
    "lazy: pdr >= stok - 1 %",
    "lazy: pdr >= lazy",
    "pdr >= stock - 2",
    "pdr >= stock / 2",
    "pdr >= 2 * stock * 2",
    "lifetime >= stock - 2 %",
    "pdr >= stock in 80 % of seeds",
  ])("%s is refused by expect and require", (text) => {
    expect(readExpectation(text, ["lazy", "stock"])).toHaveProperty("expected");
    expect(verdictErrors({ require: [text] }, [], undefined, { protocols: ["lazy", "stock"] })).toHaveLength(1);
  });

  it("names no protocol under tune, which searches each alone", () => {
    const errorsOf = (text) => verdictErrors({ require: [text] }, [], undefined, { isTuned: true }).length;
    expect([GATE, "accuracy >= best - 2 %"].map(errorsOf)).toEqual([1, 0]);
  });

  it("may be unquoted in require, and leaves expect with the protocol that it names", () => {
    const scenario = scenarioOf(`duration: 1 min
nodes: { count: 2 }
topology: line
sensor: { kind: vibration }
protocols: { lazy: { kind: mqtt }, stock: { kind: mqtt } }
verdict: { require: [${GATE}] }
expect: [${GATE}]`);
    expect(scenario.settings.verdict.require).toEqual([GATE]);
    const kept = (...names) => selectProtocols(scenario, names).settings.expect;
    expect([kept("lazy", "stock"), kept("lazy"), kept("stock")]).toEqual([[GATE], [], []]);
    const select = (name) => () => applyOnly(scenario, [name]);
    expect(select("lazy")).toThrow(InputError);
    expect(select("stock")).not.toThrow();
  });
});

describe("a limit that names a protocol", () => {
  it.each([
    ["is equal", 0, "met", "met"],
    ["loses half a point", -0.005, "met", "met"],
    ["gains", 0.04, "met", "met"],
    ["loses 3 points", -0.03, "not met", "missed"],
    ["varies around the limit", [-0.03, 0.02, -0.02, 0.02, 0], "open", "borderline"],
  ])("judges a protocol that %s", (_, shifts, outcome, status) => {
    const study = pairOf(shifted(shifts));
    expect(expected(study).outcome).toBe(outcome);
    expect(required(study)).toEqual([{ lazy: status, stock: "met" }]);
  });

  it("would be undecided without the pairing", () => {
    expect(expected(pairOf(STOCK.toReversed())).outcome).toBe("open");
  });

  it("gives one outcome in expect and require, whatever the order of the protocols", () => {
    const anyShifts = fc
      .tuple(
        fc.integer({ min: -50, max: 30 }),
        fc.array(fc.integer({ min: -10, max: 10 }), { minLength: 5, maxLength: 5 }),
      )
      .map(([common, own]) => own.map((shift) => (common + shift) / 1000));
    const STATUS = { met: "met", "not met": "missed", open: "borderline" };
    return assertProperty(
      ["met", "missed", "borderline"],
      fc.property(anyShifts, (shifts) => {
        const study = pairOf(shifted(shifts));
        const status = STATUS[expected(study).outcome];
        reach(status);
        for (const arms of [study.arms, study.arms.toReversed()])
          expect(required({ ...study, arms })[0].lazy).toBe(status);
      }),
    );
  });

  it("applies a factor to each seed", () => {
    const lasting = (protocol, factor) => ({
      ...armOf(protocol, STOCK),
      world: (seed) => ({ lifeDays: { firstDead: factor * 100 * (1 + seed) } }),
    });
    const outcomeAt = (factor) =>
      expected(studyOf([lasting("lazy", factor), lasting("stock", 1)], 5), "lazy: lifetime >= 0.98 * stock").outcome;
    expect([0.99, 0.97].map(outcomeAt)).toEqual(["met", "not met"]);
  });

  it("is not proven by a few messages that all arrive, and says how many seeds would do", () => {
    const arms = ["lazy", "stock"].map((name) => ({ ...armOf(name, []), world: () => delivering(1, 20) }));
    const few = expected(studyOf(arms, 5));
    expect(few.outcome).toBe("open");
    expect(expected(studyOf(arms, 5 + seedsToDecide(few))).outcome).toBe("met");
  });

  it.each([0.999, 0.99, 0.8])("is rarely met at a true distance just beyond it, from a PDR of %f", (pdr) => {
    const random = seedrandom(`${pdr}`);
    const draw = (share) => STOCK.map(() => Array.from({ length: 100 }, random).filter((u) => u < share).length / 100);
    const isMet = () => {
      const arms = [armOf("lazy", draw(pdr - 0.0101)), armOf("stock", draw(pdr))].map(({ world, ...arm }) => ({
        ...{ ...arm, world: (seed) => delivering(world(seed).deliveryRatio, 100) },
      }));
      return expected(studyOf(arms, 5)).outcome === "met";
    };
    expect(Array.from({ length: 300 }, isMet).filter(Boolean).length / 300).toBeLessThanOrEqual(0.05);
  });

  it("is undecided with one seed of a sweep, or without the other protocol", () => {
    expect(expected(pairOf([0.9], [0.9])).outcome).toBe("open");
    const alone = studyOf([armOf("lazy", STOCK)], 5);
    expect([expected(alone).outcome, required(alone)[0].lazy]).toEqual(["open", "borderline"]);
  });

  it("takes the other protocol at the same factors", () => {
    const at = (count, lazy, stock) =>
      [armOf("lazy", shifted(lazy)), armOf("stock", shifted(stock))].map((arm) => ({
        ...{ ...arm, circumstances: { "nodes.count": count } },
      }));
    const study = studyOf([...at(4, -0.2, -0.2), ...at(9, -0.1, 0)], 5);
    expect(expected(study).protocols.map(({ outcome }) => outcome)).toEqual(["met", "not met"]);
    expect(required(study).map(({ lazy }) => lazy)).toEqual(["met", "missed"]);
  });

  it("takes the best of the other protocol's own settings", () => {
    const stocks = [-0.1, 0].map((shift) =>
      armOf("stock", shifted(shift), { choices: { "protocols.stock.ttl": shift } }),
    );
    expect(expected(studyOf([armOf("lazy", shifted(-0.05)), ...stocks], 5)).outcome).toBe("not met");
  });

  it("takes the other protocol under the same condition", () => {
    const decision = concludeStudy({ ...pairOf(STOCK), verdict: { by: "energy", require: [GATE] } });
    const statusUnder = (lazy) =>
      judgeCondition(decision, pairOf(shifted(lazy), shifted(-0.3)).arms)[0].limits[0].status;
    expect([-0.3, -0.32].map(statusUnder)).toEqual(["met", "missed"]);
  });

  it("compares the two values of a single run", () => {
    const check = (pdr) =>
      checkExpectations(parseExpectations(["pdr >= stock - 1 %"]), {
        lazy: { metrics: delivering(pdr) },
        stock: { metrics: delivering(0.5) },
      })[0];
    expect(check(0.495)).toMatchObject({ isMet: true, protocols: { lazy: { limit: 49 } } });
    expect(check(0.485).isMet).toBe(false);
    expect(Object.keys(check(0.5).protocols)).toEqual(["lazy"]);
  });
});

describe("the ratio of a pair", () => {
  it.each([0.5, 2])("divides the later protocol by the earlier, if it takes %f times the energy", (energyJ) => {
    const study = studyOf([armOf("stock", STOCK), armOf("changed", STOCK, { energyJ })], 5);
    const [{ arm, baseline, ratios }] = compareStudy(study).groups[0].pairs;
    expect([arm, baseline]).toEqual([study.arms[1].id, study.arms[0].id]);
    expect(ratios.energyJ.mean / energyJ).toBeCloseTo(1, 1);
  });

  it("divides a module's rules by stock Resonance in either order", () => {
    const { arms, ...study } = studyOf([armOf("lazy", STOCK), armOf("stock", STOCK, { energyJ: 0.5 })], 5);
    const both = [{ ...arms[0], filter: { rules: "lazy" } }, arms[1]];
    for (const order of [both, both.toReversed()])
      expect(compareStudy({ ...study, arms: order }).groups[0].pairs[0].baseline).toBe(arms[1].id);
  });
});
