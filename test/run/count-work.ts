/**
 * Counts the code blocks that a run executes per frame, by function, with V8's block coverage. It needs a process of its own, because only
 * code that is compiled after coverage starts is counted. Optimised code would not count calls. Scans inside built-ins, such as
 * `indexOf`, are not seen.
 * Usage: node --no-opt --no-maglev test/run/count-work.ts CASES. Takes a JSON list of {@link WorkCase} and prints one of {@link Work}.
 */
import { Session } from "node:inspector/promises";
import { basename } from "node:path";
import type { Observer } from "../../sim/observer.ts";

export interface WorkCase {
  readonly nodes: number;
  /** The protocol's settings, in YAML. */
  readonly protocol: string;
  /** Adds an observer that visits every node on each frame. */
  readonly isBroken?: boolean;
}

export interface Work {
  readonly frames: number;
  /** By "file:function". */
  readonly blocksPerFrame: Record<string, number>;
}

const NODES_PER_GATEWAY = 10;
const PROJECT = new URL("../../", import.meta.url).href;

const session = new Session();
session.connect();
await session.post("Profiler.enable");
await session.post("Profiler.startPreciseCoverage", { callCount: true, detailed: true });
const { builtInScenario } = await import("../../src/loader/load.ts");
const { build } = await import("../../src/run/setup/build.ts");
const { runBuilt } = await import("../../src/run/run.ts");
const { createScanningObserver } = await import("./scanning-observer.ts");

/** A node has four neighbours at any network size. */
function scenarioText({ nodes, protocol }: WorkCase): string {
  return `
title: Work per frame
duration: 10 s
nodes: { count: ${nodes}, gateways: ${nodes / NODES_PER_GATEWAY}, board: nrf52840, clockDrift: 20 ppm }
topology: { kind: grid, link: { kind: lossy, loss: { kind: gilbert-elliott, rate: 5 %, burst: 200 ms } } }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 125 ms, phase: steered } }
battery: cr2032
sensor: { kind: episodes, every: 4 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 4 h, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
encoder: { kind: level-hdc, dimensions: 96, range: [20 Hz, 80 Hz] }
audience: { who: sink, tolerance: 6 Hz }
protocols: { counted: ${protocol} }
`;
}

async function countWork(workCase: WorkCase): Promise<Work> {
  const built = build(builtInScenario(scenarioText(workCase)), () => "");
  let frames = 0;
  const observers: Observer[] = [{ frameOnAir: () => void frames++ }];
  if (workCase.isBroken === true) observers.push(createScanningObserver(workCase.nodes));
  await session.post("Profiler.takePreciseCoverage"); // resets the counts
  Array.from(runBuilt(built, { observers: () => observers }));
  const { result } = await session.post("Profiler.takePreciseCoverage");
  const blocksPerFrame: Record<string, number> = {};
  for (const { url, functions } of result.filter(({ url }) => url.startsWith(PROJECT))) {
    for (const { functionName, ranges } of functions) {
      const name = `${basename(url)}:${functionName}`;
      blocksPerFrame[name] = ranges.reduce((sum, { count }) => sum + count / frames, blocksPerFrame[name] ?? 0);
    }
  }
  return { frames, blocksPerFrame };
}

const works: Work[] = [];
for (const workCase of JSON.parse(process.argv[2])) works.push(await countWork(workCase));
console.log(JSON.stringify(works));
