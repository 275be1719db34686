/** Short simulations for rows: from the text of a scenario to its result. */

import type { Host, Protocol } from "../../../sim/host.ts";
import type { Observer } from "../../../sim/observer.ts";
import { World } from "../../../sim/world.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { builtInScenario } from "../../loader/load.ts";
import type { RunResult } from "../../run/result/result.ts";
import { run } from "../../run/run.ts";
import { build } from "../../run/setup/build.ts";

/**
 * Runs a scenario.
 * @param set changes to it, as `path=value`
 * @param read gives the content of the files that the scenario names
 * @throws Error if the text is not a valid scenario
 */
export function simulated(
  text: string,
  set: readonly string[] = [],
  read: (path: string) => string = noFiles,
): RunResult {
  return run(builtInScenario(text, set), read).result;
}

/**
 * Runs a scenario's first protocol with one observer and no metrics, which saves most of the time.
 * @param read gives the content of the files that the scenario names
 */
export function watched(
  text: string,
  set: readonly string[],
  observer: Observer,
  read: (path: string) => string = noFiles,
): void {
  const { world, protocols } = build(builtInScenario(text, set), read);
  new World(world, protocols[0].protocol, [observer]).run();
}

/** The world specification of a scenario that names no files. @throws Error if the text is not a valid scenario */
export function worldOf(text: string, set: readonly string[] = []): WorldSpec {
  return build(builtInScenario(text, set), noFiles).world;
}

/** The nodes as a scenario's first protocol runs them, with the charge that their cells yield under it. */
export function nodesOf(text: string, set: readonly string[]): WorldSpec["nodes"] {
  const { world, protocols } = build(builtInScenario(text, set), noFiles);
  return new World(world, protocols[0].protocol).spec.nodes;
}

/** A protocol in which all nodes but gateways repeatedly broadcast a frame and ignore samples. @param waitUs the delay before each frame */
export function broadcaster(bytes: number, waitUs: (host: Host) => number): Protocol {
  const silent = () => {};
  const create: Protocol["create"] = (host) => ({
    start: () => (host.isGateway ? undefined : host.setTimer(0, waitUs(host))),
    onTimer: () => {
      host.broadcast(new Uint8Array(bytes), 0);
      host.setTimer(0, waitUs(host));
    },
    scanSamples: (_block, _from, to) => to,
    onSample: silent,
    onFrame: silent,
    onSendOutcome: silent,
    onWorkDone: silent,
    onStreamOpen: silent,
    onStreamData: silent,
    onStreamWritable: silent,
    onStreamClosed: silent,
    snapshot: () => null,
  });
  return { sampleWork: { operations: 0, bytes: 0 }, create, restore: create };
}

function noFiles(): never {
  throw new Error("A scenario of the validation names no files.");
}
