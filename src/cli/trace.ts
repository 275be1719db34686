/** `resonance trace`: shows the causes of an event from the trace of a stored run. */
import * as Command from "effect/cli/Command";
import * as Effect from "effect/Effect";
import { attempt } from "./failure.ts";
import { argument, textFlag } from "./flags.ts";
import { print } from "./terminal.ts";

const folder = argument("folder", "A result folder, as `run --trace --out` writes it");

const flags = {
  protocol: textFlag("protocol", "name", "Which protocol, if the folder holds several traces"),
  node: textFlag("node", "name", "At this node"),
  at: textFlag("at", "time", 'The node\'s last event up to this simulated time, e.g. "90 s"'),
  message: textFlag("message", "origin:timestamp", "Explain how this message reached the node, or all nodes"),
};

export const trace = Command.make("trace", { folder, ...flags }, ({ folder, protocol, ...question }) =>
  attempt(async () => {
    const { openTrace } = await import("../run/trace/read-trace.ts");
    const { explainTrace: answerTo, loadSampleFormatter: saidSamples } = await import("./trace-text.ts");
    const opened = await openTrace(folder, protocol);
    return answerTo(opened, question, saidSamples(folder));
  }).pipe(Effect.flatMap((answer) => print(`${answer}\n`))),
).pipe(Command.withDescription("Explain what led to an event at a node or to a message, in a traced run"));
