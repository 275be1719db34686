/** Entry point of the simulator in a report page, run once it is unpacked. */

import type { EmbeddedScene, PageInputs, PageScenario } from "../../../../../reports/page/embedded-simulator.ts";
import { decodeRuns, RUNS_PART } from "../../embed/stored-runs.ts";
import { offerStoredRuns } from "../ask/comparison-scheduler.ts";
import { documentReady, hasEmbeddedPart, readEmbeddedPart } from "../embedded-parts.ts";
import { createEngine } from "../engine/client.ts";
import type { RunSpec } from "../messages.ts";
import { MissingFilesPrompt } from "./missing-files.ts";
import type { PageGlobals, ReportPageApi } from "./page-api.ts";
import { ScenarioStage } from "./scenario-stage.ts";
import type { SplitView } from "./split-view.ts";

/** A report's folder has its own scenario.yaml, which the page's command must not run by mistake. */
const NAME = "what-if.yaml";

const stage = new ScenarioStage(createEngine(readEmbeddedPart("engine")), { name: NAME, scenario: "" });
/** The input files that the user has supplied, by the row of their scene, or "" for the page's own scenario. */
const suppliedInputs = new Map<string, PageInputs["files"]>();

const own = documentReady.then(async (): Promise<PageScenario> => {
  if (hasEmbeddedPart(RUNS_PART)) offerStoredRuns(stage.engine, decodeRuns(await readEmbeddedPart(RUNS_PART)));
  return JSON.parse(document.getElementById("live-data")!.textContent);
});

async function supplyInputs({ files, missing }: PageInputs, container: HTMLElement): Promise<PageInputs["files"]> {
  if (missing.length === 0) return files;
  stage.end();
  const pendingFiles = new MissingFilesPrompt(missing).ask(container);
  container.scrollIntoView({ block: "center" });
  return { ...files, ...(await pendingFiles) };
}

/** The page's own scenario, or that of a scene. Resolves once all its input files are available. */
async function readSpec(container: HTMLElement, scene?: EmbeddedScene): Promise<RunSpec> {
  const page = await own;
  const { protocols, seeds } = page;
  const { scenario = page.scenario, inputs = page, cell = page.cell } = scene ?? {};
  const key = scene?.inputs ? scene.arm : "";
  if (!suppliedInputs.has(key)) suppliedInputs.set(key, await supplyInputs(inputs, container));
  return {
    name: NAME,
    scenario,
    files: suppliedInputs.get(key)!,
    ...(protocols && { protocols }),
    ...(seeds && { seeds }),
    ...(cell && { unlike: `This simulation starts from one cell of the sweep: ${cell}.` }),
  };
}

/** The scenario that is shown, or else the page's own. */
async function currentView(container: HTMLElement): Promise<SplitView> {
  if (stage.view !== undefined) return stage.view;
  const spec = await readSpec(container);
  // Another button may have been pressed while the files were awaited.
  return stage.view ?? stage.begin(container, spec);
}

const live: ReportPageApi = {
  run: stage.engine.run,
  previewLink: stage.previewLink,
  show: async (part, container) => {
    await stage.acceptLink();
    (await currentView(container)).show(part);
  },
  watch: async (scene, container) => {
    const asked = { ...(await readSpec(container, scene)), seed: scene.seed };
    (await currentView(container)).watch({ asked, protocols: scene.protocols });
  },
  showCell: async (cell, container) => {
    const spec = await readSpec(container, cell);
    (stage.view ?? stage.begin(container, spec)).restart(spec);
  },
};
Object.assign(globalThis, { resonanceLive: live } as Partial<PageGlobals>);
