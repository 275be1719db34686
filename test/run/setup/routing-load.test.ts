// RPL routing over slow LoRa links, where its own control traffic can fill the channel. Tests apply overrides as `--set` does.
import { expect, it } from "vitest";
import { textsOf } from "../../support/diagnostics.ts";
import { ifKind } from "../../support/kinds.ts";
import { runText } from "../../support/scenarios.ts";

const run = (set: readonly string[]) =>
  runText(
    `
title: Ways over LoRa
duration: 1 h
nodes: { count: 20, gateways: 1, placement: { kind: grid, spacing: 800 m, columns: 5 } }
radio: { kind: lora, preset: LongFast }
routing: rpl
sensor: { kind: vibration, every: 15 min }
audience: { who: sink }
protocols: { deadband: { delta: 5 Hz, route: tree } }
`,
    set,
  );
/** The channel load that the warning about RPL predicts; 0 without that warning. */
const predictedLoad = (warnings: readonly string[]) =>
  Number(/routing: rpl\D*(\d+) %/.exec(warnings.join())?.[1] ?? 0) / 100;

it("warns of RPL's channel load on LoRa, with an estimate close to the measured load", () => {
  const { protocols, diagnostics } = run([]);
  const warnings = textsOf({ diagnostics });
  const { max } = protocols.deadband.metrics.channelLoad!;
  expect(predictedLoad(warnings) / max).toBeGreaterThan(0.7);
  expect(predictedLoad(warnings) / max).toBeLessThan(1.1);
});

it.each(["routing=known", "radio.preset=ShortFast", ...ifKind("meshtastic", "protocols={ meshtastic: }")])(
  "gives no such warning with %s",
  (change) => {
    expect(predictedLoad(textsOf(run([change])))).toBe(0);
  },
);

it.each([
  ["windows", "{ who: node-1, at: 2 min, for: 5 s }"],
  ["windows", "{ who: gateways, at: 2 min, for: 10 min }"],
  ["always-on", "{ who: node-1, at: 2 min, for: 5 s }"],
])("a LoRaWAN device with listening: %s delivers again after %s", (listening, fault) => {
  const set = ["nodes={ count: 1, placement: line }", `radio={ kind: lora, preset: DR5, listening: ${listening} }`];
  const { protocols, diagnostics } = run([
    ...set,
    "sensor.every=1 min",
    "protocols={ send-all: }",
    `faults=[${fault}]`,
  ]);
  const warnings = textsOf({ diagnostics });
  // Of 60 samples, the longest outage loses about ten.
  expect(protocols["send-all"].metrics.deliveries).toBeGreaterThanOrEqual(48);
  // LoRaWAN devices do not run RPL, so a warning is expected.
  expect(warnings.some((warning) => warning.includes("routing: rpl"))).toBe(true);
});
