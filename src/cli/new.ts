/** `resonance new`: creates a working project for a custom protocol, board or other model. */
import * as Argument from "effect/cli/Argument";
import * as Command from "effect/cli/Command";
import * as Effect from "effect/Effect";
import { CUSTOM_FAMILIES } from "../../sim/protocol/custom/custom-kind.ts";
import { printToStderr } from "./terminal.ts";

const what = Argument.Literals("what", CUSTOM_FAMILIES).pipe(
  Argument.withDescription(`One of ${CUSTOM_FAMILIES.join(", ")}`),
);
const folder = Argument.String("name").pipe(
  Argument.withDescription("Its name and that of the new folder, such as my-gossip or ../my-gossip"),
);

export const create = Command.make(
  "new",
  { what, folder },
  Effect.fnUntraced(function* ({ what, folder }) {
    const { scaffoldProject: writeProject } = yield* Effect.promise(
      () => import("../platform/node/user-modules/scaffold-project.ts"),
    );
    const { shellQuote: quoted } = yield* Effect.promise(() => import("../platform/node/command.ts"));
    const [module, ...others] = writeProject(what, folder);
    yield* printToStderr(
      `${folder} holds the ${what} in ${module}, and ${others.join(", ")}. Next:`,
      `  cd ${quoted(folder)} && npm install`,
      "  npm start    # results and a page",
      "  npm test     # types and tests",
    );
  }),
).pipe(Command.withDescription("Create a project for a custom protocol, board or radio, with a test and a scenario"));
