/** A line of four nodes with the gateway in the middle. node-1 measures 50 °C, and 70 °C in minutes 5 and 6, which is the only alarm. */

import { type Explained, type ExplainTarget, explainRun } from "../../../src/features/explain/explain-run.ts";
import { runToEnd } from "../../../src/run/base/slices.ts";
import { runProtocol } from "../../../src/run/phases/protocol-run.ts";
import { build } from "../../../src/run/setup/build.ts";
import { scenarioOf } from "../../support/scenarios.ts";

const LOG = ["timestamp,value,node"];
for (let s = 0; s < 1200; s += 10) {
  const atMs = Date.UTC(2026, 0, 1) + s * 1000;
  for (const node of ["node-1", "node-2", "node-3", "node-4"]) {
    const value = node === "node-1" && s >= 300 && s < 420 ? 70 : 50;
    LOG.push(`${new Date(atMs).toISOString()},${value},${node}`);
  }
}

const SCENARIO = `
title: One alarm
duration: 20 min
nodes: { gateways: 1 }
topology: { kind: line, link: { kind: lossy, latency: 2 ms, bitRate: 250 kbit/s, loss: 0 %, retries: 2 } }
sensor: { kind: csv, file: log.csv, node: node }
encoder: { kind: level-hdc, range: [20 °C, 120 °C] }
audience: { who: sink, alarm: { above: 60 °C }, grace: 30 s }
protocols:
  deadband: { delta: 5 °C, route: tree }
  resonance: { threshold: 0.1, route: tree }
  flood: { kind: deadband, delta: 5 °C, route: flood }
  mqtt: {}
  mqtt-deadband: { delta: 5 °C }
  mqtt-sn: { qos: 1, delta: 5 °C }
  coap: { delta: 5 °C }
`;

function prepare(set: readonly string[], protocol: string) {
  const built = build(scenarioOf(SCENARIO, set), () => LOG.join("\n"));
  return [built, built.protocols.find(({ name }) => name === protocol)!] as const;
}

export function explained(set: readonly string[], protocol: string, target: ExplainTarget): Explained {
  return runToEnd(explainRun(...prepare(set, protocol), target));
}

export function metricsOf(set: readonly string[], protocol: string) {
  return runToEnd(runProtocol(...prepare(set, protocol))).result.metrics;
}
