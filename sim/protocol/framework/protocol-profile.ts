/** What a protocol states about itself. Code outside its folder reads this, and never the name of its kind. */

/** What holds for a protocol whatever its settings, so that it is known before they are decoded, and for stored results. */
export interface ProtocolProfile {
  /** Its side in "MQTT or Resonance?". Resonance's side compares the vectors of an encoder with `threshold`. */
  readonly side?: "MQTT" | "Resonance";
  /**
   * What carries its messages; omitted if it is none of these.
   * - `tcp`, `udp`: IP, to a broker or server at a gateway.
   * - `relayed`: bare datagrams, which `gossip/` passes along a tree or floods.
   * - `lorawan`: uplinks to a network server.
   * - `own-mesh`: a mesh whose firmware drives the radio.
   * - `v-streams`: streams of V-Frames, hop by hop.
   * - `sockets`: those of a user's program.
   */
  readonly transport?: "tcp" | "udp" | "relayed" | "lorawan" | "own-mesh" | "v-streams" | "sockets";
  /** Whether it runs as LoRaWAN on a radio that has a network server. */
  readonly usesNetworkServer?: true;
  /** Whether its nodes show that they are alive by pings, which are not messages. */
  readonly sendsPings?: true;
  /** Omitted if it sends every sample. */
  readonly filter?: FilterProfile;
  /** What a run of it is evaluated on. Default: alarms. */
  readonly events?: "alarms" | "questions" | "tokens" | "none";
  /** Whether it is a phase lock itself, whose settings then stand at its top level, and not under `phase`. */
  readonly isPhaseLock?: true;
  /** Whether it is Resonance with all the parts that a site can use, which the loader derives. */
  readonly takesAllParts?: true;
  /** Wireshark's dissector for its datagrams. */
  readonly dissector?: string;
  /** Set for the protocols that are made for LoRa. */
  readonly loraSyncWord?: number;
  /** Whether it is a user's code. Its own settings may then mean anything, and it may use every shared one. */
  readonly isUserCode?: true;
}

/** How a protocol selects the samples that it sends. */
export interface FilterProfile {
  /** What it compares; omitted if a setting or a user's code decides that. */
  readonly rule?: "deadband" | "prediction" | "label" | "semantic";
  /** The dotted paths at which its threshold can stand. The first that has a value counts. */
  readonly paths: readonly string[];
  /** Whether it sends every sample if none has a value. */
  readonly isOptional?: true;
}

/** The filters that `delta` sets. */
export const DEADBAND_FILTER: FilterProfile = { rule: "deadband", paths: ["delta"] };
export const OPTIONAL_DEADBAND_FILTER: FilterProfile = { ...DEADBAND_FILTER, isOptional: true };

/** A module or guest. Its filter is the setting that it names like a built-in one, unless a ladder marks another. */
export const USER_CODE_PROFILE: ProtocolProfile = {
  isUserCode: true,
  filter: { paths: ["threshold", "delta", "margin", "report.threshold", "report.delta"], isOptional: true },
};

/**
 * How a protocol's messages find their way.
 * - `ip`: in IP packets, which the network routes.
 * - `tree`: hop by hop, along the network's routes.
 * - `flood`: by broadcast, without routes.
 * - `undeclared`: a user's module does not say. It gets routes, and may not use them.
 */
export type MessageRoute = "ip" | "tree" | "flood" | "undeclared";

/** What a route can depend on. The loader knows it before it has decoded the protocols. */
export interface RouteSite {
  /** The subscribers: the gateway, every node, or some nodes. */
  readonly audience: "sink" | "all" | "some";
  readonly gateways: number;
  /** Whether some messages have destinations (`traffic.to`). */
  readonly hasDestinations: boolean;
  /** Whether the radio lets a protocol drive it. */
  readonly isRadioDrivable: boolean;
}

/** What a scenario's settings tell about a protocol's site, without building it. */
export interface ProtocolSite extends RouteSite {
  /** Whether all samples are generated traffic. */
  readonly hasOnlyTraffic: boolean;
  /** Whether all of them also have destinations. */
  readonly hasOnlyDestinations: boolean;
  /** Whether some destinations are not gateways. */
  readonly hasDownlinks: boolean;
  /** Whether the scenario names an alarm, whose limits the nodes then know. */
  readonly hasAlarms: boolean;
  /** Whether a sample has several quantities. */
  readonly hasQuantities: boolean;
  /** Whether the protocol's encoder was trained on windows of a signal. */
  readonly hasWindows: boolean;
  /** Whether it is a list of encoders. */
  readonly hasEncoderList: boolean;
  /** Whether the radio has a network server behind its gateways. */
  readonly hasNetworkServer: boolean;
  /** Whether all nodes lose their connections as they sleep. */
  readonly forgetsConnections: boolean;
  /** When the simulation ends at the latest; infinite if it follows the batteries. */
  readonly endUs: number;
}

/** What a protocol does with its settings, as far as that makes the scenario's shared settings inactive. An omitted member is false. */
export interface ProtocolUsage {
  /** It encodes its samples. */
  readonly encodes?: boolean;
  /** It runs a model that an accelerator can take over, other than to encode. */
  readonly runsModel?: boolean;
  /** It has a heartbeat or report interval of its own, in place of `reporting.silence`. */
  readonly hasOwnHeartbeat?: boolean;
  /** No frame answers a node's messages. */
  readonly isOneWay?: boolean;
  /** Beside its route, it exchanges frames between any neighbours. */
  readonly talksToNeighbours?: boolean;
}
