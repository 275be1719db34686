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
] as const;

export type CustomFamily = (typeof CUSTOM_FAMILIES)[number];

/** The family of modules that a setting with this key accepts, other than a protocol. Encoders have an `objective` too. */
export function familyOfKey(key: string, isInRpl: boolean): CustomFamily | undefined {
  return CUSTOM_FAMILIES.find((one) => one === key && one !== "protocol" && (one !== "objective" || isInRpl));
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
