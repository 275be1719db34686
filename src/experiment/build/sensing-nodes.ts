/** Who senses: numbered nodes, or those that a log names, with copies of them where the scenario has more. */
import type { Sensor } from "../../../models/sensor/sensor.ts";
import type { Settings } from "../../scenario/resolved.ts";
import { SetupError } from "./setup-error.ts";

/** The sensing nodes of a world. */
export interface SensingNodes {
  readonly names: readonly string[];
  /** By the name of a copy, the log's node whose readings it has. */
  readonly originals: ReadonlyMap<string, string>;
}

/**
 * @param site names that a file of places or links has; left out: there is none
 * @throws SetupError where there are fewer nodes than the log names
 */
export function sensingNodes(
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

/** Copies are made in turn, "pump-2" the first of "pump", so that another one leaves all names as they are. */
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

/** What a reader of the results must know of copies, in sentences. */
export function copyAssumptions({ names, originals }: SensingNodes): string[] {
  if (originals.size === 0) return [];
  const [first] = originals;
  return [
    `The log has ${names.length - originals.size} nodes, the scenario ${names.length}: ${originals.size} are copies (${first![0]} of ${first![1]}), each with its original's readings from a random offset in the log, wrapping around at its end.`,
  ];
}
