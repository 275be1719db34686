/** Entry point of the simulator in a report page, run once it is unpacked. */
import type { PageScenario } from "../../../reports/page/embedded-simulator.ts";
import { createEngine } from "../engine/client.ts";
import type { RunSpec } from "../messages.ts";
import { readEmbeddedPart } from "./embedded-parts.ts";
import { MissingFilesPrompt } from "./missing-files.ts";
import type { PageGlobals, ReportPageApi } from "./page-api.ts";
import { ScenarioStage } from "./scenario-stage.ts";

const stage = new ScenarioStage(createEngine(readEmbeddedPart("engine")));
let cachedScenario: Promise<RunSpec> | undefined;

/** Resolves once all the scenario's input files are available. */
function getPageScenario(place: HTMLElement): Promise<RunSpec> {
  cachedScenario ??= readScenario(place);
  return cachedScenario;
}

async function readScenario(place: HTMLElement): Promise<RunSpec> {
  const { scenario, files, missing, protocols } = JSON.parse(
    document.getElementById("live-data")!.textContent!,
  ) as PageScenario;
  if (missing.length === 0) return { scenario, files, ...(protocols && { protocols }) };
  const asking = new MissingFilesPrompt(missing).ask(place);
  place.scrollIntoView({ block: "center" });
  return { scenario, files: { ...files, ...(await asking) }, ...(protocols && { protocols }) };
}

const live: ReportPageApi = {
  run: stage.engine.run,
  offer: stage.previewLink,
  show: async (part, place) => {
    const asked = await getPageScenario(place);
    (stage.view ?? stage.begin(place, asked)).show(part);
  },
  watch: async ({ seed, set, protocols }, place) => {
    const asked = await getPageScenario(place);
    (stage.view ?? stage.begin(place, asked)).watch({ asked: { ...asked, seed, set }, protocols });
  },
};
Object.assign(globalThis, { resonanceLive: live } as Partial<PageGlobals>);
