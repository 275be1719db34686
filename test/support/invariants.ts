/** Checks the invariants of a run in a test world, and provides protocols that violate them. */

import type { Protocol } from "../../sim/host.ts";
import type { Observer } from "../../sim/observer.ts";
import { World } from "../../sim/world.ts";
import type { WorldSpec } from "../../sim/world-spec.ts";
import { Invariants } from "../../src/run/invariants/invariants.ts";
import { toyProtocol } from "./toy-protocols.ts";

/** Detects simulated time going backwards. */
class TimeWatch implements Observer {
  readonly violations: string[] = [];
  private lastUs = 0;

  frameOnAir(_node: number, startUs: number): void {
    if (startUs < this.lastUs) this.violations.push(`time ran backwards: ${this.lastUs} µs, then ${startUs} µs`);
    this.lastUs = startUs;
  }
}

/** Runs a protocol in a world and returns the invariant violations. @param corrupt damages the world before the run starts */
export function violationsOf(
  spec: WorldSpec,
  protocol: Protocol,
  corrupt: (world: World) => void = () => {},
): string[] {
  const time = new TimeWatch();
  const invariants = new Invariants(spec, protocol);
  const world = new World(spec, protocol, [time, ...invariants.observers]);
  invariants.begin(world);
  corrupt(world);
  world.runUntil(Math.floor(spec.durationUs / 2));
  invariants.atMidpoint(world);
  world.run();
  return [
    ...time.violations,
    ...invariants.end(world).violations.map(({ invariant, node, what }) => `${invariant}: ${node} ${what}`),
  ];
}

/** The real kernel cannot move time backwards, so this calls the observer directly. */
export function brokenObserver(): string {
  const watch = new TimeWatch();
  watch.frameOnAir(0, 10);
  watch.frameOnAir(0, 9);
  return watch.violations.join();
}

const everySample = { scanSamples: (_block: unknown, from: number) => from };

/** Deliberately broken protocols. */
export const broken = {
  /** Delivers a message that was never sent. */
  inventor: toyProtocol((host) => ({ ...everySample, onSample: () => host.deliver("node-0", 1, 1, 1) })),
  /** Delivers everything twice. */
  repeater: toyProtocol((host) => ({
    ...everySample,
    onSample(block, index) {
      const ordinal = block.firstOrdinal + index;
      host.published(ordinal, ordinal);
      host.deliver(host.name, ordinal, 0, 0);
      host.deliver(host.name, ordinal, 0, 0);
    },
  })),
  /** Broadcasts values from its RNG stream, so that a draw by other code changes the run. */
  dicer: toyProtocol((host) => ({
    ...everySample,
    onSample: () => host.broadcast(Uint8Array.of(host.random() * 256), 0),
  })),
};
