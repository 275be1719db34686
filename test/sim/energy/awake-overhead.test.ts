/** After originating a message, a node's MCU stays awake for a while. Here each sample is sent, and costs 3 mA for 0.2 s. */
import { describe, expect, it } from "vitest";
import { createLinearBattery } from "../../../models/battery/linear.ts";
import { AwakeOverhead } from "../../../sim/energy/awake-overhead.ts";
import { POWER_STATE } from "../../../sim/energy/ledger.ts";
import { World } from "../../../sim/world.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import { flooder } from "../../support/toy-protocols.ts";
import { PLAIN, worldOf } from "../../support/worlds.ts";

const AWAKE = { currentA: 0.003, lastsUs: 200_000 };
const EVERY_SAMPLE = flooder(Number.NEGATIVE_INFINITY);

function simulate(samples: number, more: Partial<NodeSpec>): World {
  const spec = worldOf({ ...PLAIN, samples });
  const world = new World({ ...spec, nodes: spec.nodes.map((node) => ({ ...node, ...more })) }, EVERY_SAMPLE);
  world.run();
  return world;
}

describe("MCU awake overhead around messages", () => {
  it("adds charge for each message that the node originates, and changes nothing else", () => {
    const [asleep, awake] = [simulate(30, {}), simulate(30, { awake: AWAKE })];
    const { nowUs } = awake.kernel;
    const cpuC = (world: World) => world.stateChargeC(1, POWER_STATE.cpu, nowUs);
    expect(cpuC(awake) - cpuC(asleep)).toBeCloseTo(30 * 0.003 * 0.2, 12);
    expect(awake.chargeC(1, nowUs) - asleep.chargeC(1, nowUs)).toBeCloseTo(30 * 0.003 * 0.2, 12);
    expect(awake.digest.total()).toEqual(asleep.digest.total());
  });

  it("shortens battery life according to the extra charge", () => {
    const battery = createLinearBattery(0.5);
    const lifeUs = (more: Partial<NodeSpec>) => simulate(400, { battery, ...more }).diedUs[1]!;
    const [asleepUs, awakeUs] = [lifeUs({}), lifeUs({ awake: AWAKE })];
    const meanA = 0.5 / (asleepUs / 1e6);
    // Samples are a second apart; the charge of the last message is drawn at its beginning.
    expect(Math.abs(awakeUs / 1e6 - 0.5 / (meanA + 0.003 * 0.2))).toBeLessThan(1);
    expect(awakeUs).toBeLessThan(0.95 * asleepUs);
  });

  it("counts overlapping awake periods once", () => {
    const awake = AwakeOverhead.of([{ awake: AWAKE }, {}])!;
    // Node 0 is awake from 1 s to 1.2 s, and then until 1.35 s. Node 1 has no overhead.
    awake.extend(0, 1_000_000);
    awake.extend(0, 1_000_000);
    expect(awake.drawnC(0)).toBeCloseTo(0.0006, 15);
    awake.extend(0, 1_150_000);
    expect(awake.drawnC(0)).toBeCloseTo(0.003 * 0.35, 15);
    awake.extend(1, 1_150_000);
    expect(awake.drawnC(1)).toBe(0);
    expect(AwakeOverhead.of([{}])).toBeUndefined();
  });
});
