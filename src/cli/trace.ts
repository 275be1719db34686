/** `resonance trace`: shows the causes of an event from the trace of a stored run. */
import * as Command from "effect/cli/Command";
import * as Effect from "effect/Effect";
import { approveCode, codeFlags } from "./code-gate.ts";
import { argument, json, switchFlag, textFlag } from "./flags.ts";
import { runFeature } from "./terminal.ts";

const folder = argument("folder", "A result folder, as `run --trace --out` writes it");

const flags = {
  protocol: textFlag("protocol", "name", "Which protocol, if the folder holds several traces"),
  node: textFlag("node", "name", "At this node"),
  at: textFlag("at", "time", 'The node\'s last event up to this simulated time, e.g. "90 s"'),
  message: textFlag("message", "origin:timestamp", "Explain how this message reached the node, or all nodes"),
  all: switchFlag("all", "Show every cause of a long chain"),
};

export const trace = Command.make(
  "trace",
  { folder, ...flags, json, ...codeFlags },
  Effect.fnUntraced(function* ({ folder, protocol, json, trustCode, noCode, ...question }) {
    yield* approveCode({ trustCode, noCode }, [folder]);
    yield* runFeature(json, async () =>
      (await import("../features/trace/index.ts")).traceCauses(folder, protocol, question),
    );
  }),
).pipe(Command.withDescription("Trace the causes of a node's event or of a message in a traced run"));
