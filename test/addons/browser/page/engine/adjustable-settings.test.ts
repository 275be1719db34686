/** The settings that the what-if panel offers for a scenario. A step is one selectable value, with the overrides that select it. */
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { listAdjustableSettings } from "../../../../../src/addons/browser/page/engine/adjustable-settings.ts";
import { openRunSpec } from "../../../../../src/addons/browser/page/engine/open-spec.ts";
import { handleSimulationRequest } from "../../../../../src/addons/browser/page/engine/run-requests.ts";
import type { RunSpec } from "../../../../../src/addons/browser/page/messages.ts";
import { build } from "../../../../../src/run/setup/build.ts";

/** The files that the scenarios read. */
const files = Object.fromEntries(
  ["data/town-links.csv", "data/machine-messages-minilm.csv"].map((name) => [
    name,
    readFileSync(`scenarios/${name}`, "utf8"),
  ]),
);

/** The panel's settings for the example scenario of this name in scenarios/. `set` holds overrides, as for `--set`. */
function panelFor(name: string, more: Partial<RunSpec> = {}) {
  const asked = { scenario: readFileSync(`scenarios/${name}.yaml`, "utf8"), files, ...more };
  return { asked, ...listAdjustableSettings(asked) };
}

/** Unchanged example scenarios, shared by several tests. */
const EXAMPLES = { "factory-hall": panelFor("factory-hall"), "town-mesh": panelFor("town-mesh") };

/** The labels of a setting's steps, with the current one in brackets. */
function labels({ settings }: ReturnType<typeof panelFor>, name: string) {
  const found = settings.find((one) => one.name === name);
  return found?.steps.map(({ label }, i) => (i === found.own ? `[${label}]` : label));
}

const namesIn = ({ settings }: ReturnType<typeof panelFor>) => settings.map(({ name }) => name);

describe("adjustable settings", () => {
  test("are the scenario's settings, in round steps around their current values", () => {
    const hall = EXAMPLES["factory-hall"];
    expect(namesIn(hall)[0]).toBe("listening interval");
    expect(labels(hall, "listening interval")).toEqual([
      "every 5 s",
      "every 10 s",
      "[every 20 s]",
      "every 40 s",
      "once a minute",
    ]);
    expect(labels(hall, "what is reported")?.slice(1, 3)).toEqual(["changes above 3 Hz", "[changes above 6 Hz]"]);
    expect(labels(hall, "nodes that relay")).toEqual(["on batteries", "[on mains power]"]);
    expect(labels(hall, "radio preset")).toBeUndefined();
    expect(labels(panelFor("machine-messages"), "what is reported")?.[2]).toMatch(/^\[.* 70 %\]$/);
  });

  test("are labelled as in the CLI for values that advise writes", () => {
    const set = ["radio.leaves.pollInterval=236s"];
    expect(labels(panelFor("factory-hall", { set }), "listening interval")?.slice(1, 3)).toEqual([
      "every 2 min",
      "[every 4 min]",
    ]);
    // 0.00278 of a range of 72 °C is less than the encoder's step of 0.375, which sends after half a step on average.
    const advised = {
      scenario: `
title: As advised
duration: 1 d
nodes: { count: 3 }
topology: { kind: line }
sensor: { kind: vibration, every: 5 min }
encoder: { kind: level-hdc, range: [48.53, 120.6] }
protocols: { mqtt: {}, resonance: { threshold: 0.00278 } }`,
    };
    expect(labels({ asked: advised, ...listAdjustableSettings(advised) }, "what is reported")).toContain(
      "[changes above 0.188]",
    );
  });

  test("offer the poll interval if every node reaches the gateway directly", () => {
    const set = [
      "nodes.placement.spacing=2m",
      "nodes.mains=none",
      "radio.listening={kind: lpl, interval: 125 ms}",
      "radio.leaves={kind: sleepy-leaf, pollInterval: 236 s}",
    ];
    const near = panelFor("factory-hall", { set });
    expect(near.settings[0]).toMatchObject({ name: "listening interval", doing: "Polling" });
    expect(labels(near, "listening interval")?.slice(1, 4)).toEqual(["every 2 min", "[every 4 min]", "every 8 min"]);
  });

  test("omit settings without effect, and invalid steps", () => {
    const near = panelFor("factory-hall", { set: ["nodes.placement.spacing=2m"] });
    expect(namesIn(near)).not.toContain("nodes that relay");
    expect(namesIn(panelFor("line-of-ten"))).toEqual(["what is reported", "number of sensors"]);
    // Its data are those of one node.
    expect(namesIn(panelFor("published-benchmark"))).not.toContain("number of sensors");
    // Wider channels fit into no European band.
    expect(labels(panelFor("town-mesh", { set: ["topology.gatewayNodes=[gateway]"] }), "radio preset")).toEqual([
      "MediumSlow",
      "[LongFast]",
      "LongModerate",
      "LongSlow",
    ]);
  });

  test("start from earlier overrides", () => {
    const changed = panelFor("factory-hall", {
      set: ["radio.leaves.pollInterval=10s", "channel.loss=15%"],
      seed: "it's 1",
    });
    expect(labels(changed, "listening interval")?.slice(1, 4)).toEqual(["every 5 s", "[every 10 s]", "every 20 s"]);
    expect(labels(changed, "losses by interference")).toEqual(["0 %", "10 %", "[15 %]", "20 %", "30 %"]);
  });

  test("are available for networks too large to animate", () => {
    const large = panelFor("factory-hall", { set: ["nodes.count=1000000"] });
    expect(large.nodes).toBe(1_000_000);
    expect(namesIn(large)).toContain("listening interval");
  });

  test.each(Object.entries(EXAMPLES))(
    "the extreme steps of each setting of %s give valid, different scenarios",
    (_, { asked, settings }) => {
      const resolve = (set: readonly string[]) => {
        const { scenario, text } = openRunSpec({ ...asked, set }).opened;
        build(scenario, text); // throws for an invalid scenario
        return scenario.readable;
      };
      const unchanged = resolve([]);
      for (const { steps, own: currentIndex, onlyWith } of settings) {
        // Some settings apply only with a certain step of another one.
        const prerequisite = onlyWith === undefined ? [] : settings[onlyWith.setting]!.steps[onlyWith.step]!.set;
        expect(steps[currentIndex]!.set).toEqual([]);
        const current = prerequisite.length === 0 ? unchanged : resolve(prerequisite);
        const others = steps.toSpliced(currentIndex, 1);
        for (const { set, label } of new Set([others[0]!, others.at(-1)!]))
          expect(resolve([...prerequisite, ...set]), label).not.toEqual(current);
      }
    },
  );
});

test("rejects too many nodes for a browser before building any", () => {
  const asked = { scenario: readFileSync("scenarios/line-of-ten.yaml", "utf8"), set: ["nodes.count=1000000"] };
  for (const kind of ["open", "run"] as const) {
    const answers = [...handleSimulationRequest({ id: 1, kind, asked })];
    expect(answers).toEqual([{ id: 1, kind: "refused", problems: [expect.stringContaining("1000000 nodes")] }]);
  }
});

describe("settings that are overridden", () => {
  const panelWith = (...set: string[]) => {
    const scenario = `duration: 1 min
nodes: { count: 2, placement: { kind: grid, spacing: 10 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: lpl }
sensor: { kind: vibration }
protocols: { send-all: , deadband: { delta: 2 Hz } }`;
    return { asked: { scenario, files }, ...listAdjustableSettings({ scenario, set }) };
  };

  test("scale from each protocol's own interval", () => {
    const panel = panelWith("protocols.deadband.radio.listening.interval=1s");
    expect(labels(panel, "listening interval")?.slice(2, 4)).toEqual(["[every 125 ms to 1 s]", "every 250 ms to 2 s"]);
  });

  test.each([
    ["listening interval", [], "protocols.deadband.radio.listening=always-on"],
    ["battery", [], "nodes.groups=[{ who: leaves, battery: cr2450 }]"],
    ["radio preset", ["radio=lora"], "protocols.deadband.radio.preset=MediumSlow"],
  ])("otherwise have no control: %s", (name, site, override) => {
    expect(namesIn(panelWith(...site))).toContain(name);
    expect(namesIn(panelWith(...site, override))).not.toContain(name);
  });
});
