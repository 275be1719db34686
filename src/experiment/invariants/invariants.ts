/** Checks the invariants of a run (messages, energy, duty cycle, memory, recovery) without affecting it. */

import type { Protocol } from "../../../sim/host.ts";
import type { Observer } from "../../../sim/observer.ts";
import type { World } from "../../../sim/world.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { DutyCycleWatch } from "./duty-cycle.ts";
import { EnergyWatch } from "./energy.ts";
import { MemoryWatch } from "./memory.ts";
import { MessageWatch } from "./messages.ts";
import { RecoveryWatch } from "./recovery.ts";
import { type Violation, Violations } from "./violation.ts";

export class Invariants {
  /** To be registered with the World. */
  readonly observers: readonly Observer[];
  readonly #violations: Violations;
  readonly #energy: EnergyWatch;
  readonly #dutyCycle: DutyCycleWatch;
  readonly #memory: MemoryWatch;
  readonly #recovery: RecoveryWatch;

  /** @param isMember whether a node is a subscriber */
  constructor(spec: WorldSpec, protocol: Protocol, isMember: (node: number) => boolean = () => true) {
    const violations = new Violations(spec.nodes.map(({ name }) => name));
    this.#violations = violations;
    this.#energy = new EnergyWatch(protocol, violations);
    this.#dutyCycle = new DutyCycleWatch(violations);
    this.#memory = new MemoryWatch(violations);
    this.#recovery = new RecoveryWatch(spec, isMember, violations);
    this.observers = [new MessageWatch(spec, violations), this.#energy, this.#dutyCycle, this.#recovery];
  }

  /** Call before the first event. */
  begin(world: World): void {
    this.#energy.begin(world);
    this.#dutyCycle.begin(world);
  }

  half(world: World): void {
    this.#energy.lookAtAll(world);
    this.#memory.half(world);
  }

  /** Runs the final checks and returns the first violation of each kind. */
  end(world: World): readonly Violation[] {
    this.#energy.lookAtAll(world);
    this.#memory.end(world);
    this.#recovery.end(world);
    return this.#violations.all();
  }
}
