// Names get distinct numeric IDs, and a network that needs more than its protocol has is refused.
import { expect, it } from "vitest";
import { NumericIds } from "../../../../sim/protocol/baseline/numeric-ids.ts";
import { build } from "../../../../src/run/setup/build.ts";
import { scenarioOf } from "../../../support/scenarios.ts";

it("as many names as IDs get one each", () => {
  const ids = new NumericIds(50, 50);
  expect(new Set(Array.from({ length: 50 }, (_, i) => ids.idFor(`node-${i}`))).size).toBe(50);
});

it("MQTT-SN refuses a client for which no topic ID is left", () => {
  const site =
    "duration: 1 s\nnodes: { count: 65535, gateways: 2 }\ntopology: line\nsensor: vibration\nprotocols: [mqtt-sn]";
  expect(() => build(scenarioOf(site), () => "")).toThrow(expect.objectContaining({ path: ["protocols", "mqtt-sn"] }));
});
