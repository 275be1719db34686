/**
 * The state of the what-if panel. A setting has steps (its selectable values), and `own` is the index of the scenario's own step.
 * `withStep(state, setting, step)` takes indices: (1, 0) polls every 10 s, and (0, 0) puts the relays on batteries.
 */
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import {
  baselineSpec,
  baselineState,
  isSettingVisible,
  listChanges,
  restoreState,
  toRunSpec,
  toShellCommand,
  withFaults,
  withPositions,
  withStep,
} from "../../../../../src/addons/browser/page/ask/what-if-state.ts";
import { openRunSpec } from "../../../../../src/addons/browser/page/engine/open-spec.ts";
import type { AdjustableSetting, AdjustableSettings } from "../../../../../src/addons/browser/page/messages.ts";

const step = (label: string, ...set: string[]) => ({ label, set, typed: set.map((one) => ` --set ${one}`).join("") });
const relays: AdjustableSetting = {
  name: "nodes that relay",
  isOrdered: false,
  own: 1,
  steps: [step("on batteries", "nodes.mains=none"), step("on the mains")],
};
const polls: AdjustableSetting = {
  name: "listening interval",
  doing: "Polling",
  isOrdered: true,
  own: 1,
  steps: [step("every 10 s", "radio.leaves.pollInterval=10s"), step("every 20 s")],
  onlyWith: { setting: 0, step: 1 },
};
const shown: AdjustableSettings = {
  title: "x",
  settings: [relays, polls],
  command: "npx resonance run x",
  nodes: 5,
  durationUs: 1,
};
const own = baselineState({ scenario: "title: x", set: ["nodes.count=5"] }, shown);

describe("the what-if state", () => {
  test("starts without changes", () => {
    expect(listChanges(own)).toEqual([]);
    expect(toRunSpec(own)).toBe(own.asked);
    expect(toShellCommand(own)).toBe(shown.command);
  });

  test("appends a change to the existing overrides and to the command", () => {
    const state = withStep(own, 1, 0);
    expect(listChanges(state)).toEqual([{ doing: "Polling", label: "every 10 s", before: "every 20 s" }]);
    expect(toRunSpec(state).set).toEqual(["nodes.count=5", "radio.leaves.pollInterval=10s"]);
    expect(toShellCommand(state)).toBe("npx resonance run x --set radio.leaves.pollInterval=10s");
  });

  test("ignores a hidden setting, and restores its value when it reappears", () => {
    const without = withStep(withStep(own, 1, 0), 0, 0);
    expect(isSettingVisible(without, 1)).toBe(false);
    expect(toRunSpec(without).set).toEqual(["nodes.count=5", "nodes.mains=none"]);
    expect(toRunSpec(withStep(without, 0, 1))).toEqual(toRunSpec(withStep(own, 1, 0)));
  });

  test("orders a setting before those that depend on it", () => {
    const listens = { ...polls, onlyWith: { setting: 1, step: 0 } };
    const state = withStep(
      withStep(baselineState({ scenario: "" }, { ...shown, settings: [listens, relays] }), 1, 0),
      0,
      0,
    );
    expect(toRunSpec(state).set).toEqual(["nodes.mains=none", "radio.leaves.pollInterval=10s"]);
  });

  test("is restored from a share link", () => {
    const sent = withStep(own, 1, 0);
    const asked = toRunSpec(sent);
    expect(baselineSpec(asked)).toEqual(own.asked);
    expect(restoreState(own, asked)).toEqual(sent);
    expect(restoreState(own, own.asked)).toEqual(own);
    const placed = withPositions(sent, [
      { role: "leaf", x: 0, y: 0 },
      { role: "gateway", x: 5, y: 5 },
    ]);
    const again = restoreState(own, toRunSpec(placed));
    expect(toRunSpec(again)).toEqual(toRunSpec(placed));
    expect(listChanges(again)).toEqual(listChanges(placed));
  });

  test("lists an arbitrary override from a link, and quotes it for the shell", () => {
    // `moved` is the number of trailing overrides that come from the panel.
    const state = restoreState(own, { scenario: "title: x", set: ["nodes.count=5", "title=';ls'"], moved: 1 });
    expect(listChanges(state)).toEqual([{ doing: "with", label: "title=';ls'" }]);
    expect(toShellCommand(state)).toBe(`${shown.command} --set 'title='\\'';ls'\\'''`);
  });

  test("adds and removes faults", () => {
    const fault = { kind: "down", who: ["gateway"], at: "1.5 s", for: "1 h" };
    // Arguments: state, new faults, previous faults. `isPassing` means temporary.
    const state = withFaults(own, [fault], []);
    const set = 'faults=[{"kind":"down","who":["gateway"],"at":"1.5 s","for":"1 h"}]';
    expect(toRunSpec(state)).toMatchObject({ set: ["nodes.count=5", set], moved: 1 });
    expect(toShellCommand(state)).toBe(`${shown.command} --set '${set}'`);
    expect(toRunSpec(restoreState(own, toRunSpec(state)))).toEqual(toRunSpec(state));
    expect(listChanges(state)).toMatchObject([{ isPassing: true }]);
    const { for: _passes, ...lasting } = fault;
    expect(listChanges(withFaults(state, [fault, lasting], [fault]))).toMatchObject([{ isPassing: false }]);
    expect(listChanges(withFaults(own, [], [fault]))).toMatchObject([{ isPassing: false }]);
    const again = withFaults(state, [], [fault]);
    expect([toRunSpec(again), listChanges(again)]).toEqual([own.asked, []]);
    // The scenario's own faults are removed with an empty list.
    expect(toRunSpec(withFaults(own, [], [fault])).set?.at(-1)).toBe("faults=[]");
    // When a second gateway is added, the fault refers to the first.
    const gateways = [0, 5].map((x) => ({ role: "gateway", x, y: 0 }) as const);
    expect(toRunSpec(withPositions(state, [...gateways, { role: "leaf", x: 1, y: 1 }])).set?.at(-1)).toContain(
      "gateway-1",
    );
    const hall = { scenario: readFileSync("scenarios/factory-hall.yaml", "utf8"), set: [set] };
    expect(openRunSpec(hall).opened.scenario.settings.faults).toMatchObject([{ ...fault, at: 1.5e6, for: 3600e6 }]);
  });

  test("converts map positions to a valid placement", () => {
    const placed = [
      { role: "leaf", x: -10, y: 5 },
      { role: "gateway", x: 2.504, y: 5 },
      { role: "relay", x: 0, y: 25 },
    ] as const;
    const state = withPositions(withStep(own, 1, 0), placed);
    // Positions are shifted by (10, −5), so that the lowest coordinates are 0.
    const placement = "nodes.placement={kind: points,nodes: [[0m,0m],[10m,20m]],gateways: [[12.5m,0m]]}";
    expect(toRunSpec(state).set?.slice(2)).toEqual(["nodes.gateways=1", placement]);
    expect(toShellCommand(state)).toMatch(`10s --set nodes.gateways=1 --set '${placement}'`);
    const byFile = withPositions(baselineState({ scenario: "" }, { ...shown, nodes: null }), placed);
    expect(toRunSpec(byFile).set).toEqual(["nodes.count=2", "nodes.gateways=1", placement]);
    expect(listChanges(state).at(-1)).toEqual({ doing: "nodes", label: "as placed on the map" });
    const hall = { scenario: readFileSync("scenarios/factory-hall.yaml", "utf8") };
    const { settings } = openRunSpec({ ...hall, set: ["nodes.count=2", ...toRunSpec(state).set!.slice(2)] }).opened
      .scenario;
    expect(settings.nodes.placement).toEqual({
      kind: "points",
      nodes: [
        [0, 0],
        [10, 20],
      ],
      gateways: [[12.5, 0]],
    });
  });
});
