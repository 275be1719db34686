/**
 * Meshtastic's periodic broadcast intervals. Defaults depend on the role, and the firmware enforces minimums on the public channel.
 * Source: meshtastic/firmware v2.7.26 (commit 54e0d8d), src/mesh/Default.h, src/mesh/NodeDB.cpp (installRoleDefaults,
 * initModuleConfigIntervals) and src/modules/AdminModule.cpp.
 */
import type { Report } from "../report-settings.ts";
import type { BackgroundSettings } from "./background.ts";
import type { Role } from "./roles.ts";

const MIN_US = 60e6;
const HOUR_US = 60 * MIN_US;

type Every = number | "off" | "once";
interface Pace {
  readonly reading: Every;
  readonly nodeInfo: Every;
  readonly position: Every;
  readonly deviceMetrics: Every;
}

const CLIENT: Pace = { reading: HOUR_US, nodeInfo: 3 * HOUR_US, position: HOUR_US, deviceMetrics: "off" };
/** Routers broadcast rarely: `IF_ROUTER`. */
const ROUTER: Pace = { ...CLIENT, reading: 12 * HOUR_US, position: 12 * HOUR_US, deviceMetrics: 12 * HOUR_US };
const SENSOR: Pace = { ...CLIENT, reading: 5 * MIN_US, deviceMetrics: HOUR_US };

/** `min_default_telemetry_interval_secs`, `min_default_broadcast_interval_secs`, `min_node_info_broadcast_secs` */
const LEAST_US = { reading: 30 * MIN_US, deviceMetrics: 30 * MIN_US, position: HOUR_US, nodeInfo: HOUR_US };
const ROUTERS_LEAST_US = { ...LEAST_US, reading: 12 * HOUR_US, deviceMetrics: 12 * HOUR_US, position: 12 * HOUR_US };

const WORDS = {
  reading: "a reading",
  nodeInfo: "its name",
  position: "its position",
  deviceMetrics: "its battery's state",
};
const KINDS = Object.keys(WORDS) as (keyof Pace)[];

export interface IntervalSettings {
  readonly publicChannel: boolean;
  readonly report: Report;
  readonly background: BackgroundSettings;
}

export interface Raised {
  readonly what: string;
  readonly setUs: number;
  readonly leastUs: number;
}

function usualOf({ isReserved, isLate, isSensor }: Role): Pace {
  if (isSensor) return SENSOR;
  if (!isReserved) return CLIENT;
  return isLate ? { ...ROUTER, deviceMetrics: 24 * HOUR_US } : ROUTER;
}

const leastOf = ({ isReserved }: Role) => (isReserved ? ROUTERS_LEAST_US : LEAST_US);

function givenIn({ report, background }: IntervalSettings): { readonly [kind in keyof Pace]: Every | undefined } {
  return { ...background, reading: report.kind === "clock" ? report.interval : "off" };
}

/** A node's intervals after defaults and minimums, µs. `reading` is `off` unless reports are periodic. */
export function paceOf(settings: IntervalSettings, role: Role): Pace {
  const given = givenIn(settings);
  const usual = usualOf(role);
  const least = leastOf(role);
  const paceFor = (kind: keyof Pace) => {
    const every = given[kind] ?? usual[kind];
    return typeof every === "number" && settings.publicChannel ? Math.max(every, least[kind]) : every;
  };
  return Object.fromEntries(KINDS.map((kind) => [kind, paceFor(kind)])) as unknown as Pace;
}

/** The configured intervals that are below the public channel's minimum for this role. */
export function raisedIntervals(settings: IntervalSettings, role: Role): readonly Raised[] {
  if (!settings.publicChannel) return [];
  const given = givenIn(settings);
  const least = leastOf(role);
  return KINDS.flatMap((kind) => {
    const setUs = given[kind];
    return typeof setUs === "number" && setUs < least[kind] ? [{ what: WORDS[kind], setUs, leastUs: least[kind] }] : [];
  });
}
