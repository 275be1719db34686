/**
 * Measures how time and memory grow with a network of duty-cycled nodes, 50 per gateway.
 * Usage: npm run bench -- campus [--scenario campus|resonance-stack] [--protocol mqtt[,…]] [--nodes 2000[,…]]
 *   [--duration "30 min"] [--set path=value]… [--plot FILE.svg]
 * Prints one line of JSON per protocol and size, each measured in a fresh process. The time covers building the network, simulating and
 * computing the metrics; node-days per CPU second leave out the building.
 * Protocols and duration default to the scenario's.
 */
import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { loadScenario } from "../../platform/node/load-scenario.ts";
import { runToEnd } from "../../run/base/slices.ts";
import { runProtocol } from "../../run/phases/protocol-run.ts";
import { buildProtocol } from "../../run/setup/protocol.ts";
import { buildWorld } from "../../run/setup/world.ts";
import { root } from "../project.ts";
import { cpuSeconds, memoryMb, seconds } from "./measure.ts";
import { choiceOf, numberOf, optionsOf, orRefused } from "./options.ts";

const NODES_PER_GATEWAY = 50;
const DAY_US = 86_400e6;
const FILES = { campus: "src/tools/bench/campus.yaml", "resonance-stack": "scenarios/resonance-stack.yaml" };

const values = optionsOf({
  scenario: { type: "string", default: "campus" },
  protocol: { type: "string" },
  nodes: { type: "string", default: "2000" },
  duration: { type: "string" },
  set: { type: "string", multiple: true, default: [] },
  plot: { type: "string" },
});
const name = choiceOf("scenario", values.scenario, ["campus", "resonance-stack"]);
const sizes = values.nodes.split(",").map((text) => numberOf("nodes", text, { least: 1, isWhole: true }));
const set = [...(values.duration === undefined ? [] : [`duration=${values.duration}`]), ...values.set];
const known = Object.keys(load(sizes[0]).scenario.settings.protocols);
const protocols = values.protocol?.split(",").map((text) => choiceOf("protocol", text, known)) ?? known;

type Row = ReturnType<typeof measure>;

const isSingle = protocols.length * sizes.length === 1;
const rows = protocols.flatMap((protocol) =>
  sizes.map((nodes) => {
    const row = (isSingle ? measure : measureInFreshProcess)(protocol, nodes);
    console.log(JSON.stringify(row));
    return row;
  }),
);
if (values.plot !== undefined) writeFileSync(values.plot, await plot(rows));

function load(nodes: number) {
  const size = [`nodes.count=${nodes}`, `nodes.gateways=${Math.ceil(nodes / NODES_PER_GATEWAY)}`];
  return orRefused(() => loadScenario(resolve(root, FILES[name]), { set: [...size, ...set] }));
}

function measure(protocol: string, nodes: number) {
  const { scenario, text } = load(nodes);
  const cpuBefore = cpuSeconds();
  const [[world, built], buildSeconds] = seconds(() =>
    orRefused(() => {
      const world = buildWorld(scenario, text);
      return [world, buildProtocol(world, protocol, scenario.settings)] as const;
    }),
  );
  const cpuAfterBuild = cpuSeconds();
  let events = 0;
  const steps = runProtocol(world, built, {
    sliceEnds: ({ kernel }) => {
      events = kernel.fired;
    },
  });
  const [{ result }, runSeconds] = seconds(() => runToEnd(steps));
  return {
    bench: "campus",
    scenario: name,
    protocol,
    nodes,
    minutes: world.world.durationUs / 60e6,
    events,
    buildSeconds,
    totalSeconds: buildSeconds + runSeconds,
    cpuSeconds: cpuSeconds() - cpuBefore,
    nodeDaysPerCpuSecond: Math.round((nodes * world.world.durationUs) / DAY_US / (cpuSeconds() - cpuAfterBuild)),
    peakRssMb: Math.round(memoryMb().peak),
    digest: result.digest,
  };
}

function measureInFreshProcess(protocol: string, nodes: number): Row {
  const words = [
    `--scenario=${name}`,
    `--protocol=${protocol}`,
    `--nodes=${nodes}`,
    ...set.map((assignment) => `--set=${assignment}`),
  ];
  const { status, stdout } = spawnSync(process.execPath, [...process.execArgv, process.argv[1], ...words], {
    encoding: "utf8",
    stdio: ["ignore", "pipe", "inherit"],
  });
  if (status !== 0) process.exit(status ?? 1);
  return JSON.parse(stdout);
}

/** Time and memory side by side, as SVG. The chart libraries are loaded only now, so that they do not count as memory. */
async function plot(rows: readonly Row[]): Promise<string> {
  const { figureSpec, MARKS } = await import("../../../reports/figure/vega-specs.ts");
  const { renderSpec } = await import("../../../reports/render/svg.ts");
  const panel = (yTitle: string, field: "cpuSeconds" | "peakRssMb", note: string) => {
    const marks = rows.map((row) => ({ panel: "", line: row.protocol, x: row.nodes, mean: row[field] }));
    const x = { title: "nodes", values: sizes };
    const spec = figureSpec({ x, yTitle, panels: [""], lines: protocols, marks, note });
    // Data sets of the same name would be merged.
    return JSON.parse(JSON.stringify(spec, (key, value) => (key === "name" && value === MARKS ? field : value)));
  };
  const panels = [
    panel("processor time, s", "cpuSeconds", `${name}, ${rows[0].minutes} min; one run each.`),
    panel("peak memory, MB", "peakRssMb", "Resident memory of the process."),
  ];
  const hconcat = panels.map(({ config: _, ...spec }) => spec);
  return await renderSpec({ hconcat, config: panels[0].config });
}
