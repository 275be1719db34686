/** Recognises the exports of user modules: custom protocols and component models. */

/** The settings that accept a user module. */
export const CUSTOM_FAMILIES = [
  "protocol",
  "board",
  "sensor",
  "encoder",
  "battery",
  "accelerator",
  "topology",
  "placement",
  "mobility",
  "radio",
  "objective",
  "rules",
] as const;

export type CustomFamily = (typeof CUSTOM_FAMILIES)[number];

/** These keys name a module only in one section: encoders have an `objective` too, and a user's protocol may have `rules`. */
const SECTIONS: { readonly [family in CustomFamily]?: Section } = { objective: "rpl", rules: "resonance" };
type Section = "rpl" | "resonance";

/** The family of modules that a setting with this key accepts, other than a protocol. */
export function familyOfKey(key: string, section: Section | undefined): CustomFamily | undefined {
  return CUSTOM_FAMILIES.find(
    (family) => family === key && family !== "protocol" && (SECTIONS[family] ?? section) === section,
  );
}

/** Tag on a user module's export. */
export interface CustomKind<F extends CustomFamily = CustomFamily> {
  readonly ownKind: F;
}

/** Whether a value is a custom protocol or model. */
export function isCustomKind(exported: unknown): exported is CustomKind {
  return CUSTOM_FAMILIES.includes((exported as Partial<CustomKind> | null | undefined)?.ownKind as CustomFamily);
}

/** Whether a setting's value is the path of a module. */
export function isModulePath(value: unknown): value is string {
  return typeof value === "string" && /\.[cm]?[jt]s$/i.test(value);
}
