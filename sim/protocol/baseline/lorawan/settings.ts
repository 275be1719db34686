/** LoRaWAN settings and network configuration. Settings shared with MQTT have the same meaning. */

import type { Values } from "../../../../models/base/parameters.ts";
import { describe } from "../../../../models/base/parameters.ts";
import { DELTA_PARAMETER, MQTT_PARAMETERS } from "../mqtt/settings.ts";
import type { NumericIds } from "../numeric-ids.ts";
import type { SampleReporterSettings } from "../sample-reporter.ts";
import type { NetworkServerName } from "./adr-algorithms.ts";
import { networkServers } from "./adr-algorithms.ts";
import type { UplinkSettings } from "./class-a-mac.ts";
import type { DeviceStackName } from "./join-strategies.ts";
import { deviceStacks } from "./join-strategies.ts";

const { unit, decimals, batch } = MQTT_PARAMETERS;

export const LORAWAN_PARAMETERS = describe({
  confirmed: {
    type: "boolean",
    default: false,
    doc: "Whether the network server acknowledges each message. A device sends again what is not acknowledged where `transmissions` lets it.",
    source: "LoRaMac-node v4.7, LmHandler.c: applications send unconfirmed messages",
  },
  transmissions: {
    type: "integer",
    minimum: 1,
    maximum: 15,
    optional: true,
    doc: "How often a message is sent at most (NbTrans): if confirmed, until it is acknowledged. Left out: once, or as often as the network server asks for.",
    source:
      "LoRaMac-node v4.7, LoRaMac.c: ChannelsNbTrans and CheckRetransConfirmedUplink, the same for confirmed messages",
  },
  networkServer: {
    type: "choice",
    options: Object.keys(networkServers) as NetworkServerName[],
    default: "the-things-stack",
    doc: "Whose network server chooses data rate, power and repeats of each device, where `radio.adaptive` lets it: The Things Stack 3 keeps 15 dB above what is needed, ChirpStack 4 keeps 10 dB. In Europe the first answers devices that sleep in the second window at spreading factor 9, the other at 12.",
    source: "own choice: the stricter one",
  },
  joins: {
    type: "boolean",
    optional: true,
    doc: "Whether devices join the network over the air (OTAA) whenever they boot. Left out: they had joined before the run, and join again after they were without power. `false`: they never have to (ABP).",
    source: "LoRaMac-node v4.7, main.c of periodic-uplink-lpp: LmHandlerJoin follows each boot",
  },
  deviceStack: {
    type: "choice",
    options: Object.keys(deviceStacks) as DeviceStackName[],
    default: "lora-basics-modem",
    doc: "Whose software devices ask to join with, which decides how long a network is down after a power cut. The example application of LoRaMac-node 4.7 asks at the slowest data rate, and again at once; LoRa Basics Modem 4.8 mostly at faster ones, with pauses.",
    source: "own choice: devices that use it ask so by themselves, while LoRaMac-node leaves it to applications",
  },
  delta: { ...DELTA_PARAMETER, optional: true, doc: `${DELTA_PARAMETER.doc} Left out: every sample is published.` },
  payload: {
    type: "choice",
    options: ["float", "binary", "value", "compact", "json", "code"],
    default: "float",
    doc: "float: 4 bytes of value, the time being that of their arrival; the others are MQTT's. The network server makes JSON of it for subscribers, which costs no airtime.",
    source: "own choice: data rates are low, and devices therefore send a few bytes",
  },
  unit,
  decimals,
  batch: {
    ...batch,
    doc: "Whether readings are batched. A batch is sent when its oldest reading is this old, when a frame is full, or at once with a reading that enters or leaves an alarm (audience.alarm): fewer messages, but higher latency for other readings.",
  },
  queueMessages: {
    type: "integer",
    minimum: 1,
    maximum: 65_535,
    default: 1,
    doc: "Messages that may wait while another is sent; further ones are dropped and counted.",
    source: "own choice: after a duty-cycle pause, the newest readings matter",
  },
});

export type LorawanValues = Values<typeof LORAWAN_PARAMETERS>;

// Configuration shared by all nodes of a LoRaWAN network.

export interface LorawanNetwork {
  /** Device addresses by name. */
  readonly addresses: NumericIds;
  readonly reporter: SampleReporterSettings;
  readonly uplinks: UplinkSettings;
  readonly server: NetworkServerName;
  /** Whether devices join at every boot; `undefined`: only after a power loss. */
  readonly joins: boolean | undefined;
  /** Selects the join strategy. */
  readonly deviceStack: DeviceStackName;
}

/** A network without an assigned NetID has 25-bit device addresses (LoRaWAN Backend Interfaces 1.0, NetID type 0). */
export const DEVICE_ADDRESS_MAX = 33_554_431;
