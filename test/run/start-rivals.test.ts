/** The first screen must survive the simplest objections: that its nodes could sleep, or could wake more rarely on TSCH. */
import { describe, expect, it } from "vitest";
import { meanOf } from "../../models/base/sums.ts";
import { run } from "../../src/run/run.ts";
import { SEARCH_SCATTER } from "../../src/study/conclusion/index.ts";
import { selectProtocols } from "../../src/study/protocol-selection.ts";
import { read } from "../../src/tools/project.ts";
import { derivedScenarioOf } from "../support/scenarios.ts";

const seedsOf = (count) => Array.from({ length: count }, (_, i) => `rivals-${i + 1}`);
const ROUTED = ["mqtt", "mqtt-deadband", "mqtt-sn", "resonance"];
const ASLEEP = ["nodes.relays=[]", "outOfRange=simulate"];
const SLEEPY_RADIO = "{ retries: 15, listening: lpl, leaves: { kind: sleepy-leaf, pollInterval: 1 h } }";

/** A row's mean lifetime, and whether its means meet the limits of the scenario's description. */
function measure(row, changes = [], seeds = 4) {
  const runs = seedsOf(seeds).map((seed) => {
    const scenario = derivedScenarioOf(read("scenarios/start.yaml"), [`seed=${seed}`, ...changes]);
    return run(selectProtocols(scenario, [row]), read).result.protocols[row].metrics;
  });
  const mean = (figureOf) => meanOf(runs.map(figureOf));
  return {
    days: mean(({ lifeDays }) => lifeDays.firstDead),
    meetsLimits:
      mean(({ overallRmse }) => overallRmse) <= 3 &&
      mean(({ deliveryRatio }) => deliveryRatio) >= 0.95 &&
      mean(({ settledMissedEvents }) => settledMissedEvents) <= 0.01 * mean(({ settledEvents }) => settledEvents) &&
      mean(({ latencyS }) => latencyS.p90) <= 3,
  };
}

const withSlotframe = (row, slots) => [`protocols.${row}.radio.listening.schedule.unicastSlotframe=${slots}`];
const beats = (rival, own) => rival.meetsLimits && rival.days > (1 + SEARCH_SCATTER) * own.days;

describe("a row of start.yaml", { timeout: 300_000 }, () => {
  it.each([...ROUTED, "resonance-full"])("misses a limit if every node sleeps: %s", (row) => {
    const phase = row === "resonance-full" ? [`protocols.${row}.phase=null`] : [];
    expect(measure(row, [...ASLEEP, ...phase, `protocols.${row}.radio=${SLEEPY_RADIO}`]).meetsLimits).toBe(false);
  });

  it("would be beaten by sleeping nodes if all were near the gateway (negative control)", () => {
    const near = "nodes.placement.spacing=10 m";
    const asleep = measure("mqtt-sn", [near, ...ASLEEP, `protocols.mqtt-sn.radio=${SLEEPY_RADIO}`]);
    expect(beats(asleep, measure("mqtt-sn", [near]))).toBe(true);
  });

  it.each(ROUTED)("meets the limits, and no longer slotframe within them lasts clearly longer: %s", (row) => {
    // Plain MQTT's p90 latency is twice as long in an occasional seed.
    const own = measure(row, [], row === "mqtt" ? 12 : 4);
    const slotframes = row === "mqtt" ? [223, 281] : [281, 353];
    const rivals = slotframes.map((slots) => measure(row, withSlotframe(row, slots)));
    expect(own.meetsLimits).toBe(true);
    expect(rivals.filter((rival) => beats(rival, own))).toEqual([]);
    // The ladder reaches beyond the limits, so no longer slotframe is left to try.
    expect(rivals.at(-1).meetsLimits).toBe(false);
  });

  // Rarer common cells would gain more, but no network forms with them once RPL has to find the routes.
  it.each(["mqtt-sn", "resonance"])("is not clearly beaten with the rarest beacons either: %s", (row) => {
    const listening = `protocols.${row}.radio.listening`;
    const rival = measure(row, [
      ...withSlotframe(row, 257),
      `${listening}.beaconInterval=10 min`,
      `${listening}.schedule.beaconSlotframe=65521`,
    ]);
    const own = measure(row);
    expect(rival.days).toBeGreaterThan(own.days);
    expect(beats(rival, own)).toBe(false);
  });

  it("would be beaten if its slotframe were half as long (negative control)", () => {
    expect(beats(measure("mqtt-sn"), measure("mqtt-sn", withSlotframe("mqtt-sn", 113)))).toBe(true);
  });
});
