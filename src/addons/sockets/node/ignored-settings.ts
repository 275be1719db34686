/** Finds the settings that a scenario writes and real sockets cannot apply. */

import { ScenarioLoader } from "../../../loader/load.ts";
import type { Request } from "../../../platform/node/command.ts";
import { overriddenPaths } from "../../../scenario/network-overrides.ts";
import type { Scenario } from "../../../scenario/resolved.ts";
import { isSettings } from "../../../scenario/shape.ts";

/** They apply to simulated networks, or to the metrics of a simulation. */
const SIMULATED = [
  ...[
    "security",
    "routing",
    "rpl",
    "faults",
    "radio",
    "battery",
    "warmup",
    "tieShuffle",
    "digestWindow",
    "show",
    "expect",
    "verdict",
  ],
  ...["check", "sweep", "find", "repeat", "tune", "nodes.currents", "nodes.draws", "nodes.awake", "nodes.segmentSize"],
];
/** A stepped clock applies them; the machine's clock does not. */
const STEPPED = ["epoch", "nodes.clockDrift", "nodes.accelerator", "topology.link"];

/** The paths of the ignored settings, from the file or from `--set`. */
export function ignoredSettings(
  { file, set }: Request,
  { text, settings, readable }: Scenario,
  isStepped: boolean,
): string[] {
  const loader = new ScenarioLoader(text, { file, set });
  const isWritten = (path: string): boolean => {
    const [section, key] = path.split(".");
    const value = loader.rawSection(section);
    return (key === undefined ? value : isSettings(value) ? value[key] : undefined) !== undefined;
  };
  const applied = [
    ...(settings.security === "none" ? ["security"] : []),
    ...(settings.routing !== "rpl" ? ["routing"] : []),
    ...(isStepped
      ? STEPPED.filter((path) => path !== "topology.link" || settings.topology?.link.kind === "ideal")
      : []),
  ];
  const overrides = Object.keys(settings.protocols).flatMap((name) =>
    overriddenPaths({ readable }, name).map((path) => `protocols.${name}.${path}`),
  );
  return [...SIMULATED, ...STEPPED].filter((path) => isWritten(path) && !applied.includes(path)).concat(overrides);
}
