/** Base class for a protocol layer that wraps another node and delegates the events that it does not handle. */
import type {
  Address,
  PlainData,
  ProtocolNode,
  SampleBlock,
  SendOutcome,
  StreamClosure,
  StreamId,
} from "../../host.ts";
import { BaseNode } from "./base-node.ts";
import type { Comparing, Comparison } from "./change-comparison.ts";

export abstract class NodeLayer<Inner extends ProtocolNode = ProtocolNode> extends BaseNode {
  protected abstract readonly inner: Inner;

  override scanSamples(block: SampleBlock, from: number, to: number): number {
    return this.inner.scanSamples(block, from, to);
  }
  override onSample(block: SampleBlock, index: number, takenAtUs: number): void {
    this.inner.onSample(block, index, takenAtUs);
  }
  override onSendOutcome(token: number, outcome: SendOutcome): void {
    this.inner.onSendOutcome(token, outcome);
  }
  override onWorkDone(token: number): void {
    this.inner.onWorkDone(token);
  }
  /** The host counts a datagram as malformed if its node has no handler. */
  get onDatagram(): NonNullable<ProtocolNode["onDatagram"]> {
    return this.inner.onDatagram?.bind(this.inner) as NonNullable<ProtocolNode["onDatagram"]>;
  }
  onBackhaul(message: PlainData): void {
    this.inner.onBackhaul?.(message);
  }
  pendingReadings(): number {
    return this.inner.pendingReadings?.() ?? 0;
  }
  compare(value: number, label: number): Comparison | undefined {
    return (this.inner as Partial<Comparing>).compare?.(value, label);
  }
  /** What checks and `explain` see in place of the snapshot, if an inner node has a user's state. */
  checkedState(): PlainData | undefined {
    return (this.inner as Partial<Pick<NodeLayer, "checkedState">>).checkedState?.();
  }
  abstract override onFrame(frame: Uint8Array, from: Address, ageUs?: number): void;
}

/** A layer around any protocol's node, which may also use streams. */
export abstract class TransparentLayer extends NodeLayer {
  protected readonly inner: ProtocolNode;

  constructor(inner: ProtocolNode) {
    super();
    this.inner = inner;
  }

  override start(): void {
    this.inner.start();
  }
  override onFrame(frame: Uint8Array, from: Address, ageUs?: number): void {
    this.inner.onFrame(frame, from, ageUs);
  }
  override onTimer(timer: number): void {
    this.inner.onTimer(timer);
  }
  override onStreamOpen(stream: StreamId, incoming: boolean): void {
    this.inner.onStreamOpen(stream, incoming);
  }
  override onStreamData(stream: StreamId, bytes: Uint8Array): void {
    this.inner.onStreamData(stream, bytes);
  }
  override onStreamWritable(stream: StreamId): void {
    this.inner.onStreamWritable(stream);
  }
  override onStreamClosed(stream: StreamId, why: StreamClosure): void {
    this.inner.onStreamClosed(stream, why);
  }
}

/** A view of an object in which some members are replaced. */
export function withOverrides<T extends object>(target: T, overrides: Partial<T>): T {
  const calls: { [name: PropertyKey]: unknown } = overrides;
  return new Proxy(target, {
    get(_, name) {
      const value: unknown = calls[name] ?? target[name as keyof T];
      if (typeof value !== "function") return value;
      calls[name] ??= value.bind(target);
      return calls[name];
    },
  });
}
