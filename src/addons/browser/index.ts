/** The simulator in a page: the animation in reports, and the standalone page. */
import type { Addon } from "../addon.ts";

export const browserAddon = {
  name: "browser",
  commands: () => import("./commands.ts"),
  reportSections: () => import("./embed/page-simulator.ts"),
  bundleFiles: async () => (await import("./bundle/page-parts.ts")).pagePartFiles(),
} as const satisfies Addon;
