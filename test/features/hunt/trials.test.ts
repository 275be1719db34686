/**
 * A hunt searches for bugs with trials: small variants of a scenario with random faults, followed by a fault-free recovery phase.
 * `space.build(trial)` gives `undefined` for an invalid trial, and `refused()` counts those.
 */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { FAULT_KINDS } from "../../../sim/host.ts";
import { STRENGTHS } from "../../../src/features/hunt/fault-schedule.ts";
import { judgeTrial } from "../../../src/features/hunt/judge.ts";
import { SearchSpace } from "../../../src/features/hunt/search-space.ts";
import { drawTrial } from "../../../src/features/hunt/trials.ts";
import { loadScenario, ScenarioError } from "../../../src/platform/node/load-scenario.ts";
import { defineProtocol } from "../../../src/protocol.ts";
import { faultsSetting } from "../../../src/scenario/describe-faults.ts";
import { parseTimeUs } from "../../../src/scenario/quantity.ts";

const BASE = {
  title: "base",
  duration: "10 min",
  nodes: { count: 30 },
  topology: { kind: "ring" },
  sensor: { kind: "vibration", every: "30 s" },
  protocols: { "send-all": null },
};

/** Draws the first `count` trials of the hunt with seed "1", for `BASE` with these changes. */
async function draw(changes: object, { count, ...options }) {
  const space = new SearchSpace(loadScenario(JSON.parse(JSON.stringify({ ...BASE, ...changes })), options));
  const trials = await Array.fromAsync({ length: count }, (_, index) => drawTrial(space, "1", index));
  return { space, trials, refused: () => trials.filter((trial) => space.build(trial) === undefined).length };
}

const distinct = (values: unknown[]) => [...new Set(values)].sort();
const endUs = (fault) => parseTimeUs(fault.at) + parseTimeUs(fault.for ?? "0 s");

describe("trials", async () => {
  const { space, trials } = await draw({}, { count: 200 });
  const faults = trials.flatMap((trial) => trial.faults ?? []);

  it("depend only on the seed and their index", async () => {
    const fresh = (await draw({}, { count: 0 })).space;
    for (const index of [150, 7, 0]) expect(await drawTrial(fresh, "1", index)).toEqual(trials[index]);
    expect(await drawTrial(space, "2", 0)).not.toEqual(trials[0]);
    expect(distinct(trials.map(({ seed }) => seed))).toHaveLength(trials.length);
  });

  it("are small and valid", () => {
    expect(distinct(trials.map(({ nodes }) => nodes.count))).toEqual([2, 3, 4, 5, 6, 8]); // a ring needs two and the gateway
    expect(trials.slice(0, 50).every((trial) => space.build(trial))).toBe(true);
  });

  it("cover every kind of fault, with few kinds per trial", () => {
    expect(distinct(faults.map(({ kind }) => kind))).toEqual(Object.keys(faultsSetting.of.catalogue).sort());
    expect(FAULT_KINDS.toSorted()).toEqual(Object.keys(STRENGTHS).sort());
    const withSixFaults = trials.filter((trial) => trial.faults?.length === 6);
    const kinds = withSixFaults.map((trial) => distinct(trial.faults.map(({ kind }) => kind)).length);
    // Six draws from all kinds would give five different ones.
    expect(kinds.reduce((a, b) => a + b) / withSixFaults.length).toBeLessThan(3.5);
    expect(trials.some((trial) => trial.faults === undefined)).toBe(true);
  });

  it("have many short faults of at most three kinds in about half", () => {
    const dense = trials.filter((trial) => trial.faults?.length > 6);
    expect(Math.abs(dense.length - 100)).toBeLessThan(25);
    for (const { faults } of dense) {
      expect(distinct(faults.map(({ kind }) => kind)).length).toBeLessThanOrEqual(3);
      expect(Math.max(...faults.map((fault) => parseTimeUs(fault.for)))).toBeLessThanOrEqual(75e6);
    }
  });

  it("end with a recovery phase, through which some faults persist", () => {
    expect(distinct(trials.map(({ check }) => check.recovery))).toEqual(["5 min"]);
    expect(Math.max(...faults.map(endUs))).toBeLessThan(300e6);
    const permanent = faults.filter(
      (fault) => fault.for === undefined && !["added", "uptime-wrap"].includes(fault.kind),
    );
    expect(distinct(permanent.map(({ kind }) => kind))).toEqual(
      expect.arrayContaining(["down", "jammed", "partition"]),
    );
    expect(distinct(permanent.map(({ who }) => who.length))).toEqual([1]);
  });

  it("keep the scenario's recovery phase, unless it leaves no time for faults", async () => {
    const own = await draw({ check: { recovery: "598 s", eventBudget: 9000 } }, { count: 30 });
    expect(own.trials[0].check).toEqual({ recovery: "598 s", eventBudget: 9000 });
    expect(Math.max(...own.trials.flatMap((trial) => trial.faults ?? []).map(endUs))).toBeLessThan(2e6);
    expect(own.refused()).toBe(0);
    await expect(draw({ check: { recovery: "10 min" } }, { count: 1 })).rejects.toThrow(ScenarioError);
  });

  it("draw only valid strengths", () => {
    const all = Object.entries(STRENGTHS).flatMap(([kind, settings]) =>
      Object.entries(settings).flatMap(([name, values]) => values.map((value) => ({ kind, at: "1 s", [name]: value }))),
    );
    expect(space.build({ ...trials[0], faults: all })).toBeDefined();
  });

  it("take settings from the sweep, without its exceptions, and one protocol each", async () => {
    const { trials } = await draw(
      {
        protocols: { "send-all": null, mqtt: null },
        expect: ["mqtt: deliveryRatio > 1 %", "transmissions > 0"],
        sweep: {
          "nodes.count": [3, 12],
          "protocols.mqtt.qos": "0..1",
          except: "nodes.count = 12 and protocols.mqtt.qos = 1",
        },
      },
      { count: 40 },
    );
    const summaries = trials.map(
      ({ nodes, protocols, expect }) =>
        `${nodes.count} nodes, ${JSON.stringify(protocols)}, expectations: ${expect.length}`,
    );
    expect(distinct(summaries)).toEqual([
      '12 nodes, {"mqtt":{"qos":0}}, expectations: 2',
      '12 nodes, {"send-all":null}, expectations: 1',
      '3 nodes, {"mqtt":{"qos":0}}, expectations: 2',
      '3 nodes, {"mqtt":{"qos":1}}, expectations: 2',
      '3 nodes, {"send-all":null}, expectations: 1',
    ]);
    expect(trials.some((trial) => "sweep" in trial)).toBe(false);
  });

  it("avoid invalid swept values, and otherwise leave the error to judgeTrial", async () => {
    expect((await draw({ sweep: { "radio.txPower": ["0 dBm", "30 dBm"] } }, { count: 20 })).refused()).toBeLessThan(3);
    expect(judgeTrial((await draw({ radio: { txPower: "30 dBm" } }, { count: 1 })).trials[0]).refused).toContain(
      "radio.txPower",
    );
  });

  it("include the scenario's own faults in some, and keep the nodes that it names", async () => {
    const own = { who: "node-7", every: "1 min", for: "5 s" };
    const { trials, refused } = await draw({ faults: [own], routing: "known" }, { count: 12 });
    expect(distinct(trials.map((trial) => trial.faults?.[0].every === own.every))).toEqual([false, true]);
    expect(Math.min(...trials.map(({ nodes }) => nodes.count))).toBe(7);
    expect(refused()).toBe(0);
  });

  const failing = () => {
    throw new Error("a bug in restore");
  };
  it.each([
    ["no snapshots", {}, ["lost"]],
    ["snapshots", { snapshot: () => 0, restore() {} }, ["kept", "lost"]],
    ["a broken restore", { snapshot: () => 0, restore: failing }, ["kept", "lost"]],
  ])("keep a user protocol's memory across reboots only if it has snapshots: %s", async (_, handlers, memories) => {
    const mine = defineProtocol({ summary: "Does nothing.", node: () => handlers });
    const { trials } = await draw({ nodes: { count: 2 }, protocols: {} }, { count: 40, protocols: { mine } });
    expect(distinct(trials.flatMap((trial) => trial.faults ?? []).flatMap(({ memory }) => memory ?? []))).toEqual(
      memories,
    );
  });

  const placed = (placement, count = 30) => ({
    topology: undefined,
    nodes: { count, placement },
    channel: { environment: "ideal" },
    radio: { listening: "lpl" },
  });
  it.each([
    ["a grid with long rows", { topology: { kind: "grid", columns: 10 } }],
    ["a regular graph", { topology: { kind: "random-regular", degree: 3 }, nodes: { count: 29 } }],
    ["a random field", placed({ kind: "random", width: "200 m", height: "200 m" })],
    ["points", placed({ kind: "points", nodes: Array.from({ length: 9 }, (_, i) => [`${20 * i} m`, "0 m"]) }, 9)],
    ["no gateway", { audience: "all" }],
    [
      "texts",
      {
        sensor: { kind: "text", questions: { every: "5 min" } },
        encoder: "letter-grams",
        protocols: { asking: { who: "gateway", weights: 256 } },
      },
    ],
  ])("are small and valid with %s", async (_, changes) => {
    const { trials, refused } = await draw(changes, { count: 10 });
    expect(Math.max(...trials.map(({ nodes }) => nodes.count))).toBeLessThan(30);
    expect(refused()).toBe(0);
  });

  it("keep a network from a file, also one named in an override", async () => {
    const directory = mkdtempSync(join(tmpdir(), "trials-"));
    onTestFinished(() => rmSync(directory, { recursive: true }));
    writeFileSync(join(directory, "links.txt"), "gateway pump\npump fan\n");
    const set = [`topology={ kind: file, path: ${JSON.stringify(relative(".", join(directory, "links.txt")))} }`];
    const { trials, refused } = await draw({ nodes: {} }, { count: 15, directory, set });
    expect(trials[0].topology.path).toBe("links.txt");
    expect(distinct(trials.flatMap((trial) => trial.faults ?? []).flatMap(({ who }) => who))).toEqual([
      "fan",
      "gateway",
      "pump",
    ]);
    expect(refused()).toBe(0);
  });
});
