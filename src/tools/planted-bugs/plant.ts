/** Vitest set-up file: plants the bug that `main.ts` provides when its module is loaded. No file is changed. */
import { inject } from "vitest";
import { patchSources } from "./patch-sources.ts";
import type { PlantedBug } from "./table.ts";

declare module "vitest" {
  interface ProvidedContext {
    plantedBug: PlantedBug | undefined;
  }
}

const bug = inject("plantedBug");
patchSources(bug === undefined ? [] : [bug]);
