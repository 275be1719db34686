/** Entry point of the simulator in a report page, run once it is unpacked. */

import type { PageScenario } from "../../../../../reports/page/embedded-simulator.ts";
import { decodeRuns, RUNS_PART } from "../../embed/stored-runs.ts";
import { offerStoredRuns } from "../ask/comparison-scheduler.ts";
import { hasEmbeddedPart, readEmbeddedPart } from "../embedded-parts.ts";
import { createEngine } from "../engine/client.ts";
import type { RunSpec } from "../messages.ts";
import { MissingFilesPrompt } from "./missing-files.ts";
import type { PageGlobals, ReportPageApi } from "./page-api.ts";
import { ScenarioStage } from "./scenario-stage.ts";
import type { SplitView } from "./split-view.ts";

const stage = new ScenarioStage(createEngine(readEmbeddedPart("engine")));
let cachedScenario: Promise<RunSpec> | undefined;

function describeCell(cell: string): Pick<RunSpec, "unlike"> {
  return { unlike: `This simulation starts from one cell of the sweep: ${cell}.` };
}

/** Resolves once all the scenario's input files are available. */
async function readScenario(container: HTMLElement): Promise<RunSpec> {
  const { scenario, files, missing, protocols, seeds, cell } = JSON.parse(
    document.getElementById("live-data")!.textContent,
  ) as PageScenario;
  const spec = {
    scenario,
    files,
    ...(protocols && { protocols }),
    ...(seeds && { seeds }),
    ...(cell && describeCell(cell)),
  };
  if (hasEmbeddedPart(RUNS_PART)) offerStoredRuns(stage.engine, decodeRuns(await readEmbeddedPart(RUNS_PART)));
  if (missing.length === 0) return spec;
  const pendingFiles = new MissingFilesPrompt(missing).ask(container);
  container.scrollIntoView({ block: "center" });
  return { ...spec, files: { ...files, ...(await pendingFiles) } };
}

function pageSpec(container: HTMLElement): Promise<RunSpec> {
  cachedScenario ??= readScenario(container);
  return cachedScenario;
}

/** The scenario that is shown, or else the page's own. */
async function currentView(container: HTMLElement): Promise<SplitView> {
  if (stage.view !== undefined) return stage.view;
  const spec = await pageSpec(container);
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
  watch: async ({ seed, set, protocols, cell }, container) => {
    const asked = { ...(await pageSpec(container)), seed, set, ...(cell && describeCell(cell)) };
    (await currentView(container)).watch({ asked, protocols });
  },
};
Object.assign(globalThis, { resonanceLive: live } as Partial<PageGlobals>);
