/** For `node --import`: every thread loads the test copies, with the bugs that RESONANCE_PLANTED lists, separated by commas. */
import { patchSources } from "../../planted-bugs/patch-sources.ts";
import { editsFor } from "./bugs.ts";

patchSources(editsFor((process.env.RESONANCE_PLANTED ?? "").split(",").filter((name) => name !== "")));
