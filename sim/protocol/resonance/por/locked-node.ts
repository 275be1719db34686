/** A node of any protocol that also keeps its phase: beacons are the lock's, everything else is the protocol's own. */
import type { Address, Host, PlainData, Protocol, ProtocolNode, SendOutcome } from "../../../host.ts";
import { NodeLayer } from "../node-layer.ts";
import { looksLikeBeacon } from "./beacon.ts";
import { BEACON_TIMER, BEACON_TOKEN, PhaseLock, type PhaseNetwork, type PhaseState } from "./phase-lock.ts";
import { RootLock, type RootState } from "./root-lock.ts";

/** Both states, side by side. A node that restarts has no phase. */
export type LockedState = { readonly phase: PhaseState | RootState | null; readonly protocol: PlainData };

export class LockedNode extends NodeLayer {
  protected readonly inner: ProtocolNode;
  readonly #lock: PhaseLock | RootLock;

  /** @param inner of a protocol that uses neither {@link BEACON_TIMER} nor {@link BEACON_TOKEN}, and opens no streams */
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

/** A protocol whose nodes also keep their phase. */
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
