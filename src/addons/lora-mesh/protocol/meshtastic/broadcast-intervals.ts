/**
 * Meshtastic's periodic broadcast intervals. Defaults depend on the role, and the firmware enforces minimums on the public channel.
 * Source: meshtastic/firmware v2.7.26 (commit 54e0d8d), src/mesh/Default.h, src/mesh/NodeDB.cpp (installRoleDefaults,
 * initModuleConfigIntervals) and src/modules/AdminModule.cpp.
 */

import { type Diagnostic, diagnose } from "../../../../../models/base/diagnostics/diagnostic.ts";
import {
  formatInterval,
  type ReportSetting,
  reportIntervalWarnings,
} from "../../../../../sim/protocol/baseline/mesh-reporting.ts";
import type { ProtocolContext } from "../../../../../sim/protocol/framework/protocol-model.ts";
import type { BackgroundSettings } from "./background-traffic.ts";
import { congestionFactor } from "./online-nodes.ts";
import { ROLES, type Role, type RoleName } from "./roles.ts";

const MINUTE_US = 60e6;
const HOUR_US = 60 * MINUTE_US;

type Interval = number | "off" | "once";
type BroadcastIntervals = { readonly [kind in keyof typeof LABELS]: Interval };

const CLIENT_INTERVALS: BroadcastIntervals = {
  reading: HOUR_US,
  nodeInfo: 3 * HOUR_US,
  position: HOUR_US,
  deviceMetrics: "off",
};
/** Routers broadcast rarely: `IF_ROUTER`. */
const ROUTER_INTERVALS: BroadcastIntervals = {
  ...CLIENT_INTERVALS,
  reading: 12 * HOUR_US,
  position: 12 * HOUR_US,
  deviceMetrics: 12 * HOUR_US,
};
const SENSOR_INTERVALS: BroadcastIntervals = { ...CLIENT_INTERVALS, reading: 5 * MINUTE_US, deviceMetrics: HOUR_US };

/** `min_default_telemetry_interval_secs`, `min_default_broadcast_interval_secs`, `min_node_info_broadcast_secs` */
const MIN_INTERVALS_US = {
  reading: 30 * MINUTE_US,
  deviceMetrics: 30 * MINUTE_US,
  position: HOUR_US,
  nodeInfo: HOUR_US,
};
const ROUTER_MIN_INTERVALS_US = {
  ...MIN_INTERVALS_US,
  reading: 12 * HOUR_US,
  deviceMetrics: 12 * HOUR_US,
  position: 12 * HOUR_US,
};

const LABELS = {
  reading: "a reading",
  nodeInfo: "its name",
  position: "its position",
  deviceMetrics: "its battery's state",
};
const KINDS = Object.keys(LABELS) as (keyof BroadcastIntervals)[];

export interface IntervalSettings {
  readonly publicChannel: boolean;
  readonly report: ReportSetting;
  readonly background: BackgroundSettings;
}

function defaultIntervals({ isInfrastructure, isLate, isSensor }: Role): BroadcastIntervals {
  if (isSensor) return SENSOR_INTERVALS;
  if (!isInfrastructure) return CLIENT_INTERVALS;
  return isLate ? { ...ROUTER_INTERVALS, deviceMetrics: 24 * HOUR_US } : ROUTER_INTERVALS;
}

const minimumIntervals = ({ isInfrastructure }: Role) =>
  isInfrastructure ? ROUTER_MIN_INTERVALS_US : MIN_INTERVALS_US;

function configuredIntervals({ report, background }: IntervalSettings) {
  return { ...background, reading: report.kind === "clock" ? report.interval : "off" };
}

/** A node's intervals after defaults and minimums, µs. `reading` is `off` unless reports are periodic. */
export function effectiveIntervals(settings: IntervalSettings, role: Role): BroadcastIntervals {
  const configured = configuredIntervals(settings);
  const defaults = defaultIntervals(role);
  const minimums = minimumIntervals(role);
  const intervalFor = (kind: keyof BroadcastIntervals) => {
    const every = configured[kind] ?? defaults[kind];
    return typeof every === "number" && settings.publicChannel ? Math.max(every, minimums[kind]) : every;
  };
  return Object.fromEntries(KINDS.map((kind) => [kind, intervalFor(kind)])) as unknown as BroadcastIntervals;
}

// Notes and warnings for when effective intervals differ from those configured.

/** Symbol time of the default preset LongFast (SF11, 250 kHz); also used for non-LoRa radios. */
export const LONG_FAST_SYMBOL_US = 8192;

interface IntervalNoteSettings extends IntervalSettings {
  readonly roles: { readonly [name in Exclude<RoleName, "client">]: number | readonly string[] };
  readonly scaleIntervals: boolean;
  readonly nodeDatabase: number;
}

const hasRouters = ({ roles }: IntervalNoteSettings) => roles.router !== 0 || roles.routerLate !== 0;

/** Describes each role's default reading interval, if the scenario sets none. */
export function defaultIntervalNotes(settings: IntervalNoteSettings): string[] {
  const { report, roles } = settings;
  if (report.kind !== "clock" || report.interval !== undefined) return [];
  const formatReadingInterval = (role: RoleName) =>
    formatInterval(effectiveIntervals(settings, ROLES[role]).reading as number);
  const others = [
    ...(roles.sensor === 0 ? [] : [`sensors every ${formatReadingInterval("sensor")}`]),
    ...(hasRouters(settings) ? [`routers every ${formatReadingInterval("router")}`] : []),
  ];
  return [
    `Nodes send a reading every ${[formatReadingInterval("client"), ...others].join(", ")}, the firmware default.`,
  ];
}

/** Warns of intervals that the public channel raises. */
export function raisedIntervalWarnings(settings: IntervalNoteSettings): Diagnostic[] {
  const describeRole = (subject: string, role: RoleName) => {
    const minimums = minimumIntervals(ROLES[role]);
    const raised = KINDS.flatMap((kind) => {
      const everyUs = configuredIntervals(settings)[kind];
      if (!settings.publicChannel || typeof everyUs !== "number" || everyUs >= minimums[kind]) return [];
      return `${LABELS[kind]} every ${formatInterval(minimums[kind])}, not every ${formatInterval(everyUs)}`;
    });
    return raised.length === 0 ? [] : [`${subject} send ${raised.join(", ")}`];
  };
  const all = [
    ...describeRole("a node", "client"),
    ...(hasRouters(settings) ? describeRole("a router", "router") : []),
  ];
  if (all.length === 0) return [];
  const text = `on Meshtastic's public channel the firmware lets ${all.join("; and ")}. With a channel of your own, set publicChannel: false.`;
  return [diagnose("interval-raised", text, { path: "protocols.*.publicChannel" })];
}

/** Warns if the sensor is sampled less often than nodes report. */
export function slowSensorWarnings(settings: IntervalNoteSettings, context: ProtocolContext): Diagnostic[] {
  const roles: readonly RoleName[] = settings.roles.sensor === 0 ? ["client"] : ["client", "sensor"];
  const intervals = roles.flatMap((role) => effectiveIntervals(settings, ROLES[role]).reading);
  return reportIntervalWarnings(Math.min(...intervals.filter((every) => typeof every === "number")), context);
}

export function largeMeshWarnings(settings: IntervalNoteSettings, context: ProtocolContext): Diagnostic[] {
  const { report, scaleIntervals, nodeDatabase } = settings;
  const { nodes = 0, symbolUs = LONG_FAST_SYMBOL_US } = context;
  const onlineCount = Math.min(nodes, nodeDatabase + 1);
  const factor = congestionFactor(onlineCount, symbolUs);
  if (context.trafficBytes !== undefined || report.kind !== "clock" || !scaleIntervals || factor === 1) return [];
  const everyUs = effectiveIntervals(settings, ROLES.client).reading as number;
  const text = `in a large mesh the firmware sends less often than configured: a node that hears of all ${onlineCount} sends a reading every ${formatInterval(everyUs * factor)}, not every ${formatInterval(everyUs)} (scaleIntervals). Sensors and routers are exempt (roles).`;
  return [
    diagnose("interval-scaled", text, { path: "protocols.*.scaleIntervals", values: { onlineCount, everyUs, factor } }),
  ];
}
