/** `resonance schema`: the JSON Schema of scenario files, for editors. */

import * as Argument from "effect/cli/Argument";
import * as Command from "effect/cli/Command";
import { switchFlag } from "./flags.ts";
import { runFeature } from "./terminal.ts";

const modules = Argument.String("module").pipe(
  Argument.withDescription("Custom modules whose settings to include in the schema"),
  Argument.variadic(),
);

const json = switchFlag("json", "Accepted for consistency: the schema is always JSON");

export const schema = Command.make("schema", { modules, json }, ({ modules }) =>
  runFeature(true, async () => {
    const { requireModule } = await import("../platform/node/user-modules/require-module.ts");
    const { scenarioJsonSchema } = await import("../scenario/json-schema.ts");
    const { scenarioDescription } = await import("../scenario/description.ts");
    return { data: scenarioJsonSchema(scenarioDescription, modules.map(requireModule)) };
  }),
).pipe(Command.withDescription("Print the JSON Schema of scenario files"));
