/**
 * RPL routing (RFC 6550), with the timers of Contiki-NG 9f80681d3 (os/net/routing/rpl-lite/rpl-timers.c and rpl-dag.c).
 * Nodes advertise their rank in DIOs, once the gateway has acknowledged their DAO (`rpl_dag_ready_to_advertise`), so that a network grows
 * no faster than it can register its nodes. They probe links that have gone stale. When frames to the parent are lost, a node chooses another
 * (`parent-candidates.ts`) and repeats a DAO until it is acknowledged. Without any parent, it advertises infinite rank and sends DIS
 * messages until it finds one.
 * Simplifications: initial routes are precomputed unless the start is cold, a gateway has each new route at once even if the DAO is lost,
 * and nodes have exact knowledge of their descendants. The DODAG never expires.
 * Contiki-NG broadcasts no infinite rank when it loses its parent (`rpl_dag_ready_to_advertise`), but returns it to each child whose packet
 * it should forward (`rpl_process_hbh`). Our packets have no hop-by-hop option for that check, so the broadcast warns the children.
 * With `routing: repaired`, fixed nodes run it only during a repair (`repair-period.ts`).
 */

import { type RngKeyArray, uniform } from "../../../models/base/random.ts";
import type { SendOutcome } from "../../host.ts";
import { type Kernel, NO_EVENT } from "../../kernel/kernel.ts";
import type { RoutingCallbacks, StochasticLinkLayer } from "../link-layer.ts";
import type { SlowRadio } from "../medium.ts";
import type { Routes } from "../routes.ts";
import { ALL_NODES } from "../sixlowpan/address-and-checksum.ts";
import { COMPRESSED_BYTES, type Packet } from "../sixlowpan/iphc.ts";
import type { RplCounters } from "./counters.ts";
import { createDio, createRplMessage, createRplPacket, isRplPacket, RPL_CODE, readDioRank } from "./messages.ts";
import { LINK_ETX_MAX } from "./objective.ts";
import { CandidateView, ETX_UNIT, INFINITE_RANK, PATH_COST_MAX, ParentCandidates } from "./parent-candidates.ts";
import { type RepairParts, RepairPeriod } from "./repair-period.ts";
import { REPAIR_SETTINGS, RPL_DEFAULTS, type RplSettings } from "./settings.ts";
import { SleepyLeaves } from "./sleepy-leaves.ts";
import { Trickle } from "./trickle.ts";

/** A larger change of rank resets the Trickle timer (RPL_SIGNIFICANT_CHANGE_THRESHOLD). */
const SIGNIFICANT_CHANGE = 4 * ETX_UNIT;
/** Timers have uniform delays. This one's is RPL_DAO_DELAY ± 50 %. */
const DAO_TIMER = { name: "rpl advertisement", column: 1, fromUs: 2_000_000, toUs: 6_000_000 };
/**
 * RPL_DAO_RETRANSMISSION_TIMEOUT. On slow paths it would cause endless repairs, so we lengthen it (own choices): it lasts at least as many
 * airtimes of a DAO as on IEEE 802.15.4, and doubles at each surplus DAO-ACK. The limit is Contiki-NG's interval without DAO-ACKs.
 */
const DAO_TIMEOUT = { minUs: 5_000_000, airtimes: 2000, maxUs: 900_000_000 };
/** RPL_DAO_MAX_RETRANSMISSIONS, which counts the first transmission too. */
const DAO_TRANSMISSIONS_MAX = 5;
/** The settings give the delays of these three, except that of an urgent probe (`rpl_schedule_probing_now`). */
const DIS_TIMER = { name: "rpl solicitation", column: 0 };
const PROBE_TIMER = { name: "rpl probe", column: 2 };
const LEAVE_TIMER = { name: "rpl leave", column: 3 };
const URGENT_PROBE_TIMER = { ...PROBE_TIMER, fromUs: 0, toUs: 4_000_000 };
/** A node renews its route between one and two of these margins before it expires (`schedule_dao_refresh`). */
const RENEWAL_MARGIN_US = 60_000_000;
const TIMERS_PER_NODE = 4;
/** Maximum delay of the response to a sleepy leaf (kParentResponseMaxDelayRouters). */
const PARENT_RESPONSE_MAX_US = 500_000;
/** Fraction of probes sent to the best stale neighbour (`get_probing_target`). */
const PROBE_BEST_FRACTION = 2 / 3;

export interface RplParts {
  readonly kernel: Kernel;
  readonly routes: Routes;
  readonly settings: RplSettings;
  readonly counters: RplCounters;
  /** Each node's RNG key. */
  readonly keys: RngKeyArray;
  readonly linkEtx: (from: number, to: number) => number;
  /** The share of a node's battery that is left; 1 without one. Called only if the objective reads it. */
  readonly batteryLeft: (node: number) => number;
  readonly isGateway: (node: number) => boolean;
  /** Whether a node never forwards. */
  readonly isLeaf: (node: number) => boolean;
  readonly hearsBroadcasts: (node: number) => boolean;
  /** Whether a node keeps its precomputed route, and only answers solicitations, except during a repair. Default: none does. */
  readonly keepsRoute?: (node: number) => boolean;
  /** Present if precomputed routes are repaired. */
  readonly repair?: RepairParts | undefined;
  /** Whether an end of a link moves, so that no precomputed route may use it. Default: false. */
  readonly isMovingLink?: (node: number, parent: number) => boolean;
  /** RPL is inactive if the protocol drives the radio. */
  readonly radio: StochasticLinkLayer;
}

/** Transport of RPL's messages. */
export interface RplTransport {
  /** Sends to a neighbour, or broadcasts if `to` is `undefined`. */
  transmit(node: number, to: number | undefined, packet: Packet, token: undefined): void;
  /** Routes a packet to its destination. */
  route(node: number, packet: Packet): void;
}

interface RplNodeState {
  readonly candidates: ParentCandidates;
  rank: number;
  advertisedRank: number;
  readonly bootUs: number;
  /** Transmissions of the DAO that awaits its acknowledgement. */
  daoTransmissions: number;
  daoTimeoutUs: number;
  /** DIS messages since it last had a parent. */
  solicitations: number;
  /** Whether it has neighbours but no parent, so that its leave timer runs. */
  isLeaving: boolean;
  /** Its latest parent since it booted. */
  lastParent?: number | undefined;
  /** Whether `candidates` still lacks the neighbours of the precomputed tree. Few nodes need them, so they are entered on first use. */
  hasUnlistedNeighbours?: boolean;
}

/** The precomputed routes when a repair began, by node. */
interface BrokenTree {
  readonly parents: readonly (number | undefined)[];
  /** Infinite for a node that cannot be a parent. */
  readonly ranks: number[];
}

export class Rpl implements RoutingCallbacks {
  transport!: RplTransport;
  private readonly parts: RplParts;
  /** `undefined` for nodes that are down. */
  private readonly states: (RplNodeState | undefined)[];
  private readonly hasBooted: Uint8Array;
  private readonly drawCounts: Float64Array;
  private readonly trickle: Trickle;
  private readonly sleepyLeaves: SleepyLeaves;
  /** Destination of each datagram, by handle. */
  private readonly nextHops: (number | undefined)[] = [];
  /** Event handles, {@link TIMERS_PER_NODE} per node, and their event kinds. */
  private readonly pending: Float64Array;
  private readonly kinds: readonly number[];
  private readonly responseKind: number;
  /** Present if precomputed routes are repaired. */
  readonly repair: RepairPeriod | undefined;
  /** Present during a repair. */
  private broken: BrokenTree | undefined = undefined;
  /** Whether some node never has a precomputed route. Otherwise, RPL does nothing at all between repairs. */
  private readonly isAlwaysOn: boolean;

  constructor(parts: RplParts) {
    const { kernel, keys } = parts;
    const { length: nodes } = keys;
    this.parts = parts;
    this.states = new Array<RplNodeState | undefined>(nodes);
    this.hasBooted = new Uint8Array(nodes);
    this.drawCounts = new Float64Array(nodes);
    const random = (node: number) => this.random(node);
    const transmit = (node: number, isRedundant: boolean) => this.broadcastDio(node, isRedundant);
    this.trickle = new Trickle(
      kernel,
      nodes,
      random,
      transmit,
      (parts.repair ? REPAIR_SETTINGS : parts.settings).trickle,
    );
    this.pending = new Float64Array(nodes * TIMERS_PER_NODE).fill(NO_EVENT);
    this.kinds = [
      kernel.register(DIS_TIMER.name, (node) => this.sendDis(node, this.states[node]!)),
      kernel.register(DAO_TIMER.name, (node) => this.sendDao(node, this.states[node]!)),
      kernel.register(PROBE_TIMER.name, (node) => this.probe(node, this.states[node]!)),
      kernel.register(LEAVE_TIMER.name, (node) => this.leave(node, this.states[node]!)),
    ];
    this.responseKind = kernel.register("rpl answer", (node, leaf) => this.unicastDio(node, leaf));
    this.sleepyLeaves = new SleepyLeaves({
      ...parts,
      nodes,
      linkCost: (from, to) => this.linkCost(from, to),
      sendDis: (leaf) => this.sendToNeighbour(leaf, undefined, createRplMessage(RPL_CODE.solicitation)),
      sendDao: (leaf) => this.sendDao(leaf, this.states[leaf]!),
    });
    this.repair = parts.repair && new RepairPeriod(kernel, parts.repair, () => this.switchRepair());
    this.isAlwaysOn = this.repair === undefined || this.hasBooted.some((_, node) => !parts.keepsRoute?.(node));
    this.attachToRadio();
  }

  private get isOn(): boolean {
    return this.isAlwaysOn || this.broken !== undefined;
  }

  private attachToRadio(): void {
    const { radio, counters } = this.parts;
    counters.hasRun ||= this.isOn;
    radio.routing = this.isOn ? this : undefined;
    radio.parentSought = this.isOn ? (leaf) => this.sleepyLeaves.startParentSearch(leaf) : undefined;
  }

  /** Whether a node takes part in a repair now. One that never had a route has none to repair. */
  private repairs(node: number): boolean {
    const { broken, parts } = this;
    return (
      broken !== undefined && parts.keepsRoute!(node) && (parts.isGateway(node) || broken.parents[node] !== undefined)
    );
  }

  private keepsRoute(node: number): boolean {
    return this.parts.keepsRoute?.(node) === true && !this.repairs(node);
  }

  private isRouter(node: number): boolean {
    return !this.parts.isLeaf(node) && this.parts.hearsBroadcasts(node);
  }

  private settingsOf(node: number): RplSettings {
    return this.repairs(node) ? REPAIR_SETTINGS : this.parts.settings;
  }

  /** Restarts the fixed nodes when a repair begins or ends. That sends nothing: until a frame fails, they go on as before. */
  private switchRepair(): void {
    const { routes, repair, keepsRoute } = this.parts;
    const nodes = [...this.hasBooted.keys()];
    this.broken = this.repair!.isUnderWay
      ? { parents: nodes.map((node) => routes.nextHopToGateway(node)), ranks: [] }
      : undefined;
    for (const node of nodes)
      this.broken?.ranks.push(this.repairs(node) && this.isRouter(node) ? this.initialRank(node) : INFINITE_RANK);
    if (this.broken === undefined) repair!.replan();
    this.attachToRadio();
    for (const node of nodes.filter((node) => keepsRoute!(node) && repair!.isUp(node))) {
      this.stop(node);
      this.start(node, true);
    }
  }

  nodeUp(node: number): void {
    const isFirst = this.hasBooted[node] === 0;
    this.hasBooted[node] = 1;
    this.repair?.routerUp(node);
    this.start(node, isFirst);
    const state = this.states[node];
    if (!isFirst || state === undefined || !this.repairs(node) || !this.parts.hearsBroadcasts(node)) return;
    // A node that first boots during a repair finds the network as it is.
    this.advertiseSoon(node, state);
    const parent = state.lastParent;
    if (parent === undefined || this.hasBooted[parent] === 0) return;
    this.updateRank(node, state, parent, this.states[parent]?.rank ?? INFINITE_RANK);
    this.updateParent(node, state);
  }

  /** @param hasRoute whether the node starts with its precomputed route */
  private start(node: number, hasRoute: boolean): void {
    const { isGateway, hearsBroadcasts, routes, batteryLeft } = this.parts;
    if (this.parts.radio.isDriven === true || !this.isOn) return;
    const settings = this.settingsOf(node);
    const rank = isGateway(node) ? ETX_UNIT : INFINITE_RANK;
    const candidates = new ParentCandidates(
      settings.objective,
      settings.probeIntervalUs !== undefined,
      () => batteryLeft(node),
      this.parts.kernel.takesShortcuts,
    );
    const bootUs = this.parts.kernel.nowUs;
    const state: RplNodeState = {
      candidates,
      rank,
      advertisedRank: rank,
      bootUs,
      daoTransmissions: 0,
      daoTimeoutUs: DAO_TIMEOUT.minUs,
      solicitations: 0,
      isLeaving: false,
    };
    this.states[node] = state;
    if (!hearsBroadcasts(node)) {
      if (!this.keepsRoute(node)) this.scheduleRenewal(node);
      return;
    }
    if (this.keepsRoute(node)) {
      if (!this.parts.isLeaf(node) && isGateway(routes.gatewayOf(node))) state.rank = this.initialRank(node);
      return;
    }
    if (hasRoute && this.repairs(node)) {
      state.rank = state.advertisedRank = this.initialRank(node);
      state.lastParent = routes.nextHopToGateway(node);
      state.hasUnlistedNeighbours = !isGateway(node);
      if (this.isRouter(node)) this.trickle.rest(node);
      return;
    }
    if (isGateway(node)) {
      this.trickle.reset(node);
      return;
    }
    this.scheduleProbe(node);
    const parent = routes.nextHopToGateway(node);
    if (!hasRoute || settings.isColdStart || parent === undefined || this.parts.isMovingLink?.(node, parent)) {
      routes.lose(node);
      this.scheduleDis(node, state);
      return;
    }
    this.updateRank(node, state, parent, this.initialRank(parent));
    state.candidates.markFresh(parent, bootUs);
    state.rank = state.candidates.rankThrough(parent);
    state.lastParent = parent;
    this.startTimer(node, DAO_TIMER);
    if (!this.parts.isLeaf(node)) this.trickle.reset(node);
  }

  /** Gives a node what its neighbours' DIOs would have told it before the repair began. */
  private listNeighbours(node: number, state: RplNodeState): void {
    if (!state.hasUnlistedNeighbours) return;
    state.hasUnlistedNeighbours = false;
    const { parents, ranks } = this.broken!;
    for (const other of this.parts.repair!.neighboursOf(node))
      if (ranks[other] !== INFINITE_RANK && (this.hasBooted[other] === 1 || other === parents[node]))
        this.updateRank(node, state, other, ranks[other]);
  }

  nodeDown(node: number): void {
    if (this.isRouter(node) && this.parts.keepsRoute?.(node)) this.repair?.routerDown(node);
    // It may fail before its first boot.
    this.hasBooted[node] = 1;
    this.stop(node);
  }

  private stop(node: number): void {
    this.states[node] = undefined;
    this.trickle.stop(node);
    this.sleepyLeaves.nodeDown(node);
    for (let column = 0; column < TIMERS_PER_NODE; column++)
      this.parts.kernel.cancelIn(this.pending, node * TIMERS_PER_NODE + column);
  }

  /**
   * Records a datagram sent to a neighbour, or broadcast.
   * @param handle negative if its outcome is not reported
   */
  onSent(node: number, to: number | undefined, handle: number): void {
    if (handle < 0) this.frameEnded(node, to, "sent");
    else this.nextHops[handle] = to;
  }

  /** Handles the outcome of one frame of a datagram. */
  sendEnded(node: number, handle: number, outcome: SendOutcome, transmissions?: number): void {
    this.frameEnded(node, this.nextHops[handle], outcome, transmissions);
  }

  /** Updates the link estimate. On links without ACKs, a frame to a neighbour that is down counts as lost. */
  frameEnded(node: number, to: number | undefined, outcome: SendOutcome, transmissions?: number): void {
    const state = this.states[node];
    if (state === undefined || to === undefined) return;
    if (state.candidates.urgentTarget === to) state.candidates.urgentTarget = undefined;
    // Only a known start addresses a neighbour before its first boot. If it never boots, unanswered DAOs start a repair.
    if (outcome === "dropped" || this.hasBooted[to] === 0) return;
    const isDelivered = outcome === "acknowledged" || (outcome === "sent" && this.states[to] !== undefined);
    // The link estimates of a repair stand for the probes that it does not send, so chance losses leave them at the true ETX.
    if (this.repairs(node) && this.states[to] !== undefined && !this.parts.repair!.isCut(node, to)) return;
    this.listNeighbours(node, state);
    const attempts = outcome === "sent" ? undefined : transmissions;
    if (state.candidates.frameEnded(to, isDelivered, this.parts.kernel.nowUs, attempts)) this.updateParent(node, state);
  }

  /** Frames sent while out of synchronisation say nothing about links, so their estimates go with the neighbours. */
  synchronisationLost(node: number): void {
    const state = this.states[node];
    if (state === undefined || this.keepsRoute(node)) return;
    state.hasUnlistedNeighbours = false;
    state.candidates.clear();
    this.updateParent(node, state);
  }

  maySendBeacons(node: number): boolean {
    return this.states[node]?.rank !== INFINITE_RANK || this.keepsRoute(node);
  }

  maxBeaconIntervalUs(node: number): number {
    const isAdvertising = this.trickle.isRunning(node) && this.maySendBeacons(node);
    return isAdvertising ? this.trickle.currentIntervalUs(node) : Number.POSITIVE_INFINITY;
  }

  /** Handles a packet if it is an RPL message for this node, and returns whether it was. */
  handlePacket(node: number, packet: Packet): boolean {
    const { routes } = this.parts;
    const { source, destination, payload } = packet;
    if (!isRplPacket(packet) || (destination !== ALL_NODES && destination !== routes.addressOf(node))) return false;
    const from = routes.nodeWith(source, node);
    if (from !== undefined) this.handleMessage(node, payload, from);
    return true;
  }

  private handleMessage(node: number, message: Uint8Array, from: number): void {
    const state = this.states[node];
    if (state === undefined) return;
    const { isGateway, hearsBroadcasts, kernel } = this.parts;
    const keepsRoute = this.keepsRoute(node);
    if (
      message[0] === RPL_CODE.solicitation &&
      (keepsRoute ? state.rank !== INFINITE_RANK : this.trickle.isRunning(node))
    ) {
      const deafUs = hearsBroadcasts(from) ? 0 : (this.parts.radio.strobeUsAt?.(node) ?? 0);
      // A moving leaf gets the same prompt answer during a repair as before.
      const isPassing = this.repairs(node) && !this.repairs(from);
      if (hearsBroadcasts(from) && !keepsRoute && !isPassing) this.trickle.reset(node);
      else kernel.after(deafUs + Math.floor(this.random(node) * PARENT_RESPONSE_MAX_US), node, this.responseKind, from);
    }
    if (message[0] === RPL_CODE.advertisement && hearsBroadcasts(from))
      this.sendRouted(node, from, createRplMessage(RPL_CODE.acknowledgement));
    if (message[0] === RPL_CODE.acknowledgement) this.handleDaoAck(node, state);
    if (message[0] !== RPL_CODE.information || isGateway(node)) return;
    if (!hearsBroadcasts(node)) {
      this.sleepyLeaves.handleDio(node, from, readDioRank(message));
      return;
    }
    if (keepsRoute) return;
    if (readDioRank(message) !== INFINITE_RANK) this.trickle.countConsistent(node);
    this.updateRank(node, state, from, readDioRank(message));
    this.updateParent(node, state);
  }

  private updateRank(node: number, state: RplNodeState, from: number, rank: number): void {
    const { radio, counters } = this.parts;
    const { candidates } = state;
    this.listNeighbours(node, state);
    const increase = candidates.updateRank(
      from,
      rank,
      // Only a new neighbour's link is estimated, which is costly.
      candidates.has(from) ? Number.NaN : this.linkCost(node, from),
      radio.signalStrengthDbm?.(node, from),
    );
    if (rank === INFINITE_RANK) return;
    if (rank + increase <= PATH_COST_MAX) counters.refusals.delete(node);
    else counters.refusals.set(node, { rank: rank / ETX_UNIT, cost: increase / ETX_UNIT });
  }

  /** Reruns parent selection and acts on any change. */
  private updateParent(node: number, state: RplNodeState): void {
    const { kernel, routes, isGateway, counters } = this.parts;
    if (isGateway(node)) return;
    this.listNeighbours(node, state);
    const oldParent = routes.nextHopToGateway(node);
    const wasUrgent = state.candidates.urgentTarget !== undefined;
    const isDescendant = (other: number) => routes.leadsThrough(other, node);
    const parent =
      oldParent === undefined
        ? state.candidates.rejoin(kernel.nowUs, isDescendant)
        : state.candidates.chooseParent(oldParent, kernel.nowUs, isDescendant);
    state.rank = parent === undefined ? INFINITE_RANK : state.candidates.rankThrough(parent);
    if (!wasUrgent && state.candidates.urgentTarget !== undefined) this.startTimer(node, URGENT_PROBE_TIMER);
    if (parent === undefined && !state.isLeaving) this.scheduleLeaving(node);
    state.isLeaving = parent === undefined;
    const hasAttachmentChanged = (oldParent === undefined) !== (parent === undefined);
    const hasRankJumped = Math.abs(state.rank - state.advertisedRank) > SIGNIFICANT_CHANGE;
    // A node that has just attached is silent until its DAO-ACK.
    if (hasAttachmentChanged && parent !== undefined) this.trickle.stop(node);
    else if (hasAttachmentChanged || (hasRankJumped && this.trickle.isRunning(node))) this.advertiseSoon(node, state);
    if (hasAttachmentChanged) this.notifySleepyChildren(node);
    if (parent === oldParent) return;
    state.daoTransmissions = 0;
    if (parent === undefined) {
      routes.lose(node);
      state.solicitations = 0;
      this.scheduleDis(node, state);
    } else {
      if (state.lastParent === undefined) counters.recordJoin(node, state.bootUs);
      else if (state.lastParent !== parent) counters.count("parentChanges");
      state.lastParent = parent;
      routes.turnTo(node, parent);
      this.startTimer(node, DAO_TIMER);
    }
  }

  private advertiseSoon(node: number, state: RplNodeState): void {
    if (this.parts.isLeaf(node)) return;
    state.advertisedRank = state.rank;
    this.trickle.reset(node);
  }

  /** Sends a DIO to each sleepy child, which fetches it by polling. */
  private notifySleepyChildren(node: number): void {
    const { routes, hearsBroadcasts } = this.parts;
    for (let leaf = 0; leaf < this.states.length; leaf++)
      if (!hearsBroadcasts(leaf) && routes.nextHopToGateway(leaf) === node) this.unicastDio(node, leaf);
  }

  private unicastDio(node: number, leaf: number): void {
    const state = this.states[node];
    if (state !== undefined) this.sendToNeighbour(node, leaf, createDio(state.rank));
  }

  /** A gateway counts no DIOs, so it suppresses none, as in Contiki-NG. Nor is an infinite rank suppressed: only it warns the children. */
  private broadcastDio(node: number, isRedundant: boolean): void {
    const state = this.states[node]!;
    // No event marks a change of the charge.
    if (state.candidates.dependsOnCharge) this.updateParent(node, state);
    if (isRedundant && state.rank !== INFINITE_RANK) return;
    state.advertisedRank = state.rank;
    this.sendToNeighbour(node, undefined, createDio(state.rank));
  }

  /** Repeats while the node has no parent. */
  private sendDis(node: number, state: RplNodeState): void {
    if (this.parts.routes.nextHopToGateway(node) !== undefined) return;
    this.sendToNeighbour(node, undefined, createRplMessage(RPL_CODE.solicitation));
    state.solicitations++;
    this.scheduleDis(node, state);
  }

  private scheduleDis(node: number, { solicitations }: RplNodeState): void {
    const { disIntervalUs, disDoublings } = this.settingsOf(node);
    const meanUs = disIntervalUs * (1 << Math.min(solicitations, disDoublings));
    this.startTimer(node, { ...DIS_TIMER, fromUs: 0.5 * meanUs, toUs: 1.5 * meanUs });
  }

  private scheduleLeaving(node: number): void {
    const { leaveDelayUs } = this.parts.settings;
    this.startTimer(node, { ...LEAVE_TIMER, fromUs: leaveDelayUs, toUs: leaveDelayUs });
  }

  /** Own choice: a node stays while it probes a candidate, or a short delay would never let it join. */
  private leave(node: number, state: RplNodeState): void {
    if (!state.isLeaving) return;
    if (state.candidates.urgentTarget !== undefined) {
      this.scheduleLeaving(node);
      return;
    }
    state.isLeaving = false;
    state.candidates.clear();
    this.trickle.stop(node);
  }

  /** Repeats until a DAO-ACK arrives. A local repair follows the last transmission at once (`resend_dao`). */
  private sendDao(node: number, state: RplNodeState): void {
    const { routes, hearsBroadcasts } = this.parts;
    if (routes.nextHopToGateway(node) === undefined) return;
    const dao = createRplMessage(RPL_CODE.advertisement);
    if (!hearsBroadcasts(node)) {
      // A sleeping leaf asks for no DAO-ACK, which would wait at its parent until the next poll.
      if (!this.keepsRoute(node)) this.scheduleRenewal(node);
      this.sendRouted(node, routes.gatewayOf(node), dao);
      return;
    }
    const airtimesUs = DAO_TIMEOUT.airtimes * (this.parts.radio.airtimeUs?.(node, dao.length) ?? 0);
    const timeoutUs = Math.min(DAO_TIMEOUT.maxUs, Math.max(state.daoTimeoutUs, airtimesUs));
    state.daoTransmissions++;
    this.startTimer(node, { ...DAO_TIMER, fromUs: 0.5 * timeoutUs, toUs: 1.5 * timeoutUs });
    this.sendRouted(node, routes.gatewayOf(node), dao);
    if (state.daoTransmissions < DAO_TRANSMISSIONS_MAX) return;
    state.candidates.forgetRanks();
    this.updateParent(node, state);
  }

  private handleDaoAck(node: number, state: RplNodeState): void {
    if (state.daoTransmissions === 0) {
      state.daoTimeoutUs = Math.min(DAO_TIMEOUT.maxUs, 2 * state.daoTimeoutUs);
      return;
    }
    state.daoTransmissions = 0;
    this.scheduleRenewal(node);
    if (!this.trickle.isRunning(node)) this.advertiseSoon(node, state);
  }

  /** Replaces the pending DAO by the route's renewal, or by none if routes never expire. */
  private scheduleRenewal(node: number): void {
    const { kernel, hearsBroadcasts } = this.parts;
    const settings = this.settingsOf(node);
    if (settings.routeLifetimeUs === undefined) {
      kernel.cancelIn(this.pending, node * TIMERS_PER_NODE + DAO_TIMER.column);
      return;
    }
    // Without a DAO-ACK, a sleeping leaf needs two chances in each lifetime.
    const dueUs = hearsBroadcasts(node) ? settings.routeLifetimeUs : Math.floor(settings.routeLifetimeUs / 2);
    const marginUs = dueUs > 2 * RENEWAL_MARGIN_US ? RENEWAL_MARGIN_US : 0;
    this.startTimer(node, { ...DAO_TIMER, fromUs: dueUs - 2 * marginUs, toUs: dueUs - marginUs });
  }

  private scheduleProbe(node: number): void {
    const { probeIntervalUs: meanUs } = this.settingsOf(node);
    if (meanUs !== undefined) this.startTimer(node, { ...PROBE_TIMER, fromUs: 0.5 * meanUs, toUs: 1.5 * meanUs });
  }

  /** Probes a stale link, if there is one. */
  private probe(node: number, { candidates, rank }: RplNodeState): void {
    const { routes, kernel, isLeaf } = this.parts;
    const isForBest = this.random(node) < PROBE_BEST_FRACTION;
    const to = candidates.probingTarget(routes.nextHopToGateway(node), kernel.nowUs, isForBest);
    // Before sending: over an instant link, the outcome may ask for an urgent probe at once.
    this.scheduleProbe(node);
    if (to !== undefined) this.sendToNeighbour(node, to, createDio(isLeaf(node) ? INFINITE_RANK : rank));
  }

  private sendToNeighbour(node: number, to: number | undefined, message: Uint8Array): void {
    const { routes, counters } = this.parts;
    const isDio = message[0] === RPL_CODE.information;
    counters.count(isDio ? "dio" : "dis");
    if (isDio && to !== undefined) counters.count("unicastDio");
    const destination = to === undefined ? ALL_NODES : routes.addressOf(to);
    this.transport.transmit(node, to, createRplPacket(routes.addressOf(node), destination, message), undefined);
  }

  private sendRouted(node: number, to: number, message: Uint8Array): void {
    const { routes, counters } = this.parts;
    if (message[0] !== RPL_CODE.acknowledgement) counters.count("dao");
    this.transport.route(node, createRplPacket(routes.addressOf(node), routes.addressOf(to), message));
  }

  /** (Re)starts a one-shot timer with a random delay. */
  private startTimer(node: number, { column, fromUs, toUs }: typeof DAO_TIMER): void {
    const { kernel } = this.parts;
    const at = node * TIMERS_PER_NODE + column;
    const delayUs = Math.floor(fromUs + this.random(node) * (toUs - fromUs));
    kernel.cancelIn(this.pending, at);
    kernel.afterInto(this.pending, at, delayUs, node, this.kinds[column]);
  }

  /** The rank on the precomputed tree, where a link that the objective refuses counts with its ETX. */
  private initialRank(node: number): number {
    const { routes, radio, settings, batteryLeft } = this.parts;
    const parent = routes.nextHopToGateway(node);
    if (parent === undefined) return ETX_UNIT;
    const rank = this.initialRank(parent);
    const linkCost = this.linkCost(node, parent);
    const link = { rank, linkCost, signalStrengthDbm: radio.signalStrengthDbm?.(node, parent) };
    const increase = new CandidateView(() => batteryLeft(node)).rankIncrease(settings.objective, link);
    return Math.min(INFINITE_RANK, rank + (increase === Infinity ? linkCost : Math.round(increase)));
  }

  private linkCost(from: number, to: number): number {
    // A repair never refuses the link of a precomputed route, however poor that is.
    const costMax = this.repairs(from) && this.broken!.parents[from] === to ? LINK_ETX_MAX * ETX_UNIT : INFINITE_RANK;
    return Math.round(Math.min(costMax, ETX_UNIT * this.parts.linkEtx(from, to)));
  }

  private random(node: number): number {
    return uniform(this.parts.keys.at(node), this.drawCounts[node]++);
  }
}

/** Returns the fraction of time that each node spends sending periodic link probes, at the slowest data rate in use. */
export function rplProbingDutyCycle(
  { headerBytes, airtimeUs }: SlowRadio,
  { probeIntervalUs }: RplSettings = RPL_DEFAULTS,
): number {
  if (probeIntervalUs === undefined) return 0;
  const frameBytes = headerBytes + COMPRESSED_BYTES.udp + createDio(0).length;
  return airtimeUs(frameBytes) / probeIntervalUs;
}
