/** The CoAP gateway: a resource directory for node registrations, and a client that observes each node. */

import type { Address, Host, PlainData } from "../../../host.ts";
import { NULL_SINK, ReportingNode, type SampleReporterSettings } from "../sample-reporter.ts";
import { recoverTimestamp } from "../stamp-for.ts";
import { decodeMessage, encodeMessage } from "./codec.ts";
import { piggybackedResponse, CODE, type CoapMessage, emptyMessage, isRequest, OPTION, readUriPath, textOption } from "./message.ts";
import { TOKEN_BYTES } from "./notification.ts";
import { Observation, type ObservationPort, type ObservedResource } from "./observation.ts";
import { DIRECTORY_PATH, readEndpointName } from "./registration.ts";

export interface GatewaySettings extends SampleReporterSettings {
  /** Path of the nodes' resource, without a leading slash. */
  readonly path: string;
}

type GatewayState = {
  readonly nextId: number;
  readonly reporter: PlainData;
  readonly observations: readonly (readonly [Address, PlainData])[];
};

const MESSAGE_ID_COUNT = 65_536;
const BYTE_VALUES = 256;

export class CoapGatewayNode extends ReportingNode {
  protected readonly outlet = NULL_SINK;
  readonly #resource: ObservedResource;
  /** By node address, which is also the observation's timer ID. */
  readonly #observations: Map<Address, Observation>;
  #nextId: number;

  constructor(host: Host, settings: GatewaySettings, state?: PlainData) {
    const saved = state as GatewayState | undefined;
    super(host, settings, saved?.reporter);
    this.#resource = { path: settings.path, format: settings.format };
    this.#nextId = saved?.nextId ?? 0;
    this.#observations = new Map(
      saved?.observations.map(([node, observation]) => [
        node,
        Observation.restore(observation, this.#resource, this.#createPort(node)),
      ]),
    );
  }

  override start(): void {
    this.#nextId = Math.floor(this.host.random() * MESSAGE_ID_COUNT);
    this.reporter.start();
    for (const observation of this.#observations.values()) observation.resume();
  }

  /** CoAP uses only datagrams; a raw frame belongs to another protocol. */
  override onFrame(): void {
    this.host.note("malformed");
  }

  onDatagram(datagram: Uint8Array, from: Address): void {
    const message = decodeMessage(datagram);
    if (message === undefined) this.host.note("malformed");
    else if (message.type === "ack" || message.type === "rst") this.#observations.get(from)?.onAckOrReset(message);
    else if (isRequest(message.code)) this.#handleRequest(message, from);
    else this.#handleNotification(message, from);
  }

  override onTimer(timer: number): void {
    if (this.#observations.get(timer)?.onTimer() === false) this.#observations.delete(timer);
  }

  snapshot(): PlainData {
    return {
      nextId: this.#nextId,
      reporter: this.reporter.snapshot(),
      observations: Array.from(this.#observations, ([node, observation]) => [node, observation.snapshot()]),
    } satisfies GatewayState;
  }

  /** Acknowledges a confirmable notification; resets anything that matches no observation. */
  #handleNotification(message: CoapMessage, from: Address): void {
    const isKnown = message.code !== CODE.empty && this.#observations.get(from)?.onNotification(message) === true;
    if (!isKnown) this.#send(emptyMessage("rst", message.id), from);
    else if (message.type === "con") this.#send(emptyMessage("ack", message.id), from);
  }

  #handleRequest(message: CoapMessage, from: Address): void {
    const endpoint = readEndpointName(message);
    if (readUriPath(message) !== DIRECTORY_PATH) this.#send(piggybackedResponse(message, { code: CODE.notFound }), from);
    else if (message.code !== CODE.post) this.#send(piggybackedResponse(message, { code: CODE.methodNotAllowed }), from);
    else if (endpoint === undefined) this.#send(piggybackedResponse(message, { code: CODE.badRequest }), from);
    else {
      const options = [DIRECTORY_PATH, `${from}`].map((segment) => textOption(OPTION.locationPath, segment));
      this.#send(piggybackedResponse(message, { code: CODE.created, options }), from);
      this.#getOrCreateObservation(from, endpoint).onRegistration(message.id);
    }
  }

  #getOrCreateObservation(node: Address, endpoint: string): Observation {
    const known = this.#observations.get(node);
    if (known?.endpoint === endpoint) return known;
    const token = Uint8Array.from({ length: TOKEN_BYTES }, () => this.host.random() * BYTE_VALUES);
    const observation = Observation.create(endpoint, token, this.#resource, this.#createPort(node));
    this.#observations.set(node, observation);
    return observation;
  }

  #createPort(node: Address): ObservationPort {
    const host = this.host;
    return {
      clockUs: () => host.clockUs(),
      random: () => host.random(),
      takeId: () => {
        const id = this.#nextId;
        this.#nextId = (id + 1) % MESSAGE_ID_COUNT;
        return id;
      },
      send: (datagram) => host.sendDatagram!(datagram, node),
      startTimer: (delayUs) => host.setTimer(node, delayUs),
      stopTimer: () => host.cancelTimer(node),
      deliver: ({ origin, timestampMs, value }) => host.deliver(origin, timestampMs, value, 0),
      stampFor: (origin, value, afterMs) => recoverTimestamp(host, origin, value, afterMs),
      note: (fact) => host.note(fact),
    };
  }

  #send(message: CoapMessage, to: Address): void {
    this.host.sendDatagram!(encodeMessage(message), to);
  }
}
