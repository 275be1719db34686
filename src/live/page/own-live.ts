/** Entry point of the standalone simulator page, run once it is unpacked. */
import { createEngine } from "../engine/client.ts";
import type { LiveOfOwn, OfPage } from "./of-page.ts";
import { Stage } from "./stage.ts";
import { Taking } from "./taking.ts";
import { unpacked } from "./unpacked.ts";

const script = unpacked("engine");
const stage = new Stage(createEngine(script));
const taking = new Taking(stage, script);

const live: LiveOfOwn = { run: stage.engine.run, offer: stage.offer, take: taking.take };
Object.assign(globalThis, { resonanceLive: live } as Partial<OfPage>);
