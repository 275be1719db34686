/** An entry of `protocols` as the rules see it: decoded, and merged with the settings that it inherits. */

import type { VariantCatalogue } from "../../models/base/parameters.ts";
import type { MessageRoute, ProtocolProfile } from "../../sim/protocol/framework/protocol-profile.ts";
import { SettingsDecoder, settingDefault } from "../scenario/decode.ts";
import { type FreeSettings, scenarioDescription } from "../scenario/description.ts";
import { checkRadioOverride, isNetworkOverride, mergeSection } from "../scenario/network-overrides.ts";
import { describeRouteSite, findProtocol, isResonance, profileOf } from "../scenario/protocol-profile.ts";
import type { Settings } from "../scenario/resolved.ts";
import { isSettings, sectionOf, valueAt } from "../scenario/shape.ts";
import { expandRadio, kindOf } from "../scenario/short-forms.ts";
import type { SettingPath } from "../scenario/value-error.ts";
import { encoderOf } from "./deadband-threshold.ts";

/** What a row reads of its site. */
interface RowSite {
  readonly draft: { readonly root: FreeSettings; readonly written: FreeSettings };
  readonly settings: Parameters<typeof describeRouteSite>[0];
}

/** How the nodes of one role listen. Times are in µs. */
export interface ListeningMode {
  readonly kind: string;
  readonly interval?: number;
  readonly phase?: string;
}

/** A decoded radio, with those of its settings that rules read. */
export type RowRadio = Settings["radio"] & {
  readonly listening?: ListeningMode;
  readonly leaves?: ListeningMode;
  readonly adaptive?: unknown;
};

export const ROLES = ["listening", "leaves"] as const;

/** It follows the draft as rules fill that in, and decodes a part again only when that has changed. */
export class Row {
  readonly name: string;
  readonly kind: string;
  readonly profile: ProtocolProfile;
  readonly #site: RowSite;
  readonly #decodeEntry = rememberLast((entry: unknown) => decodeValid(this.kind, sectionOf(entry)));
  readonly #mergeRadio = rememberLast((own: unknown, common: unknown) => mergeRadio(this.#site, own, common));

  constructor(site: RowSite, name: string, kind: string) {
    this.#site = site;
    this.name = name;
    this.kind = kind;
    this.profile = profileOf(kind);
  }

  /** The path of one of its settings. */
  path(...keys: SettingPath): SettingPath {
    return ["protocols", this.name, ...keys];
  }

  /** In file form. */
  get entry(): FreeSettings {
    return sectionOf(this.#written);
  }

  get #written(): unknown {
    return valueAt(this.#site.draft.root, this.path());
  }

  /** Its decoded settings with their defaults. It lacks those with errors, which the scenario's decoder reports. */
  get settings(): FreeSettings {
    return this.#decodeEntry(this.#written).settings;
  }

  /** The keys that {@link settings} lacks for their errors. */
  get invalidKeys(): readonly string[] {
    return this.#decodeEntry(this.#written).invalidKeys;
  }

  /** The radio that it runs on. */
  get radio(): RowRadio {
    return this.#radioForms.decoded;
  }

  /** Whether neither the row nor the scenario has a value for a setting of its radio. */
  leavesRadioOpen(...path: SettingPath): boolean {
    return (valueAt(this.#radioForms.merged, path) ?? undefined) === undefined;
  }

  get #radioForms(): ReturnType<typeof mergeRadio> {
    const own = isNetworkOverride(this.kind, "radio") ? this.entry.radio : undefined;
    return this.#mergeRadio(own, this.#site.draft.root.radio);
  }

  /** The encoder that it uses, in file form, since it may lack what is still to be derived. */
  get encoder(): FreeSettings | undefined {
    const encoder = encoderOf(this.entry, this.#site.draft.root);
    return encoder === undefined ? undefined : sectionOf(encoder);
  }

  /** How its messages travel. */
  get route(): MessageRoute | undefined {
    return findProtocol(this.kind)?.route(this.settings, describeRouteSite(this.#site.settings));
  }

  /** Whether its messages are flooded, with a hop limit of ours. */
  get floods(): boolean {
    return this.profile.transport === "relayed" && this.route === "flood";
  }

  /** Whether it is Resonance, which compares the vectors of an encoder with a threshold. */
  get comparesVectors(): boolean {
    return isResonance(this.kind);
  }

  /** Whether a part is switched on, by the row or by its preset. A user's module that defines such a setting may mean anything by it. */
  has(part: "alignment" | "phase"): boolean {
    if (part === "phase" && this.profile.isPhaseLock) return true;
    const isRedefined = this.profile.isUserCode && Object.hasOwn(findProtocol(this.kind)?.parameters ?? {}, part);
    return !isRedefined && isSettings(this.settings[part]);
  }
}

/** The entries of `protocols`. The decoder reports those that are malformed. */
export function listRows(site: RowSite): readonly Row[] {
  const { protocols } = site.draft.root;
  return Object.entries(isSettings(protocols) ? protocols : {}).flatMap(([name, written]) => {
    const kind = kindOf(name, written);
    const isEntry = isSettings(written ?? {}) || typeof written === "string";
    return typeof kind === "string" && isEntry ? new Row(site, name, kind) : [];
  });
}

/** These settings of an entry are valid only when merged with the scenario's. */
const isMerged = (kind: string, key: string): boolean => key === "encoder" || isNetworkOverride(kind, key);

function decodeValid(kind: string, entry: FreeSettings): { settings: FreeSettings; invalidKeys: readonly string[] } {
  // The catalogue adds the settings that all protocols share, such as `phase`.
  const catalogue: VariantCatalogue = scenarioDescription.protocol.catalogue;
  const parameters = Object.hasOwn(catalogue, kind) ? catalogue[kind].parameters : undefined;
  const settings: { [key: string]: unknown } = { kind };
  const invalidKeys = parameters === undefined ? ["kind"] : [];
  for (const [key, parameter] of Object.entries(parameters ?? {})) {
    const written = entry[key] === undefined ? settingDefault(parameter) : entry[key];
    if (isMerged(kind, key) || (written === undefined && parameter.optional)) continue;
    const decoder = new SettingsDecoder();
    const value = decoder.decode(parameter, written);
    if (decoder.errors.length === 0) settings[key] = value;
    else invalidKeys.push(key);
  }
  return { settings, invalidKeys };
}

/** A row with an invalid radio of its own gets the scenario's, until the decoder reports that. */
function mergeRadio(site: RowSite, own: unknown, common: unknown): { merged: unknown; decoded: RowRadio } {
  const { root, written } = site.draft;
  const shared = { ...root, radio: common };
  expandRadio(shared);
  const { radio } = site.settings;
  const isOwn = (own ?? undefined) !== undefined && checkRadioOverride(own, radio.kind, []).length === 0;
  const merged = isOwn ? mergeSection(written, "radio", own, radio) : shared.radio;
  const decoder = new SettingsDecoder();
  const decoded = decoder.decode(scenarioDescription.settings.radio, merged ?? {});
  return { merged, decoded: (decoder.errors.length === 0 ? decoded : radio) as RowRadio };
}

/** Calls a function again only if an argument is another object or value than the last time. */
function rememberLast<Inputs extends readonly unknown[], Result>(
  compute: (...inputs: Inputs) => Result,
): (...inputs: Inputs) => Result {
  let last: { readonly inputs: Inputs; readonly result: Result } | undefined;
  return (...inputs) => {
    if (!last?.inputs.every((input, i) => input === inputs[i])) last = { inputs, result: compute(...inputs) };
    return last.result;
  };
}
