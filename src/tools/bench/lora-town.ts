/**
 * Measures a town of Meshtastic or MeshCore nodes on LoRa radios, including all periodic traffic of their firmware.
 * The digest is on; tables and traces are off.
 * Usage: npm run bench -- lora-town [--nodes 1600] [--hours 24] [--protocol meshtastic] [--seed bench] [--json]
 * The area grows with the number of nodes, so that the node degree stays about constant. Prints one line of JSON.
 */
import { World } from "../../../sim/world.ts";
import { build } from "../../run/setup/build.ts";
import { scenarioOf } from "../scenarios.ts";
import { cpuSeconds, memoryMb, seconds } from "./measure.ts";
import { choiceOf, numberOf, optionsOf, orRefused } from "./options.ts";

const values = optionsOf({
  nodes: { type: "string", default: "1600" },
  hours: { type: "string", default: "24" },
  protocol: { type: "string", default: "meshtastic" },
  seed: { type: "string", default: "bench" },
  json: { type: "boolean" },
});
const nodes = numberOf("nodes", values.nodes, { least: 2, isWhole: true });
const hours = numberOf("hours", values.hours, { least: 0.1 });
const protocol = choiceOf("protocol", values.protocol, ["meshtastic", "meshcore"]);

/** Side of the square area, m, for eleven nodes per km². */
const side = Math.round(300 * Math.sqrt(nodes));
const TOWN = `
title: A town
seed: ${JSON.stringify(values.seed)}
duration: ${hours} h
nodes: { count: ${nodes - 1}, gateways: 1, board: rak4631, placement: { kind: random, width: ${side} m, height: ${side} m } }
radio: { kind: lora, preset: LongFast }
channel: { pathLoss: { kind: log-distance, exponent: 4 } }
sensor: { kind: vibration, every: 10 min }
audience: sink
protocols: { ${protocol}: {} }
`;

const counts = { frames: 0, airtimeS: 0, delivered: 0 };
const counter = {
  frameOnAir: (_node: number, _startUs: number, airtimeUs: number) => {
    counts.frames++;
    counts.airtimeS += airtimeUs / 1e6;
  },
  delivered: () => {
    counts.delivered++;
  },
};
const [built, buildSeconds] = seconds(() => orRefused(() => build(scenarioOf(TOWN), () => "")));
const [world, worldSeconds] = seconds(() => new World(built.world, built.protocols[0].protocol, [counter]));
const cpuBefore = cpuSeconds();
const [, wallSeconds] = seconds(() => world.run());
console.log(
  JSON.stringify({
    bench: "lora-town",
    nodes,
    hours,
    protocol,
    ...counts,
    airtimeS: Math.round(counts.airtimeS),
    events: world.kernel.fired,
    buildSeconds: buildSeconds + worldSeconds,
    wallSeconds,
    cpuSeconds: cpuSeconds() - cpuBefore,
    peakRssMb: Math.round(memoryMb().peak),
  }),
);
