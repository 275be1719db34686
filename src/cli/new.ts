/** `resonance new`: creates a scenario that runs, or a working project for a custom protocol, board or other model. */

import * as Argument from "effect/cli/Argument";
import * as Command from "effect/cli/Command";
import { shellCommand } from "../../models/base/shell-command.ts";
import { CUSTOM_FAMILIES } from "../../sim/protocol/custom/custom-kind.ts";
import type { CommandResult } from "../features/command-result.ts";
import { argument, json } from "./flags.ts";
import { runFeature } from "./terminal.ts";

const KINDS = ["scenario", ...CUSTOM_FAMILIES, "firmware"] as const;
/** One per line and without comments: Windows PowerShell has no `&&`, and cmd no `#`. */
const NPM_STEPS = ["npm install", "npm start", "npm test"];
const what = Argument.Literals("what", KINDS).pipe(Argument.withDescription(`One of ${KINDS.join(", ")}`));
const folder = argument(
  "name",
  "A scenario's file name, such as site; or the name of a project and its new folder, such as my-gossip or ../my-gossip",
);

export const create = Command.make("new", { what, folder, json }, ({ what, folder, json }) =>
  runFeature(json, async () => {
    if (what === "scenario") return createScenario(folder);
    const { scaffoldProject } = await import("../platform/node/user-modules/scaffold-project.ts");
    const [module, ...others] = scaffoldProject(what, folder);
    // The project links to this installation, and its tests check the types.
    if (what !== "firmware") await (await import("../bundle/types.ts")).ensureTypes();
    const next =
      what === "firmware"
        ? [shellCommand("make", "-C", folder), shellCommand("npx", "resonance", "run", `${folder}/${others[0]}`)]
        : [shellCommand("cd", folder), ...NPM_STEPS];
    const summary = `${folder} contains the ${what} in ${module}, and ${others.join(", ")}. Next:`;
    const notes = [summary, ...next.map((step) => `  ${step}`)];
    return { data: { kind: what, folder, module, files: [module, ...others] }, notes };
  }),
).pipe(
  Command.withDescription(
    "Create a scenario to start from, or a project for a custom protocol, rules for Resonance, a board, a radio or C firmware",
  ),
);

async function createScenario(name: string): Promise<CommandResult> {
  const { scaffoldScenario } = await import("../platform/node/scaffold-scenario.ts");
  const { file, schema } = scaffoldScenario(name);
  const summary = `${file} compares MQTT with Resonance, and ${schema} lets an editor complete its keys. Edit it, or run it as it is:`;
  return {
    data: { kind: "scenario", file, files: [file, schema] },
    notes: [summary, `  ${shellCommand("npx", "resonance", "run", file)}`],
  };
}
