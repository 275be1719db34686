/** LoRaWAN settings and network configuration. Settings shared with MQTT have the same meaning. */

import type { InactiveRules } from "../../../../models/base/inactive-rule.ts";
import { choice, describe, flag, integer, type Values } from "../../../../models/base/parameters.ts";
import { DEFAULT_NETWORK_SERVER, type NetworkServerName, networkServers } from "../../../lorawan/adr-algorithms.ts";
import type { ProtocolSite } from "../../framework/protocol-profile.ts";
import type { DestinationTopics } from "../mqtt/destination-topics.ts";
import { DELTA_PARAMETER, inactivePayloadSettings, MQTT_PARAMETERS } from "../mqtt/settings.ts";
import type { NumericIds } from "../numeric-ids.ts";
import type { SampleReporterSettings } from "../sample-reporter.ts";
import { REPEAT_PARAMETERS } from "../text-repeats.ts";
import { DEADBAND_PARAMETERS, inactiveDeadbandSettings } from "../window-codec.ts";
import type { UplinkSettings } from "./class-a-mac.ts";
import { type DeviceStackName, deviceStacks } from "./join-strategies.ts";

const { unit, decimals, batch } = MQTT_PARAMETERS;

export const LORAWAN_PARAMETERS = describe({
  confirmed: flag({
    tuning: { values: [false, true], source: "LoRaMac-node's MCPS_UNCONFIRMED and MCPS_CONFIRMED" },
    default: false,
    doc: "Use confirmed uplinks. Unacknowledged uplinks are retransmitted, up to `transmissions`.",
    source: "LoRaMac-node v4.7, LmHandler.c: applications send unconfirmed messages",
  }),
  transmissions: integer({
    tuning: {
      values: [1, 2, 3],
      when: { "radio.adaptive": false },
      source: "LoRaMac-node's ChannelsNbTrans takes 1 to 15",
    },
    minimum: 1,
    maximum: 15,
    optional: true,
    doc: "Maximum transmissions per uplink (NbTrans); a confirmed uplink stops at its ACK. Default: 1, or as set by the network server.",
    source:
      "LoRaMac-node v4.7, LoRaMac.c: ChannelsNbTrans and CheckRetransConfirmedUplink, the same for confirmed messages",
  }),
  networkServer: choice(Object.keys(networkServers) as NetworkServerName[], {
    default: DEFAULT_NETWORK_SERVER,
    doc: "Network server whose ADR sets data rate, power and NbTrans if `radio.adaptive` is on. The margin is 15 dB in The Things Stack 3 and 10 dB in ChirpStack 4. In Europe, RX2 downlinks to sleeping devices use SF9 and SF12 respectively. RX1 opens 5 s and 1 s after an uplink. ChirpStack discards a repeated frame, so a lost ACK costs all remaining `transmissions`.",
    source: "own choice: the stricter one",
  }),
  joins: flag({
    optional: true,
    doc: "Join over the air (OTAA) at every boot. Default: devices start joined and rejoin after a power loss. `false`: no joins (ABP).",
    source: "LoRaMac-node v4.7, main.c of periodic-uplink-lpp: LmHandlerJoin follows each boot",
  }),
  deviceStack: choice(Object.keys(deviceStacks) as DeviceStackName[], {
    default: "lora-basics-modem",
    doc: "End-device stack; sets the join data rates and retry back-off, and so the recovery time after a power cut. The example application of LoRaMac-node 4.7 joins at the slowest data rate and retries at once; LoRa Basics Modem 4.8 mostly uses faster rates, with back-off.",
    source: "own choice: this stack has a built-in join strategy, while LoRaMac-node leaves it to applications",
  }),
  delta: { ...DELTA_PARAMETER, optional: true, doc: `${DELTA_PARAMETER.doc} Left out: every sample is published.` },
  ...REPEAT_PARAMETERS,
  ...DEADBAND_PARAMETERS,
  payload: choice(["float", "binary", "value", "compact", "json", "code"], {
    default: "float",
    doc: "Payload format. float: a 4-byte value, timestamped on arrival; the others are as in MQTT. The network server converts it to JSON for subscribers, which costs no airtime.",
    source: "own choice: data rates are low, and devices therefore send a few bytes",
  }),
  unit,
  decimals,
  batch: {
    ...batch,
    doc: "Whether readings are batched. A batch is sent when its oldest reading is this old, when a frame is full, or at once with a reading that enters or leaves an alarm (audience.alarm): fewer messages, but higher latency for other readings.",
  },
  queueMessages: integer({
    minimum: 1,
    maximum: 65_535,
    default: 1,
    doc: "Uplink queue capacity, excluding the message in flight; further ones are dropped and counted.",
    source: "own choice: after a duty-cycle pause, the newest readings matter",
  }),
});

export type LorawanValues = Values<typeof LORAWAN_PARAMETERS>;

export function inactiveLorawanSettings(values: LorawanValues, site: ProtocolSite): InactiveRules<LorawanValues> {
  return [
    ...inactivePayloadSettings(values, site),
    ...inactiveDeadbandSettings(site),
    [values.joins === false, ["deviceStack"], "devices never join (joins: false)"],
  ];
}

// Configuration shared by all nodes of a LoRaWAN network.

export interface CommandSettings {
  /** Their format, and the topics on which the network server takes them. */
  readonly topics: DestinationTopics;
  /** The number that may wait for one device. */
  readonly queued: number;
  /** The longest frame that reaches every device. */
  readonly frameBytes: number;
  /** Whether devices always listen (class C). */
  readonly isImmediate: boolean;
}

export interface LorawanNetwork {
  /** Device addresses by name. */
  readonly addresses: NumericIds;
  readonly reporter: SampleReporterSettings;
  readonly uplinks: UplinkSettings;
  /** Set if the gateways send commands. */
  readonly commands: CommandSettings | undefined;
  readonly server: NetworkServerName;
  /** Whether devices join at every boot; `undefined`: only after a power loss. */
  readonly joins: boolean | undefined;
  /** Selects the join strategy. */
  readonly deviceStack: DeviceStackName;
}

/** A network without an assigned NetID has 25-bit device addresses (LoRaWAN Backend Interfaces 1.0, NetID type 0). */
export const DEVICE_ADDRESS_MAX = 33_554_431;
