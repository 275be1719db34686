/**
 * Checks that a network recovers from faults: its messages arrive, and its currents and traffic return to normal.
 * The second half of the time after the last fault began or ended is compared with control runs, since a node may also be out of range,
 * filtered or drowned in congestion. They keep the faults that stay in force, which explain silence and retries too.
 */

import { meanOf, sumOf } from "../../../models/base/sums.ts";
import { US_PER_MIN, US_PER_S } from "../../../models/base/units.ts";
import { faultsOfKind, type WorldFault } from "../../../sim/faults/fault.ts";
import type { Protocol } from "../../../sim/host.ts";
import type { Observer } from "../../../sim/observer.ts";
import type { World } from "../../../sim/world.ts";
import type { WorldChange } from "../../../sim/world-change.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { HEALTHY_SENSOR } from "../site/faults.ts";
import { formatClock } from "../text/time-format.ts";
import { probedNodes, probeFaults } from "./probe.ts";
import { EVERY_PART, PARTS, RecoveryWindow } from "./recovery-window.ts";
import type { InvariantName, Violations } from "./violation.ts";

/** Own choice: five times MQTT's longest reconnect delay (reconnectMax). */
const DEFAULT_RECOVERY_US = 10 * US_PER_MIN;
/** Added if a duty-cycle limit held frames back: retries during a fault may have spent the hour's airtime. */
const AIRTIME_RENEWAL_US = 60 * US_PER_MIN;
/** Own choice: the fewest messages that show a period shorter than the window, with a margin for jitter. */
export const MIN_MESSAGES = 3;
/** Own choices: above what other routes and phases explain. Traffic may also exceed its limit by a few frames per node. */
const EXCESS = { current: 1.5, traffic: 3, frames: 3 } as const;
/** Faults in force explain retries, but not this multiple of the normal traffic at this rate per node. Own choices. */
const STORM = { factor: 30, framesPerS: 1 } as const;
/** A finding must recur in so many runs that get another seed after the last fault: bad luck ends there, a stuck state does not. Own choice. */
export const CONFIRMATIONS = 3;

/** Creates a world with the checked changes, and by default with the checked protocol. */
export type WorldFactory = (spec: WorldSpec, observer: Observer, reseed?: WorldChange, protocol?: Protocol) => World;

/** Experiments on silent nodes. Each is run when it is first needed. */
interface Probes {
  /** The control, with constant readings. */
  steadyControl(): RecoveryWindow;
  /** The run and the control, with amplified readings. */
  probedRun(): RecoveryWindow;
  probedControl(): RecoveryWindow;
}

interface RecoveryViolation {
  readonly invariant: InvariantName;
  /** Identifies it across seeds. */
  readonly key: number;
  readonly node: number;
  readonly what: string;
}

export class RecoveryChecker {
  /** To be registered with the checked world. */
  readonly window: RecoveryWindow;
  /** The invariants that could be judged. */
  readonly checked = new Set<InvariantName>();
  readonly #spec: WorldSpec;
  readonly #members: ArrayLike<number>;
  readonly #recoveryUs: number | undefined;
  readonly #createWorld: WorldFactory;
  /** When the last fault began or ended, and the start of the window. */
  readonly #calmUs: number;
  readonly #fromUs: number;
  /** The faults that decide which nodes exist and what they measure, and the others that stay in force. */
  readonly #given: readonly WorldFault[];
  readonly #lasting: readonly WorldFault[];
  #isCorrupted = false;
  /** A node that reports changes only in the control, and that no probe could test. */
  #untested: number | undefined;
  /** Brings nodes of the control into the state that a reboot leaves, which may differ from that of a first boot. */
  #coldStarts: readonly WorldFault[] = [];

  /** @param recoveryUs `check.recovery`; without it, only arrivals are checked */
  constructor(spec: WorldSpec, members: ArrayLike<number>, recoveryUs: number | undefined, createWorld: WorldFactory) {
    const { faults = [], durationUs } = spec;
    const endUs = (fault: WorldFault) => (fault.kind === "up" ? fault.atUs : (fault.untilUs ?? durationUs));
    const lastChangeUs = (fault: WorldFault) => (endUs(fault) < durationUs ? endUs(fault) : fault.atUs);
    this.#spec = spec;
    this.#members = members;
    this.#recoveryUs = recoveryUs;
    this.#createWorld = createWorld;
    this.#given = faults.filter(({ kind }) => kind === "sensor" || kind === "join");
    this.#lasting = faults.filter((fault) => fault.kind !== "sensor" && endUs(fault) >= durationUs);
    this.#calmUs = faults.reduce((us, fault) => (fault.kind === "sensor" ? us : Math.max(us, lastChangeUs(fault))), 0);
    this.#fromUs = Math.floor((this.#calmUs + durationUs) / 2);
    this.window = new RecoveryWindow(spec, members, this.#fromUs);
  }

  /** When faults last begin or end. */
  get calmUs(): number {
    return this.#calmUs;
  }

  /** Judges the finished run. Returns why it could not, if it has faults to recover from. */
  end(world: World, { hasIntegrityCode, storedOf }: Protocol, violations: Violations): string | undefined {
    const { faults = [], durationUs, seed } = this.#spec;
    const isThrottled = world.medium.hourlyAirtimeUs !== undefined && this.window.hasDroppedFrames;
    const dueUs = this.#calmUs + (this.#recoveryUs ?? DEFAULT_RECOVERY_US) + (isThrottled ? AIRTIME_RENEWAL_US : 0);
    if (faults.length === this.#given.length) {
      if (!this.window.hasEmptyBattery && dueUs <= durationUs) this.#checkServed(violations);
      return undefined;
    }
    if (this.window.hasEmptyBattery) return world.guests?.result().crashes ? "a node crashed" : "a battery ran out";
    if (dueUs > durationUs)
      return `the run ends before ${formatClock(dueUs)}, when ${isThrottled ? "spent airtime and " : ""}the last fault's recovery phase would be over`;
    // A garbled name or time stamp can spoil a session for good, and the protocol cannot know.
    this.#isCorrupted = !hasIntegrityCode && [...world.effectiveFaults].some(({ kind }) => kind === "corrupt");
    if (storedOf !== undefined && this.#lasting.length > 0) this.#coldStarts = rebootsAtFirstBoot(this.#spec);
    let findings = this.#compare(world, this.window);
    const untested = this.#untested;
    for (let i = 0; i < CONFIRMATIONS && findings.length > 0; i++) {
      const reseed = { atUs: this.#calmUs, seed: `${seed}/${i}` };
      const again = this.#compare(world, this.#observe(faults, reseed), reseed);
      const keys = new Set(again.map(({ invariant, key }) => invariant + key));
      findings = findings.filter(({ invariant, key }) => keys.has(invariant + key));
    }
    for (const { invariant, node, what } of findings) violations.add(invariant, node, durationUs, () => what);
    if (this.#isCorrupted) return "without an integrity code, corrupted messages may stop deliveries for good";
    if (findings.some(({ invariant }) => invariant === "recovery")) return undefined;
    this.#checkServed(violations);
    if (untested === undefined)
      return this.checked.has("recovery") ? undefined : "too few new samples arrive even in the control run";
    this.checked.delete("recovery");
    return `${this.#spec.nodes[untested].name} published no new sample ${this.#since()}, and no control run shows whether one was due`;
  }

  /**
   * Finds connected subscribers that receive nothing. A race at the start needs no fault, and so spoils the usual control too; these
   * controls have other seeds throughout, and excuse a subscriber that sleeps through its messages or wants none.
   */
  #checkServed(violations: Violations): void {
    const { faults = [], durationUs, seed } = this.#spec;
    const subscribers = this.window.connectedSubscribers();
    if (this.#lasting.length > 0 || subscribers.length === 0) return;
    this.checked.add("served");
    const isDeaf = (run: RecoveryWindow, node: number) =>
      run.heard[node] !== 0 && run.arrivalsAt(node).every((parts) => parts === 0);
    let deaf = subscribers.filter((node) => isDeaf(this.window, node));
    const owed = new Set<number>();
    // With send-on-delta, no single origin need publish in each part.
    const isOwed = (arrivals: readonly number[]) =>
      arrivals.reduce((all, parts, origin) => all | (parts & this.window.heard[origin]), 0) === EVERY_PART;
    for (let i = 0; i < CONFIRMATIONS && owed.size === 0 && deaf.length > 0; i++) {
      const control = this.#observe(this.#given, { atUs: 0, seed: `${seed}/${i}` });
      for (const node of deaf) if (isOwed(control.arrivalsAt(node))) owed.add(node);
    }
    deaf = [...owed];
    for (let i = 0; i < CONFIRMATIONS && deaf.length > 0; i++) {
      const again = this.#observe(faults, { atUs: this.#fromUs, seed: `${seed}/${i}` });
      deaf = deaf.filter((node) => isDeaf(again, node));
    }
    const what = `received nothing from ${formatClock(this.#fromUs)} on, although its own messages arrived, and it is served in a control run`;
    for (const node of deaf) violations.add("served", node, durationUs, () => what);
  }

  #observe(faults: readonly WorldFault[], reseed: WorldChange | undefined): RecoveryWindow {
    const spec = { ...this.#spec, faults: faults.toSorted((a, b) => a.atUs - b.atUs) };
    const window = new RecoveryWindow(spec, this.#members, this.#fromUs);
    const world = this.#createWorld(spec, window, reseed);
    for (const { atUs, reached } of window.instants) {
      world.runUntil(atUs);
      reached(world);
    }
    return window;
  }

  #compare(world: World, run: RecoveryWindow, reseed?: WorldChange): readonly RecoveryViolation[] {
    const observe = (faults: readonly WorldFault[]) => this.#observe([...this.#given, ...faults], reseed);
    // From the start: a session that predates such a fault may outlive it, but a rebooted node cannot be expected to set one up.
    const lasting = [...this.#lasting.map((fault) => fromStart(fault, this.#spec)), ...this.#coldStarts];
    const control = observe(lasting);
    if (control.hasEmptyBattery) return [];
    let starved = this.#starved(run, control, this.#probes([...this.#given, ...lasting], reseed));
    if (starved.length > 0 && lasting.some(isOneWayCut)) {
      // A node that goes deaf keeps its state, such as pruned links, and hears no request to change it.
      // Partial loss keeps its time too: from the start, it would prune other links before the cut.
      const keepsTime = (fault: WorldFault) => isOneWayCut(fault) || (fault.kind === "loss" && fault.share < 1);
      const { arrivals } = observe([
        ...lasting.filter((fault) => !keepsTime(fault)),
        ...this.#lasting.filter(keepsTime),
      ]);
      starved = starved.filter(({ key, node }) => arrivals.has(key) || run.messages[node] === 0);
    }
    if (starved.length > 0 && lasting.some(({ kind }) => kind === "replay")) {
      // Replay carries messages beyond their hop limit, and its phase decides whose. The protocol owes none of those.
      const { arrivals } = observe(lasting.filter(({ kind }) => kind !== "replay"));
      starved = starved.filter(({ key }) => arrivals.has(key));
    }
    if (this.#recoveryUs === undefined) return starved;
    this.checked.add("current").add("traffic");
    let excess = this.#excess(world, run, [control]);
    if (lasting.length === 0) return [...starved, ...excess];
    // Such a session also costs energy, so the higher level of the two controls applies.
    if (excess.length > 0) excess = this.#excess(world, run, [control, observe(this.#lasting)]);
    const { nodes, durationUs } = this.#spec;
    // Undetected corruption injects messages too: each altered copy is a new one.
    const injecting = ["babble", "replay", ...(this.#isCorrupted ? ["corrupt"] : [])];
    const isInjected = lasting.some(({ kind }) => injecting.includes(kind));
    const stormFrames = (STORM.framesPerS * nodes.length * (durationUs - this.#fromUs)) / US_PER_S;
    const isBusy = !isInjected && Math.min(...run.frames()) * run.frames().length > stormFrames;
    return [...starved, ...excess, ...(isBusy ? this.#traffic(run, [observe([])], STORM.factor) : [])];
  }

  #probes(control: readonly WorldFault[], reseed: WorldChange | undefined): Probes {
    const { nodes, faults = [] } = this.#spec;
    const all = { kind: "sensor", ...HEALTHY_SENSOR, nodes: [...nodes.keys()], untilUs: Infinity } as const;
    const lazily = (schedule: readonly WorldFault[]) => {
      let window: RecoveryWindow | undefined;
      return () => (window ??= this.#observe(schedule, reseed));
    };
    const probe = probeFaults(this.#spec, this.#fromUs, PARTS.length);
    return {
      steadyControl: lazily([...control, { ...all, atUs: this.#calmUs, isStuck: true }]),
      probedRun: lazily([...faults, ...probe]),
      probedControl: lazily([...control, ...probe]),
    };
  }

  /**
   * Finds nodes that are unheard, or that publish no new sample. Send-on-delta may rightly be silent once a reboot has moved its reference,
   * so a message is due only if the control publishes a constant reading, and a new sample if only the control reacts to the probe.
   */
  #starved(run: RecoveryWindow, control: RecoveryWindow, probes: Probes): readonly RecoveryViolation[] {
    if (this.#isCorrupted) return [];
    const { nodes } = this.#spec;
    const probed = new Set(probedNodes(this.#spec));
    return [...control.arrivals].flatMap(([key, parts]) => {
      if (parts !== EVERY_PART) return [];
      const node = key % nodes.length;
      const isFrequent = ({ messages }: RecoveryWindow) => messages[node] >= MIN_MESSAGES;
      let what: string | undefined;
      if (!run.arrivals.has(key) && (isFrequent(run) || isFrequent(probes.steadyControl()))) {
        const subscriber = nodes.find(
          (_, other) => control.receiverOf(other, node) === Math.floor(key / nodes.length),
        )!;
        const isAnyGateway = subscriber.isGateway && nodes.filter(({ isGateway }) => isGateway).length > 1;
        const receiver = isAnyGateway ? "any gateway" : subscriber.name;
        what = `published ${run.messages[node]} messages ${this.#since()}; none arrived at ${receiver}, although they do in a control run`;
      } else if (run.updates[node] === 0 && !(probed.has(node) && probes.probedRun().updates[node] > 0)) {
        if (!probed.has(node) || probes.probedControl().updates[node] < MIN_MESSAGES) {
          if (control.updates[node] > 0) this.#untested ??= node;
          return [];
        }
        what = `published no new sample ${this.#since()}, even with amplified readings, although it does in a control run`;
      }
      this.checked.add("recovery");
      return what === undefined ? [] : [{ invariant: "recovery", key, node, what } as const];
    });
  }

  #excess(
    { spec: { nodes }, medium }: World,
    run: RecoveryWindow,
    controls: readonly RecoveryWindow[],
  ): RecoveryViolation[] {
    const levelsA = nodes.map((_, node) => Math.max(...controls.map((control) => meanOf(control.currentsA(node)))));
    const factor = EXCESS.current * workload(run, controls);
    // If nothing of a node can arrive, a reboot rightly restarts a back-off that may last for hours.
    const heard = new Set(Array.from(controls[0].arrivals.keys(), (key) => key % nodes.length));
    const backingOff = faultsOfKind(this.#spec.faults, "up")
      .map(({ node }) => node)
      .filter((node) => this.#lasting.length > 0 && nodes[node].sensor !== undefined && !heard.has(node));
    const currents = nodes.flatMap(({ battery, board, isLeaf }, node) => {
      const lowestA = Math.min(...run.currentsA(node));
      if (battery === undefined || backingOff.includes(node) || lowestA <= factor * levelsA[node]) return [];
      // Routes may have changed for good, so a relay may have taken over the load of any other like it.
      const isAlike = (other: number) => nodes[other].battery !== undefined && nodes[other].board === board;
      const isPeer = (other: number) => isAlike(other) && medium.isAlwaysOn(other) === medium.isAlwaysOn(node);
      if (!isLeaf && levelsA.some((levelA, other) => isPeer(other) && lowestA <= factor * levelA)) return [];
      // It may also relay where nobody does in the control. `traffic` limits the frames that explain this.
      const frames = Math.max(1, ...controls.map((control) => sumOf(control.frames(node))));
      if (!isLeaf && lowestA * frames <= EXCESS.current * levelsA[node] * sumOf(run.frames(node))) return [];
      const format = (currentA: number) => `${Number((currentA * 1000).toPrecision(3))} mA`;
      const what = `drew ${format(meanOf(run.currentsA(node)))} ${this.#since()}, but ${format(levelsA[node])} in a control run`;
      return [{ invariant: "current", key: node, node, what } as const];
    });
    return [...currents, ...(backingOff.length > 0 ? [] : this.#traffic(run, controls, EXCESS.traffic))];
  }

  #traffic(run: RecoveryWindow, controls: readonly RecoveryWindow[], factor: number): RecoveryViolation[] {
    const { nodes } = this.#spec;
    const level = Math.max(...controls.map((control) => meanOf(control.frames())));
    if (Math.min(...run.frames()) <= factor * workload(run, controls) * level + EXCESS.frames * nodes.length) return [];
    const sent = nodes.map((_, node) => sumOf(run.frames(node)));
    const node = sent.reduce((most, count, other) => (count > sent[most] ? other : most), 0);
    const what = `sent ${sent[node]} of the network's ${sumOf(sent)} frames ${this.#since()}, against ${level * run.frames().length} in all in a control run`;
    return [{ invariant: "traffic", key: 0, node, what }];
  }

  #since(): string {
    return `from ${formatClock(this.#fromUs)} on (faults last changed at ${formatClock(this.#calmUs)})`;
  }
}

/** A drift begins after the first boot, since a warm start would know a rate that no running node can learn. */
function fromStart(fault: WorldFault, { nodes }: WorldSpec): WorldFault {
  if (fault.kind !== "clock" || fault.driftPpm === 0) return { ...fault, atUs: 0 };
  return { ...fault, atUs: fault.nodes.reduce((us, node) => Math.max(us, nodes[node].bootUs), 0) + 1 };
}

function isOneWayCut(fault: WorldFault): boolean {
  return fault.kind === "loss" && fault.share === 1 && fault.isInwards !== fault.isOutwards;
}

/** Reboots each node that loses its memory in a run right after its first boot instead. */
function rebootsAtFirstBoot({ nodes, faults }: WorldSpec): readonly WorldFault[] {
  const rebooted = new Set(faultsOfKind(faults, "up").flatMap(({ node, keepsMemory }) => (keepsMemory ? [] : node)));
  return [...rebooted].flatMap((node): WorldFault[] => [
    { kind: "down", node, atUs: nodes[node].bootUs + 1, untilUs: nodes[node].bootUs + 2, isForGood: false },
    { kind: "up", node, atUs: nodes[node].bootUs + 2, keepsMemory: false },
  ]);
}

/** How many times as many messages as a control the run published, at least 1: a reboot moves the reference of send-on-delta. */
function workload(run: RecoveryWindow, controls: readonly RecoveryWindow[]): number {
  const [own, ...others] = [run, ...controls].map(({ messages }) => MIN_MESSAGES + sumOf([...messages]));
  return Math.max(1, own / Math.max(...others));
}
