/** Byte streams of all nodes, over one lazily created TCP stack per node. */
import type { StreamId } from "../host.ts";
import type { Kernel } from "../kernel/kernel.ts";
import type { PacketLabels } from "../trace/packet-labels.ts";
import type { NetworkListener } from "./network.ts";
import type { Routes } from "./routes.ts";
import type { SegmentSizes } from "./tcp/send-buffer.ts";
import { type TcpEnvironment, TcpStack } from "./tcp/stack.ts";

/** A gateway accepts connections from its whole network. */
const GATEWAY_CONNECTIONS = 65_535;
/** uIP's default (uipopt.h, UIP_TCP_CONNS). */
const NODE_CONNECTIONS = 10;
/** ID of a stream that could not be opened; never a valid connection ID. */
const NO_STREAM: StreamId = 0;

export interface TcpStreamsParts {
  readonly kernel: Kernel;
  readonly routes: Routes;
  readonly segmentSizes: SegmentSizes;
  readonly listener: NetworkListener;
  readonly isGateway: (node: number) => boolean;
  /**
   * Routes a segment.
   * @param to short address in the node's network
   */
  readonly send: (node: number, to: number, segment: Uint8Array) => void;
  /** Signals whether a node is waiting for an ACK. */
  readonly expectAnswer: (node: number, isExpected: boolean) => void;
  readonly labels?: PacketLabels | undefined;
}

export class TcpStreams {
  private readonly parts: TcpStreamsParts;
  private readonly stacks: (TcpStack | undefined)[] = [];
  private readonly environment: TcpEnvironment;
  private readonly timerKind: number;
  private readonly refusedKind: number;
  /** Ports that streams were opened to, on which gateways listen. */
  private readonly ports = new Set<number>();

  constructor(parts: TcpStreamsParts) {
    this.parts = parts;
    this.timerKind = parts.kernel.register("stream timer", (node, id) => this.stacks[node]?.onTimer(id));
    this.refusedKind = parts.kernel.register("stream refused", (node) =>
      parts.listener.streamClosed(node, NO_STREAM, "refused"),
    );
    const { kernel, listener, send, expectAnswer, labels } = parts;
    this.environment = {
      clockUs: () => kernel.nowUs,
      random: (node) => listener.random(node),
      sendDatagram: (node, to, bytes, id) => {
        labels?.onSegment(node, id, bytes);
        send(node, to, bytes);
      },
      expectAnswer,
      setTimer: (node, id, delayUs, timer, name) => {
        kernel.nameNextEvent(name);
        kernel.cancel(timer);
        return kernel.schedule(kernel.nowUs + Math.max(1, Math.round(delayUs)), node, this.timerKind, id);
      },
      cancelTimer: (_node, _id, timer) => kernel.cancel(timer),
      opened: (node, id, incoming) => listener.streamOpened(node, id, incoming),
      data: (node, id, bytes) => listener.streamData(node, id, bytes),
      writable: (node, id) => listener.streamWritable(node, id),
      closed: (node, id, why) => listener.streamClosed(node, id, why),
      writeLost: (node) => listener.dropped(node, "session-lost"),
    };
  }

  /** Opens a stream to the node's gateway. If no connection is free, it is refused asynchronously. */
  open(node: number, port: number): StreamId {
    const { kernel, routes, isGateway } = this.parts;
    const gateway = routes.gatewayOf(node);
    if (!this.ports.has(port)) {
      this.ports.add(port);
      this.stacks.forEach((stack, owner) => {
        if (isGateway(owner)) stack?.listening.add(port);
      });
    }
    const id = this.stackOf(node).open(routes.addressOf(gateway), port);
    if (id !== undefined) return id;
    kernel.schedule(kernel.nowUs, node, this.refusedKind);
    return NO_STREAM;
  }

  write(node: number, stream: StreamId, bytes: Uint8Array): number {
    const stack = this.stackOf(node);
    return this.parts.labels?.write(node, stream, bytes, stack) ?? stack.write(stream, bytes);
  }

  nodeDown(node: number): void {
    this.stacks[node]?.abandon();
    this.stacks[node] = undefined;
  }

  stackOf(node: number): TcpStack {
    if (this.stacks[node] !== undefined) return this.stacks[node];
    const { routes, segmentSizes, isGateway } = this.parts;
    const isServer = isGateway(node);
    const connectionsMax = isServer ? GATEWAY_CONNECTIONS : NODE_CONNECTIONS;
    const options = { node, address: routes.addressOf(node), sizes: segmentSizes, connectionsMax };
    const stack = new TcpStack(options, this.environment);
    if (isServer) for (const port of this.ports) stack.listening.add(port);
    this.stacks[node] = stack;
    return stack;
  }
}
