/** A LoRaWAN gateway: forwards uplinks to the network server and transmits its downlinks. */

import type { LorawanHost } from "../../../base/lorawan-radio.ts";
import type { Address, PlainData } from "../../../host.ts";
import { NULL_SINK, ReportingNode } from "../sample-reporter.ts";
import { decodeFrame } from "./frame.ts";
import { decodeJoin } from "./join-frame.ts";
import type { LorawanNetwork } from "./network.ts";
import { NetworkServer, type Reception, SERVER_TIMER } from "./network-server.ts";

type GatewayState = {
  /** `null` for a first boot. */
  readonly reporter: PlainData;
  readonly server: PlainData;
};

/** The state that survives a reboot. The network server is remote, so only pending uplinks are lost. */
export function persistentGatewayState(state: PlainData): PlainData {
  const { server } = state as GatewayState;
  return { reporter: null, server: { ...(server as { readonly [key: string]: PlainData }), pending: [] } };
}

/** Without an SNR model, all gateways rank equally. */
const UNKNOWN_SIGNAL_DB = 0;

export class LorawanGatewayNode extends ReportingNode<LorawanHost> {
  protected readonly outlet = NULL_SINK;
  readonly #server: NetworkServer;

  constructor(host: LorawanHost, network: LorawanNetwork, state?: PlainData) {
    const saved = state as GatewayState | undefined;
    super(host, network.reporter, saved?.reporter);
    this.#server = new NetworkServer(host, network, saved?.server);
  }

  override start(): void {
    this.#server.start();
    this.reporter.start();
  }

  /** Ignores other gateways' downlinks. */
  override onFrame(bytes: Uint8Array, from: Address): void {
    const join = decodeJoin(bytes);
    const frame = decodeFrame(bytes);
    if (frame === undefined && join === undefined) this.host.note("malformed");
    if (frame?.direction !== "up" && join?.kind !== "request") return;
    const signalToNoiseDb = this.host.signalToNoiseDb?.(from) ?? UNKNOWN_SIGNAL_DB;
    const dataRate = this.host.lorawan?.dataRateOf(from) ?? 0;
    const reception: Reception = { gateway: this.host.name, signalToNoiseDb, dataRate, bytes: bytes.slice() };
    this.host.sendBackhaul?.(reception);
    this.#server.onReception(reception, from);
  }

  onBackhaul(message: PlainData): void {
    this.#server.onReception(message as Reception, undefined);
  }

  override onTimer(timer: number): void {
    if (timer === SERVER_TIMER) this.#server.onTimer();
    else this.reporter.onTimer(timer, NULL_SINK);
  }

  snapshot(): PlainData {
    return { reporter: this.reporter.snapshot(), server: this.#server.snapshot() } satisfies GatewayState;
  }
}
