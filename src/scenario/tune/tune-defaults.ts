/** The defaults that hold only under `tune`: routing at its real cost, reachable destinations, and placeholders for the filters that the search chooses. */

import type { Parameter, Parameters, VariantCatalogue } from "../../../models/base/parameters.ts";
import { findRadio } from "../../../sim/radio/medium-factory.ts";
import { type FreeSettings, type MutableSettings, scenarioDescription } from "../description.ts";
import { formsMesh, usesBroker, usesNetworkServer } from "../protocol-profile.ts";
import type { Scenario } from "../resolved.ts";
import { isSettings, sectionOf } from "../shape.ts";
import { kindOf } from "../short-forms.ts";
import { toSweptValue } from "../sweep/format-value.ts";

const FILTER_NAMES = ["threshold", "delta", "margin"];

/**
 * Fills them into a scenario whose short forms are expanded. It replaces sections of `root`, and changes none in place.
 * @returns the dotted paths of the placeholders
 */
export function applyTuneDefaults(root: MutableSettings): readonly string[] {
  const { tune, protocols, audience } = root;
  if (tune === undefined || !isSettings(protocols)) return [];
  const kinds = Object.entries(protocols).map(([name, entry]) => String(kindOf(name, entry)));
  if (root.routing === undefined && offersRpl(root, kinds)) root.routing = "rpl";
  keepStationsReachable(root);
  const tolerance = isSettings(audience) ? audience.tolerance : undefined;
  const placeholders: string[] = [];
  const fill = (catalogue: VariantCatalogue, usualKind: string, input: unknown, path: string): unknown => {
    const entry = typeof input === "string" ? { kind: input } : (input ?? {});
    const kind = String(kindOf(usualKind, entry));
    if (!isSettings(entry) || !Object.hasOwn(catalogue, kind)) return input;
    const before = placeholders.length;
    const filled: MutableSettings = { ...entry };
    for (const [key, member] of Object.entries<Parameter>(catalogue[kind].parameters as Parameters)) {
      if (member.type === "variant" && entry[key] !== undefined)
        filled[key] = fill(member.catalogue, member.default ?? "", entry[key], `${path}.${key}`);
      const value = entry[key] === undefined ? placeholderOf(key, member, tolerance) : undefined;
      if (value === undefined) continue;
      filled[key] = value;
      placeholders.push(`${path}.${key}`);
    }
    return placeholders.length > before ? filled : input;
  };
  const { catalogue } = scenarioDescription.protocol;
  root.protocols = Object.fromEntries(
    Object.entries(protocols).map(([name, entry]) => [name, fill(catalogue, name, entry, `protocols.${name}`)]),
  );
  return placeholders;
}

/** Wi-Fi's default, deep sleep, has no downlink, so it would be refused before the search could choose a mode that has one. */
function keepStationsReachable(root: MutableSettings): void {
  const { radio, nodes } = root;
  const groups = isSettings(nodes) && Array.isArray(nodes.groups) ? nodes.groups.filter(isSettings) : [];
  const hasDownlinks = [root, ...groups].some(
    ({ traffic }) => isSettings(traffic) && (traffic.to ?? "gateways") !== "gateways",
  );
  if (hasDownlinks && findRadio(kindOf("link", radio))?.needsAccessPoint)
    root.radio = { sleep: "off", ...(isSettings(radio) ? radio : { kind: radio }) };
}

/** A valid value for a filter that must otherwise be written; `undefined` for other settings. */
function placeholderOf(key: string, member: Parameter, tolerance: unknown): unknown {
  const isSensorValue = member.type === "quantity" && member.dimension === "sensor";
  if (!isSensorValue && member.type !== "number") return undefined;
  const { optional, default: usual, tuning, minimum, exclusiveMinimum, maximum } = member;
  if (optional || usual !== undefined || (tuning === undefined && !FILTER_NAMES.includes(key))) return undefined;
  const lowest = minimum ?? (exclusiveMinimum === undefined ? 0 : Math.min(exclusiveMinimum + 1, maximum ?? Infinity));
  return (isSensorValue ? tolerance : undefined) ?? lowest;
}

/** Whether RPL can run in this network for one of these kinds of protocol. Those that need no routes run without it anyway. */
function offersRpl({ radio, nodes, topology }: FreeSettings, kinds: readonly string[]): boolean {
  if (!isSettings(nodes) || nodes.gateways === 0) return false;
  const model = findRadio(kindOf("link", radio));
  if (model?.needsAccessPoint) return (nodes.mains ?? "none") !== "none" && !kinds.every(usesBroker);
  if (!model?.isDrivable) return true;
  // Bluetooth's advertisements have no room for RPL's messages.
  if (model.server === undefined) return false;
  const isStar = topology === undefined && kinds.some(usesNetworkServer) && !kinds.some(formsMesh);
  return !isStar && !kinds.every((kind) => usesNetworkServer(kind) || formsMesh(kind));
}

/** The paths of the placeholders in the protocols that a scenario has now, which may be a selection. */
export function placeholdersIn({ placeholders = [], settings }: Scenario): readonly string[] {
  return placeholders.filter((path) => Object.hasOwn(settings.protocols, path.split(".")[1]));
}

/** The overrides that remove a scenario's `tune` section and keep its defaults, so that a sweep simulates what `run` does. */
export function overridesWithoutTuning(scenario: Scenario): readonly string[] {
  const { tune, written, readable, derived, unasked = [] } = scenario;
  if (tune === undefined) return [];
  const placeholders = placeholdersIn(scenario);
  // Without a search, a threshold that is a share of the encoder's range needs that range stated.
  const hasShare =
    placeholders.some((path) => path.endsWith(".threshold")) ||
    Object.values(sectionOf(written.protocols)).some((entry) => typeof sectionOf(entry).threshold === "number");
  const ranges = hasShare ? derived.filter(({ path }) => path.endsWith("encoder.range")) : [];
  const valueAt = (path: string): unknown =>
    path.split(".").reduce<unknown>((part, key) => (isSettings(part) ? part[key] : undefined), readable);
  return [
    "tune=null",
    ...[...unasked, ...ranges].map(({ path, value }) => `${path}=${toSweptValue(value)}`),
    ...(written.routing === undefined && kindOf("", readable.routing) === "rpl" ? ["routing=rpl"] : []),
    ...((valueAt("radio.sleep.kind") ?? valueAt("radio.sleep")) === "off" ? ["radio.sleep=off"] : []),
    ...placeholders.map((path) => `${path}=${valueAt(path)}`),
  ];
}
