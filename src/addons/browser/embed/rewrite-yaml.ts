/** Changes the data of a YAML text, and keeps its comments and its layout where the data stays. */

import { isMap, parseDocument, stringify } from "yaml";
import type { FreeSettings } from "../../../scenario/description.ts";
import { isSettings } from "../../../scenario/shape.ts";
import { canonicalJson } from "../../../study/store/canonical-json.ts";

const isEqual = (a: unknown, b: unknown): boolean => canonicalJson(a) === canonicalJson(b);

/** @param settings the new data of the valid YAML `text` */
export function rewriteYaml(text: string, settings: FreeSettings): string {
  const document = parseDocument(text);
  const before = document.toJS();
  if (isEqual(before, settings)) return text;
  const update = (path: readonly string[], from: unknown, to: unknown): void => {
    if (isEqual(from, to)) return;
    if (to === undefined) document.deleteIn(path);
    else if (isSettings(from) && isSettings(to) && isMap(document.getIn(path, true)))
      for (const key of Object.keys({ ...from, ...to })) update([...path, key], from[key], to[key]);
    else document.setIn(path, document.createNode(to, { flow: true, aliasDuplicateObjects: false }));
  };
  try {
    update([], before, settings);
    if (isEqual(document.toJS(), settings)) return document.toString({ lineWidth: 0 });
  } catch {
    // An alias has lost its anchor.
  }
  // A change to an anchored value would reach its aliases too.
  return stringify(settings);
}
