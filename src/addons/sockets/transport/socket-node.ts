/** A mesh node on real sockets: owns its host and links, and feeds it samples from start to stop. */

import { US_PER_MS } from "../../../../models/base/units.ts";
import type { Address, Fact, Protocol, Sample } from "../../../../sim/host.ts";
import { formatSpaceMismatch } from "../../../../sim/protocol/resonance/handshake/handshake-port.ts";
import type { ClockTimer } from "./clock/clock.ts";
import type { Endpoint } from "./endpoint.ts";
import type { LinkCounts, LinkListener, Links, Peer, RejectReason } from "./links.ts";
import type { InteropAdapter, InteropMessage } from "./published/interop.ts";
import { type HostObserver, SocketHost, type SocketHostOptions } from "./socket-host.ts";
import { TcpLinks } from "./tcp/tcp-links.ts";
import { UdpLinks } from "./udp/udp-links.ts";

/** A node's samples in time order, as provided by a sensor model. */
interface SampleSource {
  /** Either is set if its samples are no readings. */
  readonly texts?: unknown;
  readonly traffic?: unknown;
  readonly count: number;
  /** Time of a sample since the start of the run. */
  timeUs(ordinal: number): number;
  /** Number of samples strictly before an instant. */
  countBefore(runUs: number): number;
  /** Fills the arrays from index 0 with the samples [from, to). */
  read(from: number, to: number, values: Float64Array, labels: Uint8Array): void;
}

/** A node's identity, neighbours and protocol. */
export interface NodePlan extends Pick<SocketHostOptions, "name" | "random" | "heartbeatDelayUs"> {
  readonly address: Address;
  readonly isGateway: boolean;
  /** A leaf does not forward. Default: false. */
  readonly isLeaf?: boolean;
  /** Ascending by address. */
  readonly neighbours: readonly Pick<Peer, "name" | "address">[];
  readonly nextHopToGateway: Address | undefined;
  /** 32-bit network identifier. */
  readonly space: number;
  readonly protocol: Protocol;
  /** Translation for the reference programs, if the protocol has one. */
  readonly outlet?: InteropAdapter | undefined;

  /** Boot time since the start of the run. */
  readonly bootUs: number;
  readonly samples: SampleSource | undefined;
}

export interface SocketNodeOptions
  extends Pick<SocketHostOptions, "clock" | "gateway" | "workUs" | "observer" | "mqtt"> {
  readonly endpoint: Endpoint;
  /** Intercepts incoming frames. Default: deliver at once. */
  readonly arrived?: (frame: Uint8Array, from: Address, deliver: (frame: Uint8Array, from: Address) => void) => void;
  /** Called when a link goes up or down. */
  readonly linksChanged?: () => void;
  /** Receives exceptions from the node's handlers. */
  readonly failed: (error: unknown) => void;
}

export interface NodeCounts extends LinkCounts {
  readonly published: number;
  readonly delivered: number;
  readonly facts: ReadonlyMap<Fact, number>;
  /** Rejected input, by reason. */
  readonly refused: ReadonlyMap<RejectReason, number>;
}

export class SocketNode {
  readonly host: SocketHost;
  readonly #plan: NodePlan;
  readonly #options: SocketNodeOptions;
  readonly #links: Links;
  readonly #observer: HostObserver;
  readonly #counters = new Map<Fact, number>();
  readonly #rejected: Map<RejectReason, number>;
  /** The pending boot or sample. */
  #timer: ClockTimer | undefined;
  #latestSample: Sample | undefined;
  #lastNotice = "";
  #published = 0;
  #delivered = 0;

  private constructor(plan: NodePlan, options: SocketNodeOptions, links: Links, rejected: Map<RejectReason, number>) {
    const { name, isGateway, isLeaf = false, random, nextHopToGateway } = plan;
    const neighbours = plan.neighbours.map(({ address }) => address);
    this.#plan = plan;
    this.#options = options;
    this.#links = links;
    this.#rejected = rejected;
    this.#observer = this.#withCounters(options.observer);
    this.host = new SocketHost({
      ...options,
      name,
      isGateway,
      isLeaf,
      random,
      heartbeatDelayUs: plan.heartbeatDelayUs,
      latestSample: () => this.#latestSample,
      mesh: { links, neighbours, nextHopToGateway },
      nameOf: (address) => plan.neighbours.find((neighbour) => neighbour.address === address)?.name,
      observer: this.#observer,
    });
  }

  /**
   * Opens the sockets without sending.
   * @throws ListenError
   */
  static async open(plan: NodePlan, options: SocketNodeOptions): Promise<SocketNode> {
    const rejected = new Map<RejectReason, number>();
    let node: SocketNode | undefined;
    const deliver = (frame: Uint8Array, from: Address) =>
      node?.host.dispatch((protocolNode) => protocolNode.onFrame(frame, from));
    const { arrived = deliver } = options;
    const listener: LinkListener = {
      frame: (frame, from) => arrived(frame, from, deliver),
      rejected: (reason, notice) => {
        rejected.set(reason, (rejected.get(reason) ?? 0) + 1);
        if (reason === "malformed" || reason === "too-long") node?.host.note("malformed");
        if (notice !== undefined) options.observer?.told?.(notice.source, notice.text);
      },
      heard: (message) => {
        if (node !== undefined) node.#onInterop(message);
      },
      changed: () => options.linksChanged?.(),
    };
    const { endpoint } = options;
    const links = await (endpoint.transport === "udp" ? UdpLinks : TcpLinks).open({ ...plan, endpoint }, listener);
    node = new SocketNode(plan, options, links, rejected);
    return node;
  }

  /** The local endpoint. */
  get endpoint(): Endpoint {
    return this.#links.endpoint;
  }

  /** Whether all neighbours are reachable. */
  get isReady(): boolean {
    return this.#links.isReady;
  }

  get counts(): NodeCounts {
    const { unsent } = this.#links;
    return {
      published: this.#published,
      delivered: this.#delivered,
      ...this.#links.counts,
      facts: unsent === 0 ? this.#counters : new Map([...this.#counters, ["unsent", unsent]]),
      refused: this.#rejected,
    };
  }

  /** Sets the neighbours' endpoints and schedules the boot. Call once. */
  start(peers: readonly Peer[]): void {
    this.#links.linkTo(peers);
    this.#timer = this.#options.clock.at(this.#plan.bootUs, () => this.#boot());
  }

  /** Stops the node and closes its sockets. */
  async stop(): Promise<void> {
    this.#timer?.cancel();
    await Promise.all([this.host.stop(), this.#links.stop()]);
  }

  #boot(): void {
    try {
      this.host.run(this.#plan.protocol.create(this.host));
      this.#scheduleSample(0);
    } catch (error) {
      this.#options.failed(error);
    }
  }

  /** Schedules the next sample. Skips those that are already past, as after the machine has slept. */
  #scheduleSample(firstOrdinal: number): void {
    const { samples } = this.#plan;
    if (samples === undefined) return;
    const { clock } = this.#options;
    const ordinal = Math.max(firstOrdinal, samples.countBefore(clock.runUs()));
    if (ordinal < samples.count)
      this.#timer = clock.at(samples.timeUs(ordinal), () => this.#takeSample(samples, ordinal));
  }

  #takeSample(samples: SampleSource, ordinal: number): void {
    const { clock, workUs } = this.#options;
    const block = { firstOrdinal: ordinal, values: new Float64Array(1), labels: new Uint8Array(1) };
    samples.read(ordinal, ordinal + 1, block.values, block.labels);
    const decide = () => {
      const takenAtUs = clock.localUsAt(samples.timeUs(ordinal));
      if (samples.texts === undefined && samples.traffic === undefined)
        this.#latestSample = { ordinal, value: block.values[0], label: block.labels[0] };
      this.host.dispatch((node) => {
        if (node.scanSamples(block, 0, 1) === 0) node.onSample(block, 0, takenAtUs);
      });
      this.#scheduleSample(ordinal + 1);
    };
    const { protocol, name } = this.#plan;
    const processingUs = workUs?.(protocol.sampleWorkOf?.(name) ?? protocol.sampleWork) ?? 0;
    if (processingUs === 0) decide();
    else this.#timer = clock.at(clock.runUs() + processingUs, decide);
  }

  /** Messages from outside the protocol go straight to the observer. */
  #onInterop(incoming: InteropMessage): void {
    if (incoming.kind === "greeting") return;
    const { source } = incoming;
    if (incoming.kind === "state") {
      const timestampMs = incoming.timestampMs ?? Math.floor(this.host.clockUs() / US_PER_MS);
      this.#observer.delivered?.(source, timestampMs, Number.NaN, 1, incoming.label);
    } else if (incoming.kind === "critique") {
      this.host.note("critique");
      this.#observer.told?.(source, `sends a critique: ${incoming.explanation}`);
    } else {
      this.host.note("space-mismatch");
      const message = formatSpaceMismatch(incoming.theirs, this.host.name, incoming.own);
      // Suppress repeats of the same notice.
      if (`${source} ${message}` !== this.#lastNotice) this.#observer.told?.(source, message);
      this.#lastNotice = `${source} ${message}`;
    }
  }

  /** Wraps an observer with the node's counters. */
  #withCounters(observer: HostObserver = {}): HostObserver {
    return {
      ...observer,
      published: (...event) => {
        this.#published++;
        observer.published?.(...event);
      },
      delivered: (...event) => {
        this.#delivered++;
        observer.delivered?.(...event);
      },
      noted: (fact) => {
        this.#counters.set(fact, (this.#counters.get(fact) ?? 0) + 1);
        observer.noted?.(fact);
      },
    };
  }
}
