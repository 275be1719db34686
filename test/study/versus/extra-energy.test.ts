/** The causes of a difference in lifetime. Each simulated cause has a control, which removes it. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { sumOf } from "../../../models/base/sums.ts";
import { withComparison } from "../../../src/study/versus/versus.ts";
import { writeVersus } from "../../../src/views/versus/versus-text.ts";
import { assertProperty, reach } from "../../support/properties.ts";
import { runText } from "../../support/scenarios.ts";
import { arm, compare, studyWith } from "./made-arms.ts";

const LOADS = ["traffic", "idleListening", "cpu", "accelerator", "sleep", "parts"];
const FILTERED = { kind: "mqtt-deadband", filter: { path: "delta", value: 1 } };

/** A node whose cell holds 1,000 days of one ampere. Each load draws one ampere, and `extraA` more. */
function drawing(extraA = {}, { usableShare = 1, capacity = 1000 } = {}) {
  const currentsA = Object.fromEntries(LOADS.map((load) => [load, 1 + (extraA[load] ?? 0)]));
  const meanCurrentA = sumOf(Object.values(currentsA));
  return { days: (capacity * usableShare) / meanCurrentA, meanCurrentA, footing: { usableShare, currentsA } };
}
const pairOf = (own, rival = drawing()) => compare([arm("mqtt", rival, FILTERED), arm("resonance", own)]).pairs[0];
const causesOf = ({ extraEnergy = [] }) => extraEnergy.map(({ cause }) => cause);

describe("the causes of made-up lifetimes", () => {
  it("begin with the largest extra load of the side that dies first, and make up at least half", async () => {
    const extras = fc.record(Object.fromEntries(LOADS.map((load) => [load, fc.integer({ min: 0, max: 9 })])));
    await assertProperty(
      ["the lead is behind", "its rival is behind", "one cause", "several causes"],
      fc.property(extras, extras, (own, rival) => {
        const pair = pairOf(drawing(own), drawing(rival));
        fc.pre(pair.claim.main.outcome !== "alike");
        const sign = pair.claim.subject === 0 ? -1 : 1;
        const increases = LOADS.map((load) => Math.max(0, sign * (own[load] - rival[load])));
        const named = pair.extraEnergy.map(({ currentA }) => currentA);
        reach(sign > 0 ? "the lead is behind" : "its rival is behind");
        reach(named.length === 1 ? "one cause" : "several causes");
        expect(increases[LOADS.indexOf(causesOf(pair)[0])]).toBe(Math.max(...increases));
        expect(sumOf(named)).toBeGreaterThanOrEqual(sumOf(increases) / 2);
      }),
    );
  });

  it("are the cell where it yields less than the loads take", () => {
    expect(causesOf(pairOf(drawing({ traffic: 1 }, { usableShare: 0.6 })))).toEqual(["cell"]);
    expect(causesOf(pairOf(drawing({ traffic: 3 }, { usableShare: 0.9 })))).toEqual(["traffic"]);
  });

  it("are not named where a smaller battery explains more, in a tie, in doubt, or in older results", () => {
    const doubtful = { ...drawing({ traffic: 1 }), days: (seed) => (seed % 2 ? 60 : 260) };
    const pairs = [drawing({ traffic: 1 }, { capacity: 500 }), drawing({ traffic: 0.1 }), doubtful, { days: 50 }];
    expect(pairs.map((own) => causesOf(pairOf(own)))).toEqual([[], [], [], []]);
  });

  it("lead on to the bytes only where they are sending and receiving", () => {
    const pinging = (pings) => ({ bytesOnAir: 1000 + pings, bytesByPurpose: { pings } });
    const bytesWith = (extraA) => pairOf({ ...drawing(extraA), ...pinging(9000) }, { ...drawing(), ...pinging(0) });
    expect(bytesWith({ traffic: 3, accelerator: 2 }).extraBytes).toMatchObject({ parts: [{ purpose: "pings" }] });
    expect(bytesWith({ traffic: 2, accelerator: 3 }).extraBytes).toBeUndefined();
  });

  it("are stated of two protocols at once only if they hold for both", () => {
    const linesWith = (extraA) => {
      const arms = [
        arm("mqtt", drawing({ traffic: 5, idleListening: 4 })),
        arm("mqtt-sn", drawing(extraA), FILTERED),
        arm("resonance", drawing({ idleListening: 3 })),
      ];
      return writeVersus(studyWith(arms), compare(arms), [], false).lines;
    };
    expect(linesWith({ idleListening: 3 })[1]).toMatch(/^Both/u);
    expect(linesWith({ traffic: 3 })[1]).not.toMatch(/^Both/u);
  });
});

describe("a simulated cause", () => {
  const SITE = `duration: 2 h
warmup: 10 min
nodes: { count: 3, placement: { kind: grid, spacing: 10 m } }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 2 s } }
battery: cr2032
sensor: { kind: episodes, every: 10 s, baseline: 5 °C, noise: 0.2 °C, episode: { every: 1 h, lasts: 10 min, magnitude: [3 °C, 8 °C] } }
encoder: { kind: level-hdc, range: [0 °C, 30 °C], dimensions: 96 }
protocols:
  mqtt-sn: { delta: 1 °C }
  resonance: { threshold: 0.033, route: tree }
`;
  const resultWith = (...set) => withComparison(runText(SITE, set));
  const control = resultWith();

  it.each([
    ["idleListening", ["protocols.resonance.radio={ listening: { interval: 250 ms } }"]],
    ["traffic", ["protocols.mqtt-sn.qos=0", "protocols.mqtt-sn.keepAlive=5 s"]],
    ["accelerator", ["nodes.accelerator=slim-llama", "sensor.every=200 ms", "duration=20 min"]],
    [
      "cpu",
      [
        "encoder.dimensions=384",
        "protocols.resonance.vector=binary",
        "sensor.every=50 ms",
        "sensor.noise=0.01 °C",
        "duration=20 min",
      ],
    ],
  ])("is %s only with the settings that produce it", (cause, set) => {
    expect(causesOf(resultWith(...set).versus.pairs[0])).toEqual([cause]);
    expect(causesOf(control.versus.pairs[0])).toEqual([]);
  });

  it("has loads that add up to the mean current", () => {
    const { versus, protocols } = resultWith("nodes.count=6", "nodes.accelerator=slim-llama", "nodes.draws=[sht4x]");
    for (const { protocol, footing } of versus.pairs[0].sides) {
      const { firstBattery, metrics } = protocols[protocol];
      const { selfDischarge: _, ...drawnJ } = firstBattery.drainJ;
      expect(sumOf(Object.values(footing.currentsA)) / metrics.meanCurrentA).toBeCloseTo(1, 9);
      expect(Math.min(...Object.values(footing.currentsA))).toBeGreaterThanOrEqual(0);
      // The board runs at 3 V for the 110 measured minutes.
      expect(sumOf(Object.values(drawnJ)) / (3 * 6600 * metrics.meanCurrentA)).toBeCloseTo(1, 6);
    }
  });
});
