/** `resonance page`: writes a standalone page that simulates in a browser. */
import * as Argument from "effect/cli/Argument";
import * as Command from "effect/cli/Command";
import { json } from "../../../cli/flags.ts";
import { runFeature } from "../../../cli/terminal.ts";

const file = Argument.String("file").pipe(
  Argument.withDescription("Output file"),
  Argument.withDefault("out/resonance.html"),
);

export const page = Command.make("page", { file, json }, ({ file, json }) =>
  runFeature(json, async () => {
    await (await import("../embed/index.ts")).writeStandalonePage(file);
    const note = `The page is ${file}: open it in a browser, drop a log on it, or share it. It works offline.`;
    return { data: { page: file }, notes: [note] };
  }),
).pipe(Command.withDescription("Write a page that inspects logs, gives advice and simulates in any browser"));
