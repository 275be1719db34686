/** Checks the invariants of a run (messages, energy, duty cycle, memory, recovery) without affecting it. */

import type { Protocol } from "../../../sim/host.ts";
import type { Observer } from "../../../sim/observer.ts";
import type { World } from "../../../sim/world.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { DutyCycleChecker } from "./duty-cycle.ts";
import { EnergyChecker } from "./energy.ts";
import { MemoryChecker } from "./memory.ts";
import { MessageChecker } from "./messages.ts";
import { RecoveryChecker } from "./recovery.ts";
import { type Violation, Violations } from "./violation.ts";

export class Invariants {
  /** To be registered with the World. */
  readonly observers: readonly Observer[];
  readonly #violations: Violations;
  readonly #energy: EnergyChecker;
  readonly #dutyCycle: DutyCycleChecker;
  readonly #memory: MemoryChecker;
  readonly #recovery: RecoveryChecker;

  /** @param isMember whether a node is a subscriber */
  constructor(spec: WorldSpec, protocol: Protocol, isMember: (node: number) => boolean = () => true) {
    const violations = new Violations(spec.nodes.map(({ name }) => name));
    this.#violations = violations;
    this.#energy = new EnergyChecker(protocol, violations);
    this.#dutyCycle = new DutyCycleChecker(violations);
    this.#memory = new MemoryChecker(violations);
    this.#recovery = new RecoveryChecker(spec, isMember, violations);
    this.observers = [new MessageChecker(spec, violations), this.#energy, this.#dutyCycle, this.#recovery];
  }

  /** Call before the first event. */
  begin(world: World): void {
    this.#energy.begin(world);
    this.#dutyCycle.begin(world);
  }

  atMidpoint(world: World): void {
    this.#energy.checkAll(world);
    this.#memory.atMidpoint(world);
  }

  /** Runs the final checks and returns the first violation of each kind. */
  end(world: World): readonly Violation[] {
    this.#energy.checkAll(world);
    this.#memory.end(world);
    this.#recovery.end(world);
    return this.#violations.all();
  }
}
