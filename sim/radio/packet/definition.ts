/** A packet radio as its user describes it, and the settings that every such radio has. */

import type { LossModel } from "../../../models/link/link.ts";
import type { BySettings, WithSettings } from "../../../models/own/definition.ts";
import * as is from "../../../models/own/definition.ts";
import { LINK_SECURITY_BYTES } from "../../../models/security/security.ts";
import { describe, type Parameters, type Values } from "../../base/parameters.ts";
import type { RadioField } from "../../net/reachability.ts";
import { FRAG1_BYTES } from "../../net/sixlowpan/fragment.ts";
import { COMPRESSED_BYTES } from "../../net/sixlowpan/iphc.ts";

/** The shortest and the longest of a random wait, µs. */
type Backoff = readonly [number, number];

/** Currents are the radio's own, in A: the board's come on top. */
export interface PacketFigures {
  /** With its header. Longer packets travel in fragments. */
  readonly longestFrameBytes: number;
  /** What each frame has beside its payload: addresses, check sum. An acknowledgement has nothing else. */
  readonly headerBytes: number;
  /** Weaker frames are lost, and louder ones arrive unless they collide. Give this, or `bitErrors`. */
  readonly sensitivityDbm?: number | undefined;
  /** The receiver's noise, and the share of wrong bits by the ratio of signal to noise and interference. */
  readonly bitErrors?: { readonly noiseDbm: number; rateAt(snrDb: number): number } | undefined;
  /** By how much a frame has to stand above noise and all other frames: a data sheet's co-channel rejection. */
  readonly captureDb: number;
  readonly receiveA: number;
  readonly sleepA: number;
  /** From sleep until it can listen, and what it draws meanwhile. */
  readonly wakeUs: number;
  readonly wakeA: number;
  /** From listening to sending, and back. It is deaf meanwhile, and draws `receiveA`. */
  readonly turnaroundUs: number;
  /** It backs off, listens, and tries again if the channel was busy. Left out: it sends at once. */
  readonly listenBeforeTalk?:
    | { readonly backoffUs: Backoff; readonly listenUs: number; readonly attempts: number }
    | undefined;
  /** A frame to one neighbour is repeated after a back-off until it is acknowledged. Left out: it is sent once. */
  readonly acknowledgements?: { readonly backoffUs: Backoff; readonly retries: number } | undefined;
}

export type RadioDefinition<G extends Parameters> = WithSettings<G> &
  BySettings<PacketFigures, G> & {
    /** It decides the loss over the first metre. */
    readonly frequencyHz: number;
    /** `[dBm, A]`, the lowest power first. `radio.txPower` chooses; left out: the highest. */
    readonly transmitA: readonly (readonly [powerDbm: number, currentA: number])[];
    /** Time on air of a frame of so many bytes, its header among them, with preamble and all. */
    airtimeUs(frameBytes: number, settings: Values<G>): number;
  };

/** These bounds are wide: they catch figures in the wrong unit. */
const CURRENT = is.between(0, 2, " A: 13.5 mA is 13.5e-3");
const TIME = is.between(0, 1e9, " µs");
const LEVEL = is.between(-200, 0, " dBm");
const BACKOFF = is.list(TIME, "[shortest, longest]", 2);

export const FIXED = {
  frequencyHz: is.between(1e5, 1e12, " Hz: 868 MHz is 868e6"),
  transmitA: is.curve("[dBm, A]", CURRENT),
  airtimeUs: is.code("(frameBytes, settings) => µs"),
};

export const VARYING = {
  longestFrameBytes: is.whole(1, 8192),
  headerBytes: is.whole(0, 8192),
  sensitivityDbm: is.optional(LEVEL),
  bitErrors: is.optional(is.group({ noiseDbm: LEVEL, rateAt: is.code("(snrDb) => share of wrong bits") })),
  captureDb: is.between(-30, 30, " dB"),
  receiveA: CURRENT,
  sleepA: CURRENT,
  wakeUs: TIME,
  wakeA: CURRENT,
  turnaroundUs: TIME,
  listenBeforeTalk: is.optional(is.group({ backoffUs: BACKOFF, listenUs: TIME, attempts: is.whole(1, 1000) })),
  acknowledgements: is.optional(is.group({ backoffUs: BACKOFF, retries: is.whole(0, 1000) })),
};

const time = { type: "quantity", dimension: "time", maximum: 1e9 } as const;

export const SHARED = describe({
  txPower: { type: "quantity", dimension: "power", doc: "Transmit power; left out: the highest.", optional: true },
  frequency: {
    type: "quantity",
    dimension: "frequency",
    doc: "It decides the loss over the first metre; left out: the radio's own.",
    minimum: 1e5,
    optional: true,
  },
  queue: {
    type: "integer",
    doc: "Frames that a node can have waiting. A packet needs room for all its fragments.",
    default: 64,
    minimum: 8,
    source: "own choice: the longest packet, in frames with 32 bytes of payload",
  },
  leaves: {
    type: "choice",
    options: ["sleep", "listen"],
    doc: "Behaviour of leaves, which do not relay (nodes.mains, nodes.relays). All others listen all the time.",
    default: "sleep",
    source: "own choice",
  },
  linger: { ...time, doc: "How long a leaf listens after its last frame.", default: "0 s", source: "own choice" },
  answerWait: {
    ...time,
    doc: "The same while its protocol awaits an answer, such as an acknowledgement of TCP, or a neighbour has announced more frames.",
    default: "1 s",
    source: "own choice",
  },
});

/** A network of packet radios. */
export interface PacketSpec extends PacketFigures, Pick<RadioField, "layer" | "rows"> {
  readonly kind: string;
  readonly settings: Values<typeof SHARED>;
  readonly transmitPowerDbm: number;
  readonly loss: LossModel;
  /** 1 for each node that sleeps between its frames; `undefined`: none does. */
  readonly sleeps: Uint8Array | undefined;
}

/** The headers of a packet's first fragment, where links are secured. */
export const LEAST_PAYLOAD_BYTES = FRAG1_BYTES + COMPRESSED_BYTES.udpRelayed + LINK_SECURITY_BYTES;
