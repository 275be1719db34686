/** An MQTT sensor node: publishes its samples and, if it is a subscriber, subscribes to all nodes' topics. */

import type { Host, PlainData, SampleBlock, StreamClosure, StreamId } from "../../../host.ts";
import type { Comparison } from "../../mesh/comparing.ts";
import { type PayloadSink, ReportingNode } from "../sample-reporter.ts";
import { ClientSession } from "./client.ts";
import { CLIENT_TIMERS, type ClientPort, type ClientSettings, type ClientTimer } from "./client-port.ts";
import { ReadingReceiver } from "./reader.ts";
import { type MqttReporterSettings, buildReportMessage } from "./reporter.ts";
import type { StatusMessages } from "./status.ts";

export interface ClientNodeSettings extends MqttReporterSettings {
  readonly port: number;
  /** The session's settings; the client identifier is the node's name. */
  readonly session: ClientSettings;
}

type ClientNodeState = {
  readonly stream: StreamId | null;
  readonly session: PlainData;
  readonly reporter: PlainData;
  readonly reader: PlainData;
};

export class MqttClientNode extends ReportingNode {
  readonly #session: ClientSession;
  readonly #port: HostClientPort;
  protected readonly outlet: PayloadSink;

  constructor(host: Host, settings: ClientNodeSettings, state?: PlainData) {
    const saved = state as ClientNodeState | undefined;
    super(host, settings, saved?.reporter);
    this.outlet = {
      hasRoom: () => this.#session.hasRoom,
      publish: (payload) => this.#session.publish(buildReportMessage(settings, host.name, payload)),
    };
    this.#port = new HostClientPort(host, settings, saved, () => this.reporter.republishLast(this.outlet));
    this.#session = new ClientSession(settings.session, this.#port, saved?.session);
  }

  /** Whether the broker has accepted the connection. */
  get isConnected(): boolean {
    return this.#session.isConnected;
  }

  /** Messages that are waiting or not yet acknowledged. */
  get outstanding(): number {
    return this.#session.outstanding;
  }

  /** Sends DISCONNECT and stays offline. */
  disconnect(): void {
    this.#session.disconnect();
  }

  override start(): void {
    this.#port.stream = undefined;
    this.#session.start();
    this.reporter.start();
  }

  compare(value: number): Comparison | undefined {
    return this.reporter.compare(value);
  }

  override onSample(block: SampleBlock, index: number, takenAtUs: number): void {
    this.reporter.report(block, index, takenAtUs, this.outlet);
    this.#session.retry();
  }

  override onTimer(timer: number): void {
    this.reporter.onTimer(timer, this.outlet);
    for (const clientTimer of Object.values(CLIENT_TIMERS)) if (clientTimer === timer) this.#session.onTimer(clientTimer);
  }

  override onStreamOpen(stream: StreamId): void {
    if (stream === this.#port.stream) this.#session.onOpen();
  }

  override onStreamData(stream: StreamId, bytes: Uint8Array): void {
    if (stream === this.#port.stream) this.#session.onData(bytes);
  }

  override onStreamWritable(stream: StreamId): void {
    if (stream === this.#port.stream) this.#session.onWritable();
  }

  override onStreamClosed(stream: StreamId, _why: StreamClosure): void {
    if (stream !== this.#port.stream) return;
    this.#port.stream = undefined;
    this.#session.onClose();
  }

  snapshot(): PlainData {
    return {
      stream: this.#port.stream ?? null,
      session: this.#session.snapshot(),
      reporter: this.reporter.snapshot(),
      reader: this.#port.reader.snapshot(),
    } satisfies ClientNodeState;
  }
}

/** Adapts the node's host to the session's I/O interface. */
class HostClientPort implements ClientPort {
  readonly reader: ReadingReceiver;
  readonly #host: Host;
  readonly #brokerPort: number;
  readonly #status: StatusMessages | undefined;
  stream: StreamId | undefined;
  readonly renewed: () => void;

  constructor(
    host: Host,
    { port, topic, format, session }: ClientNodeSettings,
    saved: ClientNodeState | undefined,
    renewed: () => void,
  ) {
    this.renewed = renewed;
    this.#host = host;
    this.#brokerPort = port;
    this.#status = session.status;
    this.reader = new ReadingReceiver(host, topic, format, saved?.reader);
    this.stream = saved?.stream ?? undefined;
  }

  get clientId(): string {
    return this.#host.name;
  }

  clockUs(): number {
    return this.#host.clockUs();
  }

  random(): number {
    return this.#host.random();
  }

  open(): void {
    this.stream = this.#host.openStream(this.#brokerPort);
  }

  write(bytes: Uint8Array): number {
    return this.stream === undefined ? 0 : this.#host.writeStream(this.stream, bytes);
  }

  close(): void {
    if (this.stream !== undefined) this.#host.closeStream(this.stream);
    this.stream = undefined;
  }

  startTimer(timer: ClientTimer, delayUs: number): void {
    this.#host.setTimer(timer, delayUs);
  }

  stopTimer(timer: ClientTimer): void {
    this.#host.cancelTimer(timer);
  }

  message(topic: string, payload: Uint8Array): void {
    if (!this.#status?.handleStatus(this.#host, topic, payload)) this.reader.receive(topic, payload);
  }

  malformed(): void {
    this.#host.note("malformed");
  }
}
