/** The MQTT gateway node: runs the broker and delivers received readings to the application. */

import type { Host, PlainData, StreamId } from "../../../host.ts";
import { type PayloadSink, ReportingNode } from "../sample-reporter.ts";
import { Broker } from "./broker.ts";
import type { BrokerSettings } from "./broker-port.ts";
import { ReadingReceiver } from "./reader.ts";
import { type MqttReporterSettings, buildReportMessage } from "./reporter.ts";
import type { StatusMessages } from "./status.ts";

export interface GatewayNodeSettings extends MqttReporterSettings {
  readonly broker: BrokerSettings;
  /** Clients' birth and last-will messages, if any. */
  readonly status?: StatusMessages;
}

type GatewayNodeState = {
  readonly broker: PlainData;
  readonly reporter: PlainData;
  readonly reader: PlainData;
};

/** The gateway's only timer. */
const BROKER_TIMER = 0;

export class MqttGatewayNode extends ReportingNode {
  readonly #broker: Broker;
  readonly #reader: ReadingReceiver;
  /** The gateway's own sensor publishes directly to the broker. */
  protected readonly outlet: PayloadSink;

  constructor(host: Host, settings: GatewayNodeSettings, state?: PlainData) {
    const saved = state as GatewayNodeState | undefined;
    super(host, settings, saved?.reporter);
    this.#reader = new ReadingReceiver(host, settings.topic, settings.format, saved?.reader);
    this.outlet = {
      hasRoom: () => true,
      publish: (payload) => this.#broker.publish(buildReportMessage(settings, host.name, payload)),
    };
    const port = {
      clockUs: () => host.clockUs(),
      write: (stream: StreamId, bytes: Uint8Array) => host.writeStream(stream, bytes),
      close: (stream: StreamId) => host.closeStream(stream),
      startTimer: (delayUs: number) => host.setTimer(BROKER_TIMER, delayUs),
      message: (topic: string, payload: Uint8Array) => {
        if (!settings.status?.handleStatus(host, topic, payload)) this.#reader.receive(topic, payload);
      },
      malformed: () => host.note("malformed"),
      overflow: () => host.note("overflow"),
    };
    this.#broker = new Broker(settings.broker, port, saved?.broker);
  }

  /** Number of connected clients. */
  get clients(): number {
    return this.#broker.clients;
  }

  override start(): void {
    this.#broker.start();
    this.reporter.start();
  }

  override onTimer(timer: number): void {
    if (timer === BROKER_TIMER) this.#broker.onTimer();
    else this.reporter.onTimer(timer, this.outlet);
  }

  override onStreamOpen(stream: StreamId, incoming: boolean): void {
    if (incoming) this.#broker.onOpen(stream);
  }

  override onStreamData(stream: StreamId, bytes: Uint8Array): void {
    this.#broker.onData(stream, bytes);
  }

  override onStreamWritable(stream: StreamId): void {
    this.#broker.onWritable(stream);
  }

  override onStreamClosed(stream: StreamId): void {
    this.#broker.onClose(stream);
  }

  snapshot(): PlainData {
    return {
      broker: this.#broker.snapshot(),
      reporter: this.reporter.snapshot(),
      reader: this.#reader.snapshot(),
    } satisfies GatewayNodeState;
  }
}
