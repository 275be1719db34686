/** Vitest set-up file: plants the bug that `main.ts` provides when its module is loaded. No file is changed. */
import { registerHooks } from "node:module";
import { inject } from "vitest";
import type { PlantedBug } from "./table.ts";

declare module "vitest" {
  interface ProvidedContext {
    plantedBug: PlantedBug | undefined;
  }
}

const bug = inject("plantedBug");
if (bug !== undefined) {
  const target = new URL(`../../${bug.file}`, import.meta.url).href;
  registerHooks({
    load(url, context, nextLoad) {
      const loaded = nextLoad(url, context);
      if (url !== target) return loaded;
      return { ...loaded, source: String(loaded.source).replace(bug.text, () => bug.replacement) };
    },
  });
}
