/**
 * Gateway side of alignment. It collects anchors from one sensor at a time to limit channel load, re-requests missing chunks, and solves
 * for that sensor's rotation. If a later probe no longer fits, it collects again. So it does after a rejected solution, since the anchors may
 * mix two encoders, until the same ones arrive twice.
 */

import { xxh3Hex } from "../../../../models/base/hashes.ts";
import type { Host } from "../../../host.ts";
import { TIMER } from "../../framework/timers.ts";
import { admitFrame } from "../handshake/agreement.ts";
import { HandshakeResponder, type ResponderState } from "../handshake/responder.ts";
import { decodeFloat16 } from "../v-frames/float16-array.ts";
import { TYPE } from "../v-frames/frame-format.ts";
import type { JsonObject } from "../v-frames/json-slice.ts";
import type { FramedEvent } from "../v-frames/v-frames.ts";
import { type AlignmentNetwork, BACKGROUND_WORK, rotationWork, solvingWork } from "./alignment-network.ts";
import { AnchorCollection, type AnchorCollectionState } from "./anchor-chunks.ts";
import { type Alignment, alignmentResidual } from "./procrustes.ts";
import { formatSpaceHash, SPACE_KEY } from "./sensor-space-codec.ts";
import {
  type AnchorChunk,
  alignedDocument,
  controlFrame,
  readAnchors,
  readControl,
  requestDocument,
  tryDecodeFrame,
} from "./session-frames.ts";
import type { SessionRoutes } from "./session-routes.ts";

// The gateway's session with one sensor: the anchors received so far, and the resulting rotation.

/** A snapshot; the alignment is recomputed from its anchors (`f16Bytes`). */
type GatewaySessionState = {
  readonly responder: ResponderState;
  readonly collecting: { readonly session: string; readonly anchors: AnchorCollectionState } | null;
  readonly aligned: { readonly session: string; readonly f16Bytes: Uint8Array } | null;
  readonly probing: { readonly session: string; readonly probe: number; readonly anchor: AnchorCollectionState } | null;
  readonly rejected: Rejection | null;
};

/** The hash of the last anchors that gave no solution, and whether they have arrived again. */
type Rejection = { readonly session: string; readonly hash: string; readonly isFinal: boolean };

type Port = ConstructorParameters<typeof HandshakeResponder>[0];

class GatewaySession {
  readonly responder: HandshakeResponder;
  readonly #network: AlignmentNetwork;
  #collecting: { readonly session: string; readonly anchors: AnchorCollection } | undefined;
  #aligned: { readonly session: string; readonly f16Bytes: Uint8Array; readonly alignment: Alignment } | undefined;

  /** The latest probe anchor, possibly incomplete. */
  #probing: { readonly session: string; readonly probe: number; readonly anchor: AnchorCollection } | undefined;
  #rejected: Rejection | undefined;

  /** @param state a saved {@link state}; anchors of a different plan are discarded */
  constructor(network: AlignmentNetwork, port: Port, state?: GatewaySessionState) {
    const { plan, probePlan, spaces } = network.settings;
    this.#network = network;
    this.responder = new HandshakeResponder(port, network.capabilitiesOf(spaces.gatewaySpace()), state?.responder);
    const { collecting, aligned, probing, rejected } = state ?? {};
    this.#rejected = rejected ?? undefined;
    if (collecting && collecting.anchors.held.length === plan.chunks)
      this.#collecting = { ...collecting, anchors: new AnchorCollection(plan, collecting.anchors) };
    if (aligned) this.#align(aligned.session, aligned.f16Bytes);
    if (probing && probing.anchor.held.length === probePlan.chunks)
      this.#probing = { ...probing, anchor: new AnchorCollection(probePlan, probing.anchor) };
  }

  get state(): GatewaySessionState {
    const { session, f16Bytes } = this.#aligned ?? {};
    return {
      responder: this.responder.state,
      collecting: this.#collecting ? { ...this.#collecting, anchors: this.#collecting.anchors.state } : null,
      aligned: session && f16Bytes ? { session, f16Bytes } : null,
      probing: this.#probing ? { ...this.#probing, anchor: this.#probing.anchor.state } : null,
      rejected: this.#rejected ?? null,
    };
  }

  /** The agreed session, if any. */
  get session(): string | undefined {
    return this.responder.agreement?.session ?? undefined;
  }

  /** The rotation for the sensor's vectors; `undefined` until aligned in this session. */
  get alignment(): Alignment | undefined {
    return this.#aligned !== undefined && this.#aligned.session === this.session ? this.#aligned.alignment : undefined;
  }

  /** Whether collecting again in this session is futile. */
  get isRejected(): boolean {
    return this.#rejected?.isFinal === true && this.#rejected.session === this.session;
  }

  /**
   * Ends the attempts if the complete anchors are those that were rejected.
   * @returns whether they are
   */
  rejectIfRepeated(): boolean {
    const rejected = this.#rejected;
    if (rejected === undefined || rejected.session !== this.session) return false;
    if (rejected.hash !== xxh3Hex([this.anchors.bytes])) return false;
    this.#rejected = { ...rejected, isFinal: true };
    this.resetAlignment();
    return true;
  }

  /**
   * The current session's anchors.
   * @throws TypeError without a session
   */
  get anchors(): AnchorCollection {
    const { session } = this;
    if (session === undefined) throw new TypeError("Collecting anchors needs a session.");
    if (this.#collecting?.session !== session)
      this.#collecting = { session, anchors: new AnchorCollection(this.#network.settings.plan) };
    return this.#collecting.anchors;
  }

  /**
   * Adds a chunk of a probe anchor.
   * @param number runs on across probes; may restart in a new session
   * @returns the anchor's residual, once it is complete and the session is aligned
   */
  addProbeChunk(number: number, f16Bytes: Uint8Array): number | undefined {
    const { session, alignment } = this;
    if (session === undefined || alignment === undefined) return undefined;
    const { plan, probePlan, spaces } = this.#network.settings;
    const probe = Math.floor(number / probePlan.chunks);
    if (this.#probing?.session !== session || this.#probing.probe < probe)
      this.#probing = { session, probe, anchor: new AnchorCollection(probePlan) };
    const { anchor } = this.#probing;
    if (this.#probing.probe !== probe || !anchor.addChunk(number - probe * probePlan.chunks, f16Bytes))
      return undefined;
    const values = decodeFloat16(anchor.bytes);
    if (!anchor.isComplete || !values.every(Number.isFinite)) return undefined;
    const shape = { count: 1, dimensions: plan.dimensions };
    const reference = spaces.gatewaySpace().anchor(plan.count + probe);
    return alignmentResidual(alignment, { ...shape, values }, { ...shape, values: reference });
  }

  /** Discards the alignment and any collected anchors. */
  resetAlignment(): void {
    this.#aligned = undefined;
    this.#collecting = undefined;
  }

  /**
   * Solves the alignment and releases the collected anchors.
   * @returns whether they were complete, of this session, and fit
   */
  solve(): boolean {
    const collected = this.#collecting;
    if (collected?.anchors.isComplete !== true) return false;
    this.resetAlignment();
    return collected.session === this.session && this.#align(collected.session, collected.anchors.bytes);
  }

  #align(session: string, f16Bytes: Uint8Array): boolean {
    const { count, dimensions } = this.#network.settings.plan;
    const sensorAnchors = { count, dimensions, values: decodeFloat16(f16Bytes) };
    const alignment = this.#network.fit(sensorAnchors, this.#network.gatewayAnchors);
    if (alignment !== undefined) this.#aligned = { session, f16Bytes, alignment };
    this.#rejected = alignment === undefined ? { session, hash: xxh3Hex([f16Bytes]), isFinal: false } : undefined;
    return alignment !== undefined;
  }
}

export const SOLVE_WORK = 13;

/** Timeout before re-requesting chunks; doubles each time. Our choice: a few strobes per hop. */
const CHUNK_TIMEOUT_US = 10_000_000;
/** Our choice: unanswered requests before moving to the next sensor; the last timeout is 160 s. */
const REQUESTS_MAX = 5;
/** Our choice, equal to the seen cache. Unaligned sessions are evicted first, so that bogus names cannot displace aligned sensors. */
const SESSIONS_MAX = 4096;

export type GatewayState = {
  /** Least recently heard first. */
  readonly sessions: readonly (readonly [name: string, session: GatewaySessionState])[];
  readonly waiting: readonly string[];
  readonly active: ActiveCollection | null;
};

/** The sensor whose anchors are being collected. */
type ActiveCollection = {
  readonly name: string;
  readonly session: string;
  /** Requests since the last new chunk. */
  readonly requests: number;
  /** The last chunk requested. */
  readonly last: number;
  /** All chunks have arrived and the solver is running. */
  readonly isSolving: boolean;
};

export class GatewaySessions {
  readonly #host: Host;
  readonly #network: AlignmentNetwork;
  readonly #routes: SessionRoutes;
  readonly #sessions = new Map<string, GatewaySession>();
  readonly #waiting: string[];
  #active: ActiveCollection | undefined;

  /** @param state a saved {@link state} to restore */
  constructor(host: Host, network: AlignmentNetwork, routes: SessionRoutes, state?: GatewayState) {
    this.#host = host;
    this.#network = network;
    this.#routes = routes;
    this.#waiting = [...(state?.waiting ?? [])];
    this.#active = state?.active ?? undefined;
    for (const [name, session] of state?.sessions ?? []) this.#add(name, session);
  }

  get state(): GatewayState {
    return {
      sessions: [...this.#sessions].map(([name, session]) => [name, session.state] as const),
      waiting: [...this.#waiting],
      active: this.#active ?? null,
    };
  }

  start(): void {
    this.#host.work(this.#network.encodingWork(), BACKGROUND_WORK);
    if (this.#active?.isSolving) this.#startSolving();
    else if (this.#active !== undefined) this.#request();
    else this.#collectNext();
  }

  /** The alignment for an event; `undefined` if its sender or space is not aligned. */
  alignmentFor({ nodeId, meta, spaceHash32 }: FramedEvent): Alignment | undefined {
    const session = this.#sessions.get(nodeId);
    const space = meta.find(([key]) => key === SPACE_KEY)?.[1];
    const agreedHash = session?.responder.agreement?.peer.spaceHash32;
    const isAgreed =
      agreedHash !== undefined && space === formatSpaceHash(agreedHash) && (spaceHash32 ?? agreedHash) === agreedHash;
    return isAgreed ? session?.alignment : undefined;
  }

  /** Handles an upstream frame of a sensor's session. */
  receive(name: string, bytes: Uint8Array): void {
    const frame = tryDecodeFrame(bytes);
    if (frame === undefined) {
      this.#host.note("malformed");
      return;
    }
    const session = this.#touchSession(name);
    if (frame.type === TYPE.sync) this.#onControl(name, session, readControl(frame));
    else {
      const admission = admitFrame(frame, session.responder.agreement);
      const anchors = readAnchors(frame);
      if (admission === "no-session") session.responder.onDataWithoutSession();
      else if (admission !== "data") this.#host.note("not-aligned");
      else if (anchors === undefined) this.#host.note("malformed");
      else if (anchors.kind === "set") this.#onChunk(name, session, anchors);
      else this.#onProbe(name, session, anchors);
    }
  }

  onTimer(): void {
    if (this.#active === undefined || this.#active.isSolving) return;
    if (this.#active.requests < REQUESTS_MAX) this.#request();
    else this.#collectNext();
  }

  onSolved(): void {
    const collection = this.#active;
    if (collection?.isSolving !== true) return;
    const session = this.#sessions.get(collection.name);
    if (session?.session === collection.session) {
      if (session.solve()) this.#sendAligned(collection.name, session);
      else this.#host.note("alignment-rejected");
    }
    this.#collectNext();
  }

  /** Gets or creates a sensor's session and marks it most recently heard. */
  #touchSession(name: string): GatewaySession {
    const existing = this.#sessions.get(name);
    if (existing !== undefined) {
      this.#sessions.delete(name);
      return this.#sessions.getOrInsert(name, existing);
    }
    if (this.#sessions.size >= SESSIONS_MAX) {
      const sessions = [...this.#sessions];
      const unaligned = sessions.find(
        ([other, { alignment }]) => alignment === undefined && other !== this.#active?.name,
      );
      this.#sessions.delete((unaligned ?? sessions[0])[0]);
    }
    return this.#add(name);
  }

  #add(name: string, state?: GatewaySessionState): GatewaySession {
    const port = {
      clockUs: () => this.#host.clockUs(),
      random: () => this.#host.random(),
      send: (document: JsonObject) => this.#sendControl(name, document),
    };
    return this.#sessions.getOrInsert(name, new GatewaySession(this.#network, port, state));
  }

  #onControl(name: string, session: GatewaySession, control: ReturnType<typeof readControl>): void {
    if (control?.kind !== "handshake") {
      this.#host.note("malformed");
      return;
    }
    session.responder.receive(control.document);
    if (control.document.kind !== "ready" || session.session === undefined) return;
    if (session.alignment !== undefined) this.#sendAligned(name, session);
    else if (!session.isRejected) this.#enqueue(name, session.session);
  }

  #enqueue(name: string, session: string): void {
    const collection = this.#active;
    if ((collection?.name === name && collection.session === session) || this.#waiting.includes(name)) return;
    this.#waiting.push(name);
    // Do not wait for chunks requested in a superseded session.
    if (collection === undefined || (collection.name === name && !collection.isSolving)) this.#collectNext();
  }

  /** Starts collecting from the next waiting sensor that still has a session. */
  #collectNext(): void {
    this.#host.cancelTimer(TIMER.chunkTimeout);
    this.#active = undefined;
    for (let name = this.#waiting.shift(); name !== undefined; name = this.#waiting.shift()) {
      const session = this.#sessions.get(name)?.session;
      if (session === undefined) continue;
      this.#active = { name, session, requests: 0, last: 0, isSolving: false };
      this.#request();
      return;
    }
  }

  #request(): void {
    const collection = this.#active;
    const session = this.#sessions.get(collection?.name ?? "");
    if (collection === undefined || session === undefined || session.session !== collection.session) {
      this.#collectNext();
      return;
    }
    const { count, chunkComponents } = this.#network.settings.plan;
    const missing = session.anchors.missing();
    const request = requestDocument({ session: collection.session, count, chunkComponents, missing });
    const ranges = request.missing as readonly (readonly [number, number])[];
    this.#active = { ...collection, requests: collection.requests + 1, last: ranges[ranges.length - 1]?.[1] ?? 0 };
    this.#host.setTimer(TIMER.chunkTimeout, CHUNK_TIMEOUT_US * (1 << collection.requests), "anchor chunk timeout");
    this.#sendControl(collection.name, request);
  }

  #onChunk(name: string, session: GatewaySession, { number, f16Bytes }: AnchorChunk): void {
    // Ignore late and out-of-turn chunks.
    if (this.#active?.name !== name || this.#active.session !== session.session || this.#active.isSolving) return;
    const isNew = session.anchors.addChunk(number, f16Bytes);
    if (isNew) {
      this.#host.note("anchor-chunk");
      this.#active = { ...this.#active, requests: 0 };
      this.#host.setTimer(TIMER.chunkTimeout, CHUNK_TIMEOUT_US, "anchor chunk timeout");
    }
    if (!session.anchors.isComplete) {
      if (isNew && number === this.#active.last) this.#request();
    } else if (session.rejectIfRepeated()) this.#collectNext();
    else this.#startSolving();
  }

  #startSolving(): void {
    if (this.#active === undefined) return;
    const { count, dimensions } = this.#network.settings.plan;
    this.#active = { ...this.#active, isSolving: true };
    this.#host.cancelTimer(TIMER.chunkTimeout);
    this.#host.work(solvingWork(count, dimensions), SOLVE_WORK);
  }

  #onProbe(name: string, session: GatewaySession, { number, f16Bytes }: AnchorChunk): void {
    const residual = session.addProbeChunk(number, f16Bytes);
    if (residual === undefined || session.session === undefined) return;
    const { plan, residualMax } = this.#network.settings;
    this.#host.work(this.#network.encodingWork(1), BACKGROUND_WORK);
    this.#host.work(rotationWork(plan.dimensions), BACKGROUND_WORK);
    if (residual <= residualMax) return;
    this.#host.note("drifted", residual);
    session.resetAlignment();
    this.#enqueue(name, session.session);
  }

  #sendAligned(name: string, session: GatewaySession): void {
    const residual = session.alignment?.residual;
    if (session.session !== undefined && residual !== undefined)
      this.#sendControl(name, alignedDocument({ session: session.session, residual }));
  }

  #sendControl(name: string, document: JsonObject): void {
    this.#routes.sendDown(name, controlFrame(document, this.#network.settings.spaces.gatewaySpace().spaceHash32));
  }
}
