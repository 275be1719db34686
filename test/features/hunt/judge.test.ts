/**
 * Tests each check of a trial (a scenario with faults) with a protocol that violates it, and with correct ones in similar situations.
 * `judge(bug, changes)` runs the flooding protocol below with that bug, on a line of three nodes of which one is jammed for a while.
 * A digest is a hash of a run's events. The exit code is 1 for a failed check and 2 for bad input.
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { judgeTrial } from "../../../src/features/hunt/judge.ts";
import { loadScenario, run } from "../../../src/index.ts";
import { calledIn } from "../../cli/call.ts";
import { lineOf, projects } from "../../platform/node/user-modules/project.ts";
import { textsOf } from "../../support/diagnostics.ts";

/**
 * Floods each sample. Most bugs begin once a node has received nothing for a minute (`isUpset`): it stops publishing ("mute", or
 * "unlucky" in 30 % of seeds) or receiving ("deaf"), keeps computing ("busy") or sending ("chatter"), or sets 1 µs timers ("spin").
 * "wrap" stops publishing when the uptime wraps, "orphan" sends rapidly while it hears nothing, and "session" keeps node-2 busy.
 */
const FLOOD = `import { decodeReading, defineProtocol, encodeReading } from "resonance-sim/protocol";
export default defineProtocol({
  summary: "Floods readings.",
  parameters: { bug: { type: "text", doc: "What is wrong with it.", default: "none" },
    onChange: { type: "integer", doc: "1: sends only changed readings.", default: 0 } },
  node(host, { bug, onChange }) {
    const newestMs = new Map();
    let heardUs;
    let isUpset = false;
    let luck;
    let lastUptimeMs = 0;
    let lastValue;
    const has = (name) => isUpset && bug === name;
    return {
      onSample(block, index, takenAtUs) {
        if (has("mute") || (bug === "wrap" && host.uptimeMs() < lastUptimeMs)) return;
        if (bug === "wrap") lastUptimeMs = host.uptimeMs();
        if (onChange && block.values[index] === lastValue) return;
        lastValue = block.values[index];
        if (has("throw")) throw new TypeError("no state at " + host.name);
        if (has("unlucky") && (luck ??= host.random()) < 0.3) return;
        if (has("busy") || (bug === "session" && heardUs && host.name === "node-2")) host.work({ operations: 5e8, bytes: 0 });
        if (has("chatter") || (bug === "orphan" && host.clockUs() - heardUs > 60e6)) host.setTimer(0, 1e5);
        if (has("spin")) host.setTimer(1, 1);
        host.always("calm", !has("assert"));
        host.sometimes("upset", isUpset);
        const reading = { node: host.name, timestampMs: Math.floor(takenAtUs / 1000), value: 1, hopsLeft: 0 };
        newestMs.set(host.name, reading.timestampMs);
        host.published(block.firstOrdinal + index, reading.timestampMs);
        host.broadcast(encodeReading(reading));
      },
      onTimer(timer) {
        if (timer === 0) host.broadcast(Uint8Array.of(0));
        host.setTimer(timer, timer === 0 ? (bug === "orphan" ? 5e4 : 5e5) : 1);
      },
      onFrame(frame) {
        isUpset ||= host.clockUs() - heardUs > 60e6;
        heardUs = host.clockUs();
        const reading = decodeReading(frame);
        if (has("deaf") || !reading || reading.timestampMs <= (newestMs.get(reading.node) ?? 0)) return;
        newestMs.set(reading.node, reading.timestampMs);
        host.deliver(reading.node, reading.timestampMs, reading.value);
        host.broadcast(frame);
      },
    };
  },
});
`;

const folder = projects()({ "flood.ts": FLOOD });
// Jams node-2 from 60 to 150 s, long enough to trigger the bugs. The 4 min allowed for recovery then end at 06:30.
const JAM = { kind: "jammed", who: ["node-2"], at: "1 min", for: "90 s" };
const SLEEPING = { radio: { kind: "ieee802154", listening: "lpl" } };

const trialOf = (bug, changes = {}) => ({
  title: "judged",
  duration: "7 min",
  nodes: { count: 3 },
  topology: "line",
  routing: "known",
  sensor: { kind: "vibration", every: "20 s" },
  protocols: { p: { from: "./flood.ts", bug } },
  faults: [JAM],
  check: { recovery: "4 min" },
  ...changes,
});
const judge = (bug, changes) => {
  const judgement = judgeTrial(trialOf(bug, changes), { file: join(folder, "s.yaml"), set: [] });
  expect(judgement.refused).toBeUndefined();
  return judgement;
};
// The kinds of failure found. "recovery": a node is not heard again after the last fault. "current" and "traffic": a node's current,
// or the traffic, stays high.
const kindsOf = (bug, changes) => judge(bug, changes).failures.map(({ kind }) => kind);
const runChecked = (trial, flags = ["--check"]) => {
  writeFileSync(join(folder, "trial.yaml"), JSON.stringify(trial));
  return calledIn(folder, "run", "./trial.yaml", "--json", ...flags);
};

describe("a trial of a correct protocol", () => {
  it("has no failure, and reports what it covered", () => {
    const { failures, coverage } = judge("none", { faults: [JAM, { kind: "sensor-stuck", at: "7 min" }] });
    expect(failures).toEqual([]);
    expect(coverage).toMatchObject({ simulatedS: 420, faults: ["jammed"] });
    expect(coverage.checked).toEqual(expect.arrayContaining(["twice", "recovery", "current", "traffic"]));
    expect(coverage.sometimes.upset).toBeGreaterThan(0);
  });

  it("does not check recovery without faults, or without time to recover", async () => {
    expect(judge("none", { faults: [] }).coverage).toMatchObject({ sometimes: { upset: 0 } });
    for (const changes of [{ faults: [] }, { duration: "6 min" }])
      expect(judge("mute", changes).coverage.checked).not.toContain("recovery");
    const { code, stdout } = await runChecked(trialOf("mute", { duration: "6 min" }));
    const { protocols, diagnostics } = JSON.parse(stdout);
    const warnings = textsOf({ diagnostics });
    expect(code).toBe(0);
    expect(protocols.p.unchecked).toEqual(["recovery", "served", "current", "traffic", "eventually", "parts"]);
    expect(warnings.filter((one) => one.includes("06:30"))).toHaveLength(1);
  });

  it("keeps its digest and metrics when it is checked", () => {
    const scenario = loadScenario(trialOf("none", SLEEPING), { directory: folder });
    const [plain, checked] = [false, true].map((isChecked) => run(scenario, { isChecked }).result.protocols.p);
    expect(checked.digest).toEqual(plain.digest);
    expect(checked.metrics).toEqual(plain.metrics);
  });

  it.each([{ duration: "never" }, { warmup: "1 h" }])("is distinguished from an invalid trial: %o", (changes) => {
    const judgement = judgeTrial(trialOf("none", changes), { file: join(folder, "s.yaml"), set: [] });
    expect(judgement).toMatchObject({ failures: [], refused: expect.stringContaining(Object.keys(changes)[0]) });
  });
});

describe("liveness", () => {
  it("fails if a node stops publishing", () => {
    expect(judge("mute").failures).toMatchObject([{ kind: "recovery", protocol: "p", node: "node-2" }]);
    expect(kindsOf("wrap", { faults: [{ kind: "uptime-wrap", who: ["node-3"], at: "1 min" }] })).toEqual(["recovery"]);
  });

  it("fails if a node with send-on-delta and no heartbeat stops publishing", () => {
    const faults = [{ kind: "uptime-wrap", who: ["node-3"], at: "1 min" }];
    const found = (bug) => kindsOf(bug, { faults, protocols: { p: { from: "./flood.ts", bug, onChange: 1 } } });
    expect(found("none")).toEqual([]);
    expect(found("wrap")).toEqual(["recovery"]);
  });

  it("does not expect a device that started joined to rejoin without a downlink", () => {
    const { failures, coverage } = judge("none", {
      duration: "1 h",
      nodes: { count: 2, board: "rak4631", placement: { kind: "grid", spacing: "200 m" } },
      channel: { environment: "ideal" },
      topology: undefined,
      radio: { kind: "lora", preset: "DR5" },
      sensor: { kind: "vibration", every: "3 min" },
      protocols: { p: "lorawan" },
      faults: [
        { kind: "jammed", who: ["node-1"], at: "5 min" },
        { kind: "down", who: ["node-1"], at: "10 min", for: "5 s" },
      ],
      check: { recovery: "45 min" },
    });
    expect(failures).toEqual([]);
    expect(coverage.checked).toContain("recovery");
  });

  it("fails if one subscriber starves while the others receive everything", () => {
    const changes = { topology: "complete", audience: "all" };
    expect(kindsOf("deaf", changes)).toEqual(["recovery"]);
    expect(kindsOf("deaf", { ...changes, audience: "sink" })).toEqual([]);
  });

  it.each([
    { kind: "down", who: ["node-3"], at: "2 min" },
    { kind: "partition", who: ["node-3"], at: "2 min" },
    { kind: "partition", who: ["node-3"], way: "out", at: "2 min" },
    { kind: "babbling", who: ["node-3"], interval: "10 s", at: "2 min" },
  ])("is checked despite a permanent fault: %o", (lasting) => {
    const changes = { topology: "complete", faults: [JAM, lasting] };
    expect(kindsOf("none", changes)).toEqual([]);
    expect(kindsOf("mute", changes)).toEqual(["recovery"]);
  });

  it("does not require a route through a dead relay, or a session over a one-way link", () => {
    expect(kindsOf("none", { faults: [JAM, { kind: "down", who: "main-relay", at: "2 min" }] })).toEqual([]);
    const deafened = { kind: "jammed", who: ["node-3"], at: "1 min" };
    const faults = [deafened, { kind: "down", who: ["node-3"], at: "2 min", for: "5 s" }];
    expect(kindsOf("none", { protocols: { p: { kind: "mqtt-sn", qos: 0 } }, faults })).toEqual([]);
  });

  it("does not require messages from send-on-delta if a reboot left its reference within delta of all readings", () => {
    // Readings alternate between 0 and 10, but are 5 around the reboot at 90 s. Both values are within delta = 6 of that reference.
    const rows = Array.from(
      { length: 43 },
      (_, i) => `${new Date(i * 1e4).toISOString()},${i > 5 && i < 16 ? 5 : 10 * (i % 2)}`,
    );
    writeFileSync(join(folder, "swing.csv"), ["timestamp,value", ...rows].join("\n"));
    const { failures, coverage } = judge("none", {
      nodes: { count: 1, bootSpread: "0 s" },
      sensor: { kind: "csv", file: "swing.csv" },
      protocols: { p: { kind: "deadband", delta: 6 } },
      faults: [{ kind: "down", at: "90 s", for: "5 s" }],
    });
    expect(failures).toEqual([]);
    expect(coverage.checked).toContain("recovery");
    expect(coverage.deliveries).toBeLessThan(10);
  });

  it("is not checked after corruption that the protocol cannot detect", () => {
    const { failures, coverage } = judge("mute", { faults: [JAM, { ...JAM, kind: "corrupted", who: "gateways" }] });
    expect(failures).toEqual([]);
    expect(coverage.checked).not.toContain("recovery");
    expect(coverage.checked).toContain("traffic");
  });

  it("is not checked once a battery is empty", () => {
    const faults = [{ kind: "babbling", who: "main-relay", interval: "1 s", at: "1 min", for: "90 s" }];
    const changes = { ...SLEEPING, faults, protocols: { p: "send-all" }, battery: { capacity: "0.02 mAh" } };
    const { failures, coverage } = judge("none", changes);
    expect(failures).toEqual([]);
    expect(coverage.checked).not.toContain("recovery");
    expect(judge("none", { ...changes, faults: [{ ...faults[0], for: "1 s" }] }).coverage.checked).toContain(
      "recovery",
    );
  });

  it("holds if a node is silent by chance, and recovers with another seed", () => {
    const judgements = [1, 2, 3, 4, 5, 6].map((seed) => judge("unlucky", { seed }));
    const deliveries = judgements.map(({ coverage }) => coverage.deliveries);
    expect(Math.min(...deliveries)).toBeLessThan(Math.max(...deliveries) - 10);
    expect(judgements.flatMap(({ failures }) => failures)).toEqual([]);
  });
});

describe("energy", () => {
  it("fails if a node's current stays high", () => {
    expect(judge("busy", SLEEPING).failures).toMatchObject([{ kind: "current", node: "node-2" }]);
    expect(kindsOf("none", SLEEPING)).toEqual([]);
  });

  it("fails if traffic stays high, but only with a recovery phase", () => {
    expect(judge("chatter").failures).toMatchObject([{ kind: "traffic", node: "node-2" }]);
    expect(kindsOf("chatter", { check: undefined, duration: "13 min" })).toEqual([]);
  });

  it("does not fail for a session that persists over a one-way link", () => {
    expect(kindsOf("session", { ...SLEEPING, faults: [{ ...JAM, for: undefined }] })).toEqual([]);
  });

  it("fails if a permanent fault causes a traffic storm, but not if it causes retries", () => {
    const faults = [{ ...JAM, for: undefined }];
    expect(kindsOf("orphan", { faults, nodes: { count: 2 }, duration: "5 min" })).toEqual(["traffic"]);
    expect(kindsOf("none", { ...SLEEPING, faults, protocols: { p: { kind: "coap", confirmable: true } } })).toEqual([]);
  });
});

describe("expectations", () => {
  it("fail if they are missed, but not if the trial lacks their metric", () => {
    expect(judge("none", { expect: ["p: deliveries > 1000", "deliveries > 1"] }).failures).toMatchObject([
      { kind: "expect", property: "deliveries > 1000" },
    ]);
    expect(kindsOf("none", { faults: [], expect: ["recovers within 1 min"] })).toEqual([]);
    const faults = [{ kind: "partition", who: ["node-3"], at: "1 min" }];
    expect(kindsOf("none", { faults, expect: ["recovers within 1 min"] })).toEqual(["expect"]);
  });
});

describe("a failure", () => {
  const budget = { check: { eventBudget: 20_000 } };

  it.each([
    ["assert", {}, { kind: "always", property: "calm", node: "node-2" }],
    ["throw", {}, { kind: "exception", property: `TypeError at flood.ts:${lineOf(FLOOD, "new TypeError")}` }],
    ["spin", budget, { kind: "budget", property: "events per run", node: "node-2" }],
    ["mute", {}, { kind: "recovery" }],
  ])("is reproduced by run --check: %s", async (bug, changes, failure) => {
    const { failures } = judge(bug, changes);
    expect(failures).toMatchObject([failure]);
    expect(failures[0].atUs).toBeGreaterThan(150e6);
    expect((await runChecked(trialOf(bug, changes))).code).toBe(1);
    expect((await runChecked(trialOf("none", changes))).code).toBe(0);
  });

  it("remains an input error without --check, and in the library", async () => {
    expect((await runChecked(trialOf("throw"), [])).code).toBe(2);
    const scenario = loadScenario(trialOf("throw"), { directory: folder });
    expect(() => run(scenario, { isChecked: true })).toThrow(expect.objectContaining({ name: "ScenarioError" }));
  });

  it("is reported one event over the event budget, but not at the budget", () => {
    const { events } = judge("none", { faults: [] }).coverage;
    const found = (eventBudget) => kindsOf("none", { faults: [], check: { eventBudget } });
    expect(found(events)).toEqual([]);
    expect(found(events - 1)).toEqual(["budget"]);
  });
});
