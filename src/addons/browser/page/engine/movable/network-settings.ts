/** What-if settings of the network: node count, loss, battery, radio preset, listening interval and relay power. */

import { US_PER_MS } from "../../../../../../models/base/units.ts";
import type { batteryCatalogue } from "../../../../../../models/battery/catalogue.ts";
import { cells } from "../../../../../../models/battery/cells.ts";
import type { WorldSpec } from "../../../../../../sim/world-spec.ts";
import { toComparisonKeys } from "../../../../../loader/sweep/comparison-keys.ts";
import { isWithin, overriddenPaths, scenarioOfProtocols } from "../../../../../scenario/network-overrides.ts";
import { parseQuantity, printQuantity } from "../../../../../scenario/quantity.ts";
import type { Scenario } from "../../../../../scenario/resolved.ts";
import type { AdjustableSetting } from "../../messages.ts";
import {
  createOrderedSetting,
  createStep,
  formatInterval,
  isWithinBounds,
  type LocatedSetting,
  locateSetting,
  type ReadableSettings,
  roundNumber,
  roundTime,
  type SettingOverrides,
  STEP_FACTORS,
} from "./setting-steps.ts";

interface PowerSettings {
  readonly gateways: number;
  readonly mains?: unknown;
  readonly relays?: unknown;
}

/** Whether a radio preset is a LoRaWAN data rate. */
function isDataRate(preset: string): boolean {
  return /^DR\d+$/u.test(preset);
}

/**
 * Whether some nodes need others to reach a gateway.
 * @param nodes with mains-powered relays
 */
export function hasRelays(nodes: WorldSpec["nodes"]): boolean {
  return nodes.some(({ isLeaf, isGateway }) => !isGateway && isLeaf !== true);
}

/**
 * Offers a switch between battery relays (low-power listening, if supported) and mains relays (always on), which matters more than the
 * protocol. `undefined` if the scenario names its relays or can have none.
 */
export function relayPowerSetting(readable: ReadableSettings): AdjustableSetting | undefined {
  const { gateways, mains = "none", relays } = readable.nodes as PowerSettings;
  const { kind, preset } = readable.radio as { readonly kind: string; readonly preset?: string };
  const listening = locateSetting("radio.listening", readable);
  const supportsLpl = listening?.parameter.type === "variant" && "lpl" in listening.parameter.catalogue;
  const { kind: policy } = (listening?.value ?? {}) as { readonly kind?: string };
  // Abstract links are always on, and LoRaWAN devices talk only to gateways.
  const mayRelay = supportsLpl
    ? policy === "lpl" || policy === "always-on"
    : kind !== "link" && !isDataRate(preset ?? "");
  if (gateways === 0 || typeof mains !== "string" || relays !== undefined || !mayRelay) return undefined;
  const isOnMains = mains === "relays";
  const leaves = locateSetting("radio.leaves", readable);
  const toBatteries: SettingOverrides = [
    ["nodes.mains", "none"],
    ...(supportsLpl ? [["radio.listening", "lpl"] as const] : []),
    ...(leaves === undefined ? [] : [[leaves.path, null] as const]),
  ];
  const toMains: SettingOverrides = [
    ["nodes.mains", "relays"],
    ...(supportsLpl ? [["radio.listening", "always-on"] as const] : []),
  ];
  const steps = [
    createStep("on batteries", isOnMains ? toBatteries : []),
    createStep("on mains power", isOnMains ? [] : toMains),
  ];
  return { name: "nodes that relay", isOrdered: false, steps, own: isOnMains ? 1 : 0 };
}

/** From no interference to losing almost every third frame. Our choice, as in `resonance sweep --flip`. */
const LOSSES = ["0 %", "10 %", "20 %", "30 %"];

export function nodeCountSetting(readable: ReadableSettings): AdjustableSetting | undefined {
  const setting = locateSetting("nodes.count", readable);
  if (setting === undefined) return undefined;
  const current = Number(setting.value);
  const others = STEP_FACTORS.flatMap((factor) => {
    const count = Math.round(roundNumber(current * factor));
    if (factor === 1 || !isWithinBounds(count, setting.parameter)) return [];
    return [{ isMore: factor > 1, step: createStep(String(count), [[setting.path, count]]) }];
  });
  return createOrderedSetting({ name: "number of sensors" }, createStep(String(current), []), others);
}

/** Offers loss rates, except for burst-loss models. */
export function lossSetting(readable: ReadableSettings): AdjustableSetting | undefined {
  const setting = locateSetting("channel.loss", readable) ?? locateSetting("topology.link.loss", readable);
  const { kind, rate } = (setting?.value ?? {}) as { readonly kind?: string; readonly rate?: string };
  const current = kind === "none" || setting?.value === "none" ? LOSSES[0] : kind === "bernoulli" ? rate : undefined;
  if (setting === undefined || current === undefined) return undefined;
  const [ownKey, ...keys] = toComparisonKeys([current, ...LOSSES]);
  const others = LOSSES.flatMap((loss, i) =>
    keys[i] === ownKey ? [] : [{ isMore: keys[i] > ownKey, step: createStep(loss, [[setting.path, loss]]) }],
  );
  return createOrderedSetting({ name: "losses by interference" }, createStep(current, []), others);
}

/** Offers the scenario's battery and the catalogue's cells; `undefined` if batteries do not matter. */
export function batterySetting({ battery, radio, topology, verdict }: ReadableSettings): AdjustableSetting | undefined {
  const { link } = (topology ?? {}) as { readonly link?: { readonly kind?: string; readonly bitRate?: unknown } };
  const isLink = (radio as { readonly kind: string }).kind === "link";
  const isFree = isLink && (link?.kind === "ideal" || link?.bitRate === "unlimited");
  if (isFree || (verdict as { readonly by?: string } | undefined)?.by === "energy") return undefined;
  const { kind, capacity, ...more } = battery as {
    readonly kind: keyof typeof batteryCatalogue;
    readonly capacity?: string;
  };
  const steps = Object.entries(cells).map(([name, { summary, parameters }]) => {
    const keepsParameters = capacity === undefined && Object.keys(more).every((key) => key in parameters);
    const change = [keepsParameters ? "battery.kind" : "battery", name] as const;
    return createStep(summary.split(":")[0], name === kind ? [] : [change]);
  });
  const current = Object.keys(cells).indexOf(kind);
  if (current >= 0) return { name: "battery", isOrdered: false, steps, own: current };
  return { name: "battery", isOrdered: false, steps: [createStep(capacity ?? kind, []), ...steps], own: 0 };
}

/** Offers LoRaWAN data rates or mesh presets, whichever family the scenario uses. */
export function presetSetting(readable: ReadableSettings): AdjustableSetting | undefined {
  const isSameFamily = (name: string, current: string) => isDataRate(name) === isDataRate(current);
  return choiceSetting("radio.preset", readable, "radio preset", isSameFamily);
}

/** Offers the local networks between machines. */
export function localNetworkSetting(readable: ReadableSettings): AdjustableSetting | undefined {
  return choiceSetting("topology.link.network", readable, "network");
}

function choiceSetting(
  path: string,
  readable: ReadableSettings,
  name: string,
  isOffered: (option: string, current: string) => boolean = () => true,
): AdjustableSetting | undefined {
  const setting = locateSetting(path, readable);
  if (setting?.parameter.type !== "choice") return undefined;
  const own = String(setting.value);
  const options = setting.parameter.options.filter((option) => isOffered(option, own));
  const steps = options.map((option) => createStep(option, option === own ? [] : [[setting.path, option]]));
  return { name, isOrdered: false, steps, own: options.indexOf(own) };
}

const INTERVAL_NAME = "listening interval";
const LISTENING_LABELS = { name: INTERVAL_NAME, doing: "Listening" };
/** Labels by setting path. */
const INTERVAL_LABELS: { readonly [path: string]: Pick<AdjustableSetting, "name" | "doing" | "about"> } = {
  "radio.listening.interval": { ...LISTENING_LABELS, about: "Nodes sleep in between." },
  "radio.listening.period": { ...LISTENING_LABELS, about: "Nodes sleep in between." },
  "radio.leaves.period": { ...LISTENING_LABELS, about: "Sensors sleep in between." },
  "radio.listening.pollInterval": {
    name: INTERVAL_NAME,
    doing: "Polling",
    about: "Nodes sleep, and poll for messages.",
  },
  "radio.leaves.pollInterval": {
    name: INTERVAL_NAME,
    doing: "Polling",
    about: "Sensors sleep, and poll for messages.",
  },
};

/** Which battery-powered nodes sleep between messages. */
export interface Sleepers {
  /** Nodes that do not relay. */
  readonly leaves: boolean;
  /** Duty-cycled relays. */
  readonly relays: boolean;
}

const isLeafPath = (path: string) => path.startsWith("radio.leaves.");

/** Offers a listening or poll interval that all protocols have; without sleeping relays, that of the leaves takes precedence. */
export function listeningSetting(scenario: Scenario, { leaves, relays }: Sleepers): AdjustableSetting | undefined {
  const paths = Object.keys(INTERVAL_LABELS).filter((path) => leaves || !isLeafPath(path));
  const inOrder = relays ? paths : paths.toSorted((a, b) => +isLeafPath(b) - +isLeafPath(a));
  for (const path of inOrder) {
    const intervals = Object.keys(scenario.settings.protocols).map((name) => findInterval(scenario, name, path));
    if (intervals.every((interval) => interval !== undefined)) return intervalSetting(path, intervals);
  }
  return undefined;
}

interface Interval extends LocatedSetting {
  readonly us: number;
}

/** The interval that a protocol uses, with the path that sets it: its own, or the scenario's. */
function findInterval(scenario: Scenario, protocol: string, path: string): Interval | undefined {
  const setting = locateSetting(path, scenarioOfProtocols(scenario, [protocol]).readable);
  const parsed = parseQuantity("time", String(setting?.value));
  if (setting === undefined || !parsed.ok) return undefined;
  const isOwn = overriddenPaths(scenario, protocol).some((own) => isWithin(path, own));
  return { ...setting, path: isOwn ? `protocols.${protocol}.${path}` : path, us: parsed.value };
}

/** All protocols' intervals scale together, as their thresholds do. The shortest takes round values. */
function intervalSetting(path: string, intervals: readonly Interval[]): AdjustableSetting | undefined {
  const shortestUs = Math.min(...intervals.map(({ us }) => us));
  const others = STEP_FACTORS.flatMap((factor) => {
    const scale = roundTime(shortestUs * factor) / shortestUs;
    const scaled = intervals.map((interval) => ({
      ...interval,
      us: Math.round((interval.us * scale) / US_PER_MS) * US_PER_MS,
    }));
    if (factor === 1 || !scaled.every(({ us, parameter }) => isWithinBounds(us, parameter))) return [];
    const changes = new Map(scaled.map((interval) => [interval.path, printQuantity("time", interval.us)]));
    return [{ isMore: factor > 1, step: createStep(formatIntervals(scaled), [...changes]) }];
  });
  return createOrderedSetting(INTERVAL_LABELS[path], createStep(formatIntervals(intervals), []), others);
}

function formatIntervals(intervals: readonly Interval[]): string {
  const [lowUs, highUs] = [Math.min, Math.max].map((pick) => pick(...intervals.map(({ us }) => us)));
  if (lowUs === highUs) return formatInterval(lowUs);
  return `every ${printQuantity("time", lowUs)} to ${printQuantity("time", highUs)}`;
}
