import { existsSync } from "node:fs";
import { neighbourMesh } from "../../models/data/site/neighbour-table.ts";
import { parsePositions } from "../../models/data/site/position-table.ts";
import type { Targets } from "../../src/tools/fuzz/mutate.ts";
import { sample, textTarget } from "./text-target.ts";

const POSITIONS = [
  "node,lat,lon,height\na,52.1,13.2,4\nb,52.2,13.3,9\n",
  "name;x (m);y (m)\na;0;0\nb;10,5;3\n",
  '{"type":"FeatureCollection","features":[{"type":"Feature","properties":{"name":"a"},"geometry":{"type":"Point","coordinates":[13.2,52.1]}}]}',
];

async function targetsIfPresent(path: string): Promise<Targets> {
  const url = new URL(path, import.meta.url);
  return existsSync(url) ? (await import(url.href)).TARGETS : {};
}

export const TARGETS: Targets = {
  positions: textTarget(POSITIONS, (text) => parsePositions(text, "my.csv")),
  links: textTarget([sample("town-links")], (text) => neighbourMesh(text, "my.csv").links),
  ...(await targetsIfPresent("../addons/importers/fuzz-targets.ts")),
  ...(await targetsIfPresent("../addons/language-models/fuzz-targets.ts")),
};
