/** Entry point of the simulator in a report page, run once it is unpacked. */
import type { PageScenario } from "../../../reports/page/simulator.ts";
import { createEngine } from "../engine/client.ts";
import type { Asked } from "../messages.ts";
import { MissingFiles } from "./missing-files.ts";
import type { LiveOfResults, OfPage } from "./of-page.ts";
import { Stage } from "./stage.ts";
import { unpacked } from "./unpacked.ts";

const stage = new Stage(createEngine(unpacked("engine")));
let own: Promise<Asked> | undefined;

/** Resolves once all the scenario's input files are available. */
function ownScenario(place: HTMLElement): Promise<Asked> {
  own ??= readScenario(place);
  return own;
}

async function readScenario(place: HTMLElement): Promise<Asked> {
  const { scenario, files, missing, protocols } = JSON.parse(
    document.getElementById("live-data")!.textContent!,
  ) as PageScenario;
  if (missing.length === 0) return { scenario, files, ...(protocols && { protocols }) };
  const asking = new MissingFiles(missing).ask(place);
  place.scrollIntoView({ block: "center" });
  return { scenario, files: { ...files, ...(await asking) }, ...(protocols && { protocols }) };
}

const live: LiveOfResults = {
  run: stage.engine.run,
  offer: stage.offer,
  show: async (part, place) => {
    const asked = await ownScenario(place);
    (stage.parts ?? stage.begin(place, asked)).show(part);
  },
  watch: async ({ seed, set, protocols }, place) => {
    const asked = await ownScenario(place);
    (stage.parts ?? stage.begin(place, asked)).watch({ asked: { ...asked, seed, set }, protocols });
  },
};
Object.assign(globalThis, { resonanceLive: live } as Partial<OfPage>);
