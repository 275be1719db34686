/** The script of a test page with the what-if panel and the fake engine. The page embeds the scenario and its settings. */

import { previewSharedScenario } from "../../../../../src/addons/browser/page/ask/link-preview.ts";
import { isShareLink } from "../../../../../src/addons/browser/page/ask/share-link.ts";
import { mountWhatIfPanel } from "../../../../../src/addons/browser/page/ask/what-if-panel.ts";
import type { RunSpec, Scene } from "../../../../../src/addons/browser/page/messages.ts";
import { fakeEngine } from "./fake-engine.ts";

const { asked, settings, worldMs } = JSON.parse(document.getElementById("scenario")!.textContent!);
const place = document.getElementById("ask")!;
const engine = fakeEngine(settings, worldMs);
const scenes: Scene[] = [];
const mount = (one: RunSpec) => mountWhatIfPanel(place, engine, one, { onScene: (scene) => scenes.push(scene) });
Object.assign(globalThis, { engine, scenes });
if (isShareLink(location.hash)) previewSharedScenario(place, engine, location.hash, mount);
else mount(asked);
