import { sumBy } from "../../../models/base/sums.ts";
import { World } from "../../../sim/world.ts";
import { RunInstruments } from "../../features/trace/instruments.ts";
import { encodeParquetTrace } from "../../features/trace/write-trace.ts";
import { loadScenario } from "../../platform/node/load-scenario.ts";
import { build } from "../../run/setup/build.ts";
import { fileOfShipped, SHIPPED } from "../scenarios.ts";
import { cpuSeconds, memoryMb } from "./measure.ts";
import { choiceOf, optionsOf } from "./options.ts";

const TRACE_ROWS = 5_000_000;
const NS_PER_MS = 1e6;

const values = optionsOf({
  scenario: { type: "string", default: "battery-hall" },
  protocol: { type: "string" },
  trace: { type: "boolean", default: false },
  profile: { type: "boolean", default: false },
  /** Whether traces are written as well, to memory. */
  write: { type: "boolean", default: false },
});
const name = choiceOf("scenario", values.scenario, SHIPPED);
const { scenario, text } = loadScenario(fileOfShipped(name));
const built = build(scenario, text);
if (values.protocol !== undefined) {
  choiceOf(
    "protocol",
    values.protocol,
    built.protocols.map((protocol) => protocol.name),
  );
}
const instruments = new RunInstruments({
  ...(values.trace && {
    trace: { rows: TRACE_ROWS, write: values.write ? encodeParquetTrace : () => new Uint8Array(0) },
  }),
  ...(values.profile && { clockNs: () => performance.now() * NS_PER_MS }),
});

let events = 0;
let runsS = 0;
for (const { name, protocol } of built.protocols) {
  if (values.protocol !== undefined && values.protocol !== name) continue;
  const startS = cpuSeconds();
  const world = new World(instruments.begin(built.world), protocol);
  world.run();
  events += world.kernel.fired;
  instruments.end(name, world);
  runsS += cpuSeconds() - startS;
}
const rows = sumBy(instruments.traces, (trace) => trace.rows);
const bytes = sumBy(instruments.traces, (trace) => trace.bytes.length);
const peakRssMb = Math.round(memoryMb().peak);
console.log(JSON.stringify({ events, rows, bytes, runsS, cpuSeconds: cpuSeconds(), peakRssMb }));
