/** Expands `compare: { deadband: 1 °C }` into five ordinary protocols. It names them and gives them one deadband, and sets nothing else. */

import type { RadioModel } from "../../sim/radio/radio-model.ts";
import { builtInCatalogues } from "../scenario/built-in-catalogues.ts";
import { COMPARED_ROWS, COMPARED_TITLES } from "../scenario/describe-compare.ts";
import { surveySources } from "../scenario/describe-traffic.ts";
import type { FreeSettings } from "../scenario/description.ts";
import { isResonance, profileOf, sendsBy, usesNetworkServer } from "../scenario/protocol-profile.ts";
import { isSettings, sectionOf } from "../scenario/shape.ts";
import { kindOf } from "../scenario/short-forms.ts";
import type { InvalidSetting, SettingPath } from "../scenario/value-error.ts";
import type { Site } from "./site.ts";

const NUMERIC_SENSORS = "numeric readings, one at a time";
const OTHER_SENSORS = ["text", "quantities", "windows", "bearing"];
const DEADBAND_PATH = ["compare", "deadband"];

/** Adds the rows of a scenario's `compare`. Whatever the scenario writes takes precedence. Resonance's rows get their thresholds later. */
export function addComparedRows(site: Site): void {
  const { draft } = site;
  if (draft.root.compare === undefined) return;
  const deadband = { value: sectionOf(draft.root.compare).deadband as string | number, path: DEADBAND_PATH };
  const own = draft.root.protocols ?? {};
  const refusal = findRefusal(site, deadband.value);
  if (refusal !== undefined || !isSettings(own)) {
    site.refuse(refusal ?? { path: ["protocols"], about: "value", expected: "rows to change or add, by name" });
    return;
  }
  const names = COMPARED_ROWS.filter((name) => site.settings.compare!.only?.includes(name) ?? true);
  const usual = new Map([
    ...names.map((name) => [name, usualRow(name, deadband.value)] as const),
    ...Object.entries(own).flatMap(([name, entry]) => {
      const kind = kindOf(name, entry);
      if (!takesDeadband(kind) || names.some((row) => row === name)) return [];
      return [[name, { kind, ...(!isResonance(kind) && { delta: deadband.value }) }] as const];
    }),
  ]);
  const rows = Object.fromEntries([...usual].map(([name, row]) => [name, mergeRow(name, row, own[name])]));
  const kept = [...usual].flatMap(([name, row]) => (isReplaced(name, row, own[name]) ? [] : name));
  const filtered = kept.filter((name) => name !== "mqtt" && !hasFilter(own[name]));
  const ofResonance = filtered.filter((name) => isResonance(kindOf(name, rows[name])));
  const inOrder = (entries: FreeSettings) => ({ ...Object.fromEntries(names.map((name) => [name, {}])), ...entries });
  site.set(["protocols"], inOrder({ ...own, ...rows }));
  // The rows' names count as written, but their settings do not.
  draft.written = { ...draft.written, protocols: inOrder(own) };
  draft.compared = filtered;
  for (const name of ofResonance) draft.deadbands.set(name, deadband);
}

/** The remedy for an error of a whole row that `compare` added, and that the file therefore lacks. */
export function comparedRowHint([section, name, ...inner]: SettingPath, { compare }: FreeSettings): string | undefined {
  const isAdded = compare !== undefined && section === "protocols" && COMPARED_ROWS.some((row) => row === name);
  return isAdded && inner.length === 0
    ? "This row comes from compare; to leave it out, list the others under compare.only"
    : undefined;
}

/** Whether a row that `protocols` adds filters like one of the five, and so gets their deadband. */
function takesDeadband(kind: unknown): boolean {
  const isMqtt = profileOf(kind).side === "MQTT" && profileOf(kind).filter?.rule === "deadband";
  return isResonance(kind) || isMqtt || sendsBy(kind, "relayed", "deadband");
}

function hasFilter(entry: unknown): boolean {
  const { delta, threshold } = sectionOf(entry);
  return (delta ?? threshold) !== undefined;
}

/** The site's radio, if it is a built-in one. */
function radioOf({ settings: { radio } }: Site): RadioModel | undefined {
  const radios: { readonly [kind: string]: RadioModel | undefined } = builtInCatalogues.radios;
  return radios[radio.kind];
}

/** Why a site cannot be compared in this way, if it cannot. */
function findRefusal(site: Site, deadband: string | number): InvalidSetting | undefined {
  const refuse = (found: string, expected: string, hint: string): InvalidSetting => ({
    path: ["compare"],
    about: "key",
    found,
    expected,
    hint,
  });
  const { radio, nodes, topology } = site.settings;
  const sources = [site.settings, ...(nodes.groups ?? [])];
  const other = sources.map(({ sensor }) => String(sensor?.kind)).find((kind) => OTHER_SENSORS.includes(kind));
  const radios = "the radio ieee802154, wifi, or lora with nodes.placement";
  if (other !== undefined)
    return refuse(
      `the sensor ${other}`,
      NUMERIC_SENSORS,
      other === "quantities"
        ? "write one quantity as sensor, and the rest under otherSensors. For a log, `resonance init FILE --value A,B` drafts that"
        : "list the protocols instead, such as protocols: [mqtt, resonance]. For a log, `resonance init FILE` drafts them",
    );
  if (!surveySources(site.settings).hasSensors)
    return refuse(
      "no sensor",
      NUMERIC_SENSORS,
      "add a sensor. Generated traffic has no readings to filter, so for that, write protocols: [mqtt, mqtt-sn, send-all]",
    );
  if (radio.kind === "link")
    return refuse("links without a radio", radios, "add radio: ieee802154, or write protocols: [mqtt, resonance]");
  if (radioOf(site)?.server !== undefined && topology !== undefined)
    return refuse("LoRa on a topology", radios, "LoRaWAN is a star, so replace topology by nodes.placement");
  if (radioOf(site)?.advice.comparison === undefined) {
    const reason =
      radioOf(site)?.carriesStreams === false
        ? "MQTT cannot run on this radio, which carries no IP, and only Resonance's shortest vectors fit its frames. "
        : "";
    return refuse(
      `the radio ${radio.kind}`,
      radios,
      `${reason}To measure what a deadband saves, write protocols: { send-all: {}, deadband: { delta: ${deadband} } }`,
    );
  }
  const { server } = radioOf(site)!;
  const hasServerRows = site.settings.compare!.only?.some(usesNetworkServer) ?? true;
  if (
    server !== undefined &&
    hasServerRows &&
    !server.isSelected(server.settingsFor(sectionOf(site.draft.root.radio), true))
  )
    return refuse(
      "LoRa settings that LoRaWAN lacks",
      "one network for all rows",
      "MQTT needs LoRaWAN, so write one of its data rates, such as radio: { kind: lora, preset: DR3 }",
    );
  if (nodes.gateways === 0)
    return refuse("no gateway", "a gateway for MQTT's broker", "remove nodes.gateways, or list the protocols instead");
  return undefined;
}

/** A row before the scenario's own entry changes it. Resonance's thresholds follow once their encoders are known. */
function usualRow(name: (typeof COMPARED_ROWS)[number], delta: string | number): FreeSettings {
  const title = COMPARED_TITLES.get(name);
  return { ...(title && { title }), ...((name === "mqtt-deadband" || name === "mqtt-sn") && { delta }) };
}

/** Whether the scenario's entry of a row's name is another protocol. */
function isReplaced(name: string, usual: FreeSettings, written: unknown): boolean {
  const kind = kindOf(name, usual);
  return kindOf(String(kind), written) !== kind;
}

function mergeRow(name: string, usual: FreeSettings, written: unknown): unknown {
  if (isReplaced(name, usual, written)) return written;
  const { kind, ...own } = sectionOf(written);
  const isEntry = isSettings(written ?? {}) || typeof written === "string";
  const given = Object.entries(own).filter(([, value]) => value !== null);
  return isEntry ? { ...usual, ...Object.fromEntries(given) } : written;
}
