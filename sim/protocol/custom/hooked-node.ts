/** The layer between a Resonance node and its link layer, in which the rules `outgoing`, `incoming` and `onTimer` run. */

import * as is from "../../../models/custom/validation.ts";
import type { Address, Host, PlainData, Protocol, ProtocolNode } from "../../host.ts";
import { NodeLayer, withOverrides } from "../framework/node-layer.ts";
import { TIMER } from "../framework/timers.ts";
import { isFloodedCommand } from "../gossip/addressed-message.ts";
import { messageIdentity } from "../gossip/relay.ts";
import type { RuleCodec, RuleFrame, Rules } from "../resonance/rules.ts";
import { createInstantCounter } from "./define-protocol.ts";
import type { frameChecks } from "./frame-checks.ts";

/** The calls by which rules pass frames on, and wait. */
export interface RulePort {
  /** Hands a frame to the link layer. In a list, the frames with the same `to` travel as one, which the receiver splits. */
  send(frame: RuleFrame | readonly RuleFrame[]): void;
  /**
   * Hands a frame to Resonance, which delivers and forwards it unless it is a duplicate.
   * @param perSample the change per sample by which this subscriber extrapolates the value. Default: 0.
   */
  accept(frame: RuleFrame, perSample?: number): void;
  /** Starts the node's one timer, or moves it. With a delay of 0 or less, it expires at once. */
  setTimer(delayUs: number): void;
}

export type HookName = "outgoing" | "incoming" | "onTimer";

/** What all nodes share. */
interface HookSettings extends Pick<Rules, "replaces"> {
  readonly codec: RuleCodec;
  readonly checks: ReturnType<typeof frameChecks>;
  /** Whether the gateway delivers an event only after it has rotated it. */
  readonly deliversLater: boolean;
  /** Announces the host through which Resonance will attach a node's rules. */
  connect(link: Host, host: Host, port: RulePort): void;
  call(host: Host, name: HookName, input: RuleFrame | number): void;
}

/** `dueUs` is when the timer expires, on the node's clock. */
type HookedState = { readonly protocol: PlainData; readonly dueUs: number | null; readonly isNew: boolean };

/** Our choice: far more calls than a node needs at one instant, even as a relay over links without delay. */
const SAME_INSTANT_CALLS_MAX = 1_000_000;

class HookedNode extends NodeLayer implements RulePort {
  protected readonly inner: ProtocolNode;
  readonly #host: Host;
  readonly #settings: HookSettings;
  readonly #countCall: () => number;
  #dueUs: number | null;
  /** Whether the rules' state is new, and `onTimer` has not yet had its first call. */
  #isNew: boolean;
  #perSample: number | undefined;
  /** Whether Resonance has announced that its next frame is a forward. */
  #isForwarding = false;
  /** The event that Resonance is sending, and its token. If the rule sends it alone and at once, Resonance can still withdraw it. */
  #outgoing: { readonly origin: string; readonly timestampMs: number; readonly token: number } | undefined;
  /** The events forwarded at one instant. Copies for several neighbours count once, as without rules. */
  #forwarded = { atUs: -1, identities: new Set<string>() };

  /** @param createInner gets the host through which Resonance reaches the rules */
  constructor(host: Host, settings: HookSettings, createInner: (link: Host) => ProtocolNode, state?: HookedState) {
    super();
    this.#host = host;
    this.#settings = settings;
    this.#countCall = createInstantCounter(host);
    this.#dueUs = state?.dueUs ?? null;
    this.#isNew = state?.isNew ?? true;
    const link = withOverrides(host, {
      send: (to, bytes, token) => this.#takeOutgoing(bytes, token, { to }) || host.send(to, bytes, token),
      broadcast: (bytes, token, from) =>
        this.#takeOutgoing(bytes, token, { from }) || host.broadcast(bytes, token, from),
      // An event's forward counts once the rule has sent it.
      note: (counter, amount, limit) => {
        if (counter === "forwarded") this.#isForwarding = true;
        else host.note(counter, amount, limit);
      },
      deliver: (origin, timestampMs, value, hops) => host.deliver(origin, timestampMs, value, hops, this.#perSample),
      // A rule may count the duplicates that the host would skip.
      ignoreCopiesOf: (identity) => settings.replaces.incoming || host.ignoreCopiesOf?.(identity),
    });
    settings.connect(link, host, this);
    this.inner = createInner(link);
  }

  override start(): void {
    if (this.#dueUs !== null) this.setTimer(this.#dueUs - this.#host.clockUs());
    this.inner.start();
    if (this.#isNew && this.#settings.replaces.onTimer)
      this.#settings.call(this.#host, "onTimer", this.#host.clockUs());
    this.#isNew = false;
  }

  override onFrame(batch: Uint8Array, from: Address): void {
    for (const bytes of this.#settings.codec.splitBatch(batch)) {
      const frame = this.#settings.codec.decode(bytes, { from });
      if (frame && this.#settings.replaces.incoming) this.#hook("incoming", frame);
      else {
        if (frame) this.#host.ruleStep?.("accept", frame.origin, frame.timestampMs);
        this.inner.onFrame(bytes, from);
      }
    }
  }

  override onTimer(timer: number): void {
    if (timer !== TIMER.rule) {
      this.inner.onTimer(timer);
      return;
    }
    // A drifting clock can read slightly early.
    const nowUs = Math.max(this.#host.clockUs(), this.#dueUs ?? 0);
    this.#dueUs = null;
    this.#settings.call(this.#host, "onTimer", nowUs);
  }

  snapshot(): HookedState {
    return { protocol: this.inner.snapshot(), dueUs: this.#dueUs, isNew: this.#isNew };
  }

  send(frame: RuleFrame | readonly RuleFrame[]): void {
    const frames = [frame].flat();
    for (const frame of frames) this.#require("send", this.#settings.checks.send(frame, "frame"));
    for (const [to, batch] of Map.groupBy(frames, (frame) => frame.to)) {
      const bytes = this.#settings.codec.joinBatch(batch.map((frame) => this.#settings.codec.encode(frame)));
      for (const [position, frame] of batch.entries()) this.#recordSent(frame, position);
      const [{ from, origin, timestampMs }] = batch;
      const outgoing = batch.length === 1 ? this.#outgoing : undefined;
      const token = outgoing?.origin === origin && outgoing.timestampMs === timestampMs ? outgoing.token : 0;
      if (to !== undefined) this.#host.send(to, bytes, 0);
      else this.#host.broadcast(bytes, token, batch.every((frame) => frame.from === from) ? from : undefined);
    }
  }

  accept(frame: RuleFrame, perSample?: number): void {
    const { checks, codec, deliversLater } = this.#settings;
    this.#require("accept", checks.accept(frame, "frame") ?? is.optional(is.NUMBER)(perSample, "perSample"));
    if (perSample && deliversLater)
      this.#require(
        "accept",
        "perSample has no effect with `alignment.with: gateway`; align with the neighbours instead",
      );
    this.#host.ruleStep?.("accept", frame.origin, frame.timestampMs);
    this.#perSample = perSample;
    this.inner.onFrame(codec.encode(frame), frame.from!);
    this.#perSample = undefined;
  }

  setTimer(delayUs: number): void {
    this.#require(
      "setTimer",
      this.#settings.replaces.onTimer ? is.NUMBER(delayUs, "delayUs") : "there is no rule onTimer; define it",
    );
    const waitUs = Math.max(0, Math.ceil(delayUs));
    this.#dueUs = this.#host.clockUs() + waitUs;
    this.#host.setTimer(TIMER.rule, waitUs, "the rule's timer");
  }

  /** @returns false for commands and the frames of alignment, which no rule sees */
  #takeOutgoing(bytes: Uint8Array, token: number, ends: Pick<RuleFrame, "to" | "from">): boolean {
    const frame = this.#settings.codec.decode(bytes, ends);
    if (frame === undefined && this.#isForwarding && isFloodedCommand(bytes)) this.#host.note("forwarded");
    this.#isForwarding = false;
    if (frame === undefined) return false;
    this.#outgoing = { origin: frame.origin, timestampMs: frame.timestampMs, token };
    if (this.#settings.replaces.outgoing) this.#hook("outgoing", frame);
    else this.send(frame);
    this.#outgoing = undefined;
    return true;
  }

  #hook(name: "outgoing" | "incoming", frame: RuleFrame): void {
    this.#host.ruleStep?.(name, frame.origin, frame.timestampMs);
    this.#settings.call(this.#host, name, frame);
  }

  #recordSent({ origin, timestampMs }: RuleFrame, position: number): void {
    this.#host.ruleStep?.("send", origin, timestampMs, position);
    const atUs = this.#host.clockUs();
    const identity = messageIdentity(origin, timestampMs);
    if (this.#forwarded.atUs !== atUs) this.#forwarded = { atUs, identities: new Set() };
    if (origin === this.#host.name || this.#forwarded.identities.has(identity)) return;
    this.#forwarded.identities.add(identity);
    this.#host.note("forwarded");
  }

  #require(call: keyof RulePort, problem: string | undefined): void {
    if (problem !== undefined) throw new Error(`node.${call}(): ${problem}`);
    if (this.#countCall() > SAME_INSTANT_CALLS_MAX)
      throw new Error(`node.${call}() is in a loop that never lets time pass. Give node.setTimer() a delay above 0`);
  }
}

/** Wraps Resonance's nodes, so that their events pass through the rules. */
export function withHookedNodes(protocol: Protocol, settings: HookSettings): Protocol {
  const { storedOf } = protocol;
  return {
    ...protocol,
    frameName(bytes) {
      const { length } = settings.codec.splitBatch(bytes);
      return length > 1 ? `batch of ${length} semantic events` : protocol.frameName?.(bytes);
    },
    ...(storedOf && {
      storedOf: (state) => ({ protocol: storedOf((state as HookedState).protocol), dueUs: null, isNew: true }),
    }),
    create: (host) => new HookedNode(host, settings, (link) => protocol.create(link)),
    restore(host, state) {
      const saved = state as HookedState;
      return new HookedNode(host, settings, (link) => protocol.restore(link, saved.protocol), saved);
    },
  };
}
