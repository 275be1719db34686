// After originating a message, a node's MCU stays awake for a while: here at 3 mA for 0.2 s.
// Node 1 sends one sample per second to the gateway, node 0, over a lossless link. The digest is a hash of the run's events.
import { describe, expect, it } from "vitest";
import { createLinearBattery } from "../../../models/battery/linear.ts";
import { AwakeOverhead } from "../../../sim/energy/awake-overhead.ts";
import { POWER_STATE } from "../../../sim/energy/ledger.ts";
import { World } from "../../../sim/world.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import { flooder } from "../../support/toy-protocols.ts";
import { PLAIN, worldOf } from "../../support/worlds.ts";

const AWAKE = { currentA: 0.003, lastsUs: 200_000 };
const MESSAGE_C = 0.003 * 0.2;
const EVERY_SAMPLE = flooder(Number.NEGATIVE_INFINITY);

function simulate({ samples, ...nodeChanges }: { samples: number } & Partial<NodeSpec>): World {
  const spec = worldOf({ ...PLAIN, samples });
  const world = new World({ ...spec, nodes: spec.nodes.map((node) => ({ ...node, ...nodeChanges })) }, EVERY_SAMPLE);
  world.run();
  return world;
}

describe("MCU awake overhead around messages", () => {
  it("adds charge for each message that the node originates, and changes nothing else", () => {
    const [asleep, awake] = [simulate({ samples: 30 }), simulate({ samples: 30, awake: AWAKE })];
    const { nowUs } = awake.kernel;
    const cpuC = (world: World) => world.stateChargeC(1, POWER_STATE.cpu, nowUs);
    expect(cpuC(awake) - cpuC(asleep)).toBeCloseTo(30 * MESSAGE_C, 12);
    expect(awake.chargeC(1, nowUs) - asleep.chargeC(1, nowUs)).toBeCloseTo(30 * MESSAGE_C, 12);
    expect(awake.digest.total()).toEqual(asleep.digest.total());
  });

  it("shortens battery life according to the extra charge", () => {
    const capacityC = 0.5;
    const battery = createLinearBattery(capacityC);
    const lifeUs = (nodeChanges: Partial<NodeSpec>) => simulate({ samples: 400, battery, ...nodeChanges }).diedUs[1]!;
    const [asleepUs, awakeUs] = [lifeUs({}), lifeUs({ awake: AWAKE })];
    const meanA = capacityC / (asleepUs / 1e6);
    // Samples are a second apart; the charge of the last message is drawn at its beginning.
    const expectedLifeS = capacityC / (meanA + MESSAGE_C);
    expect(Math.abs(awakeUs / 1e6 - expectedLifeS)).toBeLessThan(1);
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

it("the largest awake current is the node's own, and zero for a node without the overhead", () => {
  const awake = new AwakeOverhead([{ awake: AWAKE }, {}]);
  expect([awake.largestCurrentA(0), awake.largestCurrentA(1)]).toEqual([0.003, 0]);
});
