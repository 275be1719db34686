/** A checked run fails rules that stay mute after a fault (`recovery`), or that disable a part of Resonance (`parts`). */
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import type { Host } from "../../../sim/host.ts";
import { loadScenario, run } from "../../../src/index.ts";
import { runToEnd } from "../../../src/run/base/slices.ts";
import { runProtocol } from "../../../src/run/phases/protocol-run.ts";
import { build } from "../../../src/run/setup/build.ts";
import { read } from "../../../src/tools/project.ts";
import { projects } from "../../platform/node/user-modules/project.ts";
import { AREA, NEVER_FORWARDS, NEVER_LOCKS, rulesModule, SITE, STICKS } from "../../support/rule-modules.ts";

const project = projects();
const load = (rules: string, set: string[]) =>
  loadScenario(join(project({ "s.yaml": SITE, "rules.ts": rules }), "s.yaml"), {
    set: ["routing=known", "warmup=0 s", ...set],
  });
const check = (rules: string, ...set: string[]) => run(load(rules, set), { isChecked: true }).result.protocols.lab;
const OUTAGE = "faults=[{ who: all, at: 2 min, for: 1 min, memory: kept }]";
const ONLY_EXTREMES = rulesModule("shouldSend: ({ value }) => value > 150");
/** Rules that pass on a frame if the condition holds. */
const sendsIf = (condition: string) =>
  rulesModule(`state: () => ({ count: 0 }), outgoing(frame, node) { if (${condition}) node.send(frame); }`);
/** Rules that repeat an origin's last vector after this many frames. */
const freezesAfter = (frames: number) =>
  rulesModule(`state: () => ({ count: 0 }), outgoing(frame, { state, send }) {
    if (state.count++ < ${frames} || !state[frame.origin]) state[frame.origin] = frame.vector;
    send({ ...frame, vector: state[frame.origin] });
  }`);
const HOURLY_BUDGET = rulesModule(`state: () => ({ left: 3 }),
  outgoing(frame, node) { if (node.state.left-- > 0) node.send(frame); },
  onTimer(_, node) { node.state.left = 3; node.setTimer(3600e6); }`);
const LONG_BATCHES = rulesModule(`state: () => ({ held: {}, count: 0 }),
  outgoing(frame, { state, send }) { if (state.count++ < 3) send(frame); else state.held[frame.origin] = frame; },
  onTimer(_, node) { for (const frame of Object.values(node.state.held)) node.send(frame); node.setTimer(1800e6); }`);
const QUIET = ["sensor.noise=0 Hz", "sensor.episode.magnitude=[0.01 Hz, 0.02 Hz]", "protocols.lab.heartbeat=off"];

describe("recovery", () => {
  it.each(["1 min", "off"])("fails a filter that stays mute, with heartbeat: %s", (heartbeat) => {
    const { violations } = check(STICKS, OUTAGE, `protocols.lab.heartbeat=${heartbeat}`);
    expect(violations).toMatchObject([{ invariant: "recovery" }]);
  });

  it("passes a silent filter that reacts to the probe", () => {
    const { violations, unchecked } = check(ONLY_EXTREMES, OUTAGE);
    expect(violations).toEqual([]);
    expect(unchecked).not.toContain("recovery");
  });

  it.each(["all", "node-1"])("is not judged if the control ignores the probe, after an outage of %s", (who) => {
    const plausibleOnly = STICKS.replace("skipped", "value").replace("return ", "return Math.abs(value) < 100 && ");
    const { violations, unchecked } = check(plausibleOnly, OUTAGE.replace("all", who));
    expect(violations).toEqual([]);
    expect(unchecked).toContain("recovery");
  });
});

describe("parts", () => {
  it.each([
    ["nodes lock their phases", NEVER_LOCKS],
    ["events are relayed", NEVER_FORWARDS],
    ["changes are reported", rulesModule("shouldSend: () => false")],
    ["events are delivered", rulesModule("outgoing() {}")],
    ["delivered values change", freezesAfter(0)],
  ])("fails a module unless %s", (property, rules) => {
    expect(check(rules).violations).toMatchObject([{ invariant: "parts", property }]);
  });

  it.each([
    ["events are relayed", sendsIf("frame.origin === node.name || node.state.count++ < 1")],
    ["events are delivered", sendsIf("node.state.count++ < 3")],
    ["changes are reported", rulesModule("state: () => ({ n: 0 }), shouldSend: (_, { state }) => state.n++ < 3")],
    ["delivered values change", freezesAfter(8)],
  ])("fails a module with which %s only at first", (property, rules) => {
    expect(check(rules).violations).toMatchObject([{ invariant: "parts", property }]);
  });

  it.each([
    ["a rule stops to save charge", sendsIf("(node.batteryLeft() ?? 1) > 0.99"), "2 mAh"],
    ["the batteries are empty", AREA, "0.02 mAh"],
  ])("is not judged if %s", (_, rules, capacity) => {
    const { violations, unchecked } = check(rules, `battery={ kind: linear, capacity: ${capacity} }`);
    expect(violations).toEqual([]);
    expect(unchecked).toContain("parts");
  });

  it("passes a filter that selects equal values", () => {
    const rules = rulesModule("shouldSend: ({ value }) => value > 0");
    expect(check(rules, ...QUIET).violations).toEqual([]);
  });

  it("fails nodes that swallow every frame", () => {
    const { scenario, text } = load(AREA, ["protocols.lab.phase=off", "protocols.lab.alignment={ anchors: 48 }"]);
    const built = build(scenario, text);
    const [one] = built.protocols;
    const create = (host: Host) => Object.assign(one.protocol.create(host), { onFrame() {} });
    const steps = runProtocol(built, { ...one, protocol: { ...one.protocol, create } }, { isChecked: true });
    const properties = runToEnd(steps).result.violations!.map(({ property }) => property);
    expect(properties).toEqual(expect.arrayContaining(["nodes align their spaces", "events are delivered"]));
  });

  it.each([
    ["a filter that has nothing to report", ONLY_EXTREMES, []],
    ["delta coding", read("scenarios/own/delta-coding.ts"), []],
    ["a forwarding delay", read("scenarios/own/signal-delay.ts"), []],
    ["rare forwarding", rulesModule("shouldForward: (_, node) => node.random() < 0.05"), []],
    ["a budget that is renewed after the run", HOURLY_BUDGET, []],
    ["batches that leave after the run", LONG_BATCHES, []],
    ["every 100th frame", sendsIf("node.state.count++ % 100 === 0"), []],
    ["a quiet signal", AREA, QUIET],
    [
      "a filter that rejects the probe, with stuck sensors",
      rulesModule("shouldSend: ({ value, distance }) => Math.abs(value) < 100 && distance > 0.07"),
      ["faults=[{ kind: sensor-stuck, who: all, at: 8 min }]"],
    ],
    ["no forwarding where no relay is needed", NEVER_FORWARDS, ["nodes.count=1"]],
    ["parts that only a fault disables", AREA, ["faults=[{ kind: jammed, who: all, at: 0 s }]"]],
  ])("passes %s", (_, rules, set) => {
    const { violations, unchecked } = check(rules, ...set);
    expect(violations).toEqual([]);
    expect(unchecked).not.toContain("parts");
  });

  it("is not judged in a run that is too short for the stock rules", () => {
    const { violations, unchecked } = check(NEVER_LOCKS, "duration=20 s");
    expect(violations).toEqual([]);
    expect(unchecked).toContain("parts");
  });
});
