import { expect, it } from "vitest";
import { loadScenario } from "../../../src/platform/node/load-scenario.ts";
import { defineProtocol } from "../../../src/protocol.ts";
import { run } from "../../../src/run/run.ts";

const SCENARIO = `title: One node that reads its charge
duration: 2 h
lifetime: followed
nodes: { count: 1, placement: { kind: line, spacing: 10 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 2 s } }
battery: { kind: linear, capacity: 150 mAh }
sensor: { kind: vibration, every: 30 min }
`;

it("a protocol that reads its charge sees it fall in steps of about 1 %, although time is skipped", () => {
  const shares: number[] = [];
  const gauge = defineProtocol({
    summary: "Reads the battery's charge at each sample.",
    node: (host) => ({ onSample: () => void shares.push(host.batteryLeft()!) }),
  });
  const { scenario, text } = loadScenario({ text: SCENARIO }, { protocols: { gauge } });
  const { simulatedDays, followedDays } = run(scenario, text).result.protocols.gauge.metrics;
  const drops = shares.slice(1).map((share, i) => shares[i] - share);
  expect(Math.max(...drops)).toBeLessThan(0.015);
  expect(Math.min(...shares)).toBeLessThan(0.015);
  expect(simulatedDays! / followedDays!).toBeLessThan(0.1);
});
