/**
 * Energy accounting for nodes that fail during a transmission and reboot.
 * `violationsOf` includes the energy invariant: a battery loses exactly the charge recomputed from its node's uptime and airtime.
 */
import { expect, it } from "vitest";
import { World } from "../../../sim/world.ts";
import { violationsOf } from "../../support/invariants.ts";
import { loraWorld } from "../../support/lora-worlds.ts";
import { radioWorldOf } from "../../support/radio-worlds.ts";
import { flooder, silent } from "../../support/toy-protocols.ts";

const FLOODS_MOST_SAMPLES = flooder(10);
const NEVER_SENDS = silent(0);

it("the energy invariant holds if a node goes down during a strobe", () => {
  const spec = radioWorldOf({
    seed: "cut",
    positions: [20, 40].map((x) => ({ x, y: 0 })),
    shadowingDb: 0,
    listening: "lpl-independent",
    sleepyLeaves: false,
    samples: 12,
    periodUs: 1_000_000,
    capacityC: 7200,
    bootSpreadUs: 0,
    clockDriftPpm: 0,
    queueFrames: 8,
  });
  // A strobe is the train of copies that wakes a low-power listener. A first run finds when node 1 starts one.
  const strobes: { node: number; startUs: number }[] = [];
  const copiesOnAir = (node: number, startUs: number) => strobes.push({ node, startUs });
  new World(spec, FLOODS_MOST_SAMPLES, [{ copiesOnAir }]).run();
  const { node, startUs } = strobes.find((one) => one.node === 1)!;
  for (const afterUs of [1, 1000, 3000, 20_500, 60_000]) {
    const atUs = startUs + afterUs;
    const faults = [
      { kind: "down", atUs, node, isForGood: false },
      { kind: "up", atUs: atUs + 1_000_000, node, keepsMemory: true },
    ] as const;
    expect(violationsOf({ ...spec, faults }, FLOODS_MOST_SAMPLES)).toEqual([]);
  }
});

it("the energy invariant holds across reboots, each of which starts the LoRa radio", () => {
  const [nodes, snrDb] = [2, 10];
  const spec = loraWorld(nodes, () => snrDb);
  const faults = [20, 30, 40].flatMap((atS) => [
    { kind: "down", atUs: atS * 1e6, node: 1, isForGood: false } as const,
    { kind: "up", atUs: atS * 1e6 + 1, node: 1, keepsMemory: false } as const,
  ]);
  expect(violationsOf({ ...spec, faults }, NEVER_SENDS)).toEqual([]);
});
