/** A checked run fails rules that stay mute after a fault (`recovery`), or that disable a part of Resonance (`parts`). */
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import type { Host } from "../../../sim/host.ts";
import { runToEnd } from "../../../src/features/simulation/index.ts";
import { loadScenario, run } from "../../../src/index.ts";
import { runProtocol } from "../../../src/run/protocol-run.ts";
import { build } from "../../../src/run/setup/build.ts";
import { read } from "../../../src/tools/project.ts";
import { projects } from "../../platform/node/user-modules/project.ts";
import { AREA, NEVER_FORWARDS, NEVER_LOCKS, rulesModule, SITE, STICKS } from "../../support/rule-modules.ts";

const project = projects();
const load = (rules: string, set: string[]) =>
  loadScenario(join(project({ "s.yaml": SITE, "rules.ts": rules }), "s.yaml"), { set });
const check = (rules: string, ...set: string[]) => run(load(rules, set), { isChecked: true }).result.protocols.lab;
const OUTAGE = "faults=[{ who: all, at: 2 min, for: 1 min, memory: kept }]";
const ONLY_EXTREMES = rulesModule("shouldSend: ({ value }) => value > 150");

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
  ])("fails a module unless %s", (property, rules) => {
    expect(check(rules).violations).toMatchObject([{ invariant: "parts", property }]);
  });

  it("fails nodes that swallow every frame", () => {
    const { scenario, text } = load(AREA, ["protocols.lab.phase=off", "protocols.lab.alignment={ anchors: 48 }"]);
    const built = build(scenario, text);
    const [one] = built.protocols;
    const create = (host: Host) => Object.assign(one.protocol.create(host), { onFrame() {} });
    const steps = runProtocol(built, { ...one, protocol: { ...one.protocol, create } }, { isChecked: true });
    const properties = runToEnd(steps, () => {}).result.violations!.map(({ property }) => property);
    expect(properties).toEqual(expect.arrayContaining(["nodes align their spaces", "events are delivered"]));
  });

  it.each([
    ["a filter that has nothing to report", ONLY_EXTREMES, []],
    ["delta coding", read("scenarios/own/delta-coding.ts"), []],
    ["a forwarding delay", read("scenarios/own/signal-delay.ts"), []],
    ["rare forwarding", rulesModule("shouldForward: (_, node) => node.random() < 0.05"), []],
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
