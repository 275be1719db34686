/** Measures the time after a fault until each node that lost something to it is heard again by its regular, live subscribers. */
import { destinationAddresses } from "../../../sim/destinations.ts";
import type { Protocol, ProtocolNeeds } from "../../../sim/host.ts";
import type { World } from "../../../sim/world.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { ANY_RECEIVER, RecoveryRecord } from "../recorders/recovery-record.ts";
import type { RunRecord } from "../recorders/run-record.ts";
import { createSplitTest, findUnrouted, isSevering } from "../recorders/severed-paths.ts";
import type { RecoveryPlan } from "../site/faults.ts";
import { isInReach, type NearbySubscriptions, sortedIndexOf } from "../site/nearby-subscriptions.ts";
import { NOT_A_SUBSCRIBER } from "../site/subscribers.ts";
import { createLossTest, type LossTest } from "./fault-losses.ts";
import { settlingTimeUs } from "./settling.ts";

export interface Recovery {
  /** Longest time from a fault's end until a node is heard again, µs; 0 if nothing was lost, `undefined` if a node never recovered or no fault ended. */
  readonly recoveryUs: number | undefined;
  /** Nodes that never recovered; `undefined` if no fault ended. */
  readonly unrecovered: number | undefined;
}

export const NO_FAULTS: Recovery = { recoveryUs: undefined, unrecovered: undefined };

/**
 * A receiver is awaited if it gets this share of the deliveries of the node's best receiver. At the edge of a flood, some get a message only
 * by chance, and waiting for them would measure that chance. Our choice.
 */
const REGULAR_SHARE = 0.1;

/** Simulates the same protocol in another world, step by step. */
export type ControlRunner = (spec: WorldSpec, observer: RecoveryRecord) => Generator<number, void>;

/** What decides who is awaited. */
interface Evidence {
  /** The addresses that are up at the end. */
  readonly live: ReadonlySet<number>;
  readonly settlingUs: number;
  readonly control: RecoveryRecord;
  readonly hasLost: LossTest;
  readonly isSplit: (origin: number, receiver: number) => boolean;
  /** The nodes whose route a permanent fault has left broken, if only in one direction. */
  readonly unrouted: ReadonlySet<number>;
}

export class RecoveryMeter {
  /** To be registered with the measured world. */
  readonly record: RecoveryRecord;
  readonly #plan: RecoveryPlan;
  readonly #spec: WorldSpec;
  readonly #needs: ProtocolNeeds;
  readonly #members: Int32Array;
  readonly #subscribers: readonly number[];
  readonly #nearby: NearbySubscriptions | undefined;
  readonly #addressOf: (node: number) => number;

  /** @param members subscriber index of each node, or −1 */
  constructor(
    plan: RecoveryPlan,
    spec: WorldSpec,
    { needs = {} }: Protocol,
    members: Int32Array,
    nearby?: NearbySubscriptions,
  ) {
    this.#plan = plan;
    this.#spec = spec;
    this.#needs = needs;
    this.#members = members;
    this.#subscribers = [...members.keys()].filter((node) => members[node] !== NOT_A_SUBSCRIBER);
    this.#nearby = nearby;
    this.#addressOf = destinationAddresses(spec.nodes);
    this.record = this.#createRecord(spec);
  }

  /**
   * Evaluates a finished run. The control run takes place only if it could change the result.
   * @param hasMessages whether nodes have samples or published anything
   */
  *result(
    world: World,
    messages: RunRecord,
    runControl: ControlRunner,
    hasMessages = true,
  ): Generator<number, Recovery> {
    const { nodes } = this.#spec;
    const up = [...nodes.keys()].filter((node) => world.ledger.isUp(node));
    const live = new Set(up.map(this.#addressOf));
    // A run often ends at night. A solar node that was heard after the last fault has shown its recovery before then.
    const resting = [...nodes.keys()].filter(
      (node) => world.power.awaitsSun(node) && this.#hasRecovered(node, ANY_RECEIVER),
    );
    const origins = [...up, ...resting].filter(
      (node) => nodes[node].sensor !== undefined && this.#nearby?.subscribersOf[node].length !== 0,
    );
    // A network in which nothing is ever heard has not recovered, unless it has nothing to deliver.
    if (!origins.some((origin) => this.record.wasHeard[origin]))
      return hasMessages ? { recoveryUs: undefined, unrecovered: origins.length } : NO_FAULTS;
    const settlingUs = settlingTimeUs(messages, world, "publication");
    const hasLost = createLossTest(this.#plan.faults, settlingUs);
    const severing = this.#plan.faults.flatMap(({ parts }) => parts.filter(isSevering));
    const isSplit = createSplitTest(world, severing);
    const isRouted = this.#needs.routes && !this.#needs.broadcast;
    const unrouted = new Set(isRouted && severing.length > 0 ? findUnrouted(world, severing) : []);
    const evidence = { live, settlingUs, control: this.record, hasLost, isSplit, unrouted };
    if (!origins.some((origin) => this.#hasDoubtfulReceivers(origin, live))) {
      const least = this.#evaluate(origins, evidence);
      const most = this.#evaluate(origins, { ...evidence, hasLost: () => true });
      if (least.recoveryUs === most.recoveryUs && least.unrecovered === most.unrecovered) return least;
    }
    const controlSpec = { ...this.#spec, faults: this.#plan.controlFaults };
    const control = this.#createRecord(controlSpec);
    yield* runControl(controlSpec, control);
    return this.#evaluate(origins, { ...evidence, control });
  }

  #evaluate(origins: readonly number[], evidence: Evidence): Recovery {
    const waitsUs = origins
      .filter((origin) => this.record.wasHeard[origin] || evidence.control.wasHeard[origin])
      .map((origin) => this.#waitUs(origin, evidence));
    const unrecovered = waitsUs.filter((waitUs) => waitUs === Infinity).length;
    return { recoveryUs: unrecovered > 0 ? undefined : waitsUs.reduce((a, b) => Math.max(a, b)), unrecovered };
  }

  #createRecord(spec: WorldSpec): RecoveryRecord {
    const isSubscribed = (node: number, origin: number): boolean =>
      this.#members[node] !== NOT_A_SUBSCRIBER && isInReach(this.#nearby, node, origin);
    return new RecoveryRecord(this.#plan.faults, spec, this.#needs, isSubscribed);
  }

  /** The nodes that want all of an origin's messages, perhaps with itself. A destination drawn at random may not be due for hours. */
  #receiversOf(origin: number): readonly number[] {
    const { destinations } = this.#spec.nodes[origin];
    if (destinations === undefined) return this.#nearby?.subscribersOf[origin] ?? this.#subscribers;
    const { candidates, count } = destinations;
    return count < candidates.length - Number(sortedIndexOf(candidates, this.#addressOf(origin)) >= 0)
      ? []
      : candidates;
  }

  #hasRecovered(origin: number, receiver: number): boolean {
    return this.record.contact(origin, receiver).heardUs >= this.#plan.faults.at(-1)!.endUs;
  }

  /** Whether only a control run can show who would hear an origin. */
  #hasDoubtfulReceivers(origin: number, live: ReadonlySet<number>): boolean {
    if (!this.#hasRecovered(origin, ANY_RECEIVER)) return !this.record.wasHeard[origin];
    const regular = new Set(findRegularReceivers(this.record, origin));
    return this.#receiversOf(origin).some((node) => {
      const receiver = this.#addressOf(node);
      const isAwaited = receiver !== this.#addressOf(origin) && live.has(receiver);
      return isAwaited && !(regular.has(receiver) && this.#hasRecovered(origin, receiver));
    });
  }

  /** The longest wait for an origin; `Infinity` if it outlasts the run. */
  #waitUs(origin: number, { live, settlingUs, control, hasLost, isSplit, unrouted }: Evidence): number {
    // A deaf node can get a few packets out before it gives up its parent or its session, which is no recovery.
    if (unrouted.has(origin) && this.record.hasUndelivered(origin, this.#spec.durationUs - settlingUs)) return Infinity;
    const regular = findRegularReceivers(control, origin);
    const awaited = this.#receiversOf(origin).length === 0 ? [] : regular.filter((receiver) => live.has(receiver));
    const isCutOff = (): boolean => regular.length > 0 && regular.every((receiver) => isSplit(origin, receiver));
    let longestUs = 0;
    for (const receiver of [ANY_RECEIVER, ...awaited]) {
      const own = this.record.contact(origin, receiver);
      const usual = control.contact(origin, receiver);
      const isAny = receiver === ANY_RECEIVER;
      for (const silence of own.silences) {
        const isEndless = silence.untilUs === this.#spec.durationUs;
        if (isEndless && (isAny ? isCutOff() : isSplit(origin, receiver))) return Infinity;
        // This receiver hears no more without the faults either.
        if (isEndless && !isAny && usual.heardUs <= own.heardUs + settlingUs) continue;
        for (let fault = silence.firstFault; fault <= silence.lastFault; fault++) {
          const fromUs = Math.max(this.#plan.faults[fault].endUs, silence.readyUs);
          const waitUs = isEndless ? Infinity : silence.untilUs - fromUs;
          if (waitUs <= longestUs) break;
          if (hasLost(own, usual, silence, fault)) longestUs = waitUs;
        }
      }
    }
    return longestUs;
  }
}

function findRegularReceivers(record: RecoveryRecord, origin: number): number[] {
  const deliveries = record.deliveriesOf(origin);
  const most = deliveries.reduce((most, [, count]) => Math.max(most, count), 0);
  return deliveries.filter(([, count]) => count >= REGULAR_SHARE * most).map(([receiver]) => receiver);
}
