/** Notes and warnings for when effective intervals differ from those configured. */
import type { ProtocolContext } from "../../mesh/protocol-model.ts";
import { repeatWarnings } from "../report-settings.ts";
import { timeWords } from "../time-words.ts";
import { type IntervalSettings, paceOf, raisedIntervals } from "./intervals.ts";
import { congestionFactor } from "./online.ts";
import { ROLES, type RoleName } from "./roles.ts";

/** Symbol time of the default preset LongFast (SF11, 250 kHz); also used for non-LoRa radios. */
export const LONG_FAST_SYMBOL_US = 8192;

interface Settings extends IntervalSettings {
  readonly roles: { readonly [name in Exclude<RoleName, "client">]: number | readonly string[] };
  readonly scaleIntervals: boolean;
  readonly nodeDatabase: number;
}

const hasRouters = ({ roles }: Settings) => roles.router !== 0 || roles.routerLate !== 0;

/** Describes each role's default reading interval, if the scenario sets none. */
export function usualIntervals(settings: Settings): string[] {
  const { report, roles } = settings;
  if (report.kind !== "clock" || report.interval !== undefined) return [];
  const readingOf = (role: RoleName) => timeWords(paceOf(settings, ROLES[role]).reading as number);
  const others = [
    ...(roles.sensor === 0 ? [] : [`sensors every ${readingOf("sensor")}`]),
    ...(hasRouters(settings) ? [`routers every ${readingOf("router")}`] : []),
  ];
  return [`Nodes send a reading every ${[readingOf("client"), ...others].join(", ")}, as the firmware ships.`];
}

/** Warns of intervals that the public channel raises. */
export function raisedWarnings(settings: Settings): string[] {
  const said = (who: string, role: RoleName) => {
    const raised = raisedIntervals(settings, ROLES[role]).map(
      ({ what, setUs, leastUs }) => `${what} every ${timeWords(leastUs)}, not every ${timeWords(setUs)}`,
    );
    return raised.length === 0 ? [] : [`${who} send ${raised.join(", ")}`];
  };
  const all = [...said("a node", "client"), ...(hasRouters(settings) ? said("a router", "router") : [])];
  if (all.length === 0) return [];
  return [
    `on Meshtastic's public channel the firmware lets ${all.join("; and ")}. With a channel of your own, set publicChannel: false.`,
  ];
}

/** Warns if the sensor is sampled less often than nodes report. */
export function slowSensorWarnings(settings: Settings, context: ProtocolContext): string[] {
  const roles: readonly RoleName[] = settings.roles.sensor === 0 ? ["client"] : ["client", "sensor"];
  const intervals = roles.flatMap((role) => paceOf(settings, ROLES[role]).reading);
  return repeatWarnings(Math.min(...intervals.filter((every) => typeof every === "number")), context);
}

export function greatMeshWarnings(settings: Settings, context: ProtocolContext): string[] {
  const { report, scaleIntervals, nodeDatabase } = settings;
  const { nodes = 0, symbolUs = LONG_FAST_SYMBOL_US } = context;
  const known = Math.min(nodes, nodeDatabase + 1);
  const factor = congestionFactor(known, symbolUs);
  if (report.kind !== "clock" || !scaleIntervals || factor === 1) return [];
  const everyUs = paceOf(settings, ROLES.client).reading as number;
  return [
    `in a large mesh nodes send less often than configured, as the firmware does: one that hears of all ${known} sends a reading every ${timeWords(everyUs * factor)}, not every ${timeWords(everyUs)} (scaleIntervals). Sensors and routers do not (roles).`,
  ];
}
