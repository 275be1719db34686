/** `resonance cluster`: compares running a language model across several machines with running it on one. */
import * as Command from "effect/cli/Command";
import * as Flag from "effect/cli/Flag";
import * as Effect from "effect/Effect";
import { beginSweepThread } from "./early-thread.ts";
import { json, optional, textFlag } from "./flags.ts";

const count = (name: string, description: string) => optional(Flag.Int(name), description);

const flags = {
  model: textFlag("model", "name", 'A language model, "llama-3-8b"; or its file: GGUF, safetensors or config.json'),
  quantization: textFlag("quantization", "bits", "Weight format: q4, q8, f16 … (default: its file's, or q4)"),
  machines: textFlag(
    "machines",
    "list",
    'The machines: "mac-mini-m4, 2 raspberry-pi-5", "my-box: 64 GB, 200 GB/s, 100 W"',
  ),
  network: textFlag(
    "network",
    "name",
    'The network: gigabit, wifi, thunderbolt …, or a round trip, "40 ms" (default: gigabit)',
  ),
  users: count("users", "Concurrent users (default: 1)"),
  prompt: count("prompt", "Tokens per prompt (default: 100)"),
  answer: count("answer", "Tokens per answer (default: 100)"),
  time: textFlag("time", "time", "Time limit for simulations (default: 30 s)"),
  out: textFlag("out", "folder", "Folder for the scenario, results and page (default: out/cluster-MODEL)"),
  json,
};

export const cluster = Command.make(
  "cluster",
  flags,
  Effect.fnUntraced(function* (given) {
    const { checkClusterNames: known } = yield* Effect.promise(() => import("./cluster/check-names.ts"));
    yield* known(given);
    if (given.model !== undefined && given.machines !== undefined) beginSweepThread();
    const { runCluster: clustered } = yield* Effect.promise(() => import("./cluster/run-cluster.ts"));
    yield* clustered(given);
  }),
).pipe(Command.withDescription("Estimate how fast a cluster runs a language model, compared with a single machine"));
