/**
 * Measures MQTT.js and Aedes, or the built-in MQTT, on many nodes over ideal links: CPU time of the run, and live memory per node.
 * Usage: npm run bench -- programs [--nodes 1000] [--minutes 5] [--protocol mqtt-js|mqtt] [--memory]
 * `--memory` collects garbage halfway, which adds to the time. Prints one line of JSON.
 */
import { join } from "node:path";
import { run } from "../../features/run/run.ts";
import { loadScenario } from "../../platform/node/load-scenario.ts";
import { root } from "../project.ts";
import { alive, cpuSeconds } from "./measure.ts";
import { choiceOf, numberOf, optionsOf } from "./options.ts";

const values = optionsOf({
  nodes: { type: "string", default: "1000" },
  minutes: { type: "string", default: "5" },
  protocol: { type: "string", default: "mqtt-js" },
  memory: { type: "boolean" },
});
const nodes = numberOf("nodes", values.nodes, { least: 3, isWhole: true });
const minutes = numberOf("minutes", values.minutes, { least: 1 });
const [program, gatewayProgram] = ["sensor.ts", "broker.ts"].map((file) => join(root, "scenarios/programs", file));
const PROTOCOLS = {
  "mqtt-js": { program, gatewayProgram, env: { KEEPALIVE_S: 0 } },
  mqtt: { keepAlive: "0 s", payload: "json" },
};
const protocol = choiceOf("protocol", values.protocol, ["mqtt-js", "mqtt"]);
const episode = { every: "30 min", lasts: "2 min", magnitude: ["15 Hz", "30 Hz"] };
const scenario = loadScenario({
  title: "Many MQTT clients",
  seed: "first",
  duration: `${minutes} min`,
  warmup: "0 s",
  nodes: { count: nodes },
  topology: { kind: "scale-free", links: 2, link: { kind: "ideal", latency: "5 ms" } },
  sensor: { kind: "episodes", every: "10 s", baseline: "50 Hz", noise: "2 Hz", episode },
  audience: "sink",
  protocols: { [protocol]: PROTOCOLS[protocol] },
});

const aliveBytes = () => Object.values(alive()).reduce((sum, bytes) => sum + bytes);
const beforeBytes = values.memory ? aliveBytes() : 0;
let bytesPerNode: number | undefined;
const beforeS = cpuSeconds();
const { result } = run(scenario, {
  onProgress(done) {
    if (values.memory && done >= 0.5) bytesPerNode ??= Math.round((aliveBytes() - beforeBytes) / nodes);
  },
});
const cpuS = cpuSeconds() - beforeS;
const [{ digest, metrics }] = Object.values(result.protocols);
const { bytesOnAir, deliveryRatio } = metrics;
console.log(
  JSON.stringify({
    bench: "programs",
    protocol,
    nodes,
    minutes,
    cpuS,
    bytesPerNode,
    bytesOnAir,
    deliveryRatio,
    digest,
  }),
);
