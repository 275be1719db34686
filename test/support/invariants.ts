/** What must hold in every run, in worlds of tests; and protocols that break it. */

import type { Protocol } from "../../sim/host.ts";
import type { Observer } from "../../sim/observer.ts";
import { World } from "../../sim/world.ts";
import type { WorldSpec } from "../../sim/world-spec.ts";
import { Invariants } from "../../src/run/invariants/invariants.ts";
import { toyProtocol } from "./toy-protocols.ts";

/** Sees time that runs backwards. */
class TimeWatch implements Observer {
  readonly violations: string[] = [];
  private lastUs = 0;

  frameOnAir(_node: number, startUs: number): void {
    if (startUs < this.lastUs) this.violations.push(`time ran backwards: ${this.lastUs} µs, then ${startUs} µs`);
    this.lastUs = startUs;
  }
}

/** Runs a protocol in a world and returns what must not have happened. @param meddle breaks the world before it begins */
export function violationsOf(spec: WorldSpec, protocol: Protocol, meddle: (world: World) => void = () => {}): string[] {
  const time = new TimeWatch();
  const invariants = new Invariants(spec, protocol);
  const world = new World(spec, protocol, [time, ...invariants.observers]);
  invariants.begin(world);
  meddle(world);
  world.runUntil(Math.floor(spec.durationUs / 2));
  invariants.atMidpoint(world);
  world.run();
  return [
    ...time.violations,
    ...invariants.end(world).violations.map(({ invariant, node, what }) => `${invariant}: ${node} ${what}`),
  ];
}

/** Time running backwards is impossible to stage with a real kernel, so the watch is told of it directly. */
export function brokenObserver(): string {
  const watch = new TimeWatch();
  watch.frameOnAir(0, 10);
  watch.frameOnAir(0, 9);
  return watch.violations.join();
}

const everySample = { scanSamples: (_block: unknown, from: number) => from };

/** Protocols that do what must not be done. */
export const broken = {
  /** Delivers what nobody sent. */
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
  /** Sends what its random stream says, so that a draw taken by someone else shows. */
  dicer: toyProtocol((host) => ({
    ...everySample,
    onSample: () => host.broadcast(Uint8Array.of(host.random() * 256), 0),
  })),
};
