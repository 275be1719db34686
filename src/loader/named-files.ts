/** Lists the files that a scenario names without reading them, for code that moves a scenario or asks for its files. */

import { dirname, resolve } from "node:path";
import { SettingsDecoder } from "../scenario/decode.ts";
import type { MutableSettings } from "../scenario/description.ts";
import { collectWrittenFiles, type FileReference, rebaseFiles } from "../scenario/file-references.ts";
import { takeNetworkOverrides } from "../scenario/network-overrides.ts";
import { readOverrides } from "../scenario/overrides.ts";
import { takeOwnDimensions } from "../scenario/own-dimensions.ts";
import type { ScenarioProblem } from "../scenario/problem.ts";
import type { Settings } from "../scenario/resolved.ts";
import { expandScenario, expandShortForm, hasWindows } from "../scenario/short-forms.ts";
import { nameModels } from "../scenario/trained-encoders.ts";
import type { ReadFile } from "./input-files.ts";
import { type LoadOptions, ScenarioLoader } from "./load.ts";

type NamedFiles =
  | { readonly ok: true; readonly files: readonly FileReference[] }
  | { readonly ok: false; readonly problems: readonly ScenarioProblem[] };

/** Returns the files whose paths can be replaced in the scenario as written, or else the errors that show without them. */
export function findNamedFiles(text: string, options: Pick<LoadOptions, "file" | "set">): NamedFiles {
  let lacksFiles = false;
  const read: ReadFile = () => {
    lacksFiles = true;
    return { reason: "it was not read" };
  };
  const loader = new ScenarioLoader(text, { ...options, read });
  const directory = resolve(dirname(options.file));
  const loaded = loader.load();
  if (loaded.ok) return { ok: true, files: collectWrittenFiles(loaded.scenario, directory) };
  if (!lacksFiles) return loaded;
  // No rule derives a file's name, so the settings as stated have them all.
  const raw = loader.raw();
  const written = { ...raw, protocols: expandShortForm(["protocols"], raw.protocols) };
  const root: MutableSettings = structuredClone(written);
  expandScenario(root);
  takeNetworkOverrides(root);
  takeOwnDimensions(root);
  const decoded = new SettingsDecoder().decodeScenario(root);
  const settings = { ...decoded, protocols: decoded.protocols ?? {} };
  const { overrides } = readOverrides(loader.respell(options.set ?? []), undefined);
  rebaseFiles(settings, overrides, { directory, workingDirectory: process.cwd() });
  nameModels(settings, hasWindows(root));
  return { ok: true, files: collectWrittenFiles({ settings: settings as object as Settings, written }, directory) };
}
