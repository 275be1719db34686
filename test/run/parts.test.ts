// Parts are a node's peripherals, such as sensors or a GPS receiver, listed in `nodes.draws` by catalogue name or by current.
import { describe, expect, it } from "vitest";
import { partCatalogue } from "../../models/part/catalogue.ts";
import { buildForked } from "../../src/run/checkpoint/fork.ts";
import { thrownBy } from "../input/support.ts";
import { runText, scenarioOf } from "../support/scenarios.ts";

/** One node that sleeps and rarely sends, so its peripherals determine its lifetime. */
const QUIET = `title: One quiet node
duration: 6 h
nodes: { count: 1, board: rak4631, bootSpread: 0 s, placement: { kind: line, spacing: 100 m, gateway: end } }
radio: { kind: lora, preset: DR5 }
battery: { kind: linear, capacity: 7000 mAh, selfDischarge: 0 % }
sensor: { kind: episodes, every: 15 min, baseline: 20 °C, noise: 0.1 °C, episode: { every: 12 h, lasts: 1 h, magnitude: [5 °C, 10 °C] } }
protocols: { lorawan: { delta: 50 °C } }
`;
const SUPPLY_V = 3.3;

const runWithParts = (draws: string, set: readonly string[] = []) => runText(QUIET, [`nodes.draws=${draws}`, ...set]);
const metricsOf = (result: ReturnType<typeof runWithParts>) => result.protocols.lorawan.metrics;
const aboutParts = ({ assumptions }: ReturnType<typeof runWithParts>) =>
  assumptions.filter((sentence) => sentence.includes("nodes.draws"));
/** Mean current of the parts, µA. */
const partsUa = (result: ReturnType<typeof runWithParts>) => {
  const { energyByStateJ, aliveS } = metricsOf(result);
  return (energyByStateJ.parts! / SUPPLY_V / aliveS) * 1e6;
};

describe("the current of peripherals (nodes.draws)", () => {
  it("counts towards energy and lifetime: 19 days instead of 10 years with an always-on GPS", () => {
    const [without, withGps] = [runText(QUIET), runWithParts("[gps-never-off]")];
    expect(metricsOf(without).lifeDays!.firstDead).toBeGreaterThan(3600);
    // 7000 mAh at the GPS's 15 mA.
    expect(metricsOf(withGps).lifeDays!.firstDead).toBeCloseTo(7000 / 15 / 24, 1);
    const { energyJ, energyByStateJ, energyWithoutIdleListeningJ } = metricsOf(withGps);
    const { parts, ...others } = energyByStateJ;
    expect(others).toEqual(metricsOf(without).energyByStateJ);
    expect(energyJ).toBeCloseTo(metricsOf(without).energyJ + parts!, 9);
    expect(energyWithoutIdleListeningJ).toBeCloseTo(energyJ - others.idleListening, 9);
    // The digest, a hash of all events of the run, shows that the traffic is the same.
    expect(withGps.protocols.lorawan.digest).toBe(without.protocols.lorawan.digest);
  });

  it("is listed among the assumptions, with its energy share or as not counted", () => {
    expect(aboutParts(runText(QUIET))).toEqual([expect.not.stringContaining("%")]);
    expect(aboutParts(runWithParts("[gps]"))).toEqual([expect.stringMatching(/ 99\.\d+ %.* lorawan/)]);
    expect(aboutParts(runWithParts("[gps]", ["protocols.send-all={}"]))).toEqual([
      expect.stringMatching(/ 99\.\d+ %(?!.*(lorawan|send-all))/),
    ]);
    const twoProtocols = runWithParts("[5 uA]", ["protocols.send-all={}"]);
    const share = ({ energyByStateJ, energyJ }) => Math.round((100 * energyByStateJ.parts) / energyJ);
    const [lorawanPercent, sendAllPercent] = ["lorawan", "send-all"].map((name) =>
      share(twoProtocols.protocols[name].metrics),
    );
    expect(lorawanPercent).toBeGreaterThan(sendAllPercent);
    expect(aboutParts(twoProtocols)).toEqual([
      expect.stringMatching(` ${sendAllPercent} %.* send-all .*${lorawanPercent} %.* lorawan`),
    ]);
  });

  it("is the sum of catalogue parts, steady currents and per-sample currents", () => {
    const sample = "{ steady: 2 uA, sample: 5 mA, for: 300 ms }";
    const [one, all] = [runWithParts(`[${sample}]`), runWithParts(`[${sample}, 0.1 mA, tpl5111]`)];
    expect(metricsOf(one).samples).toBe(24);
    expect(metricsOf(one).energyByStateJ.parts).toBeCloseTo((2e-6 * 6 * 3600 + 24 * 5e-3 * 0.3) * SUPPLY_V, 9);
    // 0.1 mA, and 35 nA for the TPL5111 timer.
    expect(partsUa(all) - partsUa(one)).toBeCloseTo(100.035, 6);
  });

  it("is continuous if a measurement lasts longer than the sampling interval", () => {
    const short = ["sensor.every=10 s", "nodes.samplingPhase=aligned"];
    expect(partsUa(runWithParts("[{ sample: 40 mA, for: 35 s }]", short))).toBeCloseTo(40_000, -1);
  });

  it("needs both a current and a duration per sample", () => {
    expect(() => runWithParts("[bme280, { sample: 5 mA }]")).toThrow(
      expect.objectContaining({ path: ["nodes", "draws", 1, "for"] }),
    );
    expect(() => runWithParts("[{ for: 1 s }]")).toThrow(
      expect.objectContaining({ path: ["nodes", "draws", 0, "sample"] }),
    );
    expect(() => runWithParts("[bme290]")).toThrow("bme280");
  });

  it("is preserved in a forked run", () => {
    const [before, after] = [[], ["protocols.lorawan.delta=1 °C"]].map((set) =>
      scenarioOf(QUIET, ["nodes.draws=[bme280, { sample: 5 mA, for: 300 ms }]", ...set]),
    );
    const { world } = buildForked(before, () => "", [{ atUs: 3_600_000_000, scenario: after }]);
    expect(world.nodes.find(({ isGateway }) => !isGateway)!.parts).toHaveLength(2);
  });
});

describe("a part that is not in the catalogue", () => {
  it("is rejected with a list of the catalogue, suggesting parts of the same kind", () => {
    expect(thrownBy(() => runWithParts("[co2]")).message).toMatch(/scd41, ee895 \(CO2\).*scd41 or ee895\?/s);
  });
});

describe("published values", () => {
  it.each([
    ["sht4x", 0.4],
    ["hdc2080", 0.55],
    ["bme280", 3.6],
  ])("%s draws its data sheet's mean current at one sample a second", (part, meanUa) => {
    expect(Object.keys(partCatalogue)).toContain(part);
    expect(partsUa(runWithParts(`[${part}]`, ["sensor.every=1 s", "duration=10 min"]))).toBeCloseTo(meanUa, 2);
  });

  // github.com/devbis/z03mmc, issue 11: a Xiaomi LYWSD03MMC that polls every 10 s, 30 ms at 4.28 mA, 6.2 µA asleep; 19
  // µA measured.
  it("a Zigbee thermometer draws 19 µA", () => {
    const draws = "[{ steady: 6.2 uA, sample: 4.28 mA, for: 30 ms }]";
    expect(partsUa(runWithParts(draws, ["sensor.every=10 s"]))).toBeCloseTo(19, 0);
  });

  // github.com/jdesbonnet/Underground_Sensor_Experiment_1: 1.5 Ah, 100 mA for 1 s every 143 s. Its author estimated 90
  // days; after 85 days and 49,460 messages the cell was nearly empty.
  it("a buried thermometer lasts 90 days", () => {
    const set = ["sensor.every=143 s", "battery.capacity=1500 mAh", "duration=2 d"];
    const { firstDead } = metricsOf(runWithParts("[{ sample: 100 mA, for: 1 s }]", set)).lifeDays!;
    expect(firstDead).toBeGreaterThan(85);
    expect(firstDead).toBeLessThan(91);
  });
});
