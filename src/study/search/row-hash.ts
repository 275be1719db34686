/** Ties an entry of a scenario's `tuned` to the settings that the search chose. */

import type { FreeSettings } from "../../scenario/description.ts";
import { isWithin } from "../../scenario/network-overrides.ts";
import { isSettings, valueAt } from "../../scenario/shape.ts";
import { hashData } from "../store/canonical-json.ts";
import type { TunedProtocol } from "./summary.ts";

/** The hash guards against edits, and not against forgery. */
const DIGITS = 8;

/** Hashes a protocol's settings in a scenario as written, with those that its sweep varies. */
export function hashRow(written: FreeSettings, protocol: string): string {
  const swept = [valueAt(written, ["sweep"]), valueAt(written, ["sweep", "together"])]
    .flatMap((section) => (isSettings(section) ? Object.entries(section) : []))
    .filter(([path]) => isWithin(path, `protocols.${protocol}`));
  // The letter keeps YAML from reading it as a number.
  return `h${hashData([valueAt(written, ["protocols", protocol]), Object.fromEntries(swept)]).slice(0, DIGITS)}`;
}

/** Marks the entries whose protocols no longer have the settings that were hashed. */
export function markEditedRows(tuned: readonly TunedProtocol[], written: FreeSettings): readonly TunedProtocol[] {
  return tuned.map((entry) => (entry.hash === hashRow(written, entry.protocol) ? entry : { ...entry, isEdited: true }));
}
