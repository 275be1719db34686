/** A medium (abstract links or a radio): its static properties, and a factory of its link layer. */

import type { RngKeyArray } from "../../models/base/random.ts";
import type { Board } from "../../models/board/board.ts";
import type { Security } from "../../models/security/security-overhead.ts";
import type { EnergyLedger } from "../energy/ledger.ts";
import type { Kernel } from "../kernel/kernel.ts";
import type { DuplicateFilter } from "./duplicate-filter.ts";
import type { LinkLayerListener, StochasticLinkLayer } from "./link-layer.ts";
import type { LinkFaults } from "./loss-faults.ts";
import type { Reachability } from "./reachability.ts";
import type { Routes } from "./routes.ts";

export interface Medium {
  /** Whether one transmission reaches all neighbours. */
  readonly isShared: boolean;
  /** Whether frames have an airtime, during which others must wait or interfere. */
  readonly takesTime: boolean;
  /** Set if transmitting draws no extra current. */
  readonly sendsForFree?: true;
  /** Whether frames leave immediately, without queueing or a send outcome. */
  readonly isInstant: boolean;
  /** Maximum network-layer payload of a frame; may be `Infinity`. */
  readonly payloadBytes: number;
  /** The longest IPv6 packet that is fragmented, if the scenario replaces the standard's MTU. */
  readonly ipMtuBytes?: number | undefined;
  /** Set to false if frames fit only whole single-hop messages, not IP packets. */
  readonly carriesPackets?: false;
  /** Whether the MAC itself needs a routing parent, to poll it or to take its time. Default: false. */
  readonly needsParents?: boolean;
  /** Whether devices exchange frames only with gateways, any of which receives them. Default: false. */
  readonly isStar?: boolean;
  /** Whether a sleeping node's frames reach another gateway, without routing, when its own has gone. Default: false. */
  readonly findsGateways?: boolean;
  /** Omitted if frames take at most a few ms and airtime is unregulated. */
  readonly slow?: SlowRadio;
  /** A node's airtime limit per hour, over all bands, if any. */
  readonly hourlyAirtimeUs?: number;
  /** Transmit queue capacity. */
  readonly queueFrames: number;
  /** A node's queue grows to hold this many of the longest packet that it has sent. */
  readonly queuePackets?: number | undefined;
  /** The usable links and their loss rates. */
  reachability(): Reachability;
  /** Number of nodes that can receive this one. */
  receiverCount(node: number): number;
  /**
   * Visits each of those nodes with the index of its link.
   * @param inFades whether to include those that can receive it only in a favourable fade
   */
  eachReceiver(node: number, visit: (receiver: number, link: number) => void, inFades?: boolean): void;
  /** Mean received power of a link; NaN for abstract links. */
  receivedDbm(link: number): number;
  /** Whether a node's receiver is on whenever it does not transmit. */
  isAlwaysOn(node: number): boolean;
  /** The kind of a node's MAC mode, on a radio that has a catalogue of them. */
  listeningMode?(node: number): string;
  /** Whether a node receives broadcasts. Default: true. */
  hearsBroadcasts?(node: number): boolean;
  /** Whether a node's receiver is on only just after it has sent. Default: false. */
  sleepsUnasked?(node: number): boolean;
  /** Ample time to send a packet once to a gateway, with channel access and ACKs; `undefined` if sleep or regulation sets the pace. */
  packetUs?(node: number, bytes: number): number | undefined;
  /** Charge above sleep to wake a node's radio for a frame; 0 if it never sleeps. */
  wakeC(node: number, board: Board): number;
  /** Mean current above sleep of a duty-cycled radio's channel checks. */
  checksA(node: number, board: Board): number;
  /** Modelling assumptions common to all protocols, as sentences. */
  assumptions(security?: Security): readonly string[];
  carrier(parts: LinkLayerParts): StochasticLinkLayer;
}

/** Limits of a low-rate radio with duty-cycle regulation. */
export interface SlowRadio {
  /** The strictest duty-cycle limit. */
  readonly share: number;
  /** Link-layer header; not added if the protocol drives the radio. */
  readonly headerBytes: number;
  /** Airtime at the slowest data rate in use; `frameBytes` includes headers. */
  airtimeUs(frameBytes: number): number;
  /** LoRaWAN class C only: the same for a gateway, which sends in RX2. */
  readonly downlink?: Pick<SlowRadio, "share" | "airtimeUs">;
}

/** Conversions between simulation time and the nodes' clocks; see `Clocks`. */
export interface NodeClocks {
  localUs(node: number, atUs: number, isRead?: boolean): number;
  simTimeUs(node: number, localUs: number): number;
  rate(node: number): number;
  /** How far faults have advanced a node's oscillator. Absent without clock faults. */
  readonly gainUs?: (node: number, atUs: number) => number;
}

/** Dependencies of a link layer. */
export interface LinkLayerParts {
  readonly kernel: Kernel;
  readonly ledger: EnergyLedger;
  readonly listener: LinkLayerListener;
  readonly echoes: DuplicateFilter;
  readonly seed: string;
  readonly nodeKeys: RngKeyArray;
  readonly routes: Routes;
  /** Each node's clock drift; positive if fast. */
  readonly clockDriftPpm: (node: number) => number;
  /** The nodes' clocks, with their faults. A link layer without a MAC needs them. */
  readonly clocks?: NodeClocks;
  /** When a node takes its next sample, if it does. */
  readonly nextSampleUs?: (node: number) => number | undefined;
  /** End of the run. */
  readonly endUs: number;
  readonly faults?: LinkFaults | undefined;
  /** Whether link-layer security is on, which also lengthens MAC control frames. Default: false. */
  readonly isSecured?: boolean;
  /** Whether the protocol's nodes are stations of access points. */
  readonly usesAccessPoints?: boolean | undefined;
}
