/**
 * A Resonance node for `alignment.with: gateway`. Sensors send in their own embedding spaces, which the gateway aligns with its own. Events
 * that arrive before alignment, or in a space other than the agreed one, cannot be decoded.
 */

import type { Address, Host, PlainData, SendOutcome } from "../../../host.ts";
import { NodeLayer } from "../../framework/node-layer.ts";
import { TOKEN } from "../../framework/send-tokens.ts";
import { TIMER } from "../../framework/timers.ts";
import { type ResonanceNetwork, ResonanceNode, type ResonanceState } from "../resonance-node.ts";
import type { FramedEvent } from "../v-frames/v-frames.ts";
import { type AlignmentNetwork, rotationWork } from "./alignment-network.ts";
import { GatewaySessions, type GatewayState, SOLVE_WORK } from "./gateway-sessions.ts";
import { ENCODE_WORK, SENSOR_TIMERS, SensorSession, type SensorState } from "./sensor-session.ts";
import { SensorSpaceCodec } from "./sensor-space-codec.ts";
import { type DownwardRoutes, isEnvelope, SessionRoutes } from "./session-routes.ts";

const ROTATE_WORK = 14;
/** Our choice: limit on events queued for the gateway's processor. */
const PENDING_MAX = 1024;

export type GatewayAlignedState = {
  /** `null` for a first boot. */
  readonly protocol: ResonanceState | null;
  readonly routes: DownwardRoutes;
  readonly sensor: SensorState | null;
  readonly gateway: GatewayState | null;
  readonly pending: readonly { readonly frame: Uint8Array; readonly from: Address }[];
};

export class GatewayAlignedNode extends NodeLayer<ResonanceNode> {
  readonly #host: Host;
  readonly #resonance: ResonanceNetwork;
  protected readonly inner: ResonanceNode;
  readonly #routes: SessionRoutes;
  readonly #sensor: SensorSession | undefined;
  readonly #gateway: GatewaySessions | undefined;
  /** Events awaiting rotation at the gateway. */
  #pending: GatewayAlignedState["pending"];

  /** @param state a {@link snapshot} to restore */
  constructor(host: Host, resonance: ResonanceNetwork, alignment: AlignmentNetwork, state?: GatewayAlignedState) {
    super();
    const routes = new SessionRoutes(host, state?.routes);
    const gateway = host.isGateway
      ? new GatewaySessions(host, alignment, routes, state?.gateway ?? undefined)
      : undefined;
    const vectors = new SensorSpaceCodec(host, alignment, gateway && ((event) => gateway.alignmentFor(event)));
    this.#host = host;
    this.#resonance = resonance;
    this.#routes = routes;
    this.#gateway = gateway;
    this.inner = new ResonanceNode(host, { ...resonance, vectors }, state?.protocol ?? undefined);
    this.#pending = state?.pending ?? [];
    if (!host.isGateway) {
      const onAligned = () => this.inner.resendLast();
      this.#sensor = new SensorSession(host, alignment, routes, onAligned, state?.sensor ?? undefined);
    }
  }

  override start(): void {
    this.inner.start();
    this.#sensor?.start();
    this.#gateway?.start();
    for (const _ of this.#pending) this.#scheduleRotation();
  }

  override onFrame(frame: Uint8Array, from: Address): void {
    if (isEnvelope(frame)) this.#onSessionFrame(frame, from);
    else if (this.#gateway === undefined) this.inner.onFrame(frame, from);
    else this.#onEventFrame(frame, from, this.#gateway);
  }

  override onSendOutcome(token: number, outcome: SendOutcome): void {
    if (token === TOKEN.gatewayChunk) this.#sensor?.onSent(outcome);
  }

  override onTimer(timer: number): void {
    if (SENSOR_TIMERS.includes(timer)) this.#sensor?.onTimer(timer);
    else if (timer === TIMER.chunkTimeout) this.#gateway?.onTimer();
    else this.inner.onTimer(timer);
  }

  override onWorkDone(token: number): void {
    if (token === ENCODE_WORK) this.#sensor?.onEncoded();
    else if (token === SOLVE_WORK) this.#gateway?.onSolved();
    else if (token === ROTATE_WORK) this.#onRotated();
  }

  snapshot(): GatewayAlignedState {
    return {
      protocol: this.inner.snapshot(),
      routes: this.#routes.state,
      sensor: this.#sensor?.state ?? null,
      gateway: this.#gateway?.state ?? null,
      pending: this.#pending,
    };
  }

  #onSessionFrame(bytes: Uint8Array, from: Address): void {
    const envelope = this.#routes.receive(bytes, from);
    if (envelope?.isToGateway) this.#gateway?.receive(envelope.name, envelope.frame);
    else if (envelope !== undefined) this.#sensor?.receive(envelope.frame);
  }

  /** An event is decoded after the processor has rotated it into the gateway's space. */
  #onEventFrame(frame: Uint8Array, from: Address, gateway: GatewaySessions): void {
    const { framing, route } = this.#resonance;
    const event = framing.decode(frame);
    // Flood duplicates are not rotated.
    if (event === undefined || (route === "flood" && this.inner.hasSeen(event))) this.inner.onFrame(frame, from);
    else if (gateway.alignmentFor(event) === undefined) this.#reject(event, frame, from);
    else if (this.#pending.length >= PENDING_MAX) this.#host.note("overflow");
    else {
      this.#pending = [...this.#pending, { frame, from }];
      this.#scheduleRotation();
    }
  }

  /** Flooding continues, since the sender's own gateway may lie beyond this one. */
  #reject(event: FramedEvent, frame: Uint8Array, from: Address): void {
    this.#host.note(event.spaceHash32 === undefined ? "not-aligned" : "unknown-space");
    if (this.#resonance.route === "flood") this.inner.onFrame(frame, from);
  }

  #scheduleRotation(): void {
    this.#host.work(rotationWork(this.#resonance.encoder.dimensions), ROTATE_WORK);
  }

  #onRotated(): void {
    const [first, ...others] = this.#pending;
    if (first === undefined || this.#gateway === undefined) return;
    this.#pending = others;
    const event = this.#resonance.framing.decode(first.frame);
    // The alignment may have been invalidated meanwhile.
    if (event !== undefined && this.#gateway.alignmentFor(event) === undefined)
      this.#reject(event, first.frame, first.from);
    else this.inner.onFrame(first.frame, first.from);
  }
}

/**
 * The state kept in flash. Our choice: it includes sessions and alignments, or every gateway restart would make all sensors resend their
 * anchors.
 */
export function persistentGatewayAlignedState(state: PlainData): PlainData {
  return { ...(state as GatewayAlignedState), protocol: null, pending: [] };
}
