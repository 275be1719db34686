/**
 * Measures the time per event of firmware nodes, 50 per gateway. Needs the packages named in scenarios/firmware/Makefile.
 * Usage: npm run bench -- firmware [--firmware example|idle|timer|delay|heap] [--nodes 10000] [--seconds 100]
 * `example` reports over IEEE 802.15.4. `idle` is its scenario with nodes that do nothing, the engine's share.
 * The others only count seconds, so that every event swaps a node's memory.
 * The time is that of the run, metrics included; building the world is set-up. Prints one line of JSON.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { guestProtocol, IDLE_NODE } from "../../../sim/guest/guest-protocol.ts";
import type { World } from "../../../sim/world.ts";
import { loadScenario } from "../../platform/node/load-scenario.ts";
import { runToEnd } from "../../run/base/slices.ts";
import { runProtocol } from "../../run/phases/protocol-run.ts";
import { buildProtocol } from "../../run/setup/protocol.ts";
import { buildWorld } from "../../run/setup/world.ts";
import { build } from "../build-firmware.ts";
import { cpuSeconds, memoryMb } from "./measure.ts";
import { choiceOf, numberOf, optionsOf } from "./options.ts";

const HEAD = '#include "resonance.h"\n#include <stdlib.h>\nint count, *cell;\n';
const TIMER = "void on_timer(int id) { ++*cell; timer_start(0, 1000); }";
const SOURCES: { readonly [name: string]: string } = {
  timer: `${HEAD}void setup(void) { cell = &count; timer_start(0, random_below(1000)); } ${TIMER}`,
  heap: `${HEAD}void setup(void) { cell = malloc(4); timer_start(0, random_below(1000)); } ${TIMER}`,
  delay: `${HEAD}void setup(void) { for (delay(random_below(1000));; delay(1000)) always("counts", ++count > 0); }`,
};

const values = optionsOf({
  firmware: { type: "string", default: "example" },
  nodes: { type: "string", default: "10000" },
  seconds: { type: "string", default: "100" },
});
const firmware = choiceOf("firmware", values.firmware, ["example", "idle", ...Object.keys(SOURCES)]);
const nodes = numberOf("nodes", values.nodes, { least: 1, isWhole: true });
const seconds = numberOf("seconds", values.seconds, { least: 1 });

const folder = mkdtempSync(join(tmpdir(), "resonance-bench-"));
process.on("exit", () => rmSync(folder, { recursive: true }));
const file = build(join(folder, "bench"), (example) => SOURCES[firmware] ?? example);
const { scenario, text } = loadScenario({
  title: "Firmware",
  seed: "bench",
  duration: `${seconds} s`,
  warmup: "0 s",
  nodes: { count: nodes, gateways: Math.ceil(nodes / 50), placement: { kind: "grid", spacing: "40 m" } },
  channel: { environment: "ideal" },
  sensor: firmware in SOURCES ? { kind: "none" } : { kind: "vibration", every: "1 s" },
  protocols: { bench: { firmware: file, ...(firmware === "example" && { env: { DELTA: 1000 } }) } },
});
const world = buildWorld(scenario, text);
const built = buildProtocol(world, "bench", scenario.settings);
const idle = guestProtocol({}, () => ({ create: () => IDLE_NODE }));
const protocol = firmware === "idle" ? { ...built, protocol: idle } : built;
let events = 0;
const sliceEnds = ({ kernel }: World) => {
  events = kernel.fired;
};
const before = cpuSeconds();
const { result } = runToEnd(runProtocol(world, protocol, { sliceEnds }));
const cpu = cpuSeconds() - before;
const figures = { events, cpuSeconds: cpu, usPerEvent: (cpu / events) * 1e6, peakRssMb: Math.round(memoryMb().peak) };
console.log(JSON.stringify({ bench: "firmware", firmware, nodes, seconds, ...figures, digest: result.digest }));
