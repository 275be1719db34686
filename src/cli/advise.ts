/** `resonance advise`: recommends a protocol and settings for a log of readings, or answers questions about a mesh. */
import * as Command from "effect/cli/Command";
import * as Flag from "effect/cli/Flag";
import * as Effect from "effect/Effect";
import { wrongInput } from "./failure.ts";
import { argument, json, optional, textFlag, withLog } from "./flags.ts";
import { logOptions } from "./log-options.ts";

const log = argument("log", "A log of readings, such as a CSV file; or a file that describes a mesh");

const flags = {
  alarm: textFlag("alarm", "rule", 'Which readings matter: ">62 °C", "<5 °C or >30 °C", "10 °C in 15 min"'),
  nodes: optional(Flag.Int("nodes"), "Number of nodes"),
  area: textFlag("area", "size", 'Deployment area: "120 m x 80 m"'),
  board: textFlag("board", "name", "The nodes' board (resonance list boards), or a module: ./my-board.ts"),
  radio: textFlag("radio", "name", "Radio: wifi, lora, ble or ieee802154; any compares all radios"),
  battery: textFlag("battery", "name", 'Battery: "CR2032", "2 AA", or a capacity: "2000 mAh"'),
  mains: optional(Flag.Int("mains"), "Gateways on mains power (default: 1)"),
  sockets: optional(
    Flag.Literals("sockets", ["yes", "no"]),
    "Whether relay nodes can be mains-powered (default: the answer covers both)",
  ),
  mayMiss: textFlag("may-miss", "share", "Share of the alarms that may be missed (default: 1 %)"),
  batteryCost: textFlag("battery-cost", "money", 'Price of a battery: "3 €"'),
  visitCost: textFlag("visit-cost", "money", 'Price of a visit that changes one: "40 €"'),
  time: textFlag("time", "time", "Time limit (default: 3 min); an unfinished answer is marked as preliminary"),
  unit: textFlag("unit", "unit", 'The unit of the readings, e.g. "°C"'),
  out: textFlag("out", "folder", "Folder for the scenario, results and page (default: out/advise-NAME)"),
  places: textFlag("places", "file", "For a mesh file with links only: a file with the nodes' positions and hardware"),
  gateway: textFlag("gateway", "name", "For a mesh: the sink node (default: the file's, or a central one)"),
  withLog,
  json,
  ...logOptions,
};

export const advise = Command.make(
  "advise",
  { log, ...flags },
  Effect.fnUntraced(function* ({ log, ...given }) {
    const { readMeshFile: meshFrom } = yield* Effect.promise(() => import("./inspect-file.ts"));
    const mesh = yield* meshFrom(log);
    if (mesh !== undefined) {
      const { runMeshAdvice: advisedOfMesh } = yield* Effect.promise(() => import("./advise/advise-mesh.ts"));
      return yield* advisedOfMesh(log, mesh, given);
    }
    for (const option of ["places", "gateway"] as const)
      if (given[option] !== undefined) return yield* wrongInput(`--${option} is for meshes, and ${log} is a log.`);
    const { advised } = yield* Effect.promise(() => import("./advise/advise-log.ts"));
    yield* advised(log, given);
  }),
).pipe(Command.withDescription("Recommend a protocol and settings from a log of sensor readings"));
