import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { TimeDistribution } from "../../../src/run/evaluation/estimate-error.ts";
import { runText } from "../../support/scenarios.ts";

const TEXT = `title: Three senders
duration: 130 s
warmup: 30 s
nodes: { count: 3, clockDrift: 0 ppm }
topology: complete
protocols: [send-all]
`;
const TRAFFIC = "traffic={ kind: periodic, every: 10 s, size: 8 B }";
const ageOf = (...set: string[]) => runText(TEXT, set).protocols["send-all"].metrics.aoiS;
const lossOf = (percent: number) =>
  `topology={ kind: complete, link: { kind: lossy, loss: ${percent} %, retries: 0, bitRate: unlimited } }`;

describe("the age of information of traffic", () => {
  it.each(["audience.who=sink", "audience.who=all", "traffic.to=gateways", "traffic.to=all"])(
    "is a sawtooth of one period with %s",
    (receivers) => {
      const { mean, max } = ageOf(TRAFFIC, receivers);
      expect(mean).toBeCloseTo(5, 1);
      expect(max).toBeCloseTo(10, 1);
    },
  );

  it.each([
    lossOf(40),
    lossOf(99),
    "topology={ kind: complete, link: { kind: ideal, latency: [1 s, 30 s] } }",
    "faults=[{ who: node-1, at: 60 s }]",
    "faults=[{ who: node-1, at: 40 s, for: 50 s }]",
    "reporting.silence=4 s",
  ])("equals that of a sensor with the same timing: %s", (change) => {
    const common = ["nodes.samplingPhase=aligned", "audience.who=all", change];
    const [age, expected] = [TRAFFIC, "sensor={ kind: vibration, every: 10 s }"].map((one) => ageOf(one, ...common));
    for (const part of Object.keys(expected)) expect(age[part], part).toBeCloseTo(expected[part], 6);
  });

  it("covers saturated senders", () => {
    const set = [
      "traffic={ kind: saturated, size: 50 B }",
      "topology={ kind: complete, link: { kind: lossy, bitRate: 1 kbit/s } }",
    ];
    expect(ageOf(...set).max).toBeLessThan(10);
  });

  it("counts repeated ramps like single ones", async () => {
    await fc.assert(
      fc.property(fc.array(fc.tuple(fc.nat(20), fc.nat(20), fc.nat(5))), (ramps) => {
        const [repeated, single] = [new TimeDistribution(), new TimeDistribution()];
        for (const [low, high, count] of ramps) {
          repeated.addRamps(low, high, count);
          for (let i = 0; i < count; i++) single.addRamp(low, high);
        }
        expect(repeated.quantiles(1)).toEqual(single.quantiles(1));
      }),
    );
  });
});
