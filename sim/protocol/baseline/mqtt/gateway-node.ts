/** The MQTT gateway node: runs the broker and delivers received readings to the application. */

import type { Host, PlainData, StreamId } from "../../../host.ts";
import { type PayloadOutlet, ReportingNode } from "../sample-reporter.ts";
import { Broker } from "./broker.ts";
import type { BrokerSettings } from "./broker-port.ts";
import { Reader } from "./reader.ts";
import { type ReporterSettings, reportOf } from "./reporter.ts";
import type { StatusMessages } from "./status.ts";

export interface GatewayNodeSettings extends ReporterSettings {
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
  readonly #reader: Reader;
  /** The gateway's own sensor publishes directly to the broker. */
  protected readonly outlet: PayloadOutlet;

  constructor(host: Host, settings: GatewayNodeSettings, state?: PlainData) {
    const saved = state as GatewayNodeState | undefined;
    super(host, settings, saved?.reporter);
    this.#reader = new Reader(host, settings.topic, settings.format, saved?.reader);
    this.outlet = {
      hasRoom: () => true,
      publish: (payload) => this.#broker.publish(reportOf(settings, host.name, payload)),
    };
    const port = {
      clockUs: () => host.clockUs(),
      write: (stream: StreamId, bytes: Uint8Array) => host.writeStream(stream, bytes),
      close: (stream: StreamId) => host.closeStream(stream),
      startTimer: (delayUs: number) => host.setTimer(BROKER_TIMER, delayUs),
      message: (topic: string, payload: Uint8Array) => {
        if (!settings.status?.isTold(host, topic, payload)) this.#reader.receive(topic, payload);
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
    if (timer === BROKER_TIMER) this.#broker.timer();
    else this.reporter.onTimer(timer, this.outlet);
  }

  override onStreamOpen(stream: StreamId, incoming: boolean): void {
    if (incoming) this.#broker.opened(stream);
  }

  override onStreamData(stream: StreamId, bytes: Uint8Array): void {
    this.#broker.received(stream, bytes);
  }

  override onStreamWritable(stream: StreamId): void {
    this.#broker.writable(stream);
  }

  override onStreamClosed(stream: StreamId): void {
    this.#broker.closed(stream);
  }

  snapshot(): PlainData {
    return {
      broker: this.#broker.snapshot(),
      reporter: this.reporter.snapshot(),
      reader: this.#reader.snapshot(),
    } satisfies GatewayNodeState;
  }
}
