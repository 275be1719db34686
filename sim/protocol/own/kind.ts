/** Recognises the exports of user modules: custom protocols and component models. */

/** The settings that accept a user module. */
export const OWN_FAMILIES = [
  "protocol",
  "board",
  "sensor",
  "encoder",
  "battery",
  "accelerator",
  "topology",
  "placement",
  "radio",
] as const;

export type OwnFamily = (typeof OWN_FAMILIES)[number];

/** Tag on a user module's export. */
export interface OwnKind<F extends OwnFamily = OwnFamily> {
  readonly ownKind: F;
}

/** Whether a value is a custom protocol or model. */
export function isOwnKind(exported: unknown): exported is OwnKind {
  return OWN_FAMILIES.includes((exported as Partial<OwnKind> | null | undefined)?.ownKind as OwnFamily);
}

/** Whether a setting's value is the path of a module. */
export function isModulePath(value: unknown): value is string {
  return typeof value === "string" && /\.[cm]?[jt]s$/i.test(value);
}
