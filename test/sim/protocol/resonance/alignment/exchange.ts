/** A gateway, a relay and a sensor in a line, on a channel that can lose, duplicate, corrupt and reorder frames. */

import type { Values } from "../../../../../models/base/parameters.ts";
import { streamKey } from "../../../../../models/base/random.ts";
import { levelHdc } from "../../../../../models/encoder/level-hdc.ts";
import type { PlainData, Protocol, ProtocolNode, SendOutcome } from "../../../../../sim/host.ts";
import type { GatewayAlignedState } from "../../../../../sim/protocol/resonance/alignment/gateway-aligned-node.ts";
import { resonanceAligned } from "../../../../../sim/protocol/resonance/resonance.ts";
import { defaultsOf } from "../../../../support/defaults.ts";
import { EPOCH_US, FakeHost } from "../../../../support/fake-host.ts";
import { blockOf } from "../support.ts";

export type AlignedSettings = Values<typeof resonanceAligned.parameters>;

export const GATEWAY = 0;
export const RELAY = 1;
export const SENSOR = 2;

export const encoder = levelHdc.build(
  { dimensions: 16, range: [0, 80], levels: undefined },
  { key: streamKey("alignment tests", "encoder"), earlyRange: undefined },
);

/** 20 anchors of 16 dimensions, each in two frames. */
export const settings: AlignedSettings = defaultsOf(resonanceAligned.parameters, {
  threshold: 0.05,
  vector: "f16",
  seenCache: 64,
  heartbeat: "off",
  alignment: { anchors: 20, frame: 64, noise: 0.01, residual: 0.1, probe: 3_600_000_000, replaced: "never" },
});

export const context = { encoder, epochMs: EPOCH_US / 1000, audience: "sink" } as const;

interface Transmission {
  readonly from: number;
  readonly to: number;
  readonly frame: Uint8Array;
}

/** A pending host callback: completed work, or a send outcome. */
type Callback = { readonly node: number } & (
  | { readonly kind: "work"; readonly token: number }
  | { readonly kind: "outcome"; readonly token: number; readonly outcome: SendOutcome }
);

export class Exchange {
  readonly hosts: readonly FakeHost[];
  readonly nodes: ProtocolNode[];
  readonly inFlight: Transmission[] = [];
  readonly #callbacks: Callback[] = [];
  readonly #protocol: Protocol;
  readonly #seen = [0, 1, 2].map(() => ({ sent: 0, worked: 0 }));
  #ordinal = 0;

  constructor(alignment: Partial<AlignedSettings["alignment"]> = {}) {
    this.#protocol = resonanceAligned.build(
      { ...settings, alignment: { ...settings.alignment, ...alignment } },
      context,
    );
    this.hosts = [
      new FakeHost({ name: "gateway", isGateway: true, draws: [0.1, 0.7, 0.4, 0.9] }),
      new FakeHost({ name: "relay", nextHopToGateway: GATEWAY, draws: [0.2, 0.9, 0.6, 0.3] }),
      new FakeHost({ name: "sensor", nextHopToGateway: RELAY, draws: [0.3, 0.8, 0.5, 0.1] }),
    ];
    this.nodes = this.hosts.map((host) => this.#protocol.create(host));
    for (const node of this.nodes) node.start();
    this.#collect();
  }

  get gateway(): FakeHost {
    return this.hosts[GATEWAY];
  }

  stateOf(node: number): GatewayAlignedState {
    return this.nodes[node].snapshot() as GatewayAlignedState;
  }

  /** The gateway's session state for the sensor. */
  get session() {
    return this.stateOf(GATEWAY).gateway?.sessions.find(([name]) => name === "sensor")?.[1];
  }

  get isAligned(): boolean {
    return this.stateOf(SENSOR).sensor?.isAligned === true;
  }

  /** The sensor takes a sample. */
  sample(value: number): void {
    const block = blockOf([value], [], this.#ordinal++);
    const node = this.nodes[SENSOR];
    if (node.scanSamples(block, 0, 1) === 0) node.onSample(block, 0, this.hosts[SENSOR].nowUs);
    this.#collect();
  }

  /** @param keeps the frame stays in flight, to arrive again @param damaged the index of a byte to corrupt */
  deliver(index: number, keeps = false, damaged?: number): void {
    const transmission = this.inFlight[index];
    if (transmission === undefined) return;
    if (!keeps) this.inFlight.splice(index, 1);
    const frame = transmission.frame.slice();
    if (damaged !== undefined) frame[damaged % frame.length] ^= 0x10;
    this.nodes[transmission.to].onFrame(frame, transmission.from);
    this.#collect();
  }

  lose(index: number): void {
    this.inFlight.splice(index, 1);
  }

  /** Completes all pending work and transmissions. */
  completePending(): void {
    for (let callback = this.#callbacks.shift(); callback !== undefined; callback = this.#callbacks.shift()) {
      const node = this.nodes[callback.node];
      if (callback.kind === "work") node.onWorkDone(callback.token);
      else node.onSendOutcome(callback.token, callback.outcome);
      this.#collect();
    }
  }

  advance(byUs: number): void {
    this.hosts.forEach((host, i) => {
      host.advance(byUs, this.nodes[i]);
      this.#collect();
    });
  }

  /** Restores a node from its snapshot. @param crashes it also loses its timers and pending callbacks */
  restart(node: number, crashes: boolean, through: (state: PlainData) => PlainData = structuredClone): void {
    this.nodes[node] = this.#protocol.restore(this.hosts[node], through(this.nodes[node].snapshot()));
    if (!crashes) return;
    this.hosts[node].timers.clear();
    for (let i = this.#callbacks.length - 1; i >= 0; i--)
      if (this.#callbacks[i].node === node) this.#callbacks.splice(i, 1);
    this.nodes[node].start();
    this.#collect();
  }

  /** Runs without loss for `forUs`; the default exceeds every timeout. */
  settle(forUs = 9_000_000_000, stepUs = 15_000_000): void {
    for (let passedUs = 0; passedUs < forUs; passedUs += stepUs) {
      while (this.inFlight.length > 0) {
        while (this.inFlight.length > 0) this.deliver(0);
        this.completePending();
      }
      this.completePending();
      this.advance(stepUs);
    }
  }

  #collect(): void {
    this.hosts.forEach(({ sent, worked }, node) => {
      const seen = this.#seen[node];
      for (; seen.sent < sent.length; seen.sent++) {
        const { to, frame, token } = sent[seen.sent];
        if (to === undefined) throw new Error("Tree routing must not broadcast.");
        this.inFlight.push({ from: node, to, frame });
        this.#callbacks.push({ node, kind: "outcome", token, outcome: "sent" });
      }
      for (; seen.worked < worked.length; seen.worked++)
        this.#callbacks.push({ node, kind: "work", token: worked[seen.worked].token });
    });
  }
}

/** The sensor's anchors as float16 bytes, from an exchange without faults. */
export function expectedAnchorBytes(): Uint8Array {
  const exchange = new Exchange();
  exchange.settle(60_000_000);
  return exchange.session!.aligned!.f16Bytes;
}

/** The sensor's values that the gateway delivered. */
export const deliveredValues = ({ gateway }: Exchange) =>
  gateway.deliveries.filter(({ origin }) => origin === "sensor").map((delivery) => delivery.value);
