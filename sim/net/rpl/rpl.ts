/**
 * RPL routing (RFC 6550), with the timers of Contiki-NG (os/net/routing/rpl-lite).
 * Nodes advertise their rank in DIOs and probe links that have gone stale. When frames to the parent are lost, a node chooses another
 * (`candidates.ts`) and sends a DAO. Without any parent, it advertises infinite rank and sends DIS messages until it finds one.
 * Simplifications: initial routes are precomputed, a gateway has each new route at once even if the DAO is lost, and nodes have exact
 * knowledge of their descendants. Sleepy leaves are handled in `sleepers.ts`.
 */
import { uniform } from "../../base/chance.ts";
import type { Keys } from "../../base/keys.ts";
import type { SendOutcome } from "../../host.ts";
import { type Kernel, NO_EVENT } from "../../kernel/kernel.ts";
import type { ChanceCarrier } from "../carrier.ts";
import type { Routes } from "../routes.ts";
import { ALL_NODES } from "../sixlowpan/address.ts";
import type { Packet } from "../sixlowpan/iphc.ts";
import { Candidates, INFINITE_RANK, ONE_TRANSMISSION } from "./candidates.ts";
import { informationOf, isOfRpl, messageOf, packetOf, RPL, rankIn } from "./messages.ts";
import { Sleepers } from "./sleepers.ts";
import { Trickle } from "./trickle.ts";

/** A larger change of rank resets the Trickle timer (RPL_SIGNIFICANT_CHANGE_THRESHOLD). */
const SIGNIFICANT_CHANGE = 4 * ONE_TRANSMISSION;
/** Timers with uniform delays: RPL_DIS_INTERVAL, RPL_DAO_DELAY and RPL_PROBING_INTERVAL, each ± 50 %. */
const ASK = { name: "rpl solicitation", column: 0, fromUs: 15_000_000, toUs: 45_000_000 };
const ADVERTISE = { name: "rpl advertisement", column: 1, fromUs: 2_000_000, toUs: 6_000_000 };
export const PROBE = { name: "rpl probe", column: 2, fromUs: 45_000_000, toUs: 135_000_000 };
/** Routes expire after 30 minutes; nodes refresh them 1 to 2 minutes earlier (`schedule_dao_refresh`). */
const REFRESH = { ...ADVERTISE, fromUs: 1_680_000_000, toUs: 1_740_000_000 };
const COLUMNS = 3;
/** Maximum delay of the response to a sleepy leaf (kParentResponseMaxDelayRouters). */
const ANSWER_US = 500_000;
/** Fraction of probes sent to the best stale neighbour (`get_probing_target`). */
const BEST_SHARE = 2 / 3;
/** After this long without a parent, a node clears its candidates (RPL_DELAY_BEFORE_LEAVING). */
const LEAVE_US = 300_000_000;

export interface RplParts {
  readonly kernel: Kernel;
  readonly routes: Routes;
  /** Each node's RNG key. */
  readonly keys: Keys;
  readonly linkEtx: (from: number, to: number) => number;
  readonly isGateway: (node: number) => boolean;
  /** Whether a node never forwards. */
  readonly isLeaf: (node: number) => boolean;
  readonly hearsAll: (node: number) => boolean;
  /** RPL is inactive if the protocol drives the radio. */
  readonly radio: ChanceCarrier;
}

/** Transport of RPL's messages. */
export interface RplCarriage {
  /** Sends to a neighbour, or broadcasts if `to` is `undefined`. */
  ship(node: number, to: number | undefined, packet: Packet, token: undefined): void;
  /** Routes a packet to its destination. */
  route(node: number, packet: Packet): void;
}

interface State {
  readonly candidates: Candidates;
  rank: number;
  toldRank: number;
  /** When the node lost its parent. */
  lostUs: number;
}

export class Rpl {
  carriage!: RplCarriage;
  private readonly parts: RplParts;
  /** `undefined` for nodes that are down. */
  private readonly states: (State | undefined)[];
  private readonly hasBooted: Uint8Array;
  private readonly draws: Float64Array;
  private readonly trickle: Trickle;
  private readonly sleepers: Sleepers;
  /** Destination of each datagram, by handle. */
  private readonly addressees: (number | undefined)[] = [];
  /** Event handles, {@link TIMERS_PER_NODE} per node, and their event kinds. */
  private readonly pending: Float64Array;
  private readonly kinds: readonly number[];
  private readonly answerKind: number;

  constructor(parts: RplParts) {
    const { kernel, keys } = parts;
    const { length: nodes } = keys;
    this.parts = parts;
    this.states = new Array<State | undefined>(nodes);
    this.hasBooted = new Uint8Array(nodes);
    this.draws = new Float64Array(nodes);
    const random = (node: number) => this.random(node);
    this.trickle = new Trickle(kernel, nodes, random, (node) => this.tellRank(node));
    this.pending = new Float64Array(nodes * COLUMNS).fill(NO_EVENT);
    this.kinds = [
      kernel.register(ASK.name, (node) => this.ask(node, this.states[node]!)),
      kernel.register(ADVERTISE.name, (node) => this.advertise(node)),
      kernel.register(PROBE.name, (node) => this.probe(node, this.states[node]!)),
    ];
    this.answerKind = kernel.register("rpl answer", (node, leaf) => this.answer(node, leaf));
    this.sleepers = new Sleepers({
      ...parts,
      linkCost: (from, to) => this.linkCost(from, to),
      ask: (leaf) => this.tell(leaf, undefined, messageOf(RPL.solicitation)),
      advertise: (leaf) => this.tellAfar(leaf, parts.routes.gatewayOf(leaf), messageOf(RPL.advertisement)),
    });
    parts.radio.parentSought = (leaf) => this.sleepers.seeks(leaf);
  }

  nodeUp(node: number): void {
    const { isGateway, hearsAll, routes } = this.parts;
    if (this.parts.radio.isDriven === true) return;
    const rank = isGateway(node) ? ONE_TRANSMISSION : INFINITE_RANK;
    const state = { candidates: new Candidates(), rank, toldRank: rank, lostUs: this.parts.kernel.nowUs };
    this.states[node] = state;
    if (!hearsAll(node)) return;
    if (isGateway(node)) {
      this.trickle.begin(node);
      return;
    }
    this.later(node, PROBE);
    const parent = routes.nextHopToGateway(node);
    const isFirst = this.hasBooted[node] === 0;
    this.hasBooted[node] = 1;
    if (!isFirst || parent === undefined) {
      routes.lose(node);
      this.later(node, ASK);
      return;
    }
    state.candidates.heard(parent, this.rankAtFirst(parent), this.linkCost(node, parent));
    state.rank = state.candidates.rankThrough(parent);
    this.later(node, ADVERTISE);
    if (!this.parts.isLeaf(node)) this.trickle.begin(node);
  }

  nodeDown(node: number): void {
    this.states[node] = undefined;
    this.trickle.end(node);
    this.sleepers.nodeDown(node);
    for (let column = 0; column < COLUMNS; column++) this.parts.kernel.cancelIn(this.pending, node * COLUMNS + column);
  }

  /**
   * Records a datagram sent to a neighbour, or broadcast.
   * @param handle negative if its outcome is not reported
   */
  sent(node: number, to: number | undefined, handle: number): void {
    if (handle < 0) this.frameEnded(node, to, "sent");
    else this.addressees[handle] = to;
  }

  /** Handles the outcome of one frame of a datagram. */
  sendEnded(node: number, handle: number, outcome: SendOutcome): void {
    this.frameEnded(node, this.addressees[handle], outcome);
  }

  /** Updates the link estimate. On links without ACKs, a frame to a neighbour that is down counts as lost. */
  private frameEnded(node: number, to: number | undefined, outcome: SendOutcome): void {
    const state = this.states[node];
    if (state === undefined || to === undefined || outcome === "dropped") return;
    const isHeard = outcome === "acknowledged" || (outcome === "sent" && this.states[to] !== undefined);
    if (state.candidates.frameEnded(to, isHeard, this.parts.kernel.nowUs)) this.decide(node, state);
  }

  /** Handles a packet if it is an RPL message for this node, and returns whether it was. */
  takes(node: number, packet: Packet): boolean {
    const { routes } = this.parts;
    const { source, destination, payload } = packet;
    if (!isOfRpl(packet) || (destination !== ALL_NODES && destination !== routes.addressOf(node))) return false;
    const from = routes.nodeWith(source, node);
    if (from !== undefined) this.heard(node, payload, from);
    return true;
  }

  private heard(node: number, message: Uint8Array, from: number): void {
    const state = this.states[node];
    if (state === undefined) return;
    const { isGateway, hearsAll, kernel } = this.parts;
    if (message[0] === RPL.solicitation && this.trickle.isOn(node)) {
      if (hearsAll(from)) this.trickle.begin(node);
      else kernel.after(Math.floor(this.random(node) * ANSWER_US), node, this.answerKind, from);
    }
    if (message[0] === RPL.advertisement) this.tellAfar(node, from, messageOf(RPL.acknowledgement));
    if (message[0] !== RPL.information || isGateway(node)) return;
    if (!hearsAll(node)) {
      this.sleepers.heard(node, from, rankIn(message));
      return;
    }
    state.candidates.heard(from, rankIn(message), this.linkCost(node, from));
    this.decide(node, state);
  }

  /** Reruns parent selection and acts on any change. */
  private decide(node: number, state: State): void {
    const { kernel, routes, isGateway } = this.parts;
    if (isGateway(node)) return;
    const before = routes.nextHopToGateway(node);
    const parent = state.candidates.choose(before, kernel.nowUs, (other) => routes.leadsThrough(other, node));
    state.rank = parent === undefined ? INFINITE_RANK : state.candidates.rankThrough(parent);
    const isLeaf = this.parts.isLeaf(node);
    const isNews = (before === undefined) !== (parent === undefined);
    if (!isLeaf && (isNews || Math.abs(state.rank - state.toldRank) > SIGNIFICANT_CHANGE)) {
      state.toldRank = state.rank;
      this.trickle.begin(node);
    }
    if (isNews) this.tellSleepers(node);
    if (parent === before) return;
    if (parent === undefined) {
      routes.lose(node);
      state.lostUs = kernel.nowUs;
      this.later(node, ASK);
    } else {
      routes.turnTo(node, parent);
      this.later(node, ADVERTISE);
    }
  }

  /** Sends a DIO to each sleepy child, which fetches it by polling. */
  private tellSleepers(node: number): void {
    const { routes, hearsAll } = this.parts;
    for (let leaf = 0; leaf < this.states.length; leaf++)
      if (!hearsAll(leaf) && routes.nextHopToGateway(leaf) === node) this.answer(node, leaf);
  }

  private answer(node: number, leaf: number): void {
    const state = this.states[node];
    if (state !== undefined) this.tell(node, leaf, informationOf(state.rank));
  }

  private tellRank(node: number): void {
    const state = this.states[node]!;
    state.toldRank = state.rank;
    this.tell(node, undefined, informationOf(state.rank));
  }

  /** Repeats while the node has no parent. */
  private ask(node: number, state: State): void {
    const { routes, kernel } = this.parts;
    if (routes.nextHopToGateway(node) !== undefined) return;
    if (kernel.nowUs - state.lostUs >= LEAVE_US) {
      state.candidates.forget();
      this.trickle.end(node);
    }
    this.tell(node, undefined, messageOf(RPL.solicitation));
    this.later(node, ASK);
  }

  private advertise(node: number): void {
    const { routes } = this.parts;
    if (routes.nextHopToGateway(node) === undefined) return;
    this.tellAfar(node, routes.gatewayOf(node), messageOf(RPL.advertisement));
    this.later(node, REFRESH);
  }

  /** Probes a stale link, if there is one. */
  private probe(node: number, { candidates, rank }: State): void {
    const { routes, kernel, isLeaf } = this.parts;
    const to = candidates.leastKnown(routes.nextHopToGateway(node), kernel.nowUs, this.random(node) < BEST_SHARE);
    if (to !== undefined) this.tell(node, to, informationOf(isLeaf(node) ? INFINITE_RANK : rank));
    this.later(node, PROBE);
  }

  private tell(node: number, to: number | undefined, message: Uint8Array): void {
    const { routes } = this.parts;
    const destination = to === undefined ? ALL_NODES : routes.addressOf(to);
    this.carriage.ship(node, to, packetOf(routes.addressOf(node), destination, message), undefined);
  }

  private tellAfar(node: number, to: number, message: Uint8Array): void {
    const { routes } = this.parts;
    this.carriage.route(node, packetOf(routes.addressOf(node), routes.addressOf(to), message));
  }

  /** (Re)starts a one-shot timer with a random delay. */
  private later(node: number, { column, fromUs, toUs }: typeof ASK): void {
    const { kernel } = this.parts;
    const at = node * COLUMNS + column;
    const delayUs = Math.floor(fromUs + this.random(node) * (toUs - fromUs));
    kernel.cancelIn(this.pending, at);
    kernel.afterInto(this.pending, at, delayUs, node, this.kinds[column]);
  }

  private rankAtFirst(node: number): number {
    const parent = this.parts.routes.nextHopToGateway(node);
    return parent === undefined ? ONE_TRANSMISSION : this.rankAtFirst(parent) + this.linkCost(node, parent);
  }

  private linkCost(from: number, to: number): number {
    return Math.round(Math.min(INFINITE_RANK, ONE_TRANSMISSION * this.parts.linkEtx(from, to)));
  }

  private random(node: number): number {
    return uniform(this.parts.keys.at(node), this.draws[node]++);
  }
}
