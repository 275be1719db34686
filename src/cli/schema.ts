/** `resonance schema`: the JSON Schema of scenario files, for editors. */

import * as Argument from "effect/cli/Argument";
import * as Command from "effect/cli/Command";
import * as Effect from "effect/Effect";
import { print } from "./terminal.ts";
import { loadUserModule } from "./user-module.ts";

const modules = Argument.String("module").pipe(
  Argument.withDescription("Custom modules whose settings to include in the schema"),
  Argument.variadic(),
);

export const schema = Command.make(
  "schema",
  { modules },
  Effect.fnUntraced(function* ({ modules }) {
    const own = yield* Effect.forEach(modules, (file) => loadUserModule(file));
    const { scenarioJsonSchema } = yield* Effect.promise(() => import("../scenario/json-schema.ts"));
    const { scenarioDescription } = yield* Effect.promise(() => import("../scenario/description.ts"));
    yield* print(`${JSON.stringify(scenarioJsonSchema(scenarioDescription, own), undefined, 2)}\n`);
  }),
).pipe(Command.withDescription("Print the JSON Schema of scenario files"));
