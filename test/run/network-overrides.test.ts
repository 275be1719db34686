// A protocol's own `radio`, `routing` and `rpl`. In every scenario, `own` has the overrides and `other` has none.

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { defineProtocol } from "../../sim/protocol/custom/define-protocol.ts";
import { parseScenario } from "../../src/loader/load.ts";
import { loadSweep } from "../../src/loader/sweep/load-sweep.ts";
import { findUnusedSettings } from "../../src/run/checks/unused-settings.ts";
import { run } from "../../src/run/run.ts";
import { build } from "../../src/run/setup/build.ts";
import { registerCustomKind } from "../../src/scenario/custom-kinds.ts";
import { scenarioOfProtocols } from "../../src/scenario/network-overrides.ts";
import { computeCacheKeys } from "../../src/study/store/cache-keys.ts";
import { problemAt, problemsIn } from "../scenario/support.ts";
import { runText, scenarioOf } from "../support/scenarios.ts";

const TEXT = `
title: Overrides
duration: 5 min
nodes: { count: 4, placement: { kind: grid, spacing: 15 m } }
channel: { environment: ideal }
sensor: { kind: vibration, every: 30 s }
protocols: { own: send-all, other: send-all }
`;
const ANSWERED = `${TEXT}radio: { listening: lpl }\n`;
const asOwn = (set: readonly string[]) => set.map((one) => `protocols.own.${one}`);
const noFiles = () => "";

/** The scenario's settings, and changes that may be combined freely. */
const NETWORKS: readonly (readonly [common: string[], changes: string[]])[] = [
  [["radio.listening=lpl"], ["radio.listening.interval=1 s", "radio.retries=0", "routing=rpl", "rpl.start=cold"]],
  [["radio.listening.interval=1 s"], ["radio.listening=csl", "radio.txPower=-8 dBm", "radio.maxBackoffs=1"]],
  [
    ["routing=rpl", "rpl.doublings=2"],
    ["rpl.minInterval=1 s", "routing=known"],
  ],
  [["nodes.mains=relays"], ["radio.listening=tsch", "radio.txPower=-20 dBm"]],
  [["nodes.mains=relays"], ["radio.leaves.pollInterval=1 s", "routing=rpl"]],
  [["radio.listening={ kind: tsch, schedule: minimal }"], ["radio.listening.schedule.slotframe=11"]],
  [["radio=lora"], ["radio.preset=ShortFast", "radio.retries=2", "radio.access=aloha"]],
  [
    ["radio=lora", "protocols.own={ kind: lorawan }"],
    ["radio.spreadingFactor=9", "radio.txPower=10 dBm"],
  ],
  [["radio=wifi"], ["radio.sleep=light", "radio.retries=1", "radio.txPower=10 dBm"]],
  [["radio=ble"], ["radio.events=1", "radio.scan=relays"]],
  [
    ["nodes.placement=null", "topology=line"],
    ["routing=rpl", "radio.txPower=4 dBm"],
  ],
];

describe("a protocol with overrides", () => {
  it.each(NETWORKS)("runs as if the scenario had them, and changes no other: %j, %j", async (common, all) => {
    const { other } = runText(TEXT, common).protocols;
    const property = fc.property(fc.subarray(all, { minLength: 1 }), (changes) => {
      const scenario = scenarioOf(TEXT, [...common, ...asOwn(changes)]);
      const { own } = runText(TEXT, [...common, ...changes]).protocols;
      expect(run(scenario, noFiles).result.protocols).toEqual({ own, other });
      // Sweeps, checkpoints and result folders store this form.
      const stored = scenarioOf(JSON.stringify(scenario.readable));
      expect([stored.settings, stored.readable]).toEqual([scenario.settings, scenario.readable]);
    });
    await fc.assert(property, { numRuns: 6, examples: [[all]] });
  });

  it.each([
    [["radio.listening=lpl"], { kind: "lpl", interval: 1e6 }],
    [["radio.listening=csl", "radio.listening.period=2 s"], { kind: "csl", period: 2e6 }],
    [["radio={ listening: { interval: null } }"], { interval: 125e3 }],
    [["radio.listening.interval=2 s", "radio.listening.interval=null"], { interval: 1e6 }],
  ])("merges %j", (changes, listening) => {
    const scenario = scenarioOf(TEXT, ["radio.listening.interval=1 s", ...asOwn(changes)]);
    expect(scenarioOfProtocols(scenario, ["own"]).settings.radio).toMatchObject({ listening });
  });

  it("gets a new cache key, and the others keep theirs", () => {
    const keys = (...set: string[]) => computeCacheKeys(scenarioOf(TEXT, asOwn(set)), []).arms.map(({ key }) => key);
    expect(keys("radio.retries=1")).toEqual([expect.not.stringMatching(keys()[0]), keys()[1]]);
    expect(keys("radio.retries=null")).toEqual(keys());
  });

  it("keeps its network in a fork, which cannot change it", () => {
    const forked = (set: string[], change: string) =>
      run(scenarioOf(TEXT, set), noFiles, { forks: [{ atUs: 100e6, scenario: scenarioOf(TEXT, [...set, change]) }] })
        .result.protocols.own;
    const set = ["radio.listening.interval=1 s"];
    expect(forked(asOwn(set), "seed=2")).toEqual(forked(set, "seed=2"));
    expect(() => forked(asOwn(set), "protocols.own.routing=rpl")).toThrow(
      expect.objectContaining({ path: ["protocols", "own", "routing"] }),
    );
  });

  it.each([
    "radio=lora",
    "radio=3",
    "radio.kind=lora",
    "radio.sensitivity=-90 dBm",
    "radio.channel=11",
    "radio.preset=LongFast",
    "radio.retries=99",
    "radio.listening.period=1 s",
    "routing=aodv",
    "rpl.doublings=-1",
    "channel={}",
    "sensor=vibration",
    "nodes={}",
  ])("is refused with %s", (change) => {
    const set = asOwn([change]);
    expect(problemsIn(parseScenario(ANSWERED, { file: "test.yaml", set }))).toEqual([
      problemAt(`--set ${set[0]}`, set[0].split("=")[0]),
    ]);
  });

  it("is checked against the board, at the override's path", () => {
    expect(() => build(scenarioOf(TEXT, asOwn(["radio.txPower=20 dBm"])), noFiles)).toThrow(
      expect.objectContaining({ path: ["protocols", "own", "radio", "txPower"] }),
    );
  });

  it.each([
    [asOwn(["rpl.doublings=2"]), ["protocols.own.rpl"]],
    [["rpl.doublings=2", ...asOwn(["routing=rpl"])], []],
    [["rpl.doublings=2", ...asOwn(["routing=rpl", "rpl.doublings=3"])], ["rpl.doublings"]],
    [["rpl.doublings=2", ...asOwn(["radio.retries=1"])], ["rpl"]],
    [["radio.retries=2", ...asOwn(["radio.retries=1"])], []],
    [["radio.retries=2", "protocols.other.radio.retries=3", ...asOwn(["radio.retries=1"])], ["radio.retries"]],
    [["radio=wifi", ...asOwn(["radio.beacons=1024 ms"])], ["protocols.own.radio.beacons"]],
    [["radio=lora", "protocols.own=mqtt", ...asOwn(["radio.txPower=10 dBm"])], []],
  ])("reports the settings without effect in %j", (set, paths) => {
    expect(findUnusedSettings([scenarioOf(TEXT, set)]).map(({ path }) => path)).toEqual(paths);
  });
});

describe("a swept setting", () => {
  const classify = (...set: string[]) => {
    const sweep = loadSweep(ANSWERED, { file: "test.yaml", set });
    return sweep.ok ? sweep.axes[0].isChoice : sweep.problems;
  };

  it.each([
    ["radio.listening.interval=1 s,2 s", true],
    ["radio.txPower=0 dBm,4 dBm", true],
    ["radio.retries=1,2", true],
    ["rpl.doublings=2,8", true],
    ["rpl={ doublings: 2, start: cold },{ doublings: 8, start: cold }", true],
    ["rpl={ start: cold },{ doublings: 8 }", false],
    ["rpl.start=known,cold", false],
    ["routing=known,rpl", false],
    ["radio.queue=8,16", false],
    ["radio.listening.phase=independent,steered", true],
    ["radio.listening.phase=independent,locked", false],
    ["radio.listening={ phase: locked },{ interval: 1 s }", false],
    ["radio.listening={ phase: locked, interval: 2 s },{ phase: locked, interval: 1 s }", true],
    ["radio.listening.check=200 us,400 us", false],
    ["radio.listening={ kind: tsch, start: warm },{ kind: tsch, start: cold }", false],
  ])("is classified by its description, also as an override: %s", (set, isChoice) => {
    expect(classify(set)).toBe(isChoice);
    expect(classify(...asOwn([set]))).toBe(isChoice);
  });

  it("keeps its meaning if a custom protocol defines it", () => {
    const model = defineProtocol({
      summary: "Has its own routing.",
      parameters: { routing: { type: "choice", options: ["aodv", "rpl"], doc: "Its algorithm.", default: "aodv" } },
      node: () => ({}),
    });
    const kind = `protocols.own=${registerCustomKind({ model, name: "own-routing" })}`;
    expect(classify(kind, "protocols.own.routing=aodv,rpl")).toBe(true);
    const scenario = scenarioOf(TEXT, [kind, ...asOwn(["routing=rpl", "radio.retries=1"])]);
    expect(scenarioOfProtocols(scenario, ["own"]).settings).toMatchObject({
      routing: "known",
      radio: { retries: 1 },
      protocols: { own: { routing: "rpl" } },
    });
  });
});

it.each([
  ["radio.txPower=8 dBm", ["own"]],
  ["radio.retries=1", []],
])("with audience.hops, a protocol's own %s gives other subscribers to %j", (change, warned) => {
  const site = [
    "nodes.placement={ kind: line, spacing: 30 m }",
    "channel.pathLoss.shadowing=0 dB",
    "radio.listening=lpl",
  ];
  const scenario = scenarioOf(TEXT, [...site, "audience={ who: all, hops: 1 }", ...asOwn([change])]);
  const found = build(scenario, noFiles).diagnostics.filter(({ code }) => code === "unequal-roles");
  expect(found.map(({ protocol }) => protocol)).toEqual(warned);
});
