/** `resonance calibrate`: fits a channel to measured links, and writes it as a scenario fragment. */

import { basename } from "node:path";
import * as Command from "effect/cli/Command";
import * as Effect from "effect/Effect";
import { attempt, attemptSync } from "./failure.ts";
import { argument, json, listFlag, textFlag } from "./flags.ts";
import { attemptRead } from "./interruption.ts";
import { printResult, printToStderr } from "./terminal.ts";

const flags = {
  file: argument("file", "A link table, a K7 trace, or a LoRaWAN uplink log"),
  places: textFlag("places", "file", "The nodes' positions; needed to fit path loss and shadowing"),
  set: listFlag(
    "set",
    "path=value",
    'Describe the radio that measured with radio.* or nodes.board, e.g. --set "radio.txPower=3 dBm", or divide heights into floors with channel.pathLoss.floorHeight; may be given several times',
  ),
  out: textFlag("out", "file", "Write the scenario fragment, e.g. channel.yaml, and its link table and plot beside it"),
  json,
};

export const calibrate = Command.make(
  "calibrate",
  flags,
  Effect.fnUntraced(function* ({ file, places, set, out, json }) {
    const feature = yield* Effect.promise(() => import("../features/calibrate/index.ts"));
    const { calibrationAnswer } = yield* Effect.promise(() => import("../features/calibrate/answer.ts"));
    const { outputFiles, writeCalibration } = yield* Effect.promise(() => import("../features/calibrate/files.ts"));
    const files = out === undefined ? undefined : yield* attemptSync(() => outputFiles(out));
    const linksFile = files && basename(files.table);
    const calibration = yield* attemptRead(() => feature.calibrate(file, { places, set, linksFile }));
    const written = files && (yield* attempt(() => writeCalibration(calibration, files)));
    // `channel.links` has the same data.
    const { linkTable: _, ...data } = calibration;
    yield* printResult(json, { data, answer: calibrationAnswer(calibration) });
    if (written) yield* printToStderr(`Wrote ${written.join(", ")}. A scenario uses them with "include: ${out}".`);
    else if (!json) yield* printToStderr("The scenario fragment and the plot: --out channel.yaml.");
  }),
).pipe(
  Command.withDescription(
    "Fit path loss, shadowing and fading to measured links, and state the error on held-back data",
  ),
);
