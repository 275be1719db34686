/** Which changes of the models can affect a study. In doubt, a part counts as used. */
import assert from "node:assert/strict";
import type { ModelPart, ResultChange } from "../../run/result-changes.ts";
import { findMobility } from "../../run/setup/movement.ts";
import type { FreeSettings } from "../../scenario/description.ts";
import { collectFiles } from "../../scenario/file-references.ts";
import { splitByNetwork } from "../../scenario/network-overrides.ts";
import type { Scenario, Settings } from "../../scenario/resolved.ts";
import { sampleCells } from "../../scenario/sweep/cells.ts";
import { loadSweep } from "../../scenario/sweep/load-sweep.ts";
import { selectInSweep } from "../../study/protocol-selection.ts";
import { read } from "../project.ts";
import type { StudyDefinition } from "./definition.ts";

const USES: { readonly [part in ModelPart]: (settings: Settings) => boolean } = {
  radio: ({ radio }) => radio.kind !== "link",
  wifi: ({ radio }) => radio.kind === "wifi",
  ble: ({ radio }) => radio.kind === "ble",
  lora: ({ radio }) => radio.kind === "lora",
  tsch: ({ radio }) => radio.kind === "ieee802154" && radio.listening.kind === "tsch",
  // Moving leaves use RPL's messages even with precomputed routes.
  rpl: (settings) => settings.routing === "rpl" || USES.mobility(settings),
  leaves: ({ radio }) => radio.kind === "ieee802154" && radio.listening.kind === "lpl" && radio.leaves !== undefined,
  // On LoRa, MQTT starts at the network server.
  tcp: (settings) =>
    !USES.lora(settings) &&
    Object.values(settings.protocols).some(({ kind }) => kind === "mqtt" || kind === "mqtt-deadband"),
  gateways: ({ nodes }) => nodes.gateways > 1,
  mobility: ({ nodes }) => findMobility(nodes) !== undefined,
  traffic: ({ traffic, nodes }) => [{ traffic }, ...(nodes.groups ?? [])].some((owner) => owner.traffic !== undefined),
  windows: ({ sensor }) => sensor.kind === "windows",
  // Logs of readings or texts, and files of positions, links or tracks.
  tables: (settings) =>
    collectFiles(settings, "/").some(
      ({ path }) => !path.includes("encoder") && !(path[0] === "sensor" && USES.windows(settings)),
    ),
  texts: ({ sensor }) => (sensor.kind as string) === "text",
  "text-networks": (settings) => hasSetting(settings, "backend"),
  float32: ({ protocols }) => hasSetting(protocols, "vector", (value: unknown) => value === "float32"),
  "minimum-interval": (settings) => hasSetting(settings, "apart", (value: unknown) => value !== 0),
  logs: (settings) =>
    !USES.windows(settings) && collectFiles(settings, "/").some(({ path }) => path.includes("sensor")),
  "hidden-states": ({ protocols }) => hasSetting(protocols, "precision") || hasSetting(protocols, "states"),
  counter: ({ protocols }) => hasSetting(protocols, "forward", ({ kind }) => kind === "counter"),
  "phase-lock": ({ protocols }) => hasSetting(protocols, "coupling"),
  ftsp: ({ protocols }) => hasSetting(protocols, "coupling", (value: unknown) => value === "root"),
  lpl: ({ radio, nodes }) => hasSetting([radio, nodes.groups], "kind", (value: unknown) => value === "lpl"),
  csl: ({ radio }) => hasSetting(radio, "kind", (value: unknown) => value === "csl"),
  "silent-nodes": ({ nodes }) => hasSetting(nodes.groups, "sensor", ({ kind }) => kind === "none"),
  "link-files": ({ topology, channel }) => topology?.kind === "file" || channel?.links !== undefined,
  solar: (settings) => hasSetting(settings, "solar"),
  faults: ({ faults = [] }) => faults.length > 0,
  kibam: (settings) => hasSetting(settings, "battery", ({ kind }) => kind === "kibam"),
  accelerator: (settings) =>
    hasSetting(settings, "accelerator", ({ kind }) => kind !== "cpu") || hasSetting(settings, "energy"),
  alignment: ({ protocols }) => hasSetting(protocols, "alignment"),
  "default-anchors": ({ protocols }) => hasSetting(protocols, "alignment", ({ anchors }) => anchors === undefined),
  "replaced-encoders": ({ protocols }) => hasSetting(protocols, "replaced", (value) => typeof value === "number"),
  "mesh-scope": ({ protocols }) => hasSetting(protocols, "scope", (value: unknown) => value === "mesh"),
  "mesh-reports": ({ protocols }) => hasSetting(protocols, "report"),
  batches: ({ protocols }) => hasSetting(protocols, "batch"),
  "uneven-readings": (settings) =>
    !USES.texts(settings) &&
    (USES.logs(settings) ||
      hasSetting([settings.sensor, settings.nodes.groups], "jitter", (value: unknown) => value !== 0) ||
      hasSetting([settings.sensor, settings.nodes.groups], "arrivals", (value: unknown) => value === "poisson")),
  modules: ({ protocols }) => hasSetting(protocols, "from"),
  // These protocols compute between their samples too.
  jobs: (settings) =>
    USES.alignment(settings) ||
    USES.modules(settings) ||
    Object.values(settings.protocols).some(({ kind }) => kind === "asking"),
  meshcore: ({ protocols }) => Object.values(protocols).some(({ kind }) => kind === "meshcore"),
  "mqtt-sn": ({ protocols }) => Object.values(protocols).some(({ kind }) => kind === "mqtt-sn"),
  "nearby-subscribers": ({ audience }) => audience.hops !== undefined,
};

/** Whether a key, at any depth, has a value that is not `off`. */
function hasSetting(settings: unknown, key: string, isUsed = (_: FreeSettings) => true): boolean {
  if (typeof settings !== "object" || settings === null) return false;
  return Object.entries(settings).some(([name, value]) =>
    name === key ? value !== undefined && value !== "off" && isUsed(value) : hasSetting(value, key, isUsed),
  );
}

/** The parts that any protocol of a study uses with any swept value. */
export function partsUsedBy({ file, set = [], only }: Omit<StudyDefinition, "measure">): ReadonlySet<string> {
  const whole = loadSweep(read(file), { file, set });
  assert.ok(whole.ok, `${file} does not load.`);
  const sweep = selectInSweep(whole, only);
  const scenarios = [...sampleCells(sweep.axes, sweep.except)].map(({ parameters }) => {
    const cell = sweep.scenario(parameters);
    assert.ok(cell.ok, `A cell of ${file} does not load.`);
    return cell.scenario;
  });
  return partsUsedIn(scenarios);
}

/** The parts that any protocol of these scenarios uses. */
function partsUsedIn(scenarios: readonly Scenario[]): ReadonlySet<string> {
  const networks = scenarios.flatMap(splitByNetwork).map(({ settings }) => settings);
  return new Set(Object.entries(USES).flatMap(([part, isUsed]) => (networks.some(isUsed) ? [part] : [])));
}

export function changesAffecting(changes: readonly ResultChange[], used: ReadonlySet<string>): readonly ResultChange[] {
  return changes.filter((change) => typeof change === "string" || change.onlyWith.every((part) => used.has(part)));
}
