/** `resonance new`: creates a working project for a custom protocol, board or other model. */

import * as Argument from "effect/cli/Argument";
import * as Command from "effect/cli/Command";
import { shellCommand } from "../../models/base/shell-command.ts";
import { CUSTOM_FAMILIES } from "../../sim/protocol/custom/custom-kind.ts";
import { argument, json } from "./flags.ts";
import { runFeature } from "./terminal.ts";

const what = Argument.Literals("what", CUSTOM_FAMILIES).pipe(
  Argument.withDescription(`One of ${CUSTOM_FAMILIES.join(", ")}`),
);
const folder = argument("name", "Its name and that of the new folder, such as my-gossip or ../my-gossip");

export const create = Command.make("new", { what, folder, json }, ({ what, folder, json }) =>
  runFeature(json, async () => {
    const { scaffoldProject } = await import("../platform/node/user-modules/scaffold-project.ts");
    const [module, ...others] = scaffoldProject(what, folder);
    const notes = [
      `${folder} contains the ${what} in ${module}, and ${others.join(", ")}. Next:`,
      `  ${shellCommand("cd", folder)} && npm install`,
      "  npm start    # results and a page",
      "  npm test     # types and tests",
    ];
    return { data: { kind: what, folder, module, files: [module, ...others] }, notes };
  }),
).pipe(Command.withDescription("Create a project for a custom protocol, board or radio, with a test and a scenario"));
