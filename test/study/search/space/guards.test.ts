// The search takes no gain that only a simulator offers. `laws.test.ts` checks every protocol and radio, in the slow suite.

import { describe, expect, it } from "vitest";
import { planFaults } from "../../../../src/features/variations/impact.ts";
import { parseTimeUs } from "../../../../src/scenario/quantity.ts";
import { searchSpace } from "../../../../src/study/search/space/search-space.ts";
import { scenarioOf } from "../../../support/scenarios.ts";
import { parametersOf, SITE, settingsAt, spaceOf } from "./support.ts";

describe("the ladders of a long run", () => {
  const entries = ["mqtt-sn", "deadband", "{ kind: resonance, route: flood }"]
    .flatMap((protocol) => Object.values(parametersOf([`protocols.p=${protocol}`, "duration=24 h"], {}, 0.5e6)))
    .flatMap(({ patches }) => patches.flatMap(Object.entries));
  const valuesAt = (pattern: RegExp) => entries.flatMap(([path, value]) => (pattern.test(path) ? [value] : []));

  it("offer no free synchronisation, and no shorter channel check", () => {
    expect(new Set(valuesAt(/listening\.phase$/))).toEqual(new Set(["steered"]));
    expect(valuesAt(/\.check$/)).toEqual([]);
  });

  it("leave routes and heartbeats alone", () =>
    expect(valuesAt(/^(routing|route|rpl\.start)$|heartbeat$/)).toEqual([]));

  it.each([
    [/^rpl\.minInterval$/, 60e6],
    [/^keepAlive$/, 3600e6],
    [/^radio\.listening\.interval$/, 0.5e6],
  ])("keep %s within %d µs", (pattern, limitUs) => {
    const longestUs = Math.max(...valuesAt(pattern).map((one) => parseTimeUs(one)));
    expect(longestUs).toBeGreaterThan(limitUs / 2);
    expect(longestUs).toBeLessThanOrEqual(limitUs);
  });
});

it("the faults after a search take down the gateway and a relay", () => {
  const { faults } = planFaults(scenarioOf(SITE, ["duration=6 h"]), () => "", "p", true);
  expect(faults.map(({ name }) => name)).toEqual(["gateway", "jam", "relay"]);
});

it("a ladder whose values all exceed the latency limit keeps its lowest", () => {
  expect(parametersOf(["radio.listening=tsch"], {}, 10e3)["radio.listening.schedule.unicastSlotframe"].values).toEqual([
    5,
  ]);
});

it("MQTT-SN's sleep is set only for clients that connect", () => {
  const { parameters } = spaceOf(["nodes.mains=relays"]);
  const qos = parameters.find(({ name }) => name === "qos")!;
  expect([0, 1].map((i) => "protocols.p.sleep" in settingsAt(parameters, new Map([[qos, i]])))).toEqual([false, true]);
});

it.each([
  ["pathLoss", 70, true, true],
  ["rssi", -70, false, true],
  ["snr", 30, false, true],
  ["loss", 0, false, false],
])("with links given by %s (%d), the power is tuned: %s; the CCA threshold: %s", (column, value, hasPower, hasCca) => {
  const scenario = scenarioOf(SITE, ["nodes.count=1", "channel.links.file=links.csv"]);
  const read = () => `from,to,${column}\nnode-1,gateway,${value}\n`;
  for (const narrowed of [{}, { "radio.txPower": ["0 dBm", "4 dBm"] }]) {
    const { parameters, diagnostics } = searchSpace(scenario, read, "p", { latencyLimitUs: undefined, narrowed });
    const has = (path: string) => parameters.some(({ name }) => name === path);
    expect([has("radio.txPower"), has("radio.ccaThreshold")]).toEqual([hasPower, hasCca]);
    expect(diagnostics.some(({ code }) => code === "no-effect")).toBe(!hasPower && "radio.txPower" in narrowed);
  }
});
