/** Builds the standalone simulator page, which holds the package's examples instead of a study. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { PACKAGE_ROOT } from "../../../bundle/bundled.mjs";
import { InputError } from "../../../run/input-error.ts";
import { STARTER_SCENARIO } from "../../../scenario/starter-scenario.ts";
import { packForPage } from "../bundle/pack.ts";
import { pageParts } from "../bundle/page-parts.ts";
import { STARTER_PART } from "../page/messages.ts";
import { pageScenario } from "./page-scenario.ts";
import { type PageExample, renderStandalonePage } from "./standalone-page.ts";

const SCENARIOS = join(PACKAGE_ROOT, "scenarios");

/** Examples, and their files below {@link SCENARIOS}. */
const EXAMPLES: readonly (PageExample & { readonly file: string })[] = [
  {
    part: "pumps",
    label: "Vibration of twelve pumps",
    file: "data/pump-vibration-sample.csv",
    name: "pump-vibration-sample.csv",
    known: { alarm: ">7.1 mm/s", unit: "mm/s", value: "all", area: "200 m x 60 m", sockets: "no" },
  },
  {
    part: "machine",
    label: "The temperature of a machine",
    file: "data/machine-temperature-sample.csv",
    name: "machine-temperature-sample.csv",
    known: { alarm: ">98", nodes: "8" },
  },
  { part: "hall", label: "Sensors in a factory hall", file: "factory-hall.yaml", name: "factory-hall.yaml" },
  { part: "town", label: "A town’s LoRa mesh", file: "town-mesh.yaml", name: "town-mesh.yaml" },
];

/**
 * Renders the page as one self-contained HTML file.
 * @throws {InputError} if the simulator bundle is missing
 */
export async function standaloneHtml(): Promise<string> {
  const parts = await pageParts();
  if (typeof parts === "string") throw new InputError(parts);
  const { starter, own } = parts;
  const examples = EXAMPLES.map((example) => ({ ...example, files: exampleFiles(example.file) }));
  const texts = examples.flatMap(({ part, file, files }) => [
    [part, readFileSync(join(SCENARIOS, file), "utf8")] as const,
    ...Object.entries(files),
  ]);
  const packedTexts = Object.fromEntries(texts.map(([name, text]) => [name, packForPage(text)]));
  return renderStandalonePage(
    {
      starter,
      hashes: [own.hash],
      packed: { ...own.packed, ...packedTexts, [STARTER_PART]: packForPage(STARTER_SCENARIO) },
    },
    examples.map(({ files, ...example }) => ({ ...example, files: Object.keys(files) })),
  );
}

/** An example's input files, by their names in the page. Logs have none. */
function exampleFiles(example: string): { readonly [name: string]: string } {
  if (!example.endsWith(".yaml")) return {};
  const file = join(SCENARIOS, example);
  const request = { file, set: [], seed: undefined };
  return pageScenario(readFileSync(file, "utf8"), request, ({ absolute }) => readFileSync(absolute, "utf8"))!.files;
}
