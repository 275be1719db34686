/** Runs the checkers of all invariants beside a run, without affecting it, and collects their findings. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { formatInUnit } from "../../../models/base/durations.ts";
import type { Protocol } from "../../../sim/host.ts";
import { Assertions } from "../../../sim/node/assertions.ts";
import type { Observer } from "../../../sim/observer.ts";
import { World } from "../../../sim/world.ts";
import type { WorldChange } from "../../../sim/world-change.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { profileOf } from "../../scenario/protocol-profile.ts";
import type { Settings } from "../../scenario/resolved.ts";
import type { TimedCallback } from "../base/slices.ts";
import { formatClock } from "../text/time-format.ts";
import { DutyCycleChecker } from "./duty-cycle.ts";
import { EnergyChecker } from "./energy.ts";
import { MemoryChecker } from "./memory.ts";
import { MessageChecker } from "./messages.ts";
import { SpaceChecker } from "./one-space.ts";
import { PartsChecker } from "./parts.ts";
import { areDecisive, propertyFields, propertyWarnings } from "./properties.ts";
import { ReadingChecker } from "./readings.ts";
import { RecoveryChecker, type WorldFactory } from "./recovery.ts";
import { ThroughputChecker } from "./throughput.ts";
import { type CheckResult, RECOVERY_INVARIANTS, type Violation, Violations } from "./violation.ts";
import { Watchdog } from "./watchdog.ts";

/** The checked protocol's place in its scenario. */
interface CheckContext {
  readonly name?: string;
  /** Its kind in the catalogue. Without one, it counts as built in. */
  readonly kind?: string;
  /** Each node's subscriber index, or −1. Default: all nodes subscribe. */
  readonly members?: ArrayLike<number>;
  /** Those of the checked world. */
  readonly changes?: readonly WorldChange[];
  /** Present if it is Resonance with a module of rules. */
  readonly buildStock?: () => Protocol;
  readonly check?: Settings["check"];
}

export class Invariants {
  /** To be registered with the World. */
  readonly observers: readonly Observer[];
  /** To be called at their times. */
  readonly instants: readonly TimedCallback[];
  /** What was found that is no defect of the protocol; complete after {@link end}. */
  readonly diagnostics: Diagnostic[] = [];
  readonly #protocol: Protocol;
  readonly #hasRecoveryPhase: boolean;
  readonly #violations: Violations;
  readonly #energy: EnergyChecker;
  readonly #dutyCycle: DutyCycleChecker;
  readonly #memory: MemoryChecker;
  readonly #throughput: ThroughputChecker;
  readonly #readings: ReadingChecker;
  readonly #recovery: RecoveryChecker;
  readonly #parts: PartsChecker | undefined;
  readonly #spaces: SpaceChecker;
  readonly #watchdog: Watchdog;
  #assertions: Assertions | undefined;

  constructor(spec: WorldSpec, protocol: Protocol, context: CheckContext = {}) {
    const { name = "", members = [...spec.nodes.keys()], changes = [], check, kind, buildStock } = context;
    const violations = new Violations(spec.nodes.map(({ name }) => name));
    this.#protocol = protocol;
    this.#hasRecoveryPhase = check?.recovery !== undefined;
    this.#violations = violations;
    this.#energy = new EnergyChecker(protocol, violations);
    this.#dutyCycle = new DutyCycleChecker(violations);
    this.#memory = new MemoryChecker(violations);
    this.#throughput = new ThroughputChecker(spec);
    const isUserCode = buildStock !== undefined || (kind !== undefined && profileOf(kind).isUserCode === true);
    this.#readings = new ReadingChecker(spec, protocol, isUserCode, violations);
    this.#watchdog = new Watchdog(name, spec, check);
    const createWorld: WorldFactory = (control, observer, reseed, tested = protocol) => {
      const all = reseed === undefined ? changes : [...changes, reseed].sort((a, b) => a.atUs - b.atUs);
      const world = new World(control, tested, [observer], all);
      this.#watchdog.watch(world);
      return world;
    };
    this.#recovery = new RecoveryChecker(spec, members, check?.recovery, createWorld);
    // A fork's protocol would bring the module back into the stock run.
    if (buildStock !== undefined && changes.every((change) => change.protocol === undefined))
      this.#parts = new PartsChecker(spec, members, buildStock, createWorld);
    this.#spaces = new SpaceChecker(spec.nodes.length, this.#recovery.calmUs);
    this.observers = [
      new MessageChecker(spec, violations),
      this.#energy,
      this.#dutyCycle,
      this.#throughput,
      this.#readings,
      this.#recovery.window,
      this.#spaces,
      ...(this.#parts?.observers ?? []),
    ];
    this.instants = this.#recovery.window.instants;
  }

  /** Call before the first event. */
  begin(world: World): void {
    this.#energy.begin(world);
    this.#dutyCycle.begin(world);
    this.#readings.begin(world);
    this.#watchdog.watch(world);
    world.assertions = new Assertions(world, (kind, property, node, atUs, describe) =>
      this.#violations.add(kind, node, atUs, describe, property),
    );
    this.#assertions = world.assertions;
  }

  /**
   * Takes the steps of a run.
   * @param control its world, if that is not the checked one
   * @throws AbortedRunError if it throws or exceeds a limit of events
   */
  *guard(slices: Generator<number, void>, control?: World): Generator<number, void> {
    if (control !== undefined) this.#watchdog.watch(control);
    const next = () => this.#watchdog.guard(() => slices.next());
    for (let step = next(); !step.done; step = next()) {
      if (control === undefined) this.#watchdog.guard(() => this.#assertions!.poll());
      yield step.value;
    }
  }

  atMidpoint(world: World): void {
    this.#energy.checkAll(world);
    this.#watchdog.guard(() => this.#memory.atMidpoint(world));
  }

  /**
   * Runs the final checks. Returns the first violation of each kind, and what was covered.
   * @param credited per node, the messages that its throughput counts
   * @param hasMessages false if there is nothing to deliver, and so no delivery to recover
   */
  end(
    world: World,
    credited?: ArrayLike<number>,
    hasMessages = true,
  ): CheckResult & { readonly violations: readonly Violation[] } {
    const warn = (diagnostic: Diagnostic) => this.diagnostics.push(diagnostic);
    const obstacle = this.#watchdog.guard(() => {
      world.assertions!.end();
      this.#energy.checkAll(world);
      this.#memory.end(world);
      return this.#recovery.end(world, this.#protocol, this.#violations);
    });
    const arePartsJudged = this.#watchdog.guard(() => this.#parts?.end(this.#violations));
    const areReadingsJudged = this.#watchdog.guard(() => this.#readings.end());
    const isAllJudged = !hasMessages && this.#recovery.checked.has("traffic");
    if (obstacle !== undefined && this.#hasRecoveryPhase && !isAllJudged)
      warn(diagnose("recovery-unchecked", `recovery was not checked: ${obstacle}.`, { values: { obstacle } }));
    if (this.#dutyCycle.rebootExcess !== undefined) {
      const { node, bootUs, excessUs } = this.#dutyCycle.rebootExcess;
      warn(
        diagnose(
          "airtime-after-reboot",
          `${world.spec.nodes[node].name} exceeded its hourly airtime limit by ${formatInUnit(excessUs, 3, ["s"])}, because its reboot at ${formatClock(bootUs)} erased its record of used airtime, as in real firmware.`,
          { values: { node: world.spec.nodes[node].name, bootUs, excessUs } },
        ),
      );
    }
    if (this.#memory.overloadedNode !== undefined)
      warn(
        diagnose(
          "queues-growing",
          `the bounded queues of ${world.spec.nodes[this.#memory.overloadedNode].name} grew in the second half of the run, so latency and PDR depend on its duration.`,
          { values: { node: world.spec.nodes[this.#memory.overloadedNode].name } },
        ),
      );
    if (credited !== undefined) this.#throughput.end(credited, this.#violations);
    const assertions = world.assertions!;
    const verdicts = {
      always: [...assertions.verdicts.always.values()],
      eventually: [...assertions.verdicts.eventually.values()],
    };
    if (this.#spaces.end(world, this.#violations)) verdicts.eventually.push("met");
    const unjudged = RECOVERY_INVARIANTS.filter((name) => !this.#recovery.checked.has(name));
    this.diagnostics.push(...propertyWarnings(assertions));
    return {
      violations: this.#violations.all(),
      unchecked: [
        // Nothing enforces the limit below a protocol's own MAC; the run warns instead.
        ...(world.linkLayer.phy === undefined ? [] : (["duty-cycle"] as const)),
        ...(areReadingsJudged ? [] : (["readings"] as const)),
        ...unjudged,
        ...(["always", "eventually"] as const).filter((kind) => !areDecisive(verdicts[kind])),
        ...(arePartsJudged ? [] : (["parts"] as const)),
      ],
      ...propertyFields(assertions),
    };
  }
}
