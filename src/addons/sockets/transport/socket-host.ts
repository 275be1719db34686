/**
 * Runs the simulation's protocol nodes on real sockets. Frames use UDP or TCP links to neighbours, byte streams use TCP, and time comes
 * from a {@link Clock}.
 */
import { US_PER_MS } from "../../../../models/base/units.ts";
import type { Address, Fact, ProtocolNode, Sample, StreamId, Work } from "../../../../sim/host.ts";
import type { MqttHost } from "../../../../sim/protocol/baseline/mqtt/build-protocol.ts";
import type { ReportingHost } from "../../../../sim/protocol/resonance/handshake/handshake-port.ts";
import type { Clock, ClockTimer } from "./clock/clock.ts";
import type { Links, SendResult } from "./links.ts";
import { type StreamTarget, TcpStreams } from "./tcp/tcp-streams.ts";

/** Callbacks for a node's activity. */
export interface HostObserver {
  published?(ordinal: number, timestampMs: number): void;
  /** @param label the label that a reference program attached */
  delivered?(origin: string, timestampMs: number, value: number, hops: number, label?: string): void;
  noted?(fact: Fact): void;
  recorded?(name: string, value: number): void;
  /** A notice about a neighbour, phrased to follow its name. It may contain text from that neighbour. */
  told?(about: string, message: string): void;
  /** A stream to the gateway's address failed to connect. */
  unanswered?(at: string): void;
}

export interface Neighbourhood {
  readonly links: Pick<Links, "send">;
  /** Ascending. */
  readonly neighbours: readonly Address[];
  readonly nextHopToGateway: Address | undefined;
}

export interface SocketHostOptions extends Pick<MqttHost, "mqtt"> {
  readonly name: string;
  readonly isGateway?: boolean;
  readonly isLeaf?: boolean;
  readonly clock: Clock;
  /** Uniform in [0, 1). */
  readonly random: () => number;
  /** The delay of the heartbeat after a message sent at this run time. Default: the interval. */
  readonly heartbeatDelayUs?: ((intervalUs: number, sentUs: number) => number) | undefined;
  readonly latestSample?: () => Sample | undefined;
  /** Without it there are no neighbours, and frames are dropped. */
  readonly mesh?: Neighbourhood;
  /** Destination of streams. Default: this machine. `none` disables them. */
  readonly gateway?: StreamTarget | "none";
  readonly nameOf?: (neighbour: Address) => string | undefined;
  /** Extra delay for modelled work. Default: none. */
  readonly workUs?: (work: Work) => number;
  readonly observer?: HostObserver;
  /** Receives exceptions from the node's handlers. Default: they are rethrown. */
  readonly failed?: (error: unknown) => void;
}

/** Thrown if a protocol opens a stream while streams are disabled. */
export class NoStreamsError extends Error {
  override readonly name = "NoStreamsError";
  constructor() {
    super("The protocol opens byte streams, which run in real time: they need a free-running clock.");
  }
}

export class SocketHost implements ReportingHost, MqttHost {
  readonly name: string;
  readonly isGateway: boolean;
  readonly isLeaf: boolean;
  /** Socket links are point-to-point. */
  readonly sharedMedium = false;
  readonly streams: TcpStreams;
  readonly mqtt: MqttHost["mqtt"];
  readonly #options: SocketHostOptions;
  readonly #timers = new Map<number, ClockTimer>();
  #node: ProtocolNode | undefined;
  #bootUs: number | undefined;

  constructor(options: SocketHostOptions) {
    this.#options = options;
    this.name = options.name;
    this.isGateway = options.isGateway ?? false;
    this.isLeaf = options.isLeaf ?? false;
    this.mqtt = options.mqtt;
    this.streams = new TcpStreams(
      {
        onStreamOpen: (stream, incoming) => this.dispatch((node) => node.onStreamOpen(stream, incoming)),
        onStreamData: (stream, bytes) => this.dispatch((node) => node.onStreamData(stream, bytes)),
        onStreamWritable: (stream) => this.dispatch((node) => node.onStreamWritable(stream)),
        onStreamClosed: (stream, reason) => this.dispatch((node) => node.onStreamClosed(stream, reason)),
      },
      options.gateway === "none" ? undefined : options.gateway,
      (at) => options.observer?.unanswered?.(at),
    );
  }

  /** Attaches and starts a node. */
  run(node: ProtocolNode): void {
    this.#node = node;
    this.#bootUs = this.clockUs();
    this.dispatch(() => node.start());
    this.streams.serve();
  }

  /** Runs a handler on the node, if one is attached. */
  dispatch(handler: (node: ProtocolNode) => void): void {
    if (this.#node === undefined) return;
    try {
      handler(this.#node);
    } catch (error) {
      if (this.#options.failed === undefined) throw error;
      this.#options.failed(error);
    }
  }

  /** Cancels timers, closes streams and detaches the node. */
  async stop(): Promise<void> {
    this.#node = undefined;
    for (const handle of this.#timers.values()) handle.cancel();
    this.#timers.clear();
    await this.streams.stop();
  }

  clockUs(): number {
    return this.#options.clock.localUs();
  }

  uptimeMs(): number {
    return this.#bootUs === undefined ? 0 : Math.floor((this.clockUs() - this.#bootUs) / US_PER_MS) >>> 0;
  }

  random(): number {
    return this.#options.random();
  }

  heartbeatDelayUs(intervalUs: number, idleUs = 0): number {
    const { heartbeatDelayUs, clock } = this.#options;
    return heartbeatDelayUs?.(intervalUs, clock.runUs() - idleUs) ?? intervalUs;
  }

  latestSample(): Sample | undefined {
    return this.#options.latestSample?.();
  }

  neighbours(): readonly Address[] {
    return this.#options.mesh?.neighbours ?? [];
  }

  nextHopToGateway(): Address | undefined {
    return this.#options.mesh?.nextHopToGateway;
  }

  send(to: Address, frame: Uint8Array, token: number): void {
    this.#reportOutcome(token, [this.#sendOnLink(to, frame)]);
  }

  /** Sends a copy on each link. Counts as sent if any link accepts it, or there is none. */
  broadcast(frame: Uint8Array, token: number, except?: Address): void {
    const to = this.neighbours().filter((neighbour) => neighbour !== except);
    const results = to.map((neighbour) => this.#sendOnLink(neighbour, frame));
    this.#reportOutcome(token, results.length === 0 && this.#options.mesh !== undefined ? ["sent"] : results);
  }

  /** @throws NoStreamsError */
  openStream(port: number): StreamId {
    if (this.#options.gateway === "none") throw new NoStreamsError();
    return this.streams.open(port);
  }

  writeStream(stream: StreamId, bytes: Uint8Array): number {
    return this.streams.write(stream, bytes);
  }

  closeStream(stream: StreamId): void {
    this.streams.close(stream);
  }

  setTimer(timer: number, delayUs: number): void {
    this.cancelTimer(timer);
    const handle = this.#options.clock.after(delayUs, () => {
      this.#timers.delete(timer);
      this.dispatch((node) => node.onTimer(timer));
    });
    this.#timers.set(timer, handle);
  }

  cancelTimer(timer: number): void {
    this.#timers.get(timer)?.cancel();
    this.#timers.delete(timer);
  }

  work(work: Work, token: number): void {
    const { clock, workUs } = this.#options;
    clock.at(clock.runUs() + (workUs?.(work) ?? 0), () => this.dispatch((node) => node.onWorkDone(token)));
  }

  published(ordinal: number, timestampMs: number): void {
    this.#options.observer?.published?.(ordinal, timestampMs);
  }

  deliver(origin: string, timestampMs: number, value: number, hops: number): void {
    this.#options.observer?.delivered?.(origin, timestampMs, value, hops);
  }

  note(fact: Fact): void {
    this.#options.observer?.noted?.(fact);
  }

  record(name: string, value: number): void {
    this.#options.observer?.recorded?.(name, value);
  }

  /** A real node carries on, and counts its violations. */
  always(name: string, condition: boolean): void {
    if (!condition) this.note(`broke ${JSON.stringify(name)}`);
  }

  sometimes(): void {}

  tell(about: Address, message: string): void {
    this.#options.observer?.told?.(this.#options.nameOf?.(about) ?? `node ${about}`, message);
  }

  /** Samples are scanned one at a time, so there is nothing to rescan. */
  rescanSamples(): void {}

  #sendOnLink(to: Address, frame: Uint8Array): SendResult {
    const result = this.#options.mesh?.links.send(to, frame) ?? "unlinked";
    if (result !== "sent" && result !== "unlinked") this.note(result);
    return result;
  }

  /** There are no link-layer ACKs: a frame accepted by a socket counts as sent. */
  #reportOutcome(token: number, results: readonly SendResult[]): void {
    const isSent = results.includes("sent") || results.includes("waited-for-link");
    const outcome = isSent ? "sent" : "dropped";
    this.#options.clock.after(0, () => this.dispatch((node) => node.onSendOutcome(token, outcome)));
  }
}
