/** Entry point of the standalone simulator page, run once it is unpacked. */
import { createEngine } from "../engine/client.ts";
import type { PageGlobals, StandalonePageApi } from "./of-page.ts";
import { ScenarioStage } from "./stage.ts";
import { UploadHandler } from "./taking.ts";
import { readEmbeddedPart } from "./unpacked.ts";

const script = readEmbeddedPart("engine");
const stage = new ScenarioStage(createEngine(script));
const uploads = new UploadHandler(stage, script);

const live: StandalonePageApi = { run: stage.engine.run, offer: stage.previewLink, take: uploads.take };
Object.assign(globalThis, { resonanceLive: live } as Partial<PageGlobals>);
