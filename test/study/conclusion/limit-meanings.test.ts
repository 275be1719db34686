import { describe, expect, it } from "vitest";
import { runAnswer } from "../../../src/features/answer/index.ts";
import { verdictErrors } from "../../../src/run/expect/parse-verdict.ts";
import { concludeStudy } from "../../../src/study/conclusion/index.ts";
import { runAsStudy } from "../../../src/study/single-run-study.ts";
import { runText } from "../../support/scenarios.ts";

function judge(text, limit, ...set) {
  const result = runText(text, [`verdict.require=[${limit}]`, ...set]);
  const [checked] = concludeStudy(runAsStudy(result)).groups[0].entries[0].limits;
  return { ...checked, metrics: Object.values(result.protocols)[0].metrics };
}

const ROOMS = `title: Rooms
duration: 20 min
nodes: { count: 2, groups: [{ name: far, who: [node-2] }] }
topology: { kind: complete, link: { kind: ideal, latency: 5 min } }
sensor: { kind: episodes, every: 10 s, baseline: 20 °C, noise: 0.2 °C, episode: { every: 4 min, lasts: 40 s, magnitude: [2 °C, 3 °C] } }
protocols: [send-all]
`;

it.each(["pdr", "groups.far.deliveryRatio"])("a limit on %s leaves out the messages under way", (metric) => {
  const { status, metrics } = judge(ROOMS, `${metric} >= 99 %`);
  expect(metrics.deliveryRatio).toBeLessThan(0.8);
  expect(status).toBe("met");
});

describe("a limit on the error in the sensor's unit", () => {
  it("scales with the readings, unlike a share", () => {
    const [plain, tenfold] = [[], ["sensor.noise=2 °C", "sensor.episode.magnitude=[20 °C, 30 °C]"]].map((set) =>
      judge(ROOMS, "error <= 3 °C", ...set),
    );
    expect([plain.status, tenfold.status]).toEqual(["met", "missed"]);
    expect(tenfold.estimate.mean / plain.estimate.mean).toBeCloseTo(10, 1);
    expect(tenfold.metrics.nrmse).toBeCloseTo(plain.metrics.nrmse, 2);
  });

  it.each([
    ["error <= 0.3 °C", "°C", 0],
    ["error <= 0.3 Hz", "°C", 1],
    ["error <= 0.3 °C", undefined, 1],
    ["error <= 3 %", "%", 0],
  ])("%s, with a sensor in %s, has %d errors", (limit, unit, count) => {
    expect(verdictErrors({ require: [limit] }, [], { sensorUnit: unit })).toHaveLength(count);
  });
});

const SOLAR = `title: Solar beacon
duration: 6 h
nodes: { count: 1, placement: { kind: line, spacing: 2 m }, draws: [{ steady: 1 mA }] }
radio: ble
battery: { kind: linear, capacity: 48 mAh, solar: { panel: 0.1 mW, latitude: 0, clearness: 50 % } }
traffic: { kind: periodic, every: 10 min, size: 8 B }
protocols: [send-all]
`;

it("a limit on downtime is judged only by a run that would empty the battery without sun", () => {
  const { status, lackingMultiple } = judge(SOLAR, "downtime <= 0 s");
  expect(status).toBe("borderline");
  expect(lackingMultiple).toBeCloseTo(48 / 6, 0);
  expect(judge(SOLAR, "downtime <= 0 s", "duration=3 d").status).toBe("missed");
  expect(judge(SOLAR, "downtime <= 0 s", "duration=3 d", "battery.solar.panel=1 W").status).toBe("met");
});

it("a small battery does not vouch for a large one, in a limit or an expectation", () => {
  const small =
    "{ who: [node-2], battery: { kind: linear, capacity: 20 mAh, solar: { panel: 1 W, latitude: 0, clearness: 50 % } } }";
  const set = ["duration=1 d", "nodes.count=2", `nodes.groups=[${small}]`, "expect=[downtime <= 0 s]"];
  expect(judge(SOLAR, "downtime <= 0 s", ...set).status).toBe("borderline");
  expect(runText(SOLAR, set).expectations[0].protocols["send-all"]).toMatchObject({ isMet: false, isTooShort: true });
});

it.each([
  ["downtime <= 0 s", "solarLoadCycles"],
  ["current <= 2 mA", "highestCurrentA"],
])("%s gets a warning if an older result lacks %s", (limit, metric) => {
  const result = runText(SOLAR, [`verdict.require=[${limit}]`]);
  const warned = (one) => runAnswer(one).diagnostics.filter(({ code }) => code === "limit-outdated");
  const older = structuredClone(result);
  delete older.protocols["send-all"].metrics[metric];
  expect([warned(result), warned(older)]).toMatchObject([[], [{ values: { metric } }]]);
});

it("a quiet sensor that was never heard is the worst node", () => {
  const quiet = [
    "topology.link.latency=1 ms",
    "warmup=5 min",
    "reporting.silence=off",
    "protocols={ deadband: { delta: 50 °C } }",
  ];
  const worstOf = (...set) => judge(ROOMS, "worst pdr >= 95 %", ...quiet, ...set).metrics.worstDeliveryRatio;
  expect(worstOf("faults=[{ kind: partition, who: [node-2], at: 0 s }]")).toBe(0);
  expect(worstOf()).toBeNull();
});

it("six months are half a year", () => {
  expect(judge(SOLAR, "lifetime >= 6 months").limit.value).toBeCloseTo(182.5, 9);
});
