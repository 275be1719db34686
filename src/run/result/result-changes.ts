/** Reads the list of the model changes that affect results, for all commands that compare versions. */
import { VERSION } from "../version.ts";
import table from "./result-changes.json" with { type: "json" };

/** The parts of the models that only some scenarios use. `gateways` means several, `leaves` those that sleep beside relays with low-power listening, and `accelerator` also an encoder with a measured energy. */
export const MODEL_PARTS = [
  "radio",
  "wifi",
  "ble",
  "lora",
  "tsch",
  "rpl",
  "leaves",
  "tcp",
  "gateways",
  "mobility",
  "traffic",
  "windows",
  "tables",
  "texts",
  "text-networks",
  "float32",
  "counter",
  "phase-lock",
  "ftsp",
  "lpl",
  "csl",
  "silent-nodes",
  "logs",
  "hidden-states",
  "default-anchors",
  "minimum-interval",
  "link-files",
  "faults",
  "kibam",
  "solar",
  "accelerator",
  "alignment",
  "replaced-encoders",
  "mesh-scope",
  "mesh-reports",
  "batches",
  "long-queue",
  "uneven-readings",
  "modules",
  "jobs",
  "meshcore",
  "meshtastic",
  "coap",
  "trained-encoders",
  "studies",
  "mqtt-sn",
  "nearby-subscribers",
  "destinations",
] as const;
export type ModelPart = (typeof MODEL_PARTS)[number];

/** A change that can affect any scenario, or only those that use all of some parts. */
export type ResultChange = string | { readonly text: string; readonly onlyWith: readonly ModelPart[] };

/**
 * Changes by version; versions that change no result are omitted. Add only at the end, since the findings store their count.
 * The compiler takes the file's parts for any strings, so a test checks them.
 */
const CHANGES = table as { readonly [version: string]: readonly ResultChange[] };

const order = new Intl.Collator("en", { numeric: true });

/** Whether a version is newer than this one, so that its changes are unknown. */
export function isNewer(version: string): boolean {
  return order.compare(version, VERSION) > 0;
}

/** Whether one version is older than another. */
export function precedes(version: string, later: string): boolean {
  return order.compare(version, later) < 0;
}

/** Result-affecting changes since a version; none for this or a newer one. */
export function scopedChangesSince(version: string): readonly ResultChange[] {
  return Object.entries(CHANGES).flatMap(([since, changes]) =>
    order.compare(version, since) < 0 && !isNewer(since) ? changes : [],
  );
}

/** The sentence that describes a change. */
export function changeText(change: ResultChange): string {
  return typeof change === "string" ? change : change.text;
}

/** The sentences of {@link scopedChangesSince}. */
export function changesSince(version: string): readonly string[] {
  return scopedChangesSince(version).map(changeText);
}

/** A note on the version that wrote a file or folder; `undefined` if it is this version. */
export function versionSentence(what: string, writtenBy: string): string | undefined {
  if (writtenBy === VERSION) return undefined;
  const written = `${what} was written by resonance-sim ${writtenBy}`;
  if (isNewer(writtenBy)) return `${written}, which is newer than this one, ${VERSION}: results may differ.`;
  if (changesSince(writtenBy).length === 0)
    return `${written}; this is ${VERSION}, which should give the same results.`;
  return `${written}; this is ${VERSION}, which models some things differently: results may differ.`;
}
