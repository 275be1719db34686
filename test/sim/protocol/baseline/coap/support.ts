/** A CoAP node and its gateway, connected by a link that can drop datagrams. */

import type { Address, Protocol, ProtocolNode, SampleBlock } from "../../../../../sim/host.ts";
import { type CoapValues, coap } from "../../../../../sim/protocol/baseline/coap/coap.ts";
import {
  CODE,
  type CoapMessage,
  decodeMessage,
  type MessageType,
} from "../../../../../sim/protocol/baseline/coap/message.ts";
import type { CoapServerNode } from "../../../../../sim/protocol/baseline/coap/server-node.ts";
import type { ProtocolContext } from "../../../../../sim/protocol/framework/protocol-model.ts";
import { EPOCH_US, FakeHost } from "../../../../support/fake-host.ts";

export const S = 1_000_000;

export const DEFAULTS: CoapValues = {
  confirmable: false,
  delta: undefined,
  batch: "off",
  maxAge: 600 * S,
  path: "reading",
  payload: "json",
  unit: "Hz",
  decimals: 2,
  queueMessages: 32,
};

export const CONTEXT: ProtocolContext = { encoder: undefined, epochMs: EPOCH_US / 1000, audience: "sink" };

export function protocol(settings: Partial<CoapValues> = {}): Protocol {
  return coap.build({ ...DEFAULTS, ...settings }, CONTEXT);
}

export function sample(value: number, ordinal = 0): SampleBlock {
  return { firstOrdinal: ordinal, values: Float64Array.of(value), labels: new Uint8Array(1) };
}

/** A host that records the datagrams sent through it. */
export class DatagramHost extends FakeHost {
  readonly datagrams: Uint8Array[] = [];
  sendDatagram(datagram: Uint8Array): void {
    this.datagrams.push(datagram);
  }
}

const NODE: Address = 7;
const GATEWAY: Address = 0;
const NAMES = new Map(Object.entries(CODE).map(([name, code]) => [code as number, name]));

/** Type and code as text: "con get". */
export function summaryOf({ type, code }: Pick<CoapMessage, "type" | "code">): `${MessageType} ${string}` {
  return `${type} ${NAMES.get(code)}`;
}

/** Datagrams are delivered when {@link settle} is called. */
export class Pair {
  readonly protocol: Protocol;
  readonly host = new DatagramHost({ name: "vib_01" });
  readonly gatewayHost = new DatagramHost({ name: "gateway", isGateway: true });
  node: CoapServerNode;
  gateway: ProtocolNode;
  /** Whether datagrams get lost. */
  isCut = false;
  /** The messages sent by either side, in order. */
  readonly sent: CoapMessage[] = [];

  constructor(settings: Partial<CoapValues> = {}) {
    this.protocol = protocol(settings);
    this.node = this.protocol.create(this.host) as CoapServerNode;
    this.gateway = this.protocol.create(this.gatewayHost);
    this.node.start();
    this.gateway.start();
  }

  /** Summaries of the messages sent since the last call. */
  takeSent(): string[] {
    return this.sent.splice(0).map(summaryOf);
  }

  report(value: number): void {
    this.node.onSample(sample(value), 0, this.host.nowUs);
    this.settle();
  }

  /** Delivers datagrams until none is pending. */
  settle(): void {
    while (this.#carry(this.host, this.gateway, NODE) || this.#carry(this.gatewayHost, this.node, GATEWAY));
  }

  /** Advances both clocks in steps. */
  wait(seconds: number, stepS = 1): void {
    for (let i = 0; i < seconds; i += stepS) {
      this.host.advance(stepS * S, this.node);
      this.gatewayHost.advance(stepS * S, this.gateway);
      this.settle();
    }
  }

  /** Restores both nodes from cloned snapshots, or recreates them without state if `isForgetful`. */
  restore(isForgetful = false): void {
    const again = (host: FakeHost, node: ProtocolNode): ProtocolNode =>
      isForgetful ? this.protocol.create(host) : this.protocol.restore(host, structuredClone(node.snapshot()));
    this.node = again(this.host, this.node) as CoapServerNode;
    this.gateway = again(this.gatewayHost, this.gateway);
  }

  #carry(host: DatagramHost, to: ProtocolNode, from: Address): boolean {
    const datagram = host.datagrams.shift();
    if (datagram === undefined) return false;
    this.sent.push(decodeMessage(datagram)!);
    if (!this.isCut) to.onDatagram!(datagram, from);
    return true;
  }
}
