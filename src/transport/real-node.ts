/** A mesh node on real sockets: owns its host, links and sampler from start to stop. */
import { US_PER_MS } from "../../sim/base/units.ts";
import type { Address, Fact, Protocol } from "../../sim/host.ts";
import { otherSpace } from "../../sim/protocol/resonance/handshake/port.ts";
import type { Alarm } from "./clock/clock.ts";
import type { LinkCounts, LinkFault, LinkListener, Links, Peer } from "./links.ts";
import type { Heard } from "./published/heard.ts";
import type { Outlet } from "./published/outlet.ts";
import { type HostObserver, RealHost, type RealHostOptions } from "./real-host.ts";
import { Sampler, type SampleSource } from "./sampler.ts";
import type { Endpoint } from "./socket-address.ts";
import { TcpLinks } from "./tcp/tcp-links.ts";
import { UdpLinks } from "./udp/udp-links.ts";

/** A node's identity, neighbours and protocol. */
export interface NodePlan extends Pick<RealHostOptions, "name" | "random"> {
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
  readonly outlet?: Outlet | undefined;

  /** Boot time since the start of the run. */
  readonly bootUs: number;
  readonly samples: SampleSource | undefined;
}

export interface NodeOptions extends Pick<RealHostOptions, "clock" | "gateway" | "workUs" | "observer"> {
  readonly endpoint: Endpoint;
  /** Intercepts incoming frames. Default: deliver at once. */
  readonly arrived?: (frame: Uint8Array, from: Address, hear: (frame: Uint8Array, from: Address) => void) => void;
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
  readonly refused: ReadonlyMap<LinkFault, number>;
}

export class RealNode {
  readonly host: RealHost;
  readonly #plan: NodePlan;
  readonly #options: NodeOptions;
  readonly #links: Links;
  readonly #sampler: Sampler | undefined;
  readonly #observer: HostObserver;
  readonly #facts = new Map<Fact, number>();
  readonly #refused: Map<LinkFault, number>;
  #boots: Alarm | undefined;
  #lastTold = "";
  #published = 0;
  #delivered = 0;

  private constructor(plan: NodePlan, options: NodeOptions, links: Links, refused: Map<LinkFault, number>) {
    const { clock, workUs } = options;
    const { name, isGateway, isLeaf = false, random, nextHopToGateway, samples, protocol } = plan;
    const neighbours = plan.neighbours.map(({ address }) => address);
    this.#plan = plan;
    this.#options = options;
    this.#links = links;
    this.#refused = refused;
    this.#observer = this.#counting(options.observer);
    this.host = new RealHost({
      ...options,
      name,
      isGateway,
      isLeaf,
      random,
      mesh: { links, neighbours, nextHopToGateway },
      nameOf: (address) => plan.neighbours.find((neighbour) => neighbour.address === address)?.name,
      observer: this.#observer,
    });
    const react = this.host.react.bind(this.host);
    const sampleUs = workUs?.(protocol.sampleWork) ?? 0;
    this.#sampler = samples && new Sampler({ clock, source: samples, sampleUs, react });
  }

  /**
   * Opens the sockets without sending.
   * @throws ListenError
   */
  static async open(plan: NodePlan, options: NodeOptions): Promise<RealNode> {
    const refused = new Map<LinkFault, number>();
    let node: RealNode | undefined;
    const hear = (frame: Uint8Array, from: Address) =>
      node?.host.react((protocolNode) => protocolNode.onFrame(frame, from));
    const { arrived = (frame: Uint8Array, from: Address) => hear(frame, from) } = options;
    const listener: LinkListener = {
      frame: (frame, from) => arrived(frame, from, hear),
      refused: (fault) => {
        refused.set(fault, (refused.get(fault) ?? 0) + 1);
        if (fault !== "stranger") node?.host.note("malformed");
      },
      heard: (what) => {
        if (node !== undefined) node.#hear(what);
      },
      changed: () => options.linksChanged?.(),
    };
    const { endpoint } = options;
    const links = await (endpoint.carriage === "udp"
      ? UdpLinks.open({ ...plan, endpoint }, listener)
      : TcpLinks.open({ ...plan, endpoint }, listener));
    node = new RealNode(plan, options, links, refused);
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
      facts: unsent === 0 ? this.#facts : new Map([...this.#facts, ["unsent", unsent]]),
      refused: this.#refused,
    };
  }

  /** Sets the neighbours' endpoints and schedules the boot. Call once. */
  start(peers: readonly Peer[]): void {
    this.#links.linkTo(peers);
    this.#boots = this.#options.clock.at(this.#plan.bootUs, () => this.#boot());
  }

  /** Stops the node and closes its sockets. */
  async stop(): Promise<void> {
    this.#boots?.cancel();
    this.#sampler?.stop();
    await Promise.all([this.host.stop(), this.#links.stop()]);
  }

  #boot(): void {
    try {
      this.host.run(this.#plan.protocol.create(this.host));
      this.#sampler?.start();
    } catch (error) {
      this.#options.failed(error);
    }
  }

  /** Messages from outside the protocol go straight to the observer. */
  #hear(heard: Heard): void {
    if (heard.kind === "greeting") return;
    const { source } = heard;
    if (heard.kind === "state") {
      const timestampMs = heard.timestampMs ?? Math.floor(this.host.clockUs() / US_PER_MS);
      this.#observer.delivered?.(source, timestampMs, Number.NaN, 1, heard.label);
    } else if (heard.kind === "critique") {
      this.host.note("critique");
      this.#observer.told?.(source, `sends a critique: ${heard.explanation}`);
    } else {
      this.host.note("space-mismatch");
      const words = otherSpace(heard.theirs, this.host.name, heard.own);
      // Suppress repeats of the same notice.
      if (`${source} ${words}` !== this.#lastTold) this.#observer.told?.(source, words);
      this.#lastTold = `${source} ${words}`;
    }
  }

  /** Wraps an observer with the node's counters. */
  #counting(watching: HostObserver = {}): HostObserver {
    return {
      published: (...what) => {
        this.#published++;
        watching.published?.(...what);
      },
      delivered: (...what) => {
        this.#delivered++;
        watching.delivered?.(...what);
      },
      noted: (fact) => {
        this.#facts.set(fact, (this.#facts.get(fact) ?? 0) + 1);
        watching.noted?.(fact);
      },
      told: (...what) => watching.told?.(...what),
      unanswered: (at) => watching.unanswered?.(at),
    };
  }
}
