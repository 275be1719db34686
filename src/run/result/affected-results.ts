/** Which changes of the models can affect a scenario. In doubt, a part counts as used. */

import { findRadio } from "../../../sim/radio/medium-factory.ts";
import type { FreeSettings } from "../../scenario/description.ts";
import { collectFiles } from "../../scenario/file-references.ts";
import { splitByNetwork } from "../../scenario/network-overrides.ts";
import { profileOf, usesTcp } from "../../scenario/protocol-profile.ts";
import type { Scenario, Settings } from "../../scenario/resolved.ts";
import { valueAt } from "../../scenario/shape.ts";
import { findMobility } from "../site/movement.ts";
import { changeText, type ModelPart, type ResultChange, scopedChangesSince } from "./result-changes.ts";

/** The parts that are kinds of radio or protocol, and named as in a scenario. Those of add-ons are not among the core's types. */
type KindPart = Settings["radio"]["kind"] | Settings["protocols"][string]["kind"] | "meshcore" | "meshtastic";

const USES: { readonly [part in Exclude<ModelPart, KindPart>]: (settings: Settings) => boolean } = {
  radio: ({ radio }) => radio.kind !== "link",
  tsch: ({ radio }) => hasSetting(radio, "listening", ({ kind }) => kind === "tsch"),
  // Moving leaves use RPL's messages even with precomputed routes.
  rpl: (settings) =>
    settings.routing === "rpl" || USES.mobility(settings) || (settings.routing === "repaired" && USES.faults(settings)),
  leaves: ({ radio }) => hasSetting(radio, "listening", ({ kind }) => kind === "lpl") && hasSetting(radio, "leaves"),
  // Where nodes cannot run TCP, MQTT starts behind the gateways.
  tcp: (settings) => findRadio(settings.radio.kind)?.carriesStreams !== false && hasProtocol(settings, usesTcp),
  gateways: ({ nodes }) => nodes.gateways > 1,
  mobility: ({ nodes }) => findMobility(nodes) !== undefined,
  traffic: ({ traffic, nodes }) => [{ traffic }, ...(nodes.groups ?? [])].some((owner) => owner.traffic !== undefined),
  windows: ({ sensor }) => (sensor.kind as string) === "windows",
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
  destinations: (settings) => hasSetting(settings, "traffic", ({ to }) => to !== undefined),
  "mesh-reports": ({ protocols }) => hasSetting(protocols, "report"),
  batches: ({ protocols }) => hasSetting(protocols, "batch"),
  "long-queue": ({ radio }) => {
    const model = findRadio(radio.kind);
    const usualFrames = Number(valueAt(model?.parameters, ["queue", "default"]));
    return (
      model?.parameters.queuePackets !== undefined &&
      hasSetting(radio, "queue", (frames) => Number(frames) > usualFrames)
    );
  },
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
    hasProtocol(settings, (kind) => profileOf(kind).events === "questions"),
  "trained-encoders": (settings) => hasSetting(settings, "encoder", ({ kind }) => kind === "trained"),
  // What sweeps, searches and other commands make of runs changes no run.
  studies: () => false,
  "nearby-subscribers": ({ audience }) => audience.hops !== undefined,
};

function hasProtocol({ protocols }: Settings, isSought: (kind: string) => boolean): boolean {
  return Object.values(protocols).some(({ kind }) => isSought(kind));
}

/** Whether a key, at any depth, has a value that is not `off`. */
function hasSetting(settings: unknown, key: string, isUsed = (_: FreeSettings) => true): boolean {
  if (typeof settings !== "object" || settings === null) return false;
  return Object.entries(settings).some(([name, value]) =>
    name === key ? value !== undefined && value !== "off" && isUsed(value) : hasSetting(value, key, isUsed),
  );
}

/** The parts that any protocol of these scenarios uses. */
export function partsUsedIn(scenarios: readonly Scenario[]): ReadonlySet<string> {
  const networks = scenarios.flatMap(splitByNetwork).map(({ settings }) => settings);
  const parts = Object.entries(USES).flatMap(([part, isUsed]) => (networks.some(isUsed) ? [part] : []));
  const kinds = networks.flatMap(({ protocols }) => Object.values(protocols).map(({ kind }) => kind));
  const builtIn = kinds.filter((kind) => !profileOf(kind).isUserCode);
  return new Set([...networks.map(({ radio }) => radio.kind), ...builtIn, ...parts]);
}

export function changesAffecting(changes: readonly ResultChange[], used: ReadonlySet<string>): readonly ResultChange[] {
  return changes.filter((change) => typeof change === "string" || change.onlyWith.every((part) => used.has(part)));
}

/** The sentences on the changes since a version that can affect any of these scenarios. */
export function correctionsSince(version: string, scenarios: readonly Scenario[]): readonly string[] {
  return changesAffecting(scopedChangesSince(version), partsUsedIn(scenarios)).map(changeText);
}
