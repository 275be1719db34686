/** Adds phase locking to any protocol's node: beacons go to the lock, everything else to the wrapped node. */
import type { Address, Host, PlainData, Protocol, ProtocolNode, SendOutcome } from "../../../host.ts";
import { NodeLayer } from "../node-layer.ts";
import { looksLikeBeacon } from "./beacon.ts";
import { BEACON_TIMER, BEACON_TOKEN, PhaseLock, type PhaseNetwork, type PhaseState } from "./phase-lock.ts";
import { RootLock, type RootState } from "./root-lock.ts";

/** `phase` is null after a restart. */
export type LockedState = { readonly phase: PhaseState | RootState | null; readonly protocol: PlainData };

export class LockedNode extends NodeLayer {
  protected readonly inner: ProtocolNode;
  readonly #lock: PhaseLock | RootLock;

  /** @param inner must not use {@link BEACON_TIMER}, {@link BEACON_TOKEN} or streams */
  constructor(inner: ProtocolNode, lock: PhaseLock | RootLock) {
    super();
    this.inner = inner;
    this.#lock = lock;
  }

  override start(): void {
    this.#lock.start();
    this.inner.start();
  }
  override onFrame(frame: Uint8Array, from: Address, ageUs?: number): void {
    if (looksLikeBeacon(frame)) this.#lock.onFrame(frame, ageUs);
    else this.inner.onFrame(frame, from, ageUs);
  }
  override onSendOutcome(token: number, outcome: SendOutcome): void {
    if (token === BEACON_TOKEN) this.#lock.onSent();
    else this.inner.onSendOutcome(token, outcome);
  }
  override onTimer(timer: number): void {
    if (timer === BEACON_TIMER) this.#lock.onTimer();
    else this.inner.onTimer(timer);
  }
  snapshot(): LockedState {
    return { phase: this.#lock.snapshot(), protocol: this.inner.snapshot() };
  }
}

function lockOf(host: Host, network: PhaseNetwork, state?: PhaseState | RootState): PhaseLock | RootLock {
  if (network.rule === "root") return new RootLock(host, network, state as RootState | undefined);
  return new PhaseLock(host, network, state as PhaseState | undefined);
}

/** Wraps a protocol so that its nodes are phase-locked. */
export function locked(protocol: Protocol, network: PhaseNetwork): Protocol {
  const { identityIn, storedOf } = protocol;
  return {
    ...protocol,
    ...(identityIn && { identityIn: (frame) => (looksLikeBeacon(frame) ? undefined : identityIn(frame)) }),
    ...(storedOf && { storedOf: (state) => ({ phase: null, protocol: storedOf((state as LockedState).protocol) }) }),
    create: (host: Host) => new LockedNode(protocol.create(host), lockOf(host, network)),
    restore: (host: Host, state: PlainData) => {
      const { phase, protocol: inner } = state as LockedState;
      return new LockedNode(protocol.restore(host, inner), lockOf(host, network, phase ?? undefined));
    },
  };
}
