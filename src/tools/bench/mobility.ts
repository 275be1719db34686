/**
 * Compares whole runs of walking and of standing nodes with the same traffic, set-up and metrics included.
 * Usage: npm run bench -- mobility [--nodes 2000] [--pairs 3] [--set KEY=VALUE]
 * Prints one line of JSON per pair. Gauss-Markov keeps the density uniform, so both networks have the same neighbourhoods.
 */
import { run } from "../../run/run.ts";
import { scenarioOf } from "../scenarios.ts";
import { cpuSeconds } from "./measure.ts";
import { numberOf, optionsOf, orRefused } from "./options.ts";

const values = optionsOf({
  nodes: { type: "string", default: "2000" },
  pairs: { type: "string", default: "3" },
  set: { type: "string", multiple: true, default: [] },
});
const nodes = numberOf("nodes", values.nodes, { least: 1, isWhole: true });
const pairs = numberOf("pairs", values.pairs, { least: 1, isWhole: true });
const sideM = Math.round(30 * Math.sqrt(nodes));
const SCENARIO = `title: One-hop broadcasts
duration: 10 min
nodes:
  count: ${nodes}
  placement: { kind: random, width: ${sideM} m, height: ${sideM} m }
  mobility: { kind: gauss-markov, speed: 1.5 m/s }
radio: ieee802154
channel: { environment: office }
traffic: { kind: poisson, every: 1 min, size: 20 B }
protocols: { send-all: { route: flood, ttl: 1 } }
`;

function secondsOf(...set: string[]): number {
  const startS = cpuSeconds();
  const scenario = orRefused(() => scenarioOf(SCENARIO, [...values.set, ...set]));
  run(scenario, () => "");
  return cpuSeconds() - startS;
}

for (let pair = 0; pair < pairs; pair++) {
  const standingS = secondsOf("nodes.mobility=");
  const walkingS = secondsOf();
  console.log(JSON.stringify({ standingS, walkingS, ratio: walkingS / standingS }));
}
