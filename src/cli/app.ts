/** The root command with all subcommands. */
import * as Command from "effect/cli/Command";
import { advise } from "./advise.ts";
import { breakEven } from "./break-even.ts";
import { cluster } from "./cluster.ts";
import { diff } from "./diff.ts";
import { encoders } from "./encoders.ts";
import { explain } from "./explain.ts";
import { frame } from "./frame.ts";
import { init } from "./init.ts";
import { inspect } from "./inspect.ts";
import { list } from "./list.ts";
import { merge } from "./merge.ts";
import { create } from "./new.ts";
import { node } from "./node.ts";
import { page } from "./page.ts";
import { por } from "./por.ts";
import { replay } from "./replay.ts";
import { report } from "./report.ts";
import { results } from "./results.ts";
import { resume, run } from "./run.ts";
import { schema } from "./schema.ts";
import { sweep } from "./sweep.ts";
import { trace } from "./trace.ts";
import { validate } from "./validate.ts";

export const app = Command.make("resonance").pipe(
  Command.withDescription(
    "A deterministic discrete-event network simulator that compares MQTT, Resonance and other protocols on battery-powered sensors.",
  ),
  Command.withSubcommands([
    inspect,
    advise,
    cluster,
    init,
    create,
    run,
    sweep,
    breakEven,
    results,
    merge,
    resume,
    replay,
    diff,
    report,
    page,
    explain,
    trace,
    validate,
    list,
    schema,
    encoders,
    por,
    frame,
    node,
  ]),
);
