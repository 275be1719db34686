/** A LoRaWAN end device: joins the network and sends its readings as uplinks. */

import type { LorawanHost } from "../../../base/lorawan-radio.ts";
import type { PlainData, SampleBlock } from "../../../host.ts";
import type { Comparison } from "../../mesh/comparing.ts";
import { type PayloadSink, ReportingNode } from "../sample-reporter.ts";
import { decodeFrame } from "./frame.ts";
import { decodeJoin, type JoinFrame } from "./join-frame.ts";
import { JoinProcedure, initialJoinState, withoutSession } from "./joining.ts";
import type { LorawanNetwork } from "./network.ts";
import { persistentUplinkState, UPLINK_TIMER, ClassAMac } from "./uplinks.ts";

type DeviceState = {
  readonly address: number;
  /** `null` for a first boot. */
  readonly reporter: PlainData;
  /** `null` for a first boot. */
  readonly uplinks: PlainData;
  readonly joining: PlainData;
};

/**
 * The state kept in flash. ABP devices keep their session and frame counters (LoRaWAN 1.0.4, clause 4.3.1, FCnt; LoRaMac-node v4.7,
 * NvmDataMgmt.c).
 */
export function persistentDeviceState(state: PlainData, { joins }: Pick<LorawanNetwork, "joins">): PlainData {
  const { address, uplinks, joining } = state as DeviceState;
  if (joins === false) return { address, reporter: null, uplinks: persistentUplinkState(uplinks), joining };
  return { address, reporter: null, uplinks: null, joining: withoutSession(joining) };
}

export class LorawanDeviceNode extends ReportingNode<LorawanHost> {
  readonly #address: number;
  readonly #uplinks: ClassAMac;
  readonly #joining: JoinProcedure;
  readonly #server: string;
  /** Before joining, single readings are dropped and counted once; a dropped batch makes the next sample due. */
  protected readonly outlet: PayloadSink;

  constructor(host: LorawanHost, network: LorawanNetwork, state?: PlainData) {
    const saved = state as DeviceState | undefined;
    super(host, network.reporter, saved?.reporter);
    this.#server = network.server;
    this.#address = network.addresses.numberFor(host.name, saved?.address);
    this.#uplinks = new ClassAMac(host, network.uplinks, this.#address, saved?.uplinks ?? undefined);
    const joining = saved?.joining ?? initialJoinState(network.joins !== true);
    this.#joining = new JoinProcedure(host, this.#address, network.deviceStack, joining);
    const isBatched = network.reporter.batchUs !== undefined;
    this.outlet = {
      hasRoom: () => (this.#joining.isJoined ? this.#uplinks.hasRoom : !isBatched),
      publish: (payload) => {
        if (this.#joining.isJoined) this.#uplinks.publish(payload);
        else this.host.note("not-joined");
      },
    };
  }

  override start(): void {
    if (this.#joining.isJoined) this.#startSession();
    else this.#joining.start();
    this.reporter.start();
  }

  compare(value: number): Comparison | undefined {
    return this.reporter.compare(value);
  }

  override onSample(block: SampleBlock, index: number, takenAtUs: number): void {
    if (!this.#joining.isJoined) this.#joining.requestJoin();
    this.reporter.report(block, index, takenAtUs, this.outlet);
  }

  /** Ignores frames from and to other devices. */
  override onFrame(bytes: Uint8Array): void {
    const join = decodeJoin(bytes);
    const frame = decodeFrame(bytes);
    if (join !== undefined) this.#onJoinFrame(join);
    else if (frame === undefined) this.host.note("malformed");
    else if (frame.direction === "down" && frame.device === this.#address) this.#uplinks.onDownlink(frame);
  }

  override onSendOutcome(token: number): void {
    if (this.#joining.isJoined) this.#uplinks.onTransmitted(token);
    else this.#joining.onTransmitted();
  }

  override onTimer(timer: number): void {
    if (timer === UPLINK_TIMER) (this.#joining.isJoined ? this.#uplinks : this.#joining).onTimer();
    else {
      if (!this.#joining.isJoined) this.#joining.requestJoin();
      this.reporter.onTimer(timer, this.outlet);
    }
  }

  snapshot(): PlainData {
    return {
      address: this.#address,
      reporter: this.reporter.snapshot(),
      uplinks: this.#uplinks.snapshot(),
      joining: this.#joining.snapshot(),
    } satisfies DeviceState;
  }

  #onJoinFrame({ kind, device }: JoinFrame): void {
    if (kind !== "accept" || device !== this.#address || this.#joining.isJoined) return;
    this.#joining.onAccepted();
    this.#startSession(this.#joining.dataRate);
    this.reporter.republishLast(this.outlet);
  }

  /** @param dataRate defaults to the previous one */
  #startSession(dataRate?: number): void {
    this.host.setServer?.(this.#server);
    this.#uplinks.start(dataRate);
  }
}
