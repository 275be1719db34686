/** Checks the invariants of a run (messages, throughput, energy, duty cycle, memory, recovery) without affecting it. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { formatInUnit } from "../../../models/base/durations.ts";
import { sumBy } from "../../../models/base/sums.ts";
import { formatNameList } from "../../../models/base/text-format.ts";
import { US_PER_S } from "../../../models/base/units.ts";
import { createFullState } from "../../../models/battery/battery.ts";
import { destinationAddresses } from "../../../sim/destinations.ts";
import { nodeCurrents, POWER_STATE, type PowerState, transmitCurrentA } from "../../../sim/energy/ledger.ts";
import { faultsOfKind } from "../../../sim/faults/fault.ts";
import type { Protocol } from "../../../sim/host.ts";
import { Assertions } from "../../../sim/node/assertions.ts";
import { hostProcessors } from "../../../sim/node/processor.ts";
import type { Observer } from "../../../sim/observer.ts";
import { nodePowerDbm } from "../../../sim/radio/medium-factory.ts";
import { World } from "../../../sim/world.ts";
import type { WorldChange } from "../../../sim/world-change.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import type { Settings } from "../../scenario/resolved.ts";
import type { TimedCallback } from "../base/slices.ts";
import { poolGateways } from "../recorders/payload-record.ts";
import { formatClock } from "../text/time-format.ts";
import { SpaceChecker } from "./one-space.ts";
import { PartsChecker } from "./parts.ts";
import { areDecisive, propertyFields, propertyWarnings } from "./properties.ts";
import { RecoveryChecker, type WorldFactory } from "./recovery.ts";
import { type CheckResult, RECOVERY_INVARIANTS, type Violation, Violations } from "./violation.ts";
import { Watchdog } from "./watchdog.ts";

// Duty-cycle invariant: no node exceeds its band's airtime limit in any hour, however the radio enforces it. Firmware loses its record of
// airtime at a reboot, so an excess that spans one is real but no defect: it gets a note.

/** One minute short of an hour: firmware counts per minute and may expire the oldest early (sim/radio/lora/duty-cycle.ts). */
const WINDOW_US = 59 * 60 * US_PER_S;

/** A node's frames in the last hour. */
interface AirtimeWindow {
  readonly frames: { readonly atUs: number; readonly airtimeUs: number }[];
  sumUs: number;
  bootUs: number;
  /** The part of the sum from before the last boot. */
  forgottenUs: number;
}

export class DutyCycleChecker implements Observer {
  /** The largest excess that a reboot explains. */
  rebootExcess: { readonly node: number; readonly bootUs: number; readonly excessUs: number } | undefined;
  readonly #violations: Violations;
  #limitUs = Number.POSITIVE_INFINITY;
  #windows: readonly AirtimeWindow[] = [];

  constructor(violations: Violations) {
    this.#violations = violations;
  }

  /** Call before the first event. */
  begin({ spec, medium }: World): void {
    this.#limitUs = medium.hourlyAirtimeUs ?? Number.POSITIVE_INFINITY;
    this.#windows = spec.nodes.map(() => ({ frames: [], sumUs: 0, bootUs: 0, forgottenUs: 0 }));
  }

  booted(node: number, atUs: number): void {
    const sent = this.#windows[node];
    sent.bootUs = atUs;
    sent.forgottenUs = sent.sumUs;
  }

  frameOnAir(node: number, startUs: number, airtimeUs: number): void {
    if (this.#limitUs === Number.POSITIVE_INFINITY) return;
    const sent = this.#windows[node];
    while (sent.frames.length > 0 && sent.frames[0].atUs <= startUs - WINDOW_US) {
      const expiredUs = sent.frames.shift()!.airtimeUs;
      sent.sumUs -= expiredUs;
      sent.forgottenUs = Math.max(0, sent.forgottenUs - expiredUs);
    }
    // Checked before adding this frame: with per-frame off-times, its off-time is still to come.
    const excessUs = sent.sumUs - this.#limitUs;
    if (excessUs > sent.forgottenUs) {
      const describe = () =>
        `transmitted for ${formatInUnit(excessUs, 3, ["s"])} more than the limit of ${formatInUnit(this.#limitUs, 3, ["s"])} per hour`;
      this.#violations.add("duty-cycle", node, startUs, describe);
    } else if (excessUs > (this.rebootExcess?.excessUs ?? 0))
      this.rebootExcess = { node, bootUs: sent.bootUs, excessUs };
    sent.frames.push({ atUs: startUs, airtimeUs });
    sent.sumUs += airtimeUs;
  }
}

// Energy invariant: the charge a battery lost equals the charge its node drew. The latter is recomputed from observed uptime and airtime,
// times the board's currents. Processor, peripheral and listening charge are taken as reported; an always-on receiver must be listening
// whenever it is not transmitting.

const RADIO_STATES = [POWER_STATE.listen, POWER_STATE.sample, POWER_STATE.transmit] as const;
/** Rounding tolerance: relative to battery capacity, and absolute in C. One frame draws 100 times as much. */
const ROUNDING = 1e-10;
const ROUNDING_C = 1e-7;

/** A duty-cycled radio accounts for up to this much listening time late, s. Our choice: the longest sample window. */
const DEFERRED_LISTEN_S = 0.03;

interface NodeActivity {
  upSinceUs: number;
  /** Uptime before the latest shutdown, µs. */
  upUs: number;
  shutdowns: number;
  /** Start and end of the last frame. */
  startUs: number;
  endUs: number;
  /** Its current saving relative to full power, A. */
  savingA: number;
  /** Airtime of earlier frames, µs, and charge saved by reduced power, C. */
  airUs: number;
  savedC: number;
  /** Allowance for deferred accounting, C. */
  owedC: number;
}

class EnergyChecker implements Observer {
  readonly #violations: Violations;
  readonly #protocol: Protocol;
  #world: World | undefined;
  #activity: NodeActivity[] = [];
  /** Baseline current of a running node, and the extra current while transmitting, A. */
  #baselineA: readonly number[] = [];
  #txExtraA: readonly number[] = [];

  constructor(protocol: Protocol, violations: Violations) {
    this.#protocol = protocol;
    this.#violations = violations;
  }

  /** Call before the first event. */
  begin(world: World): void {
    const { nodes, medium } = world.spec;
    this.#world = world;
    this.#activity = nodes.map(({ board }, node) => {
      const deferredC = world.medium.isAlwaysOn(node)
        ? 0
        : DEFERRED_LISTEN_S * nodeCurrents(board, medium.kind).receiveA;
      return {
        upSinceUs: Number.NaN,
        upUs: 0,
        shutdowns: 0,
        startUs: 0,
        endUs: 0,
        savingA: 0,
        airUs: 0,
        savedC: 0,
        owedC: deferredC,
      };
    });
    const processors = hostProcessors(nodes);
    this.#baselineA = nodes.map(({ board }, node) => board.sleepA + processors[node].sleepA);
    this.#txExtraA = nodes.map(
      ({ board }, node) =>
        transmitCurrentA(nodeCurrents(board, medium.kind), nodePowerDbm(medium, node)) - board.sleepA,
    );
  }

  booted(node: number, atUs: number): void {
    this.#activity[node].upSinceUs = atUs;
  }

  died(node: number, atUs: number): void {
    const activity = this.#activity[node];
    activity.upUs += atUs - activity.upSinceUs;
    activity.upSinceUs = Number.NaN;
    activity.shutdowns++;
    activity.endUs = Math.min(activity.endUs, atUs);
    this.#check(node, atUs);
  }

  frameOnAir(node: number, startUs: number, airtimeUs: number): void {
    const activity = this.#activity[node];
    activity.airUs += activity.endUs - activity.startUs;
    activity.savedC += ((activity.endUs - activity.startUs) * activity.savingA) / US_PER_S;
    activity.savingA = this.#world!.ledger.lessToSendA(node);
    activity.startUs = startUs;
    activity.endUs = startUs + (this.#world!.medium.sendsForFree === true ? 0 : airtimeUs);
    this.#check(node, startUs);
  }

  copiesOnAir(node: number, startUs: number, _copies: number, airtimeUs: number, atUs: number): void {
    const activity = this.#activity[node];
    activity.airUs += airtimeUs;
    // The battery was also charged for the gaps between copies, and is credited gradually.
    const gapsUs = atUs - startUs - (activity.endUs - activity.startUs) - airtimeUs;
    activity.owedC = Math.max(activity.owedC, (gapsUs * this.#txExtraA[node]) / US_PER_S);
  }

  frameOutcome(receiver: number, _transmitter: number, atUs: number): void {
    this.#check(receiver, atUs);
  }

  noted(node: number, _fact: unknown, atUs: number): void {
    this.#check(node, atUs);
  }

  checkAll(world: World): void {
    for (let node = 0; node < this.#activity.length; node++) {
      this.#check(node, world.kernel.nowUs);
      this.#checkDowntime(world, node);
    }
  }

  /** From its boot time on, a node is either billed as up, or has a logged reason to be down. */
  #checkDowntime({ spec, ledger, power, kernel: { nowUs } }: World, node: number): void {
    const sinceBootUs = Math.max(0, nowUs - spec.nodes[node].bootUs);
    const unbilledUs = sinceBootUs - ledger.residency(node, POWER_STATE.sleep, nowUs);
    const loggedUs = power.downtimeUs(node, nowUs);
    if (loggedUs === unbilledUs) return;
    const describe = () =>
      `was down for ${unbilledUs / US_PER_S} s, but its outages add up to ${loggedUs / US_PER_S} s`;
    this.#violations.add("energy", node, nowUs, describe);
  }

  #check(node: number, atUs: number): void {
    const world = this.#world!;
    // A battery is settled only after boot, and frame copies are reported only after the last one.
    if (atUs === this.#activity[node].upSinceUs || world.ledger.radio(node) === POWER_STATE.transmit) return;
    this.#checkRadioTime(world, node, atUs);
    const { battery } = world.spec.nodes[node];
    const drawnC = this.#drawnC(world, node, atUs);
    const lostC = battery === undefined ? world.chargeC(node, atUs) : this.#lostC(world, node, atUs);
    const differenceC = Math.abs(lostC - drawnC);
    // Each depletion is rounded up to 1 µs, which matters on boards that draw 100 mA. A solar node can have many.
    const depletionC = (Math.max(1, this.#activity[node].shutdowns) * world.ledger.largestCurrentA(node)) / US_PER_S;
    const roundingC = ROUNDING_C + ROUNDING * (battery?.capacityC ?? drawnC) + depletionC;
    if (differenceC <= roundingC + this.#activity[node].owedC) return;
    if (lostC > drawnC && differenceC <= maxStrandedC(world, node) + maxLeakedWhileDownC(world, node)) return;
    const [lost, drew] = [lostC, drawnC].map((chargeC) => `${Number((chargeC * 1000).toPrecision(9))} mC`);
    this.#violations.add("energy", node, atUs, () =>
      battery === undefined ? `was billed ${lost} but drew ${drew}` : `drew ${drew}, but its battery lost ${lost}`,
    );
  }

  /** Radio state times must not exceed the uptime; for an always-on radio they must equal it. */
  #checkRadioTime({ ledger, medium, spec, radioRests }: World, node: number, atUs: number): void {
    const upUs = this.#upUs(node, atUs);
    const onUs = sumBy(RADIO_STATES, (state) => ledger.residency(node, state, atUs));
    const isDeepSleeping = this.#protocol.firmware?.sleepOf(spec.nodes[node].name) === "deep";
    const isAlwaysOn = medium.isAlwaysOn(node) && medium.sleepsUnasked?.(node) !== true && !isDeepSleeping;
    if (isAlwaysOn && radioRests.get(node) !== true ? onUs === upUs : onUs <= upUs) return;
    const describe = () => `was up for ${upUs / US_PER_S} s, but was billed for ${onUs / US_PER_S} s of radio time`;
    this.#violations.add("energy", node, atUs, describe);
  }

  /** Charge that the battery delivered to its node. */
  #lostC({ spec, depletion }: World, node: number, atUs: number): number {
    const { capacityC, leakA } = spec.nodes[node].battery!;
    const leakedC = (leakA * this.#upUs(node, atUs)) / US_PER_S;
    return capacityC - depletion.remainingC(node)! + depletion.harvestedC(node) - leakedC;
  }

  #drawnC(world: World, node: number, atUs: number): number {
    const { startUs, endUs, airUs, savingA, savedC } = this.#activity[node];
    const lastUs = Math.max(0, Math.min(endUs, atUs) - startUs);
    const sentUs = airUs + lastUs;
    const stateC = (state: PowerState) => world.stateChargeC(node, state, atUs);
    const observedC = (this.#upUs(node, atUs) * this.#baselineA[node] + sentUs * this.#txExtraA[node]) / US_PER_S;
    return (
      observedC -
      savedC -
      (lastUs * savingA) / US_PER_S +
      stateC(POWER_STATE.cpu) +
      stateC(POWER_STATE.listen) +
      stateC(POWER_STATE.sample) +
      world.partsChargeC(node)
    );
  }

  #upUs(node: number, atUs: number): number {
    const { upSinceUs, upUs } = this.#activity[node];
    return Number.isNaN(upSinceUs) ? upUs : upUs + atUs - upSinceUs;
  }
}

/** The charge that can be left in an empty battery: KiBaM's bound well. */
function maxStrandedC({ spec, depletion }: World, node: number): number {
  const { battery } = spec.nodes[node];
  if (battery === undefined || depletion.remainingC(node)! > ROUNDING_C) return 0;
  return battery.capacityC * (1 - battery.readyShare(createFullState(battery), 0));
}

/** A battery that ran empty also leaks while its panel recharges it, for as long as it holds any charge. */
function maxLeakedWhileDownC({ spec, power, kernel: { nowUs } }: World, node: number): number {
  const { battery, panel } = spec.nodes[node];
  if (panel === undefined || power.firstEmptyUs(node) > nowUs) return 0;
  return (battery!.leakA * power.downtimeUs(node, nowUs)) / US_PER_S;
}

// Memory invariant: a node's state levels off in the second half of a run. An object in a state may declare the capacities of its arrays,
// as `queueLimits: { queue: 1000 }`. Growth within them is overload and no leak: it gets a warning.

/** Smaller states (as JSON) may be caches still filling: one of 4,096 messages takes 100,000 characters. Our choice. */
const SMALL_STATE_CHARS = 262_144;
/** Nor is a state large if a queue of this many of its longest buffer explains it. Our choice: four times the queue of `latent-stream`. */
const QUEUED_BUFFERS = 64;
/** Allowed ratio of final to midpoint state size. A state that never evicts doubles. */
const MAX_STATE_GROWTH = 1.5;

export class MemoryChecker {
  /** The first node whose growth its bounded queues explain. */
  overloadedNode: number | undefined;
  readonly #violations: Violations;
  readonly #smallChars: number;
  #midpointSizes: readonly StateSize[] = [];

  /** @param smallChars size up to which states may grow freely */
  constructor(violations: Violations, smallChars = SMALL_STATE_CHARS) {
    this.#violations = violations;
    this.#smallChars = smallChars;
  }

  atMidpoint(world: World): void {
    this.#midpointSizes = stateSizes(world);
  }

  end(world: World): void {
    stateSizes(world).forEach((size, node) => {
      const before = this.#midpointSizes[node];
      // Size 0 means that the node was down at the midpoint.
      if (before.chars === 0 || !this.#hasGrown(before, size, "chars")) return;
      if (!this.#hasGrown(before, size, "unboundedChars")) {
        this.overloadedNode ??= node;
        return;
      }
      this.#violations.add("memory", node, world.kernel.nowUs, () => {
        return `stores ${size.chars} characters (its state as JSON), up from ${before.chars} halfway through the run`;
      });
    });
  }

  #hasGrown(before: StateSize, after: StateSize, part: "chars" | "unboundedChars"): boolean {
    if (after[part] <= MAX_STATE_GROWTH * before[part]) return false;
    const hasManyEntries = after[part] > this.#smallChars + QUEUED_BUFFERS * after.bufferChars;
    const hasGrowingBuffer =
      before.bufferChars > this.#smallChars / 2 && after.bufferChars > MAX_STATE_GROWTH * before.bufferChars;
    return hasManyEntries || hasGrowingBuffer;
  }
}

/** JSON length of a protocol state, and of its longest string or typed array. */
interface StateSize {
  readonly chars: number;
  readonly bufferChars: number;
  /** The part of `chars` outside queues that keep their declared limits. */
  readonly unboundedChars: number;
}

/** Sizes are 0 while a node is down. */
function stateSizes(world: World): readonly StateSize[] {
  return world.spec.nodes.map((_, node) =>
    world.ledger.isUp(node)
      ? measureState(world.protocolNode(node)!.snapshot())
      : { chars: 0, bufferChars: 0, unboundedChars: 0 },
  );
}

function measureState(state: unknown): StateSize {
  let unboundedChars = 0;
  let queuedChars = 0;
  let bufferChars = 0;
  const outline = JSON.stringify(state, function (this: { queueLimits?: Record<string, number> }, key, value) {
    if (Array.isArray(value) && value.length <= (this.queueLimits?.[key] ?? -1)) {
      const queue = measureState(value);
      queuedChars += queue.chars - 1;
      bufferChars = Math.max(bufferChars, queue.bufferChars);
      return 0;
    }
    if (typeof value !== "string" && !ArrayBuffer.isView(value)) return value;
    const { length } = JSON.stringify(value);
    unboundedChars += length - 1;
    bufferChars = Math.max(bufferChars, length);
    return 0;
  });
  unboundedChars += outline.length;
  return { chars: unboundedChars + queuedChars, bufferChars, unboundedChars };
}

// Message invariants: only sent messages are delivered, none twice or at a wrong destination, and nodes that are down neither send nor
// receive. Deliveries are no longer matched once a corruption fault starts. A clock that is set shows a time again, so different messages
// may share a timestamp. A receiver cannot recognise the copy of a message without one.

/** The messages of one origin with one timestamp. */
interface SentMessages {
  /** How often each node may be handed one. */
  count: number;
  /** When the sample of the latest was taken. */
  takenAtUs: number;
  /** The destinations of any of them; `undefined` if one is for the subscribers. */
  to: readonly number[] | undefined;
}

export class MessageChecker implements Observer {
  readonly #spec: WorldSpec;
  readonly #violations: Violations;
  readonly #isUp: boolean[];
  /** By origin and timestamp (ms). */
  readonly #sent = new Map<string, Map<number, SentMessages>>();
  /** Start of the first corruption fault, µs. */
  readonly #corruptUs: number;
  /** Numbers of deliveries to each node since it last lost its memory. */
  readonly #received: Map<SentMessages, number>[];
  readonly #addressOf: (node: number) => number;

  constructor(spec: WorldSpec, violations: Violations) {
    this.#spec = spec;
    this.#violations = violations;
    this.#isUp = spec.nodes.map(() => false);
    this.#corruptUs = faultsOfKind(spec.faults, "corrupt")[0]?.atUs ?? Number.POSITIVE_INFINITY;
    this.#addressOf = destinationAddresses(spec.nodes);
    this.#received = spec.nodes.map(() => new Map());
  }

  booted(node: number, atUs: number): void {
    this.#isUp[node] = true;
    const keepsMemory = this.#spec.faults?.some(
      (fault) => fault.kind === "up" && fault.node === node && fault.atUs === atUs && fault.keepsMemory,
    );
    if (keepsMemory !== true) this.#received[node].clear();
  }

  died(node: number): void {
    this.#isUp[node] = false;
  }

  frameOnAir(node: number, startUs: number): void {
    if (!this.#isUp[node]) this.#violations.add("down", node, startUs, () => "sent a frame while it was down");
  }

  published(
    node: number,
    _ordinal: number,
    timestampMs: number,
    takenAtUs: number,
    atUs: number,
    to?: readonly number[],
    isUntimed = false,
  ): void {
    const { name } = this.#spec.nodes[node];
    const sent = this.#sent.get(name) ?? new Map<number, SentMessages>();
    this.#sent.set(name, sent);
    const earlier = sent.get(timestampMs);
    if (earlier === undefined) sent.set(timestampMs, { count: isUntimed ? Infinity : 1, takenAtUs, to });
    else if (earlier.takenAtUs !== takenAtUs && this.#wasClockSet(node, earlier.takenAtUs, atUs)) {
      earlier.count++;
      earlier.to = to && earlier.to?.concat(to);
      earlier.takenAtUs = takenAtUs;
    } else {
      const cause = earlier.takenAtUs === takenAtUs ? "" : ", for different samples; give each a later timestamp";
      this.#violations.add(
        "twice",
        node,
        atUs,
        () => `sent its message of ${formatTimestamp(timestampMs)} twice${cause}`,
      );
    }
    if (!this.#isUp[node]) this.#violations.add("down", node, atUs, () => "published a message while it was down");
  }

  delivered(node: number, origin: string, timestampMs: number, _value: number, _hops: number, atUs: number): void {
    const message = () => `${origin}'s message of ${formatTimestamp(timestampMs)}`;
    if (!this.#isUp[node]) this.#violations.add("down", node, atUs, () => `received ${message()} while it was down`);
    if (atUs >= this.#corruptUs) return;
    const sent = this.#sent.get(origin)?.get(timestampMs);
    if (sent === undefined) {
      this.#violations.add(
        "unsent",
        node,
        atUs,
        () => `received ${message()}, which was never sent according to host.published`,
      );
      return;
    }
    if (sent.to?.includes(this.#addressOf(node)) === false && this.#spec.nodes[node].name !== origin) {
      const describe = () =>
        `was handed ${message()}, which is for ${formatNameList(sent.to!.map((destination) => this.#spec.nodes[destination].name))}`;
      this.#violations.add("destination", node, atUs, describe);
    }
    const times = (this.#received[node].get(sent) ?? 0) + 1;
    if (times > sent.count) this.#violations.add("twice", node, atUs, () => `was handed ${message()} twice`);
    this.#received[node].set(sent, times);
  }

  /** Whether a clock fault of the node began or ended in an interval. */
  #wasClockSet(node: number, fromUs: number, toUs: number): boolean {
    return faultsOfKind(this.#spec.faults, "clock").some(
      ({ nodes, atUs, untilUs }) => nodes.includes(node) && [atUs, untilUs].some((us) => us >= fromUs && us <= toUs),
    );
  }
}

function formatTimestamp(timestampMs: number): string {
  const date = new Date(timestampMs);
  return Number.isNaN(date.getTime()) ? `${timestampMs} ms` : date.toISOString();
}

/** The checked protocol's place in its scenario. */
interface CheckContext {
  readonly name?: string;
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
  readonly #recovery: RecoveryChecker;
  readonly #parts: PartsChecker | undefined;
  readonly #spaces: SpaceChecker;
  readonly #watchdog: Watchdog;
  #assertions: Assertions | undefined;

  constructor(spec: WorldSpec, protocol: Protocol, context: CheckContext = {}) {
    const { name = "", members = [...spec.nodes.keys()], changes = [], check, buildStock } = context;
    const violations = new Violations(spec.nodes.map(({ name }) => name));
    this.#protocol = protocol;
    this.#hasRecoveryPhase = check?.recovery !== undefined;
    this.#violations = violations;
    this.#energy = new EnergyChecker(protocol, violations);
    this.#dutyCycle = new DutyCycleChecker(violations);
    this.#memory = new MemoryChecker(violations);
    this.#throughput = new ThroughputChecker(spec);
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
        ...unjudged,
        ...(["always", "eventually"] as const).filter((kind) => !areDecisive(verdicts[kind])),
        ...(arePartsJudged ? [] : (["parts"] as const)),
      ],
      ...propertyFields(assertions),
    };
  }
}

class ThroughputChecker implements Observer {
  readonly #spec: WorldSpec;
  readonly #onAirBytes: Float64Array;

  constructor(spec: WorldSpec) {
    this.#spec = spec;
    this.#onAirBytes = new Float64Array(spec.nodes.length);
  }

  frameOnAir(node: number, startUs: number, _airtimeUs: number, onAirBytes: number): void {
    if (startUs >= (this.#spec.warmupUs ?? 0)) this.#onAirBytes[node] += onAirBytes;
  }

  /** @param credited per node, the messages that its throughput counts */
  end(credited: ArrayLike<number>, violations: Violations): void {
    const sentBytes = poolGateways(this.#spec.nodes, this.#onAirBytes);
    for (const [node, { sensor }] of this.#spec.nodes.entries()) {
      const bytes = Math.round(credited[node] * (sensor?.traffic?.sizeBytes ?? 0));
      if (bytes <= sentBytes[node]) continue;
      const describe = () => `was credited with ${bytes} B, but sent only ${sentBytes[node]} B`;
      violations.add("throughput", node, this.#spec.durationUs, describe);
    }
  }
}
