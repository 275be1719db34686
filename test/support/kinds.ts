/** Lets a table over many kinds omit those of an absent add-on (`npm run test:core`). */

import { ADDONS } from "../../src/addons/assembled.ts";

const ADDON_OF_KIND = {
  meshtastic: "lora-mesh",
  meshcore: "lora-mesh",
  inference: "language-models",
  "latent-stream": "language-models",
  switched: "language-models",
  csv: "recordings",
  quantities: "recordings",
  windows: "recordings",
  asking: "text",
  text: "text",
  "use-lite": "text",
  network: "text",
} as const;

type AddonKind = keyof typeof ADDON_OF_KIND;

/** Whether this build has an add-on that supplies no kinds. */
export function hasAddon(addon: "importers"): boolean {
  return ADDONS.some(({ name }) => name === addon);
}

/** Asks for the add-on, not for the kind: if a kind is renamed or lost, its tests fail instead of being skipped. */
export function hasKind(kind: AddonKind): boolean {
  if (!Object.hasOwn(ADDON_OF_KIND, kind)) throw new Error(`${kind} is not listed in ADDON_OF_KIND.`);
  return ADDONS.some(({ name }) => name === ADDON_OF_KIND[kind]);
}

/** The rows, or none if the kind's add-on is absent. */
export function ifKind<Row>(kind: AddonKind, ...rows: Row[]): Row[] {
  return hasKind(kind) ? rows : [];
}
