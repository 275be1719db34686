/** Who senses: numbered nodes, or those that a log names, with copies of them where the scenario has more. */
import type { Sensor } from "../../../models/sensor/sensor.ts";
import type { Settings } from "../../scenario/resolved.ts";
import { SetupError } from "./setup-error.ts";

/** The sensing nodes: numbered, or named by a log and copied if the scenario has more. */
export interface SensingNodes {
  readonly names: readonly string[];
  /** Maps a copy's name to the log's node whose readings it replays. */
  readonly originals: ReadonlyMap<string, string>;
}

/**
 * Names the sensing nodes.
 * @param site names from a placement or topology file, if any
 * @throws SetupError if there are fewer nodes than the log has
 */
export function nameSensingNodes(
  { count, prefix }: Settings["nodes"],
  { nodeNames }: Sensor,
  site?: readonly string[],
): SensingNodes {
  if (nodeNames === undefined) {
    if (site !== undefined) return { names: site, originals: new Map() };
    return { names: Array.from({ length: count ?? 1 }, (_, i) => `${prefix}-${i + 1}`), originals: new Map() };
  }
  if (count !== undefined && count < nodeNames.length) {
    throw new SetupError(
      ["nodes", "count"],
      String(count),
      `at least ${nodeNames.length}, the number of nodes that the sensor's file distinguishes`,
      "leave the count out; above that number, nodes are copied",
    );
  }
  return withCopies(nodeNames, count ?? nodeNames.length);
}

/** Copies round-robin ("pump-2" is the first copy of "pump"), so adding one changes no other name. */
function withCopies(named: readonly string[], count: number): SensingNodes {
  const names = [...named];
  const originals = new Map<string, string>();
  const taken = new Set(named);
  const numbers = named.map(() => 2);
  for (let i = 0; names.length < count; i = (i + 1) % named.length) {
    while (taken.has(`${named[i]}-${numbers[i]}`)) numbers[i]!++;
    const name = `${named[i]}-${numbers[i]}`;
    taken.add(name);
    names.push(name);
    originals.set(name, named[i]!);
  }
  return { names, originals };
}

/** Describes the copied nodes. */
export function copyAssumptions({ names, originals }: SensingNodes): string[] {
  if (originals.size === 0) return [];
  const [first] = originals;
  return [
    `The log has ${names.length - originals.size} nodes, the scenario ${names.length}: ${originals.size} are copies (${first![0]} of ${first![1]}), each with its original's readings from a random offset in the log, wrapping around at its end.`,
  ];
}
