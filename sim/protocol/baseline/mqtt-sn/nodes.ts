/** MQTT-SN client and gateway nodes, which connect the state machines to the host. */

import type { Address, Host, PlainData } from "../../../host.ts";
import type { Comparison } from "../../mesh/comparing.ts";
import { ReadingReceiver } from "../mqtt/reader.ts";
import type { MqttReporterSettings } from "../mqtt/reporter.ts";
import type { NumericIds } from "../name-numbers.ts";
import { type PayloadSink, ReportingNode } from "../sample-reporter.ts";
import { SnClient } from "./client.ts";
import { SN_TIMERS, type SnClientSettings } from "./client-port.ts";
import { SnGateway, type SnGatewaySettings } from "./gateway.ts";
import { decodeSn, encodeSn } from "./packet.ts";

export interface SnNetwork {
  readonly reporter: MqttReporterSettings;
  readonly predefined: NumericIds;
  readonly gateway: SnGatewaySettings;
}

type NodeSnapshot = {
  readonly session: PlainData;
  readonly reporter: PlainData;
  readonly reader: PlainData;
  readonly predefinedId: number;
};

/** The gateway's only timer. */
const GATEWAY_TIMER = 0;

/** Common base. MQTT-SN uses only datagrams, so raw frames count as malformed. */
abstract class SnNode extends ReportingNode {
  protected readonly reader: ReadingReceiver;

  constructor(host: Host, { reporter }: SnNetwork, saved: NodeSnapshot | undefined) {
    super(host, reporter, saved?.reporter);
    this.reader = new ReadingReceiver(host, reporter.topic, reporter.format, saved?.reader);
  }

  compare(value: number): Comparison | undefined {
    return this.reporter.compare(value);
  }

  override onFrame(): void {
    this.host.note("malformed");
  }
}

export class SnClientNode extends SnNode {
  readonly #client: SnClient;
  readonly #predefinedId: number;
  protected readonly outlet: PayloadSink = {
    hasRoom: () => this.#client.hasRoom,
    publish: (payload) => this.#client.publish(payload),
  };

  constructor(host: Host, network: SnNetwork, settings: SnClientSettings, state?: PlainData) {
    const saved = state as NodeSnapshot | undefined;
    super(host, network, saved);
    this.#predefinedId = network.predefined.numberFor(host.name, saved?.predefinedId);
    const port = {
      clientId: host.name,
      clockUs: () => host.clockUs(),
      random: () => host.random(),
      send: (packet: Parameters<typeof encodeSn>[0]) => host.sendDatagram!(encodeSn(packet)),
      startTimer: (timer: number, delayUs: number) => {
        host.setTimer(timer, delayUs);
        if (timer === SN_TIMERS.response) host.expectAnswer?.(true);
      },
      stopTimer: (timer: number) => {
        host.cancelTimer(timer);
        if (timer === SN_TIMERS.response) host.expectAnswer?.(false);
      },
      renewed: () => this.reporter.republishLast(this.outlet),
      message: (topic: string, payload: Uint8Array) => this.reader.receive(topic, payload),
    };
    const topic = network.reporter.topic.topicFor(host.name);
    this.#client = new SnClient(settings, port, topic, this.#predefinedId, saved?.session);
  }

  override start(): void {
    this.#client.start();
    this.reporter.start();
  }
  onDatagram(datagram: Uint8Array): void {
    const packet = decodeSn(datagram);
    if (packet === undefined) this.host.note("malformed");
    else this.#client.onPacket(packet);
  }
  override onTimer(timer: number): void {
    this.reporter.onTimer(timer, this.outlet);
    for (const clientTimer of Object.values(SN_TIMERS)) if (clientTimer === timer) this.#client.onTimer(clientTimer);
  }
  snapshot(): PlainData {
    return {
      session: this.#client.snapshot(),
      reporter: this.reporter.snapshot(),
      reader: this.reader.snapshot(),
      predefinedId: this.#predefinedId,
    } satisfies NodeSnapshot;
  }
}

export class SnGatewayNode extends SnNode {
  readonly #gateway: SnGateway;
  protected readonly outlet: PayloadSink;

  constructor(host: Host, network: SnNetwork, state?: PlainData) {
    const saved = state as NodeSnapshot | undefined;
    super(host, network, saved);
    const { predefined, reporter } = network;
    this.outlet = {
      hasRoom: () => true,
      publish: (payload) => this.#gateway.publish(reporter.topic.topicFor(host.name), payload),
    };
    const port = {
      clockUs: () => host.clockUs(),
      send: (to: Address, packet: Parameters<typeof encodeSn>[0]) => host.sendDatagram!(encodeSn(packet), to),
      startTimer: (delayUs: number) => host.setTimer(GATEWAY_TIMER, delayUs),
      message: (topic: string, payload: Uint8Array) => this.reader.receive(topic, payload),
      predefinedTopic: (id: number) => {
        const name = predefined.nameOf(id);
        return name === undefined ? undefined : reporter.topic.topicFor(name);
      },
      overflow: () => host.note("overflow"),
    };
    this.#gateway = new SnGateway(network.gateway, port, saved?.session);
  }

  override start(): void {
    this.#gateway.start();
    this.reporter.start();
  }
  onDatagram(datagram: Uint8Array, from: Address): void {
    const packet = decodeSn(datagram);
    if (packet === undefined) this.host.note("malformed");
    else this.#gateway.onPacket(packet, from);
  }
  override onTimer(timer: number): void {
    if (timer === GATEWAY_TIMER) this.#gateway.onTimer();
    else this.reporter.onTimer(timer, this.outlet);
  }
  snapshot(): PlainData {
    return {
      session: this.#gateway.snapshot(),
      reporter: this.reporter.snapshot(),
      reader: this.reader.snapshot(),
      predefinedId: 0,
    } satisfies NodeSnapshot;
  }
}
