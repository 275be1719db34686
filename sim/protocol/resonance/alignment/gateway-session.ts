/** The gateway's session with one sensor: the anchors received so far, and the resulting rotation. */
import type { Agreement } from "../handshake/agreement.ts";
import { HandshakeResponder, type ResponderState } from "../handshake/responder.ts";
import { decodeFloat16 } from "../vframe/half-array.ts";
import { AlignmentError } from "./alignment-error.ts";
import type { AlignmentNetwork } from "./alignment-network.ts";
import { AnchorCollection, type AnchorCollectionState } from "./anchor-plan.ts";
import { type Alignment, HALF_PRECISION, alignmentResidual } from "./procrustes.ts";
import { cachedProcrustes } from "./solve-once.ts";

/** A snapshot; the alignment is recomputed from its anchors. */
export type GatewaySessionState = {
  readonly responder: ResponderState;
  readonly collecting: { readonly session: string; readonly anchors: AnchorCollectionState } | null;
  readonly aligned: { readonly session: string; readonly halves: Uint8Array } | null;
  readonly probing: { readonly session: string; readonly probe: number; readonly anchor: AnchorCollectionState } | null;
};

type Port = ConstructorParameters<typeof HandshakeResponder>[0];

export class GatewaySession {
  readonly responder: HandshakeResponder;
  readonly #network: AlignmentNetwork;
  #collecting: { readonly session: string; readonly anchors: AnchorCollection } | undefined;
  #aligned: { readonly session: string; readonly halves: Uint8Array; readonly alignment: Alignment } | undefined;

  /** The latest probe anchor, possibly incomplete. */
  #probing: { readonly session: string; readonly probe: number; readonly anchor: AnchorCollection } | undefined;

  /** @param state a saved {@link state}; anchors of a different plan are discarded */
  constructor(network: AlignmentNetwork, port: Port, state?: GatewaySessionState) {
    const { plan, probePlan, dialects } = network.settings;
    this.#network = network;
    this.responder = new HandshakeResponder(port, network.capabilitiesOf(dialects.ofGateways()), state?.responder);
    const { collecting, aligned, probing } = state ?? {};
    if (collecting && collecting.anchors.held.length === plan.chunks)
      this.#collecting = { ...collecting, anchors: new AnchorCollection(plan, collecting.anchors) };
    if (aligned) this.#align(aligned.session, aligned.halves);
    if (probing && probing.anchor.held.length === probePlan.chunks)
      this.#probing = { ...probing, anchor: new AnchorCollection(probePlan, probing.anchor) };
  }

  get state(): GatewaySessionState {
    const { session, halves } = this.#aligned ?? {};
    return {
      responder: this.responder.state,
      collecting: this.#collecting ? { ...this.#collecting, anchors: this.#collecting.anchors.state } : null,
      aligned: session && halves ? { session, halves } : null,
      probing: this.#probing ? { ...this.#probing, anchor: this.#probing.anchor.state } : null,
    };
  }

  /** The agreed session, if any. */
  get session(): string | undefined {
    return this.responder.agreement?.session ?? undefined;
  }

  get agreement(): Agreement | undefined {
    return this.responder.agreement;
  }

  /** The rotation for the sensor's vectors; `undefined` until aligned in this session. */
  get alignment(): Alignment | undefined {
    return this.#aligned !== undefined && this.#aligned.session === this.session ? this.#aligned.alignment : undefined;
  }

  /**
   * The current session's anchors.
   * @throws TypeError without a session
   */
  get anchors(): AnchorCollection {
    const { session } = this;
    if (session === undefined) throw new TypeError("Anchors are collected in a session.");
    if (this.#collecting?.session !== session)
      this.#collecting = { session, anchors: new AnchorCollection(this.#network.settings.plan) };
    return this.#collecting.anchors;
  }

  /**
   * Adds a chunk of a probe anchor.
   * @param number runs on across probes; may restart in a new session
   * @returns the anchor's residual, once it is complete and the session is aligned
   */
  addProbeChunk(number: number, halves: Uint8Array): number | undefined {
    const { session, alignment } = this;
    if (session === undefined || alignment === undefined) return undefined;
    const { plan, probePlan, dialects } = this.#network.settings;
    const probe = Math.floor(number / probePlan.chunks);
    if (this.#probing?.session !== session || this.#probing.probe < probe)
      this.#probing = { session, probe, anchor: new AnchorCollection(probePlan) };
    const { anchor } = this.#probing;
    if (this.#probing.probe !== probe || !anchor.addChunk(number - probe * probePlan.chunks, halves)) return undefined;
    const values = decodeFloat16(anchor.bytes);
    if (!anchor.isComplete || !values.every(Number.isFinite)) return undefined;
    const shape = { count: 1, dimensions: plan.dimensions };
    const ours = dialects.ofGateways().anchor(plan.count + probe);
    return alignmentResidual(alignment, { ...shape, values }, { ...shape, values: ours });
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

  #align(session: string, halves: Uint8Array): boolean {
    const { plan, residualMax } = this.#network.settings;
    const { count, dimensions } = plan;
    try {
      const theirs = { count, dimensions, values: decodeFloat16(halves) };
      const alignment = cachedProcrustes(theirs, this.#network.gatewayAnchors, { precision: HALF_PRECISION });
      // Also rejects NaN.
      if (!(alignment.residual <= residualMax)) return false;
      this.#aligned = { session, halves, alignment };
      return true;
    } catch (error) {
      if (error instanceof AlignmentError) return false;
      throw error;
    }
  }
}
