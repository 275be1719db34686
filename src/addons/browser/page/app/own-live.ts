/** Entry point of the standalone simulator page, run once it is unpacked. */

import { readEmbeddedPart } from "../embedded-parts.ts";
import { createEngine } from "../engine/client.ts";
import type { PageGlobals, StandalonePageApi } from "./page-api.ts";
import { ScenarioStage } from "./scenario-stage.ts";
import { UploadHandler } from "./upload-handler.ts";

const stage = new ScenarioStage(createEngine(readEmbeddedPart("engine")));
const uploads = new UploadHandler(stage);

const live: StandalonePageApi = {
  run: stage.engine.run,
  previewLink: (place) => {
    uploads.close();
    stage.previewLink(place);
  },
  openFiles: uploads.openFiles,
  edit: uploads.edit,
};
Object.assign(globalThis, { resonanceLive: live } as Partial<PageGlobals>);
