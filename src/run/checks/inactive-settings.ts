/** Rules that say which settings have no effect beside which others. */

import { isLabel } from "../../../sim/protocol/baseline/window-codec.ts";
import { TREE_HOPS_MAX } from "../../../sim/protocol/gossip/tree-route.ts";
import { EXCHANGE_KEYS } from "../../../sim/protocol/resonance/alignment/settings.ts";
import { findRadio } from "../../../sim/radio/medium-factory.ts";
import type { InactiveRule } from "../../../sim/radio/radio-model.ts";
import { builtInCatalogues } from "../../scenario/built-in-catalogues.ts";
import { findCustomKind } from "../../scenario/custom-kinds.ts";
import { surveySources } from "../../scenario/describe-traffic.ts";
import { sharesEncoder } from "../../scenario/own-dimensions.ts";
import type { Settings } from "../../scenario/resolved.ts";
import { hasReceivers } from "../../scenario/trained-encoders.ts";
import { clockRules } from "../site/accelerator-choices.ts";
import { findMobility } from "../site/movement.ts";
import { hasLevelAlarm } from "../truth/evaluation-rules.ts";

/** A setting that cannot affect the run. */
export interface InactiveSetting {
  /** Dotted, from the scenario root. */
  readonly path: string;
  /** The cause and, where there is one, the remedy. */
  readonly reason: string;
}

/** A protocol's settings, of any kind. */
interface AnyProtocolSettings {
  readonly kind: string;
  readonly report?: { readonly kind: string; readonly heartbeat?: unknown };
  readonly encoder?: { readonly kind: string };
  readonly alignment?: { readonly with?: string; readonly preloaded?: boolean; readonly replaced?: number | "never" };
  readonly forward?: { readonly kind: string };
  readonly [name: string]: unknown;
}

/** Lists the settings that these settings make inactive, whether or not the scenario has them. */
export function findInactiveSettings(settings: Settings): InactiveSetting[] {
  const entries = Object.entries(settings.protocols) as [string, AnyProtocolSettings][];
  const protocols = entries.map(([, entry]) => entry);
  const apply = (prefix: string, rules: readonly InactiveRule[]) =>
    rules.flatMap(([applies, paths, reason]) =>
      applies ? paths.map((path) => ({ path: prefix + path, reason })) : [],
    );
  return [
    ...apply("", sharedRules(settings, protocols)),
    ...apply("", topologyRules(settings)),
    ...apply("", clockRules(settings)),
    ...apply("radio.", radioRules(settings, protocols)),
    ...entries.flatMap(([name, entry]) => apply(`protocols.${name}.`, protocolRules(entry, settings))),
  ];
}

// A user's protocol is assumed to use every shared setting.

const isCustom = ({ kind }: AnyProtocolSettings) =>
  findCustomKind("protocol", kind) !== undefined || !Object.hasOwn(builtInCatalogues.protocols, kind);
const isMqtt = ({ kind }: AnyProtocolSettings) => kind === "mqtt" || kind === "mqtt-deadband";
const isMeshFirmware = ({ kind }: AnyProtocolSettings) => ["meshtastic", "meshcore", "bluetooth-mesh"].includes(kind);
/** Whether a protocol is Resonance, or one of its presets. */
export const isFilteredByMeaning = ({ kind }: Pick<AnyProtocolSettings, "kind">): boolean =>
  kind.startsWith("resonance");
const usesLorawan = (protocol: AnyProtocolSettings, { radio }: Settings) =>
  protocol.kind === "lorawan" || (isMqtt(protocol) && findRadio(radio.kind)?.server !== undefined);
const drivesRadio = (protocol: AnyProtocolSettings, settings: Settings) =>
  isMeshFirmware(protocol) || usesLorawan(protocol, settings);
const encodes = (protocol: AnyProtocolSettings) =>
  isCustom(protocol) ||
  isFilteredByMeaning(protocol) ||
  protocol.kind === "asking" ||
  protocol.report?.kind === "semantic";
/** With windows of a signal, every protocol's receivers use the trained encoder's models. */
const usesEncoder = (protocol: AnyProtocolSettings, { encoder }: Settings) =>
  encodes(protocol) || hasReceivers(protocol.encoder ?? encoder);
const runsNetwork = ({ kind, of }: AnyProtocolSettings) => kind === "label-on-change" || isLabel(of) || of === "vector";
const usesAccelerator = (protocol: AnyProtocolSettings) =>
  isCustom(protocol) ||
  ((encodes(protocol) || runsNetwork(protocol) || protocol.kind === "inference") && protocol.accelerator === undefined);
const reportsChanges = (protocol: AnyProtocolSettings) =>
  isCustom(protocol) ||
  isFilteredByMeaning(protocol) ||
  protocol.kind === "prediction" ||
  (protocol.delta ?? protocol.margin) !== undefined;
const usesTree = ({ route }: AnyProtocolSettings, { audience, nodes }: Settings) =>
  route === undefined ? audience.who === "sink" && nodes.gateways > 0 : route === "tree";
const hasOwnHeartbeat = ({ heartbeat, report }: AnyProtocolSettings) =>
  report?.kind === "clock" || (heartbeat ?? report?.heartbeat) !== undefined;

function sharedRules(settings: Settings, protocols: readonly AnyProtocolSettings[]): InactiveRule[] {
  const { radio, nodes, security, routing, channel } = settings;
  const bypassesIp =
    findRadio(radio.kind)?.isDrivable === true && protocols.every((protocol) => drivesRadio(protocol, settings));
  return [
    [
      !protocols.some(
        (protocol) => usesEncoder(protocol, settings) && sharesEncoder(protocol.encoder, settings.encoder),
      ),
      ["encoder"],
      "no protocol encodes its samples with it",
    ],
    [
      !protocols.some((protocol) => isCustom(protocol) || (isMqtt(protocol) && !usesLorawan(protocol, settings))),
      ["nodes.segmentSize"],
      "no protocol uses TCP over 6LoWPAN",
    ],
    [
      nodes.accelerator.kind !== "cpu" && !protocols.some(usesAccelerator),
      ["nodes.accelerator"],
      "no protocol runs an encoder or a model on it; only its sleep current, if any, is counted",
    ],
    [bypassesIp && security !== "none", ["security"], "these protocols always use their own encryption"],
    [bypassesIp && routing === "rpl", ["routing", "rpl"], "these protocols do not use IP routes"],
    [routing === "rpl" && nodes.gateways === 0, ["routing", "rpl"], "RPL needs a gateway as its root (nodes.gateways)"],
    [!findRadio(radio.kind)?.hasChannels, ["channel.selectiveFading"], "only IEEE 802.15.4's channels fade apart"],
    [
      (nodes.count ?? Number.POSITIVE_INFINITY) + nodes.gateways <= 2 && !settings.faults?.length,
      ["radio.captureMargin"],
      "with two radios, no frames overlap at a receiver",
    ],
    [!findMobility(nodes), ["channel.correlationDistance", "channel.positionError"], "no node moves (nodes.mobility)"],
    [
      channel?.pathLoss?.shadowing === 0 && channel.pathLoss.asymmetry === 0 && findMobility(nodes) !== undefined,
      ["channel.correlationDistance"],
      "there is no shadowing (channel.pathLoss.shadowing)",
    ],
    [routing !== "rpl", ["rpl"], "routes are static; set routing: rpl"],
    [
      !protocols.some(reportsChanges),
      ["reporting.apart"],
      "these protocols send every sample, or keep the timing of their firmware",
    ],
    [
      surveySources(settings).hasOnlyDestinations && protocols.every(({ kind }) => kind === "send-all"),
      ["reporting.silence"],
      "messages with destinations (traffic.to) are never repeated",
    ],
    [!hasLevelAlarm(settings.audience), ["reporting.crossings"], "no alarm has a limit on a level (audience.alarm)"],
    [protocols.every(hasOwnHeartbeat), ["reporting.silence"], "each protocol has its own heartbeat or report interval"],
  ];
}

function topologyRules({ topology, radio, nodes, channel }: Settings): InactiveRule[] {
  if (topology === undefined) return [];
  const { link, kind, medium } = topology;
  const hasRadio = radio.kind !== "link";
  const linkKeys = Object.keys(link).filter((key) => (key === "kind" ? !("latency" in link) : key !== "loss"));
  return [
    [
      hasRadio,
      linkKeys.map((key) => `topology.link.${key}`),
      `the radio determines timing, headers, retries and queues (resonance list ${radio.kind}); of a link, only the loss applies`,
    ],
    [(channel?.loss.kind ?? "none") !== "none", ["topology.link.loss"], "channel.loss replaces it"],
    [hasRadio && medium !== "broadcast", ["topology.medium"], "every neighbour hears a radio's transmission"],
    [
      hasRadio && kind !== "file",
      ["radio.sensitivity", "radio.noiseFigure"],
      "the edges of a topology determine who hears whom; use nodes.placement to model range",
    ],
    [kind === "file", ["topology.gateway"], "the file determines the gateways' links"],
    [nodes.gateways === 0, ["topology.gateway"], "there is no gateway (nodes.gateways)"],
    [
      !hasRadio && (link.kind !== "lossy" || link.bitRate === "unlimited"),
      ["radio.txPower", ...(nodes.groups ?? []).map((_, group) => `nodes.groups.${group}.txPower`)],
      "transmit current depends on it only over lossy links with a bit rate",
    ],
  ];
}

function radioRules(settings: Settings, protocols: readonly AnyProtocolSettings[]): readonly InactiveRule[] {
  const { radio, routing, security } = settings;
  const serverUsers = protocols.filter((protocol) => usesLorawan(protocol, settings)).length;
  const areAll = (test: (protocol: AnyProtocolSettings) => boolean) => routing === "known" && protocols.every(test);
  const isRouted = (protocol: AnyProtocolSettings) =>
    !isCustom(protocol) &&
    "forward" in protocol &&
    usesTree(protocol, settings) &&
    surveySources(settings).hasDestinations;
  const isIp = (protocol: AnyProtocolSettings) =>
    isMqtt(protocol) || protocol.kind === "mqtt-sn" || protocol.kind === "coap" || isRouted(protocol);
  const isRelayed = (protocol: AnyProtocolSettings) =>
    !isCustom(protocol) && "forward" in protocol && !isRouted(protocol);
  const isOnTree = (protocol: AnyProtocolSettings) => isRelayed(protocol) && usesTree(protocol, settings);
  const keepsToRoutes = (protocol: AnyProtocolSettings) =>
    isIp(protocol) || (isOnTree(protocol) && protocol.alignment?.with !== "neighbour");
  const floods = (protocol: AnyProtocolSettings) => isRelayed(protocol) && !isOnTree(protocol);
  const sendsAnchors = ({ alignment }: AnyProtocolSettings) =>
    alignment?.with !== undefined && alignment.with !== "nobody" && alignment.preloaded !== true;
  const onlyBroadcasts = (protocol: AnyProtocolSettings) => floods(protocol) && !sendsAnchors(protocol);
  const hasOnlyUplinks = settings.audience.who === "sink" && !surveySources(settings).hasDestinations;
  const getsNoReply = (protocol: AnyProtocolSettings) =>
    protocol.kind === "mqtt-sn" ? protocol.qos === -1 : isRelayed(protocol) && !sendsAnchors(protocol);
  const rules = findRadio(radio.kind)?.inactiveSettings?.(radio, {
    areAllDriving: protocols.every((protocol) => drivesRadio(protocol, settings)),
    viaServer: serverUsers === 0 ? "none" : serverUsers === protocols.length ? "all" : "some",
    traffic: areAll(isIp) ? "ip" : areAll(isRelayed) ? "neighbours" : "mixed",
    alongRoutes: protocols.every(keepsToRoutes) ? "all" : protocols.every(floods) ? "none" : "some",
    unicasts: areAll(onlyBroadcasts) ? "none" : hasOnlyUplinks && areAll(getsNoReply) ? "upwards" : "any",
    hasExactClocks: settings.nodes.clockDrift === 0,
    usesTls: security === "tls",
  });
  return rules ?? [];
}

/** The MQTT settings that have a counterpart in LoRaWAN. */
const MQTT_OVER_LORAWAN = [
  "kind",
  "qos",
  "will",
  "batch",
  "only",
  "delta",
  "numbers",
  "within",
  "of",
  "filter",
  "encoder",
  "accelerator",
  "phase",
];

function protocolRules(entry: AnyProtocolSettings, settings: Settings): InactiveRule[] {
  if (isCustom(entry)) return [];
  const { radio, audience, sensor, nodes } = settings;
  const { forward } = entry;
  const encoder = entry.encoder ?? settings.encoder;
  const hasWindows = hasReceivers(encoder);
  const { hasOnlyTraffic: hasTraffic, hasOnlyDestinations, hasDownlinks } = surveySources(settings);
  const loraPayload = hasWindows ? "binary" : "code";
  return [
    [!usesEncoder(entry, settings), ["encoder"], "this protocol does not encode its samples"],
    [
      forward !== undefined && usesTree(entry, settings),
      ["ttl", "forward", "jitter"],
      `a tree route forwards at once, over up to ${TREE_HOPS_MAX} hops; to flood messages, write route: flood`,
    ],
    [forward?.kind === "counter", ["jitter"], "forward.backoff replaces it"],
    [
      isMqtt(entry) && usesLorawan(entry, settings),
      Object.keys(entry).filter((key) => !MQTT_OVER_LORAWAN.includes(key) && entry[key] !== loraPayload),
      "on LoRa, nodes send bare values over LoRaWAN, and MQTT starts at the network server",
    ],
    [
      isMqtt(entry) && usesLorawan(entry, settings) && entry.qos === 2,
      ["qos"],
      "on LoRa, qos: 2 runs as qos: 1, since LoRaWAN only has confirmed and unconfirmed uplinks",
    ],
    [isMqtt(entry) && entry.qos === 0, ["inflightMessages"], "with qos: 0, no message awaits an acknowledgement"],
    [hasTraffic && entry.payload !== "binary", ["payload"], "traffic.size sets the payload"],
    [hasTraffic, ["unit", "decimals", "of", "filter"], "generated traffic carries no readings"],
    [hasTraffic, ["report.interval"], "the traffic generator times the messages"],
    [
      hasOnlyDestinations,
      ["topic", "batch", "heartbeat", ...(entry.will === "off" ? ["retain"] : [])],
      "a message with destinations (traffic.to) is sent once and at once, over MQTT on their topics",
    ],
    [hasWindows, ["unit", "decimals"], "the description of a window consists of whole numbers without a unit"],
    [
      hasWindows || encoder?.kind === "list",
      ["alignment.noise"],
      "trained encoders differ by themselves, so no noise is added",
    ],
    [
      entry.alignment?.with === "nobody",
      EXCHANGE_KEYS.map((key) => `alignment.${key}`),
      "nobody aligns (with: nobody)",
    ],
    [entry.alignment?.preloaded === true, ["alignment.frame"], "no anchors are sent (preloaded: true)"],
    [
      settings.lifetime?.kind !== "followed" && Number(entry.alignment?.replaced) >= Number(settings.duration),
      ["alignment.replaced"],
      "the run ends before that time (duration)",
    ],
    [
      entry.payload === "text",
      ["vector"],
      "no vector is sent (payload: text); encoder.form sets what the filter compares",
    ],
    [entry.semanticDedup === 0, ["semanticDedupFor"], "nothing is deduplicated (semanticDedup: 0)"],
    [entry.kind === "por", ["phase"], "por is phase locking itself; to turn it off, remove the protocol"],
    [entry.joins === false, ["deviceStack"], "devices never join (joins: false)"],
    [
      isMqtt(entry) &&
        (entry.connection ??
          ("sleep" in radio && radio.sleep === "deep" && nodes.mains === undefined ? "brief" : "kept")) === "brief",
      ["keepAlive"],
      "each message has its own connection (connection: brief, the default in Wi-Fi deep sleep)",
    ],
    [
      entry.qos === -1 && audience.who === "sink" && !hasDownlinks,
      ["sleep", "keepAlive", "retryAfter", "retries", "reconnectMin", "reconnectMax"],
      "with qos: -1, publishers never connect",
    ],
    [
      (entry.payload === "float" || entry.payload === "binary") && String(sensor.kind) !== "quantities",
      ["unit", "decimals"],
      `payload: ${entry.payload} has no text`,
    ],
    [
      entry.retransmit === false && entry.transport === "udp",
      ["answerAfter", "retryAfter", "attempts"],
      "nothing is retransmitted (retransmit: false)",
    ],
  ];
}
