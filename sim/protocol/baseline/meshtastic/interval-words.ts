/** Notes and warnings for when effective intervals differ from those configured. */
import type { ProtocolContext } from "../../mesh/protocol-model.ts";
import { reportIntervalWarnings } from "../report-settings.ts";
import { formatInterval } from "../time-words.ts";
import { type IntervalSettings, effectiveIntervals, raisedIntervals } from "./intervals.ts";
import { congestionFactor } from "./online.ts";
import { ROLES, type RoleName } from "./roles.ts";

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
  const formatReadingInterval = (role: RoleName) => formatInterval(effectiveIntervals(settings, ROLES[role]).reading as number);
  const others = [
    ...(roles.sensor === 0 ? [] : [`sensors every ${formatReadingInterval("sensor")}`]),
    ...(hasRouters(settings) ? [`routers every ${formatReadingInterval("router")}`] : []),
  ];
  return [`Nodes send a reading every ${[formatReadingInterval("client"), ...others].join(", ")}, as the firmware ships.`];
}

/** Warns of intervals that the public channel raises. */
export function raisedIntervalWarnings(settings: IntervalNoteSettings): string[] {
  const describeRole = (who: string, role: RoleName) => {
    const raised = raisedIntervals(settings, ROLES[role]).map(
      ({ what, setUs, leastUs }) => `${what} every ${formatInterval(leastUs)}, not every ${formatInterval(setUs)}`,
    );
    return raised.length === 0 ? [] : [`${who} send ${raised.join(", ")}`];
  };
  const all = [...describeRole("a node", "client"), ...(hasRouters(settings) ? describeRole("a router", "router") : [])];
  if (all.length === 0) return [];
  return [
    `on Meshtastic's public channel the firmware lets ${all.join("; and ")}. With a channel of your own, set publicChannel: false.`,
  ];
}

/** Warns if the sensor is sampled less often than nodes report. */
export function slowSensorWarnings(settings: IntervalNoteSettings, context: ProtocolContext): string[] {
  const roles: readonly RoleName[] = settings.roles.sensor === 0 ? ["client"] : ["client", "sensor"];
  const intervals = roles.flatMap((role) => effectiveIntervals(settings, ROLES[role]).reading);
  return reportIntervalWarnings(Math.min(...intervals.filter((every) => typeof every === "number")), context);
}

export function largeMeshWarnings(settings: IntervalNoteSettings, context: ProtocolContext): string[] {
  const { report, scaleIntervals, nodeDatabase } = settings;
  const { nodes = 0, symbolUs = LONG_FAST_SYMBOL_US } = context;
  const known = Math.min(nodes, nodeDatabase + 1);
  const factor = congestionFactor(known, symbolUs);
  if (report.kind !== "clock" || !scaleIntervals || factor === 1) return [];
  const everyUs = effectiveIntervals(settings, ROLES.client).reading as number;
  return [
    `in a large mesh nodes send less often than configured, as the firmware does: one that hears of all ${known} sends a reading every ${formatInterval(everyUs * factor)}, not every ${formatInterval(everyUs)} (scaleIntervals). Sensors and routers do not (roles).`,
  ];
}
