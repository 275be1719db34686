/**
 * Derives the packing and the form of a row that aligns a list of text encoders. A map between two models' spaces adds its error to that of a
 * ternary vector, so fewer texts are understood. Rotated copies of one encoder map exactly, and keep the shorter form.
 */

import { sectionOf } from "../../scenario/shape.ts";
import { listedEncoders } from "../../scenario/short-forms.ts";
import type { Row } from "../row.ts";
import type { Site } from "../site.ts";

/** The packings that carry 255 steps. `float32` has a form of its own. */
const STEP_PACKINGS: readonly unknown[] = ["i8", "f16"];

export function deriveAlignedTexts(site: Site): void {
  if (!site.sensors.some(({ settings }) => (settings.kind as string) === "text")) return;
  for (const row of site.rows) if (row.comparesVectors && row.has("alignment")) deriveForRow(site, row);
}

function deriveForRow(site: Site, row: Row): void {
  const { entry } = row;
  const list = listedEncoders(entry, site.draft.root);
  const forms = list.map((member) => sectionOf(member).form ?? undefined);
  if (list.length < 2 || forms.some((form) => (form ?? "steps") !== "steps")) return;
  const ownForm = sectionOf(entry.encoder).form ?? "steps";
  if (ownForm !== "steps" || !STEP_PACKINGS.includes(entry.vector ?? "i8")) return;
  site.derive(row.path("vector"), "i8", "it carries the 255 steps of aligned texts");
  const reason = "fewer aligned texts are understood in the ternary form";
  const listPath = row.path("encoder", ...(Array.isArray(entry.encoder) ? [] : ["of"]));
  if (site.isOpen(listPath)) {
    if (forms.includes(undefined)) site.derive(row.path("encoder", "form"), "steps", reason);
    return;
  }
  site.set(listPath, list.map(sectionOf));
  for (const at of list.keys()) site.derive([...listPath, at, "form"], "steps", reason);
}
