/** Which columns of its log a sensor reads. Nothing else can be said about a log until that is settled. */

import { importers } from "../../addons/assembled.ts";
import { sectionOf } from "../../scenario/shape.ts";
import { logOpener } from "../input-formats.ts";
import { answer, type Site, toRefusal } from "../site.ts";

export function settleLogColumns(site: Site): void {
  const sensor: { readonly kind: string; readonly file?: string | readonly string[] | undefined } =
    site.settings.sensor;
  if (importers === undefined || sensor.file === undefined) return;
  if (site.inputs.errors.some(({ path }) => path[0] === "sensor")) return;
  // `node: none` names no column, so only the written form has it.
  const stated = { ...sectionOf(site.draft.written.sensor), ...sectionOf(site.draft.root.sensor) };
  const asked = { ...stated, file: [sensor.file].flat()[0] };
  const set = site.inputs.files.filter(({ isSet }) => isSet);
  const questions =
    set.length > 0 ? importers.sets!.ask(set, asked) : importers.askColumns(asked, logOpener(site.inputs));
  for (const { setting, text, choices } of questions) {
    const path = ["sensor", setting];
    const answers = choices.map(({ name, about }) => answer(path, name, about));
    if (choices.length === 1 && site.isOpen(path)) site.derive(path, choices[0].name, "no other column suits");
    else site.refuse(toRefusal({ path, text, answers }));
  }
}
