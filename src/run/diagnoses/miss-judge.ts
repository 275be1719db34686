/**
 * Gives one missing delivery the first cause that applies: the state of its path when it was sent, a fault with which the pair's silence
 * began, or the unrepaired losses on that path while it was under way. A symptom of retries is traced to their link.
 * A sender's counted drop precedes a fault that ends, since a longer queue may have bridged it.
 * The path is the fixed route or, for floods and RPL, the shortest open one. The network's totals are no evidence, except
 * that an overloaded channel explains what the path does not.
 */
import { type FrameLossFault, faultsOfKind } from "../../../sim/faults/fault.ts";
import { affectsLink, NO_CHANNEL, nodeRoles } from "../../../sim/net/loss-faults.ts";
import type { Reachability } from "../../../sim/net/reachability.ts";
import type { World } from "../../../sim/world.ts";
import type { SettledFlow } from "../metrics/settling.ts";
import type { BuiltProtocol } from "../plan/built-protocol.ts";
import { forwardingTests } from "../plan/flood-hops.ts";
import { CONGESTION_LOAD, computeChannelLoad } from "../recorders/channel-load.ts";
import type { LossKind, LossRecord } from "../recorders/loss-record.ts";
import type { RunRecord } from "../recorders/run-record.ts";
import { NOT_A_SUBSCRIBER } from "../site/subscribers.ts";

/** A message counts as under way for at least this long, beside strobes and slow frames. Our choice. */
const UNDER_WAY_US = 1_000_000;
/** The check intervals that a strobe's retries can take: 15 of them, each after up to nine intervals. */
const RETRY_INTERVALS_MAX = 135;
/** The time within which a slow packet's last fragment is looked for. Our choice: five times a gateway's timeout of reassembly. */
const LAST_FRAGMENT_US = 300_000_000;
/** LoRa reports no outcome of an inaudible broadcast or uplink on a link that loses more than this share. */
const UNREPORTED_LOSS = 0.5;
/** These follow a gateway's fault, but only because the sender has not noticed it. */
const UNNOTICED: readonly LossKind[] = ["gateway-down", "no-keys", "unknown-client"];
/** A node drops these as it receives. Its other drops concern only what it sends. */
const RECEIVER_DROPS: readonly LossKind[] = [
  "not-reassembled",
  ...UNNOTICED,
  "not-aligned",
  "unknown-space",
  "suppressed",
  "not-accepted",
];
const FULL_QUEUES: readonly MissCause[] = ["queue-full", "cell-full"];
const FAULTS: readonly MissCause[] = ["receiver-down", "jammed", "partition"];
/** Retries cause these too: they fill queues and the channel, and a node gives up a parent that does not answer. */
const SYMPTOMS: readonly MissCause[] = [
  ...FULL_QUEUES,
  "overflow",
  "backlog",
  "collision",
  "not-routed",
  "not-reassembled",
];
/** If more than this share of the attempts fails, most of a link's traffic is retries. */
const MOSTLY_FAILING = 0.5;
/** A link that wastes more than this share is the cause even if nothing arrives, since it triples the load. Our choice. */
const DECISIVE_WASTE = 2 / 3;
/** IEEE 802.15.4 has the channels 11 to 26. A fault on some of them is weighted as if a link hopped over all. */
const CHANNELS = 16;

export type MissCause =
  | Exclude<LossKind, "crowded-out" | "queue-erased">
  | "no-path"
  | "hop-limit"
  | "not-booted"
  | "not-added"
  | "backlog"
  | "congestion"
  | "jammed"
  | "partition"
  | "overflow"
  | "fault-overflow"
  | "erased"
  | "unknown";

/** A finished run of one protocol. */
export interface RecordedRun {
  readonly world: World;
  readonly record: RunRecord;
  readonly losses: LossRecord;
  readonly protocol: BuiltProtocol;
}

export interface Miss {
  readonly origin: number;
  /** The receiver's node, or all gateways; empty if it is not known. */
  readonly at: readonly number[];
  readonly atUs: number;
  /** `undefined` if the origin dropped it unpublished. */
  readonly message: number | undefined;
  /** Whether an outage of the origin erased it unpublished. */
  readonly isErased?: boolean;
}

/** A cause, with the nodes that it names. */
export interface Judgement {
  readonly cause: MissCause;
  readonly nodes?: readonly number[];
  /** For `fault-overflow`, the kind of fault. The nodes are those of the fault. */
  readonly during?: MissCause;
}

type Path = readonly (readonly [from: number, to: number])[];

/** Groups judgements by cause, the most frequent first. */
export function rankCauses(judgements: readonly Judgement[]): Judgement[][] {
  return [...Map.groupBy(judgements, ({ cause }) => cause).values()].sort((a, b) => b.length - a.length);
}

function blame({ others, nodes }: FrameLossFault): Judgement {
  return { cause: others === "all" ? "jammed" : "partition", nodes };
}

export class MissJudge {
  readonly #run: RecordedRun;
  readonly #settlingUs: number;
  readonly #flows: readonly SettledFlow[];
  readonly #gateways: readonly number[];
  readonly #forwards: readonly boolean[];
  readonly #isRouted: boolean;
  readonly #hopsMax: number;
  readonly #cuts: readonly { readonly fault: FrameLossFault; readonly roles: Uint8Array }[];
  #links: Reachability | undefined;
  #load: number | undefined;

  constructor(run: RecordedRun, settlingUs: number, flows: readonly SettledFlow[]) {
    const { spec, medium } = run.world;
    const { protocol, traits } = run.protocol;
    const tests = forwardingTests(run.world, traits.relays);
    this.#run = run;
    this.#settlingUs = settlingUs;
    this.#flows = flows;
    this.#gateways = [...spec.nodes.keys()].filter((node) => spec.nodes[node].isGateway);
    this.#forwards = spec.nodes.map(
      ({ isGateway }, node) => isGateway || (!medium.isStar && tests.every((test) => test(node))),
    );
    this.#isRouted = this.#gateways.length > 0 && protocol.needs?.routes === true && !protocol.needs.broadcast;
    this.#hopsMax = traits.hopLimit?.hops ?? Infinity;
    this.#cuts = faultsOfKind(spec.faults, "loss").map((fault) => ({
      fault,
      roles: nodeRoles(fault, spec.nodes.length),
    }));
  }

  /** Finds the cause of one missing delivery. */
  judge(miss: Miss): Judgement {
    if (miss.isErased || this.#wasInErasedQueue(miss)) return { cause: "erased", nodes: [miss.origin] };
    const found = this.#judgePath(miss);
    if (found.cause !== "unknown") return found;
    const { world, record } = this.#run;
    this.#load ??= computeChannelLoad(world.spec, record.traffic)?.max ?? 0;
    return this.#load > CONGESTION_LOAD ? { cause: "congestion" } : found;
  }

  /** Whether a message was among the last that its origin published before an outage, as many as that erased from its queue. */
  #wasInErasedQueue({ origin, atUs, message }: Miss): boolean {
    const { losses, record } = this.#run;
    const [downUs, upUs = Infinity] = losses.up.timesUs(origin).filter((us) => us > atUs);
    if (message === undefined || downUs === undefined) return false;
    const erased = losses.between(origin, origin, downUs, upUs).filter(({ kind }) => kind === "queue-erased").length;
    // The readings of a batch are published at one instant, as one message.
    const instantsUs = new Set([atUs]);
    for (let next = message; next < record.origin.length && instantsUs.size <= erased; next++) {
      if (record.publishedUs.at(next) > downUs) break;
      if (record.origin.at(next) === origin) instantsUs.add(record.publishedUs.at(next));
    }
    return instantsUs.size <= erased;
  }

  #judgePath(miss: Miss): Judgement {
    const { world, losses } = this.#run;
    const { origin, at, atUs } = miss;
    // The graph has the links of time 0.
    if (at.length === 0 || world.spec.movement !== undefined) return { cause: "unknown" };
    const path = this.#findPath(miss);
    if (path === undefined) return { cause: "no-path", nodes: [origin, at[0]].filter((node) => this.#isCutOff(node)) };
    if (path.length > this.#hopsMax) return { cause: "hop-limit" };
    const obstacle = this.#findObstacle(path, atUs);
    if ([origin, at[0]].some((node) => losses.aligning.holds(node, atUs))) return obstacle ?? { cause: "not-aligned" };
    const found = obstacle ?? this.#judgeOpenPath(path, miss);
    const isUnbridged = miss.message === undefined && FAULTS.includes(found.cause) && this.#isClearAtEnd(path);
    return isUnbridged ? { ...found, cause: "fault-overflow", during: found.cause } : found;
  }

  /** Whether no fault acts on a path when the run ends. */
  #isClearAtEnd(path: Path): boolean {
    const atUs = this.#run.world.spec.durationUs - 1;
    const isHit = ([from, to]: Path[number]) =>
      this.#findCut(from, to, atUs, true) ?? this.#findCut(to, from, atUs, true);
    return this.#findObstacle(path, atUs) === undefined && !path.some(isHit);
  }

  #judgeOpenPath(path: Path, miss: Miss): Judgement {
    const fate = this.#findFate(path, miss);
    const found = this.#findAftermath(path, miss, fate.cause) ?? fate;
    return (SYMPTOMS.includes(found.cause) && this.#findWastefulLink(path, miss, found.cause)) || found;
  }

  /** As in the set-up's check, the first node stands in for a gateway. */
  #isCutOff(node: number): boolean {
    return this.#search(node, this.#gateways.length > 0 ? this.#gateways : [0]) === undefined;
  }

  /** What happened to a message whose path was open. */
  #findFate(path: Path, miss: Miss): Judgement {
    const { world, record } = this.#run;
    const { atUs, message } = miss;
    const loss = this.#findLoss(path, miss);
    // An unpublished message had no frames that could collide.
    const found = message === undefined && loss?.cause === "collision" ? undefined : loss;
    if (found !== undefined && found.cause !== "queue-full") return found;
    // Frames wait for the duty cycle, for hours at a network server, and queues fill behind them.
    const limited = path.find(([from]) => (world.linkLayer.dutyCycleWaitEndUs?.(from) ?? 0) > atUs);
    if (limited !== undefined) return { cause: "duty-cycle", nodes: [limited[0]] };
    if (found !== undefined) return found;
    if (message === undefined) return { cause: "overflow" };
    if (record.isBehindBacklog(message, atUs + this.#underWayUs(path))) return { cause: "backlog" };
    return (
      this.#findFaintLink(path, miss) ??
      this.#findMissedChecks(path, miss) ??
      this.#findLateFragments(path, miss) ?? { cause: "unknown" }
    );
  }

  /** Strobes that miss their receiver's checks are repeated for far longer than a delivery takes. */
  #findMissedChecks(path: Path, { atUs }: Miss): Judgement | undefined {
    const { world, losses } = this.#run;
    const untilUs = atUs + RETRY_INTERVALS_MAX * (world.linkLayer.strobeUs ?? 0);
    const missed = path.find(([from, to]) =>
      losses.between(from, to, atUs, untilUs).some(({ kind }) => kind === "not-listening"),
    );
    return this.#isRouted && missed ? { cause: "not-listening", nodes: [missed[1]] } : undefined;
  }

  /** A packet that outlasts the timeout of reassembly is counted at its last fragment, which also comes later than any delivery. */
  #findLateFragments(path: Path, { atUs }: Miss): Judgement | undefined {
    const late = path.find(([, to]) =>
      this.#run.losses.between(to, to, atUs, atUs + LAST_FRAGMENT_US).some(({ kind }) => kind === "not-reassembled"),
    );
    return late && { cause: "not-reassembled", nodes: [late[1]] };
  }

  /**
   * The lossy or jammed link behind a symptom. Without its waste w, a path that delivers the share p would deliver p / (1 − w).
   * That restores most of the missing deliveries if w > (1 − p) / (1 + p).
   */
  #findWastefulLink(path: Path, { origin, atUs }: Miss, symptom: MissCause): Judgement | undefined {
    const { world, losses } = this.#run;
    const { delivered, expected } = this.#flows[origin];
    const needed = (expected - delivered) / (expected + delivered);
    const enough = Math.min(DECISIVE_WASTE, needed);
    const underWayUs = this.#underWayUs(path);
    const untilUs = Math.min(atUs + underWayUs, world.spec.durationUs);
    const suspects = path.flatMap(([from, to]) => {
      const sources = [...this.#listLossSources(from, to, atUs), ...this.#listLossSources(to, from, atUs)];
      if (losses.wasted.share(from, to, atUs, untilUs) > enough) return sources;
      // That time omits the back-offs and collisions that follow, so the expected share of failed attempts counts too.
      const failing = 1 - sources.reduce((passing, { share }) => passing * (1 - share), 1);
      const isWasteful = FULL_QUEUES.includes(symptom)
        ? // A burst also fills the queue of a sender that was not retrying.
          failing > needed && losses.wasted.share(from, to, atUs - underWayUs, atUs) > 0
        : failing > Math.max(MOSTLY_FAILING, enough) && this.#isRouted && !world.medium.isStar;
      return isWasteful ? sources : [];
    });
    return suspects.sort((a, b) => b.share - a.share)[0];
  }

  /** A link's own loss and its faults, each with the share of the frames that it takes. */
  #listLossSources(from: number, to: number, atUs: number): (Judgement & { share: number })[] {
    const { medium, effectiveFaults } = this.#run.world;
    this.#links ??= medium.reachability();
    const faults = this.#cuts
      .filter((cut) => affectsLink(cut, from, to, atUs, cut.fault.channels?.[0] ?? NO_CHANNEL))
      .filter(({ fault }) => fault.atUs <= atUs && effectiveFaults.has(fault))
      .map(({ fault }) => ({
        ...blame(fault),
        share: (fault.share * (fault.channels?.length ?? CHANNELS)) / CHANNELS,
      }));
    return [{ cause: "link-loss", nodes: [to], share: this.#links.meanLoss(from, to) }, ...faults];
  }

  #findFaintLink(path: Path, miss: Miss): Judgement | undefined {
    const { medium } = this.#run.world;
    if (medium.slow === undefined || (this.#isRouted && !medium.isStar)) return undefined;
    this.#links ??= medium.reachability();
    const { meanLoss } = this.#links;
    const faint = this.#findFrontier(path, miss).find(([from, to]) => meanLoss(from, to) > UNREPORTED_LOSS);
    return faint && { cause: "link-loss", nodes: [faint[1]] };
  }

  /** A routed message goes up to its origin's gateway, and down from its receiver's. */
  #findPath({ origin, at, atUs }: Miss): Path | undefined {
    if (!this.#isRouted) return this.#findBestPath(origin, at, atUs);
    const [up, down] = [origin, at[0]].map((node) => this.#findRoute(node, atUs));
    return up && down && [...up, ...down.map(([from, to]) => [to, from] as const).reverse()];
  }

  #findRoute(node: number, atUs: number): Path | undefined {
    const { spec, medium, network } = this.#run.world;
    // RPL's routes change, and in a star any gateway may receive.
    if (this.#run.world.hasChangingRoutes || medium.isStar) return this.#findBestPath(node, this.#gateways, atUs);
    const route: [number, number][] = [];
    for (let from = node; !spec.nodes[from].isGateway;) {
      const to = network.nextHopToGateway(from);
      if (to === undefined || route.length > spec.nodes.length) return this.#findBestPath(node, this.#gateways, atUs);
      route.push([from, to]);
      from = to;
    }
    return route;
  }

  /** The shortest path that was open, or else the shortest. */
  #findBestPath(origin: number, targets: readonly number[], atUs: number): Path | undefined {
    const isOpen = (from: number, to: number) => this.#run.losses.up.holds(to, atUs) && !this.#findCut(from, to, atUs);
    const shortest = this.#search(origin, targets);
    if (shortest === undefined || shortest.every(([from, to]) => isOpen(from, to))) return shortest;
    const open = this.#search(origin, targets, isOpen);
    return open !== undefined && open.length <= this.#hopsMax ? open : shortest;
  }

  #search(
    origin: number,
    targets: readonly number[],
    isOpen?: (from: number, to: number) => boolean,
  ): Path | undefined {
    if (targets.includes(origin)) return [];
    this.#links ??= this.#run.world.medium.reachability();
    const { neighbours } = this.#links.graph;
    const before = new Int32Array(neighbours.length).fill(-1);
    before[origin] = origin;
    const queue = [origin];
    for (const from of queue)
      for (const to of neighbours[from]) {
        if (before[to] >= 0 || isOpen?.(from, to) === false) continue;
        before[to] = from;
        if (this.#forwards[to]) queue.push(to);
        if (!targets.includes(to)) continue;
        const path: [number, number][] = [];
        for (let node = to; node !== origin; node = before[node]) path.push([before[node], node]);
        return path.reverse();
      }
    return undefined;
  }

  /** A fault on a link. Retries may repair one that takes only some frames or channels, so it counts only for a recorded loss. */
  #findCut(from: number, to: number, atUs: number, isLost = false): Judgement | undefined {
    for (const cut of this.#cuts) {
      const { fault } = cut;
      const hasHit = isLost && this.#run.world.effectiveFaults.has(fault);
      if (fault.atUs > atUs || (fault.share < 1 && !hasHit)) continue;
      if (affectsLink(cut, from, to, atUs, (hasHit && fault.channels?.[0]) || NO_CHANNEL)) return blame(fault);
    }
    return undefined;
  }

  /** A fault under which a path lost a frame for good, in either direction. */
  #findHit(path: Path, fromUs: number, untilUs: number): Judgement | undefined {
    for (const [from, to] of path.flatMap((link) => [link, link.toReversed()]))
      for (const { kind, atUs } of this.#run.losses.between(from, to, fromUs, untilUs)) {
        const found = kind === "link-loss" && this.#findCut(from, to, atUs, true);
        if (found) return found;
      }
    return undefined;
  }

  #findOutage(node: number, atUs: number): Judgement | undefined {
    if (this.#run.losses.up.holds(node, atUs)) return undefined;
    const { nodes, faults } = this.#run.world.spec;
    if (atUs >= nodes[node].bootUs) return { cause: "receiver-down", nodes: [node] };
    const isAdded = faultsOfKind(faults, "join").some((fault) => fault.nodes.includes(node));
    return { cause: isAdded ? "not-added" : "not-booted", nodes: [node] };
  }

  /** The obstacle nearest the receiver. It names the nodes of all obstacles of its kind, since each alone blocks the path. */
  #findObstacle(path: Path, atUs: number): Judgement | undefined {
    const found = path
      .toReversed()
      .flatMap(([from, to]) => [
        this.#findOutage(to, atUs),
        this.#findCut(from, to, atUs),
        // Routes and sessions need the way back too.
        ...(this.#isRouted ? [this.#findOutage(from, atUs), this.#findCut(to, from, atUs)] : []),
      ])
      .filter((judgement) => judgement !== undefined);
    if (found.length === 0) return undefined;
    const [{ cause }] = found;
    return {
      cause,
      nodes: [...new Set(found.flatMap((judgement) => (judgement.cause === cause && judgement.nodes) || []))],
    };
  }

  /** Sessions and routes take time to return, so a fault with which a pair's silence began lasts until their next delivery. */
  #findAftermath(path: Path, { origin, at, atUs }: Miss, fate: MissCause): Judgement | undefined {
    if (!this.#isRouted || UNNOTICED.some((kind) => kind === fate)) return undefined;
    const { record, losses } = this.#run;
    const changesUs = [
      ...path.flatMap(([, to]) => losses.up.timesUs(to).slice(1)),
      ...this.#cuts.map(({ fault }) => fault.atUs),
    ];
    const silence = changesUs.length > 0 ? record.findSilence(origin, at[0], atUs) : undefined;
    if (silence === undefined) return undefined;
    const { deliveredUs, missedUs } = silence;
    const untilUs = missedUs + this.#underWayUs(path);
    return (
      [deliveredUs, ...changesUs.filter((us) => us > deliveredUs && us <= untilUs)]
        .map((us) => this.#findObstacle(path, us))
        .find((found) => found !== undefined && found.cause !== "not-booted" && found.cause !== "not-added") ??
      // One lost frame can stall a session, but it fills no transmit queue.
      (FULL_QUEUES.includes(fate) ? undefined : this.#findHit(path, deliveredUs, untilUs))
    );
  }

  /** The latencies give no measure where little has arrived. */
  #underWayUs({ length }: Path): number {
    const { linkLayer, medium } = this.#run.world;
    const hopUs = (linkLayer.strobeUs ?? 0) + (medium.slow?.airtimeUs(medium.payloadBytes) ?? 0);
    return Math.max(this.#settlingUs, UNDER_WAY_US + length * hopUs);
  }

  /** A node's own drop is final, and so it precedes a loss on a link, which another copy may have repaired. */
  #findLoss(path: Path, miss: Miss): Judgement | undefined {
    const untilUs = miss.atUs + this.#underWayUs(path);
    const { losses } = this.#run;
    // Only a frame's last attempt is a loss, and that can come later than any delivery.
    const between = (from: number, to: number) =>
      losses.between(from, to, miss.atUs, losses.wasted.endAfter(from, to, untilUs));
    const toJudgement = (kind: LossKind, node: number): Judgement => ({
      cause: kind === "crowded-out" ? "overflow" : kind === "queue-erased" ? "erased" : kind,
      nodes: [node],
    });
    const links = this.#findFrontier(path, miss);
    const drops = links.flatMap(([from, to]) => [
      ...between(from, from)
        .filter(({ kind }) => !RECEIVER_DROPS.includes(kind) && (kind !== "withheld" || from !== miss.origin))
        .map(({ kind }) => toJudgement(kind, from)),
      ...between(to, to)
        .filter(({ kind }) => RECEIVER_DROPS.includes(kind))
        .map(({ kind }) => toJudgement(kind, to)),
    ]);
    if (drops.length > 0) return rankCauses(drops)[0][0];
    const lost = links.flatMap(([from, to]) =>
      between(from, to).flatMap(({ kind, atUs }) => {
        if (kind === "receiver-down") return this.#findOutage(to, atUs) ?? this.#findOutage(from, atUs) ?? [];
        return (kind === "link-loss" && this.#findCut(from, to, atUs, true)) || toJudgement(kind, to);
      }),
    );
    return rankCauses(lost)[0]?.[0];
  }

  /** A flood ended between the last subscriber on the path that has it, and the next one. */
  #findFrontier(path: Path, { message }: Miss): Path {
    const { record } = this.#run;
    if (this.#isRouted || message === undefined || record.destinationsOf(message) !== undefined) return path;
    const rest = path.slice(1 + path.findLastIndex(([, to]) => record.hasReceived(to, message)));
    return rest.slice(0, 1 + rest.findIndex(([, to]) => record.subscribers[to] !== NOT_A_SUBSCRIBER));
  }
}
