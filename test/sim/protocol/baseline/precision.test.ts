// Payloads must keep enough digits for an alarm limit, here 0.1. In the metrics, `events` counts the true alarms.
import { describe, expect, it } from "vitest";
import { run } from "../../../../src/run/run.ts";
import { hasKind } from "../../../support/kinds.ts";
import { scenarioOf } from "../../../support/scenarios.ts";

/** One hour of readings: two lie just above the limit, and one is equal to it. */
const READINGS = [0.0704, 0.1004, 0.0688, 0.1, 0.0786, 0.1001];
const HOURS = 24;
const ALARMS = HOURS * 2;
const ALL_DETECTED = { events: ALARMS, missedEvents: 0, falseAlarms: 0 };
const LOG = `time,value\n${Array.from({ length: HOURS * READINGS.length }, (_, i) => {
  const time = new Date(Date.UTC(2026, 4, 4) + i * 600_000).toISOString();
  return `${time},${READINGS[i % READINGS.length]}`;
}).join("\n")}\n`;

const KINDS: readonly (readonly [string, string])[] = [
  ...["mqtt", "mqtt-sn", "coap"].flatMap((kind) =>
    ["json", "compact", "value", "binary"].map((payload) => [kind, `payload: ${payload}`] as const),
  ),
  ["mqtt-deadband", "delta: 0.01"],
  ["send-all", ""],
  ["deadband", "delta: 0.01"],
  ["prediction", "delta: 0.01"],
];

function runProtocols(protocols: string, network = "nodes: { count: 1, bootSpread: 0 s }\ntopology: line") {
  const scenario = scenarioOf(`
title: small values
${network}
sensor: { kind: csv, file: log.csv, timestamp: time, value: value }
audience: { who: sink, tolerance: 0.01, alarm: { above: 0.1 }, grace: 5 min }
protocols: ${protocols}
`);
  return run(scenario, () => LOG).result.protocols;
}

describe.runIf(hasKind("csv"))("readings just above a limit", () => {
  it("raise alarms at the sink with every protocol and payload, and a reading equal to the limit does not", () => {
    const settings = KINDS.map(
      ([kind, setting], i) => `p${i}: { kind: ${kind}${setting === "" ? "" : `, ${setting}`} }`,
    );
    const protocols = runProtocols(`{ ${settings.join(", ")} }`);
    for (const [i, [kind, setting]] of KINDS.entries()) {
      const { events, missedEvents, falseAlarms } = protocols[`p${i}`]!.metrics;
      expect({ events, missedEvents, falseAlarms }, `${kind}, ${setting}`).toEqual(ALL_DETECTED);
    }
  });

  it("also raise alarms over LoRa", () => {
    const report = "report: { kind: change, delta: 0.01 }";
    const meshes = hasKind("meshtastic") ? `meshtastic: { ${report} }, meshcore: { ${report} }, ` : "";
    const protocols = runProtocols(
      `{ ${meshes}lorawan: , mqtt: }`,
      "nodes: { count: 1, board: rak4631, bootSpread: 0 s, placement: { kind: line, spacing: 50 m } }\nradio: lora",
    );
    for (const [name, { metrics }] of Object.entries(protocols)) {
      const { events, missedEvents, falseAlarms } = metrics;
      expect({ events, missedEvents, falseAlarms }, name).toEqual(ALL_DETECTED);
    }
  });

  it("raise no alarm if the scenario rounds them", () => {
    const { mqtt } = runProtocols("{ mqtt: { payload: json, decimals: 2 } }");
    expect(mqtt!.metrics.missedEvents).toBe(ALARMS);
  });
});
