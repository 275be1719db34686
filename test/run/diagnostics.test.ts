import { describe, expect, it } from "vitest";
import { CODE_TABLES } from "../../models/base/diagnostics/diagnostic.ts";
import { defineProtocol } from "../../sim/protocol/custom/define-protocol.ts";
import { runAnswer } from "../../src/features/answer/index.ts";
import { build } from "../../src/run/setup/build.ts";
import { upgradeRun } from "../../src/run/store/upgrade-run.ts";
import { registerCustomKind } from "../../src/scenario/custom-kinds.ts";
import { madeTables } from "../reports/charts/synthetic.ts";
import { codesOf, textsOf, valuesOf } from "../support/diagnostics.ts";
import { runText, scenarioOf } from "../support/scenarios.ts";

const SCENARIO = `
title: Diagnostics
duration: 8 min
warmup: 4 min
nodes: { count: 3, gateways: 1, placement: { kind: grid, spacing: 6 m } }
radio: ieee802154
sensor: { kind: vibration, every: 30 s }
protocols: { p: { kind: send-all } }
`;
const beforeRun = (...set: string[]) => build(scenarioOf(SCENARIO, set), () => "").diagnostics;

/** The override that runs a module with these members. */
function withModule(members = {}) {
  const model = defineProtocol({ summary: "Does nothing.", node: () => ({}), ...members });
  return `protocols.p.kind=${registerCustomKind({ name: "diagnosed", model })}`;
}

it("defines each code once", () => {
  const codes = Object.values(CODE_TABLES).flatMap(Object.keys);
  expect(codes).toEqual([...new Set(codes)]);
});

it("shows a note as a warning only in an old result, which has only texts", () => {
  const result = runText(SCENARIO, ["faults=[{ who: node-1, at: 5 min, for: 1 s }]"]);
  const { text, level } = result.diagnostics.find(({ code }) => code === "faults-counted-once");
  expect(level).toBe("note");
  const warnings = textsOf(result);
  expect(runAnswer(result).sections.find(({ id }) => id === "notes")!.lines).toContain(text);
  expect(runAnswer(result).warnings).not.toContain(text);
  expect(
    runAnswer(
      upgradeRun({
        result: { ...result, warnings, diagnostics: undefined },
        tables: madeTables({ protocols: ["mqtt"], nodes: 1 }),
      }).result,
    ).warnings,
  ).toEqual(warnings);
});

describe("a module", () => {
  it("returns its warnings as texts", () => {
    expect(beforeRun(withModule({ warnings: () => ["careful"] }))).toMatchObject([
      { code: "module-warning", protocol: "p", text: "careful" },
    ]);
  });

  it("may use the accelerator, unlike send-all", () => {
    const accelerator = "nodes.accelerator=slim-llama";
    expect(beforeRun(accelerator, withModule())).toEqual([]);
    expect(beforeRun(accelerator)).toMatchObject([{ code: "no-effect", path: "nodes.accelerator" }]);
  });
});

describe("sleeping subscribers", () => {
  it.each([
    ["mqtt-sn", "deep", true],
    ["mqtt-sn", "light", false],
    ["mqtt", "light", false],
    ["send-all", "light", true],
    ["send-all", "off", false],
  ])("of %s with Wi-Fi sleep %s are named if they lose messages: %s", (kind, sleep, isDeaf) => {
    const { diagnostics, protocols } = runText(SCENARIO, [
      "audience=all",
      `radio={ kind: wifi, sleep: ${sleep} }`,
      `protocols.p.kind=${kind}`,
    ]);
    expect(valuesOf(diagnostics, "deaf-subscribers")?.nodes).toEqual(
      isDeaf ? ["node-1", "node-2", "node-3"] : undefined,
    );
    expect(protocols.p.metrics.deliveryRatio < 0.5).toBe(isDeaf);
  });

  it.each([
    [undefined, ["deaf-subscribers"]],
    [{ broadcast: true }, ["deaf-subscribers"]],
    [{ routes: true }, []],
  ])("that poll, with a module that needs %j: %j", (needs, codes) => {
    expect(codesOf(beforeRun("audience=all", "nodes.mains=relays", withModule({ needs })))).toEqual(codes);
  });
});

it.each([
  ["tsch", ["phase-not-followed"]],
  ["always-on", ["phase-not-followed"]],
  ["lpl", ["phase-not-followed"]],
  ["{ kind: lpl, phase: steered }", []],
])("phase locking over %s: %j", (listening, codes) => {
  expect(codesOf(beforeRun(`radio.listening=${listening}`, "protocols.p.phase={}"))).toEqual(codes);
});
