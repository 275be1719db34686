/** Says which settings have no effect beside which others. A protocol's and a radio's own rules stand in their models. */

import type { InactiveRule } from "../../../models/base/inactive-rule.ts";
import type {
  MessageRoute,
  ProtocolProfile,
  ProtocolSite,
  ProtocolUsage,
} from "../../../sim/protocol/framework/protocol-profile.ts";
import { inactivePhaseSettings } from "../../../sim/protocol/resonance/phase-locking/settings.ts";
import { findRadio } from "../../../sim/radio/medium-factory.ts";
import { hasLevelAlarm, namesAlarm } from "../../scenario/alarms.ts";
import { surveySources } from "../../scenario/describe-traffic.ts";
import { sharesEncoder } from "../../scenario/own-dimensions.ts";
import { describeRouteSite, findProtocol, profileOf, setsFilter } from "../../scenario/protocol-profile.ts";
import type { Settings } from "../../scenario/resolved.ts";
import { hasReceivers } from "../../scenario/trained-encoders.ts";
import { clockRules } from "../site/accelerator-choices.ts";
import { findMobility } from "../site/movement.ts";

/** A setting that cannot affect the run. */
export interface InactiveSetting {
  /** Dotted, from the scenario root. */
  readonly path: string;
  /** The cause and, where there is one, the remedy. */
  readonly reason: string;
}

/** A protocol of the scenario, with what it states about its settings. */
interface Row extends ProtocolUsage {
  readonly name: string;
  readonly entry: ProtocolEntry;
  readonly profile: ProtocolProfile;
  readonly site: ProtocolSite;
  /** `undefined` for a user's code, which is assumed to use every shared setting. */
  readonly route: MessageRoute | undefined;
  readonly ownRules: readonly InactiveRule[];
}

type ProtocolEntry = Settings["protocols"][string];

/** Lists the settings that these settings make inactive, whether or not the scenario has them. */
export function findInactiveSettings(settings: Settings): InactiveSetting[] {
  const rows = Object.entries(settings.protocols).map(([name, entry]) => describeRow(name, entry, settings));
  const apply = (prefix: string, rules: readonly InactiveRule[]) =>
    rules.flatMap(([applies, paths, reason]) =>
      applies ? paths.map((path) => ({ path: prefix + path, reason })) : [],
    );
  return [
    ...apply("", sharedRules(settings, rows)),
    ...apply("", topologyRules(settings)),
    ...apply("", clockRules(settings)),
    ...apply("radio.", radioRules(settings, rows)),
    ...rows.flatMap((row) => apply(`protocols.${row.name}.`, protocolRules(row))),
    ...rows.flatMap(({ name, entry: { phase } }) =>
      typeof phase === "object" ? apply(`protocols.${name}.phase.`, inactivePhaseSettings(phase)) : [],
    ),
  ];
}

function describeRow(name: string, entry: ProtocolEntry, settings: Settings): Row {
  const profile = profileOf(entry.kind);
  const site = describeSite(entry, settings);
  if (profile.isUserCode) return { name, entry, profile, site, route: undefined, ownRules: [], encodes: true };
  const model = findProtocol(entry.kind)!;
  // The settings were decoded with this kind's description.
  const values = entry as never;
  const ownRules = model.inactiveSettings?.(values, site) ?? [];
  return { name, entry, profile, site, route: model.route(values, site), ownRules, ...model.usage?.(values) };
}

function describeSite(entry: ProtocolEntry, settings: Settings): ProtocolSite {
  const { radio, sensor, nodes, lifetime, duration } = settings;
  const encoder = entry.encoder ?? settings.encoder;
  const { hasOnlyTraffic, hasOnlyDestinations, hasDownlinks } = surveySources(settings);
  return {
    ...describeRouteSite(settings),
    hasOnlyTraffic,
    hasOnlyDestinations,
    hasDownlinks,
    hasAlarms: namesAlarm(settings),
    hasQuantities: String(sensor.kind) === "quantities",
    hasWindows: hasReceivers(encoder),
    hasEncoderList: encoder?.kind === "list",
    hasNetworkServer: findRadio(radio.kind)?.server !== undefined,
    forgetsConnections: "sleep" in radio && radio.sleep === "deep" && nodes.mains === undefined,
    endUs: lifetime?.kind === "followed" ? Number.POSITIVE_INFINITY : (duration ?? Number.POSITIVE_INFINITY),
  };
}

const usesLorawan = ({ profile, site }: Row) =>
  profile.transport === "lorawan" || (profile.usesNetworkServer === true && site.hasNetworkServer);
const drivesRadio = (row: Row) => row.profile.transport === "own-mesh" || usesLorawan(row);
const usesTcp = (row: Row) => row.profile.isUserCode || (row.profile.transport === "tcp" && !usesLorawan(row));
/** With windows of a signal, every protocol's receivers use the trained encoder's models. */
const usesEncoder = ({ encodes, site }: Row) => encodes || site.hasWindows;
const usesAccelerator = ({ profile, entry, encodes, runsModel }: Row) =>
  profile.isUserCode || ((encodes || runsModel) && entry.accelerator === undefined);
/** A mesh keeps the timing of its firmware. */
const reportsChanges = ({ profile, entry }: Row) =>
  profile.isUserCode || (profile.transport !== "own-mesh" && setsFilter(entry));

function sharedRules(settings: Settings, rows: readonly Row[]): InactiveRule[] {
  const { radio, nodes, security, routing, channel } = settings;
  const bypassesIp = findRadio(radio.kind)?.isDrivable === true && rows.every(drivesRadio);
  return [
    [
      !rows.some((row) => usesEncoder(row) && sharesEncoder(row.entry.encoder, settings.encoder)),
      ["encoder"],
      "no protocol encodes its samples with it",
    ],
    [!rows.some(usesTcp), ["nodes.segmentSize"], "no protocol uses TCP over 6LoWPAN"],
    [
      nodes.accelerator.kind !== "cpu" && !rows.some(usesAccelerator),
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
    [routing !== "rpl", ["rpl"], "it applies only to routing: rpl"],
    [
      !rows.some(reportsChanges),
      ["reporting.apart"],
      "these protocols send every sample, or keep the timing of their firmware",
    ],
    [
      rows.every(({ profile, site }) => site.hasOnlyDestinations && profile.transport === "relayed"),
      ["reporting.silence"],
      "messages with destinations (traffic.to) are never repeated",
    ],
    [!hasLevelAlarm(settings), ["reporting.crossings"], "no alarm has a limit on a level (audience.alarm)"],
    [
      rows.every((row) => row.hasOwnHeartbeat),
      ["reporting.silence"],
      "each protocol has its own heartbeat or report interval",
    ],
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

function radioRules(settings: Settings, rows: readonly Row[]): readonly InactiveRule[] {
  const { radio, routing, security } = settings;
  const serverUsers = rows.filter(usesLorawan).length;
  const areAll = (test: (row: Row) => boolean | undefined) => routing !== "rpl" && rows.every(test);
  const isIp = ({ route }: Row) => route === "ip";
  const isRelayed = (row: Row) => row.profile.transport === "relayed" && !isIp(row);
  const floods = (row: Row) => isRelayed(row) && row.route === "flood";
  const keepsToRoutes = (row: Row) => isIp(row) || (isRelayed(row) && !floods(row) && !row.talksToNeighbours);
  const onlyBroadcasts = (row: Row) => floods(row) && row.isOneWay;
  const onlySendsUpwards = ({ isOneWay, site }: Row) => isOneWay && site.audience === "sink" && !site.hasDestinations;
  const rules = findRadio(radio.kind)?.inactiveSettings?.(radio, {
    areAllDriving: rows.every(drivesRadio),
    viaServer: serverUsers === 0 ? "none" : serverUsers === rows.length ? "all" : "some",
    traffic: areAll(isIp) ? "ip" : areAll(isRelayed) ? "neighbours" : "mixed",
    alongRoutes: rows.every(keepsToRoutes) ? "all" : rows.every(floods) ? "none" : "some",
    unicasts: areAll(onlyBroadcasts) ? "none" : areAll(onlySendsUpwards) ? "upwards" : "any",
    hasExactClocks: settings.nodes.clockDrift === 0,
    usesTls: security === "tls",
  });
  return rules ?? [];
}

/** The rules of the settings that every protocol has, and then its own. */
function protocolRules(row: Row): InactiveRule[] {
  const { entry, profile, ownRules } = row;
  return [
    [!usesEncoder(row), ["encoder"], "this protocol does not encode its samples"],
    [
      profile.isPhaseLock === true,
      ["phase"],
      `${entry.kind} is phase locking itself; to turn it off, remove the protocol`,
    ],
    ...ownRules,
  ];
}
