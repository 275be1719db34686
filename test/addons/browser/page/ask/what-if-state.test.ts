/**
 * The state of the what-if panel. A setting has steps (its selectable values), and `own` is the index of the scenario's own step.
 * The fixture has two settings: the relays' power source, and a poll interval that applies only with mains-powered relays.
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
  withFaults,
  withPositions,
  withStep,
} from "../../../../../src/addons/browser/page/ask/what-if-state.ts";
import { openRunSpec } from "../../../../../src/addons/browser/page/engine/open-spec.ts";
import type { AdjustableSetting, AdjustableSettings } from "../../../../../src/addons/browser/page/messages.ts";

const step = (label: string, ...set: string[]) => ({ label, set });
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
const panel: AdjustableSettings = {
  title: "x",
  settings: [relays, polls],
  omitted: [],
  inherited: [],
  nodes: 5,
  durationUs: 1,
};
const baseline = baselineState({ scenario: "title: x", set: ["nodes.count=5"] }, panel);

const ON_BATTERIES = { setting: 0, step: 0 };
const ON_MAINS = { setting: 0, step: 1 };
const POLL_EVERY_10_S = { setting: 1, step: 0 };
const select = (state: typeof baseline, { setting, step }: typeof ON_MAINS) => withStep(state, setting, step);

describe("the what-if state", () => {
  test("starts without changes", () => {
    expect(listChanges(baseline)).toEqual([]);
    expect(toRunSpec(baseline)).toBe(baseline.asked);
  });

  test("appends a change to the existing overrides", () => {
    const state = select(baseline, POLL_EVERY_10_S);
    expect(listChanges(state)).toEqual([{ doing: "Polling", label: "every 10 s", before: "every 20 s" }]);
    expect(toRunSpec(state).set).toEqual(["nodes.count=5", "radio.leaves.pollInterval=10s"]);
  });

  test("ignores a hidden setting, and restores its value when it reappears", () => {
    const hidden = select(select(baseline, POLL_EVERY_10_S), ON_BATTERIES);
    expect(isSettingVisible(hidden, POLL_EVERY_10_S.setting)).toBe(false);
    expect(toRunSpec(hidden).set).toEqual(["nodes.count=5", "nodes.mains=none"]);
    expect(toRunSpec(select(hidden, ON_MAINS))).toEqual(toRunSpec(select(baseline, POLL_EVERY_10_S)));
  });

  test("orders a setting before those that depend on it", () => {
    const onBatteries = { setting: 1, step: 0 };
    const pollEvery10S = { setting: 0, step: 0 };
    const dependentFirst = { ...panel, settings: [{ ...polls, onlyWith: onBatteries }, relays] };
    const unchanged = baselineState({ scenario: "" }, dependentFirst);
    const state = select(select(unchanged, onBatteries), pollEvery10S);
    expect(toRunSpec(state).set).toEqual(["nodes.mains=none", "radio.leaves.pollInterval=10s"]);
  });

  test("is restored from a share link", () => {
    const sent = select(baseline, POLL_EVERY_10_S);
    const asked = toRunSpec(sent);
    expect(baselineSpec(asked)).toEqual(baseline.asked);
    expect(restoreState(baseline, asked)).toEqual(sent);
    expect(restoreState(baseline, baseline.asked)).toEqual(baseline);
    const placed = withPositions(sent, [
      { role: "leaf", x: 0, y: 0 },
      { role: "gateway", x: 5, y: 5 },
    ]);
    const again = restoreState(baseline, toRunSpec(placed));
    expect(toRunSpec(again)).toEqual(toRunSpec(placed));
    expect(listChanges(again)).toEqual(listChanges(placed));
  });

  test("lists an arbitrary override from a link, and keeps it", () => {
    // `moved` is the number of trailing overrides that come from the panel.
    const state = restoreState(baseline, { scenario: "title: x", set: ["nodes.count=5", "title=';ls'"], moved: 1 });
    expect(listChanges(state)).toEqual([{ doing: "with", label: "title=';ls'" }]);
    expect(toRunSpec(state).set).toEqual(["nodes.count=5", "title=';ls'"]);
  });

  describe("with a fault", () => {
    const outage = { kind: "down", who: ["gateway"], at: "1.5 s", for: "1 h" };
    const override = 'faults=[{"kind":"down","who":["gateway"],"at":"1.5 s","for":"1 h"}]';
    const changeFaults = (state: typeof baseline, { from, to }) => withFaults(state, to, from);
    const withOutage = changeFaults(baseline, { from: [], to: [outage] });

    test("has an override for it, which survives a share link", () => {
      const spec = toRunSpec(withOutage);
      expect(spec).toMatchObject({ set: ["nodes.count=5", override], moved: 1 });
      expect(toRunSpec(restoreState(baseline, spec))).toEqual(spec);
    });

    test("gives a valid scenario", () => {
      const hall = { scenario: readFileSync("scenarios/factory-hall.yaml", "utf8"), set: [override] };
      expect(openRunSpec(hall).opened.scenario.settings.faults).toMatchObject([{ ...outage, at: 1.5e6, for: 3600e6 }]);
    });

    test("returns to the baseline if the fault is removed", () => {
      const undone = changeFaults(withOutage, { from: [outage], to: [] });
      expect(toRunSpec(undone)).toEqual(baseline.asked);
      expect(listChanges(undone)).toEqual([]);
    });

    test("removes the scenario's own faults with an empty list", () => {
      const removed = changeFaults(baseline, { from: [outage], to: [] });
      expect(toRunSpec(removed).set?.at(-1)).toBe("faults=[]");
    });

    test("applies a gateway fault to the first gateway if a second is added", () => {
      const gateways = [0, 5].map((x) => ({ role: "gateway", x, y: 0 }) as const);
      const placed = withPositions(withOutage, [...gateways, { role: "leaf", x: 1, y: 1 }]);
      expect(toRunSpec(placed).set?.at(-1)).toContain("gateway-1");
    });
  });

  test("converts map positions to a valid placement", () => {
    const placed = [
      { role: "leaf", x: -10, y: 5 },
      { role: "gateway", x: 2.504, y: 5 },
      { role: "relay", x: 0, y: 25 },
    ] as const;
    const state = withPositions(select(baseline, POLL_EVERY_10_S), placed);
    // Positions are shifted by (10, −5), so that the lowest coordinates are 0.
    const placement = "nodes.placement={kind: points,nodes: [[0m,0m],[10m,20m]],gateways: [[12.5m,0m]]}";
    expect(toRunSpec(state).set?.slice(2)).toEqual(["nodes.gateways=1", placement]);
    const byFile = withPositions(baselineState({ scenario: "" }, { ...panel, nodes: null }), placed);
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
