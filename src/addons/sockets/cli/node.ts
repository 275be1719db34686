/** `resonance node`: one node of a scenario's network, on real sockets. */

import * as Command from "effect/cli/Command";
import * as Flag from "effect/cli/Flag";
import * as Effect from "effect/Effect";
import { approveCode, codeFlags } from "../../../cli/code-gate.ts";
import { attempt } from "../../../cli/failure.ts";
import { backend, changesOf, file, set, switchFlag, textFlag } from "../../../cli/flags.ts";
import { printToStderr } from "../../../cli/terminal.ts";

const name = Flag.String("name").pipe(
  Flag.withMetavar("node"),
  Flag.withDescription("Which node of the scenario, e.g. node-3 or gateway"),
);
const protocol = textFlag(
  "protocol",
  "name",
  "Which protocol of the scenario (default: the first Resonance, else the first)",
);
const peers = Flag.String("peers").pipe(
  Flag.withMetavar("file"),
  Flag.withDescription(
    "Addresses of all nodes: a YAML map such as node-1: udp://127.0.0.1:4711; - reads one line of JSON from stdin",
  ),
);
const listen = textFlag(
  "listen",
  "address",
  "Where this node listens (default: its address among the peers, else udp://127.0.0.1:0)",
);
const streams = textFlag(
  "streams",
  "address",
  "Where the gateway accepts TCP streams (MQTT; default: on this machine, at the protocol's port), e.g. tcp://127.0.0.1:1883",
);
const username = textFlag(
  "username",
  "name",
  "User name at the MQTT broker; the password is read from the environment variable RESONANCE_MQTT_PASSWORD",
);
const stepped = switchFlag("stepped", "Read the clock from stdin, step by step, so that runs repeat exactly");

const json = switchFlag("json", "Print one JSON document per event (JSON Lines)");

const flags = { file, set, backend, json, name, protocol, peers, listen, streams, username, stepped, ...codeFlags };

export const node = Command.make("node", flags, (options) =>
  Effect.acquireUseRelease(
    Effect.flatMap(
      Effect.andThen(approveCode(options, [options.file]), () => changesOf(options)),
      (set) => attempt(async () => (await import("../node/index.ts")).createNodeSession({ ...options, set })),
    ),
    (session) =>
      attempt(() => session.open().then(() => session.ended)).pipe(
        Effect.onInterrupt(() => printToStderr("Interrupted.")),
      ),
    (session) => Effect.promise(() => session.close()),
  ),
).pipe(Command.withDescription("Run one node of a scenario's network on real sockets (UDP or TCP)"));
