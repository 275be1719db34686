/** Meshtastic background traffic: node info, position, device metrics and users' texts. */
import { choice, describe, integer, quantity, setting, type Values } from "../../../../../models/base/parameters.ts";
import type { Host, PlainData } from "../../../../../sim/host.ts";
import { exponentialGap, PeriodicTimer } from "../../../../../sim/protocol/baseline/periodic-timer.ts";
import { PAYLOAD_BYTES_MAX, PORT } from "./packet.ts";
import { PRIORITY } from "./transmit-queue.ts";

const FIRMWARE = "meshtastic/firmware v2.7.26 (commit 54e0d8d), src/mesh";

function interval<const U extends { readonly default: string } | { readonly optional: true }>(
  what: string,
  defaults: U,
  source: string,
) {
  return setting({
    type: "one-of",
    doc: `How often a node sends ${what}.`,
    options: [
      choice(["off", "once"], { doc: "Never, or once after boot." }),
      quantity("time", { doc: "The interval.", exclusiveMinimum: 0 }),
    ],
    source,
    ...defaults,
  });
}

function size(what: string, bytes: number, source: string) {
  return integer({
    doc: `Bytes of the message that holds ${what}, without 22 bytes around it.`,
    minimum: 0,
    maximum: PAYLOAD_BYTES_MAX,
    default: bytes,
    source,
  });
}

const PROTOBUFS = "meshtastic/protobufs 6b1ded4";

export const BACKGROUND_PARAMETERS = describe({
  nodeInfo: interval("its name and key", { default: "3 h" }, `${FIRMWARE}/Default.h, default_node_info_broadcast_secs`),
  position: interval(
    "its position. Left out: 1 h; routers 12 h",
    { optional: true },
    `${FIRMWARE}/Default.h, default_broadcast_interval_secs`,
  ),
  deviceMetrics: interval(
    "its battery state. Default: never; sensors 1 h, routers 12 h, late routers 24 h",
    { optional: true },
    `${FIRMWARE}/NodeDB.cpp, initModuleConfigIntervals and installRoleDefaults; older firmware sent it each hour`,
  ),
  text: {
    type: "one-of",
    doc: "How often a user writes a text at a node. Texts are retransmitted up to twice until a neighbour relays them (implicit ACK).",
    options: [
      choice(["off"], { doc: "Never." }),
      quantity("time", { doc: "Mean interval (Poisson arrivals).", exclusiveMinimum: 0 }),
    ],
    default: "off",
    source: "own choice: user messages are not part of a comparison unless requested",
  },
  nodeInfoBytes: size(
    "name and key",
    80,
    `${PROTOBUFS}, mesh.proto, User: id, names, address, model and public key as the firmware sets them`,
  ),
  positionBytes: size(
    "a position",
    34,
    `${PROTOBUFS}, mesh.proto, Position: position, altitude, time, speed, heading, precision, satellites`,
  ),
  deviceMetricsBytes: size("a battery's state", 28, `${PROTOBUFS}, telemetry.proto, DeviceMetrics: all five values`),
  textBytes: size("a text", 30, "own choice: a short sentence"),
});

export type BackgroundSettings = Values<typeof BACKGROUND_PARAMETERS>;

/** Channel utilisation at which periodic packets are deferred (`isTxAllowedChannelUtil` in src/airtime.cpp). */
export const UTILISATION_LIMIT = { polite: 0.25, most: 0.4 } as const;
/** Retry interval on a busy channel (`RUNONCE_INTERVAL` in src/modules/PositionModule.cpp). */
const BUSY_RETRY_US = 5_000_000;

export interface BackgroundPacket {
  readonly port: number;
  readonly payload: Uint8Array;
  readonly priority: number;
  /** Retransmitted until a neighbour is heard relaying it. */
  readonly isReliable: boolean;
}

interface TrafficKind {
  readonly name: "nodeInfo" | "position" | "deviceMetrics" | "text";
  readonly port: number;
  readonly timer: number;
  /** Channel utilisation at which it is deferred. */
  readonly utilisationLimit: number;
  /** Whether its interval grows with the number of online nodes, and is longer on routers. */
  readonly isScaled: boolean;
}

const TRAFFIC_KINDS: readonly TrafficKind[] = [
  { name: "nodeInfo", port: PORT.nodeInfo, timer: 4, utilisationLimit: UTILISATION_LIMIT.most, isScaled: false },
  { name: "position", port: PORT.position, timer: 5, utilisationLimit: UTILISATION_LIMIT.polite, isScaled: true },
  { name: "deviceMetrics", port: PORT.telemetry, timer: 6, utilisationLimit: UTILISATION_LIMIT.polite, isScaled: true },
  { name: "text", port: PORT.text, timer: 7, utilisationLimit: Number.POSITIVE_INFINITY, isScaled: false },
];

/** A packet set to `once` is sent within this time after boot. */
const ONCE_US = 3_600_000_000;

export class BackgroundTraffic {
  readonly #host: Host;
  readonly #settings: BackgroundSettings;
  readonly #timers: readonly (PeriodicTimer | undefined)[];
  readonly #isDone: boolean[];

  /** @param scaledUs applies this node's current congestion scaling to an interval */
  constructor(host: Host, settings: BackgroundSettings, scaledUs: (intervalUs: number) => number, state?: PlainData) {
    const saved = state as readonly (PlainData | undefined)[] | undefined;
    this.#host = host;
    this.#settings = settings;
    this.#isDone = TRAFFIC_KINDS.map((_, i) => saved?.[i] === "over");
    this.#timers = TRAFFIC_KINDS.map(({ name, timer, isScaled }, i) => {
      const every = settings[name];
      if (every === "off" || every === undefined) return undefined;
      const everyUs = every === "once" ? ONCE_US : every;
      const intervalUs = isScaled && every !== "once" ? () => scaledUs(everyUs) : () => everyUs;
      return new PeriodicTimer(host, timer, `${name} interval`, intervalUs, this.#isDone[i] ? undefined : saved?.[i]);
    });
  }

  start(): void {
    this.#timers.forEach((periodic, i) => {
      if (!this.#isDone[i]) periodic?.start(TRAFFIC_KINDS[i].name === "text" ? exponentialGap : undefined);
    });
  }

  /** Returns the packet due on this timer, if any and if the channel allows. */
  onTimer(timer: number): BackgroundPacket | undefined {
    const i = TRAFFIC_KINDS.findIndex((kind) => kind.timer === timer);
    const periodic = this.#timers[i];
    if (periodic?.isDue() !== true) return undefined;
    const { name, port, utilisationLimit } = TRAFFIC_KINDS[i];
    if ((this.#host.channelUtilisation?.() ?? 0) >= utilisationLimit) {
      this.#host.note("put-off");
      // Node info waits for its next period, as in src/modules/NodeInfoModule.cpp.
      if (name === "nodeInfo" && this.#settings.nodeInfo !== "once") periodic.restart();
      else periodic.retry(BUSY_RETRY_US);
      return undefined;
    }
    const isText = name === "text";
    if (this.#settings[name] === "once") this.#isDone[i] = true;
    else periodic.restart(isText ? exponentialGap(this.#host.random()) : 1);
    const payload = new Uint8Array(this.#settings[`${name}Bytes`]);
    return { port, payload, priority: isText ? PRIORITY.high : PRIORITY.background, isReliable: isText };
  }

  snapshot(): PlainData {
    return this.#timers.map((periodic, i) => (this.#isDone[i] ? "over" : (periodic?.snapshot() ?? null)));
  }
}
