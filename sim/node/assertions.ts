/** Evaluates a protocol's own assertions in a checked run, without affecting it. */
import { US_PER_S } from "../../models/base/units.ts";
import { isPowerFault, type WorldFault } from "../faults/fault.ts";
import { faultKindName } from "../faults/fault-events.ts";
import {
  FAULT_KINDS,
  type FaultKind,
  type NetworkAssert,
  type NetworkCheck,
  type NodeState,
  type ProtocolNode,
} from "../host.ts";
import type { WorldSpec } from "../world-spec.ts";
import { copyCheckedState } from "./checked-state.ts";

/** The budget of work: so many states are copied for checks after every callback. Own choice: some seconds. */
const CHECKED_STATES_MAX = 10_000_000;
/** Beyond the budget, checks are left out so that a callback costs no more than among this many nodes. Own choice: above hunted networks. */
const NODES_PER_CALLBACK = 32;
/** Own choice: more names than this contain data. */
const NAMES_MAX = 1000;
const DEFAULT_EXCUSES = FAULT_KINDS.filter((kind) => !kind.startsWith("sensor"));

interface CheckedWorld {
  readonly spec: WorldSpec;
  readonly kernel: { readonly nowUs: number };
  readonly ledger: { isUp(node: number): boolean };
  protocolNode(node: number): ProtocolNode | undefined;
}

/** Receives a failed assertion. `describe` returns a phrase whose subject is the node. */
type Report = (kind: Failure, name: string, node: number, atUs: number, describe: () => string) => void;
type Failure = PropertyKind | "crash";
type PropertyKind = "always" | "eventually";

/**
 * An `eventually` is undecided if it missed no deadline, but was never true or is false at the end of the run. So is any property of `check`
 * that is not certainly violated, if a check was left out.
 */
export type Verdict = "met" | "violated" | "undecided";

/** The period in which an `eventually` is false. */
export interface Wait {
  /** The node whose callback preceded it. */
  readonly node: number;
  readonly sinceUs: number;
  readonly dueUs: number;
  /** The kind of the last fault that postponed the deadline. */
  readonly excuse?: FaultKind | undefined;
}

/** A period or an instant in which a fault can excuse a wait. */
interface Disturbance {
  readonly kind: FaultKind;
  readonly atUs: number;
  readonly endUs: number;
}

/** An outage or a clock's offset disturbs only at its start and its end, and a site's drift never does. */
function listDisturbances(fault: WorldFault): Disturbance[] {
  const span = (atUs: number, endUs = atUs): Disturbance => ({ kind: faultKindName(fault), atUs, endUs });
  if (isPowerFault(fault)) return [span(fault.atUs)];
  if (fault.kind !== "clock" || (fault.driftPpm !== 0 && !fault.isSiteDrift)) return [span(fault.atUs, fault.untilUs)];
  return fault.aheadUs === 0 ? [] : [fault.atUs, fault.untilUs].filter(Number.isFinite).map((atUs) => span(atUs));
}

export class Assertions {
  /** How often each `sometimes` that was reached was true. */
  readonly timesTrue = new Map<string, number>();
  /** Of each property that was reached, by name; final after {@link end}. */
  readonly verdicts = { always: new Map<string, Verdict>(), eventually: new Map<string, Verdict>() } as const;
  readonly report: Report;
  /** When a check was first left out, if one was. */
  firstSkippedUs: number | undefined;
  readonly #world: CheckedWorld;
  /** In order of their starts. */
  readonly #disturbances: readonly Disturbance[];
  readonly #names = new Set<string>();
  /** By address: whether a node has started and is still up. */
  readonly #isRunning: boolean[];
  readonly #statesAtFailure = new Map<string, readonly NodeState[]>();
  #waits = new Map<string, Wait>();
  #nextDueUs = Number.POSITIVE_INFINITY;
  #check: NetworkCheck | undefined;
  #lastNode = 0;
  #updates = 0;
  #statesLeft: number;
  #lastSkippedUs = -1;
  /** The names of the `always` that `check` states. Those of a node are judged at each call, and so miss nothing. */
  readonly #networkNames = new Set<string>();
  #isIdle = true;

  constructor(world: CheckedWorld, report: Report, statesMax = CHECKED_STATES_MAX) {
    this.#statesLeft = statesMax;
    this.#world = world;
    this.report = report;
    this.#disturbances = (world.spec.faults ?? []).flatMap(listDisturbances).sort((a, b) => a.atUs - b.atUs);
    this.#isRunning = world.spec.nodes.map(() => false);
  }

  /** Each `eventually` that is false now, by name. */
  get waits(): ReadonlyMap<string, Wait> {
    return this.#waits;
  }

  /** The states with which a property of `check` first failed. */
  statesAtFailure(kind: string, name: string | undefined): readonly NodeState[] | undefined {
    return this.#statesAtFailure.get(`${kind} ${name}`);
  }

  always(node: number, name: string, condition: boolean): void {
    this.#judge("always", name, this.#holds("always", name, condition) ? "met" : "violated");
    if (!condition) this.report("always", name, node, this.#world.kernel.nowUs, () => `broke ${JSON.stringify(name)}`);
  }

  sometimes(name: string, condition: boolean): void {
    this.timesTrue.set(name, (this.timesTrue.get(name) ?? 0) + Number(this.#holds("sometimes", name, condition)));
  }

  /** Call before a node's state changes: a deadline that has passed applies to the states until now. */
  checkDeadlines(): void {
    if (this.#nextDueUs < this.#world.kernel.nowUs) this.#evaluate();
  }

  /** Records that a node's state has changed or that it went down, and checks the network. */
  update(node: number, check = this.#check): void {
    if (check === undefined) return;
    const { spec, ledger, kernel } = this.#world;
    this.#isRunning[node] = ledger.isUp(node);
    this.#check = check;
    this.#lastNode = node;
    if (this.#statesLeft > 0 || ++this.#updates % Math.ceil(spec.nodes.length / NODES_PER_CALLBACK) === 0)
      this.#evaluate();
    else {
      this.#lastSkippedUs = kernel.nowUs;
      this.firstSkippedUs ??= kernel.nowUs;
    }
  }

  /** Checks the network if nothing else has since the last call. A state that reads the clock changes without a callback. */
  poll(): void {
    if (this.#isIdle) this.#evaluate();
    this.#isIdle = true;
  }

  /** Checks the final states. */
  end(): void {
    this.#evaluate();
    for (const name of this.#waits.keys()) this.#judge("eventually", name, "undecided");
    if (this.firstSkippedUs === undefined) return;
    for (const name of this.#networkNames) this.#judge("always", name, "undecided");
    for (const name of this.verdicts.eventually.keys()) this.#judge("eventually", name, "undecided");
  }

  #evaluate(): void {
    if (this.#check === undefined) return;
    const before = this.#waits;
    this.#waits = new Map();
    this.#nextDueUs = Number.POSITIVE_INFINITY;
    this.#isIdle = false;
    const states = this.#takeStates();
    this.#statesLeft -= states.length;
    this.#check(states, {
      always: (name, condition) => {
        this.#networkNames.add(name);
        if (!condition) this.#keepStates("always", name);
        this.always(this.#lastNode, name, condition);
      },
      sometimes: (name, condition) => this.sometimes(name, condition),
      eventually: (name, condition, withinUs, options) => {
        if (!(withinUs >= 0)) throw new Error(`eventually() takes a time in µs after its condition, not ${withinUs}`);
        const excuses = readExcuses(options);
        if (this.#holds("eventually", name, condition)) this.#judge("eventually", name, "met");
        else this.#continueWait(name, before.get(name) ?? this.#beginWait(withinUs, excuses), withinUs);
      },
    });
  }

  /** A snapshot may depend on the clock, so none is reused. */
  #takeStates(): NodeState[] {
    const states: NodeState[] = [];
    this.#world.spec.nodes.forEach(({ name, isGateway }, address) => {
      if (this.#isRunning[address])
        states.push({ name, address, isGateway, state: copyCheckedState(this.#world.protocolNode(address)!) });
    });
    return states;
  }

  /** Call before the verdict. The states are taken again, since `check` may have altered its copies. */
  #keepStates(kind: PropertyKind, name: string): void {
    if (this.verdicts[kind].get(name) !== "violated") this.#statesAtFailure.set(`${kind} ${name}`, this.#takeStates());
  }

  /** The deadline ends the next period of this length without an excusing disturbance. */
  #beginWait(withinUs: number, excuses: readonly FaultKind[]): Wait {
    const sinceUs = this.#world.kernel.nowUs;
    let fromUs = sinceUs;
    let excuse: FaultKind | undefined;
    for (const { kind, atUs, endUs } of this.#disturbances) {
      if (atUs > fromUs + withinUs) break;
      if (endUs > fromUs && excuses.includes(kind)) [fromUs, excuse] = [endUs, kind];
    }
    return { node: this.#lastNode, sinceUs, dueUs: fromUs + withinUs, excuse };
  }

  #continueWait(name: string, wait: Wait, withinUs: number): void {
    if (wait.dueUs >= this.#world.kernel.nowUs) {
      if (!this.verdicts.eventually.has(name)) this.#judge("eventually", name, "undecided");
      this.#waits.set(name, wait);
      this.#nextDueUs = Math.min(this.#nextDueUs, wait.dueUs);
      return;
    }
    // Each period fails once.
    this.#waits.set(name, { ...wait, dueUs: Number.POSITIVE_INFINITY });
    // It may have been true at a check that was left out.
    if (this.#lastSkippedUs >= wait.sinceUs) return;
    this.#keepStates("eventually", name);
    this.#judge("eventually", name, "violated");
    const describe = () =>
      `had waited for ${JSON.stringify(name)} since ${wait.sinceUs / US_PER_S} s, beyond the ${withinUs / US_PER_S} s allowed`;
    this.report("eventually", name, wait.node, wait.dueUs, describe);
  }

  /** A violation is final. */
  #judge(kind: PropertyKind, name: string, verdict: Verdict): void {
    if (this.verdicts[kind].get(name) !== "violated") this.verdicts[kind].set(name, verdict);
  }

  /** Returns the condition. A function in its place would pass unnoticed, so types are checked. */
  #holds(call: string, name: string, condition: boolean): boolean {
    if (typeof name !== "string" || typeof condition !== "boolean")
      throw new Error(`${call}() takes a name and true or false, not ${typeof name} and ${typeof condition}`);
    if (this.#names.add(name).size > NAMES_MAX)
      throw new Error(`${call}() takes at most ${NAMES_MAX} different names. Keep values out of them`);
    return condition;
  }
}

/** A misspelt kind or key would change the verdict unnoticed. */
function readExcuses(options: Parameters<NetworkAssert["eventually"]>[3] = {}): readonly FaultKind[] {
  if (typeof options === "object" && options !== null && !Array.isArray(options)) {
    const { excusedBy = DEFAULT_EXCUSES, ...others } = options;
    const areKinds = Array.isArray(excusedBy) && excusedBy.every((kind) => FAULT_KINDS.includes(kind));
    if (areKinds && Object.keys(others).length === 0) return excusedBy;
  }
  throw new Error(
    `eventually() takes { excusedBy: [kinds of fault] } after its time, not ${JSON.stringify(options)}. The kinds are ${FAULT_KINDS.join(", ")}`,
  );
}
