// A search chooses how the radio listens, and names its choice.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { planStudy } from "../../../src/features/sweep/study-plan.ts";
import { findListening } from "../../../src/features/sweep/tune/chosen-listening.ts";
import { planSites } from "../../../src/features/sweep/tune/search-jobs.ts";
import { build } from "../../../src/run/setup/build.ts";
import { settingsAt } from "../../../src/study/search/pattern-search.ts";
import { called } from "../../cli/call.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { sweepHere } from "../../support/threads-here.ts";

sweepHere();
const temporary = temporaryFolder();
afterAll(() => temporary.remove());

const file = temporary.write(
  "site.yaml",
  `duration: 1 h
nodes: { count: 3, placement: { kind: line, spacing: 50 m, gateway: end } }
channel: { environment: ideal }
radio: { kind: ieee802154, txPower: 0 dBm }
routing: known
battery: cr2032
sensor: { kind: episodes, every: 2 min, episode: { every: 1 h, lasts: 10 min } }
protocols: { mqtt-sn: { delta: 6 }, flood: { kind: deadband, delta: 6, route: flood } }
verdict: { by: lifetime, require: [pdr >= 80 %, p90 latency <= 3 s] }
repeat: { seeds: 2 }
tune: { seeds: 2, budget: 12 }
`,
);
const NEAR = "nodes.placement.spacing=2 m";

const jobOf = (name, set = [], path = file) => {
  const plan = planStudy({ file: path, set, only: [name] });
  return { plan, job: planSites(plan)[0].jobs[0] };
};
const valuesOf = ({ parameters }, path) =>
  parameters.flatMap(({ patches }) =>
    patches.flatMap((patch) =>
      Object.entries(patch).flatMap(([key, value]) => (key.endsWith(`.${path}`) ? [value] : [])),
    ),
  );

describe("the modes beside low-power listening", () => {
  it.each([
    ["mqtt-sn", [], ["sleepy-leaf", "tsch"]],
    [
      "tree",
      ["protocols.tree={ kind: resonance, route: tree }", "encoder={ kind: level-hdc, range: [0, 100] }"],
      ["sleepy-leaf", "tsch"],
    ],
    ["mqtt-sn", ["nodes.relays=[node-1, node-2]"], ["tsch"]],
    ["mqtt-sn", ["nodes.mains=relays"], []],
    ["mqtt-sn", ["radio.listening=lpl"], []],
    ["mqtt-sn", ["radio.listening.interval=1 s"], []],
    ["mqtt-sn", ["radio.leaves=sleepy-leaf"], []],
    ["mqtt-sn", ["protocols.mqtt-sn.radio.listening=tsch"], []],
    ["flood", [NEAR], ["sleepy-leaf"]],
    ["flood", ["nodes.count=12"], ["sleepy-leaf"]],
    ["flood", ["audience.who=all"], []],
  ])("of %s with %j are %j", (name, set, modes) => {
    expect(valuesOf(jobOf(name, set).job, "radio.listening.kind")).toEqual(modes);
  });

  it("leave the subscribers of audience.hops as they are", () => {
    const { plan } = jobOf("mqtt-sn", [
      "nodes.count=12",
      "nodes.placement.spacing=12 m",
      "nodes.gateways=1",
      "audience={ who: all, hops: 1 }",
    ]);
    const subscribers = (changes) => {
      const { scenario, text } = plan.open({}, changes);
      return build(scenario, text).audience.rules.nearby.subscribersOf.join(";");
    };
    expect(subscribers({ "protocols.mqtt-sn.radio.listening": "tsch" })).toBe(subscribers({}));
    expect(subscribers({ "radio.listening": "tsch" })).not.toBe(subscribers({}));
  });
});

describe("the listening of chosen settings", () => {
  it.each([
    ["mqtt-sn", [], {}, { modes: ["lpl"], isAssumed: false }],
    ["mqtt-sn", [], { leaves: "sleepy-leaf" }, { modes: ["lpl", "sleepy-leaf"], isAssumed: false }],
    ["mqtt-sn", [], { "listening.kind": "tsch" }, { modes: ["tsch"], isAssumed: false }],
    ["mqtt-sn", [NEAR], { leaves: "sleepy-leaf" }, { modes: ["sleepy-leaf"], isAssumed: false }],
    ["mqtt-sn", ["nodes.mains=relays"], {}, { modes: ["sleepy-leaf"], isAssumed: false }],
    ["mqtt-sn", ["radio.listening=lpl"], {}, { modes: ["lpl"], isAssumed: false, isWritten: true }],
    ["mqtt-sn", ["radio.listening.interval=1 s"], {}, { modes: ["lpl"], isAssumed: true }],
    ["flood", [], {}, { modes: ["lpl"], isAssumed: true }],
    ["flood", [NEAR], { "listening.kind": "sleepy-leaf" }, { modes: ["sleepy-leaf"], isAssumed: false }],
  ])("of %s with %j and the choice %j", (name, set, radio, expected) => {
    const { plan, job } = jobOf(name, set);
    const chosen = Object.entries(radio).map(([path, value]) => [`protocols.${name}.radio.${path}`, value]);
    expect(findListening(plan, job, Object.fromEntries(chosen))).toEqual({ ...expected, isRouted: name !== "flood" });
  });
});

describe("a row of compare", () => {
  const compared = temporary.write(
    "compared.yaml",
    `duration: 3 h
nodes: { count: 3, placement: { kind: line, spacing: 5 m } }
channel: { environment: ideal }
radio: ieee802154
battery: cr2032
sensor: { kind: episodes, every: 2 min, baseline: 4 °C, noise: 0.15 °C, episode: { every: 1 h, lasts: 10 min, magnitude: [3 °C, 8 °C] } }
encoder: { kind: level-hdc, range: [-5 °C, 15 °C] }
compare: { deadband: 1 °C }
verdict: { by: lifetime, require: [overallNrmse <= 0.2, p90 latency <= 3 s] }
tune: auto
`,
  );

  it.each(["mqtt-deadband", "mqtt-sn", "resonance", "resonance-full"])("%s keeps its filter", (name) => {
    const { job } = jobOf(name, [], compared);
    expect(job.parameters.filter(({ isFilter }) => isFilter)).toEqual([]);
  });

  it("tries only vectors with at least 2.5 steps in the deadband, and starts at its own", () => {
    const { job } = jobOf("resonance", [], compared);
    expect(valuesOf(job, "encoder.dimensions")).toEqual([100, 140, 180, 220]);
    expect(settingsAt(job.parameters)["protocols.resonance.encoder.dimensions"]).toBe(220);
  });

  it("may give up its phase lock to sleep, unless the lock is written", () => {
    const modes = (set) => valuesOf(jobOf("resonance-full", set, compared).job, "radio.listening.kind");
    expect(modes([])).toEqual(["sleepy-leaf"]);
    expect(modes(["protocols.resonance-full.phase.beacon=10 min"])).toEqual([]);
  });
});

describe("a search", () => {
  const swept = async (name, ...set) => {
    const out = join(temporary.folder, name);
    const flags = ["tune={ seeds: 2, budget: 60 }", ...set].flatMap((setting) => ["--set", setting]);
    const { stdout, stderr, code } = await called("sweep", file, "--out", out, "--json", "--only", name, ...flags);
    expect(code, stderr).toBe(0);
    const { report } = JSON.parse(stdout);
    const { columns, groups } = report.tables.find(({ isSummary }) => isSummary);
    const mode = groups[0].rows[0].cells[columns.findIndex(({ id }) => id === "listening")];
    return { mode, tuned: readFileSync(join(out, "tuned.yaml"), "utf8") };
  };

  it("puts a line on TSCH, and names that mode", { timeout: 120_000 }, async () => {
    const { mode, tuned } = await swept("mqtt-sn", "nodes.count=8", "duration=3 h");
    expect(mode).toBe("tsch");
    expect(tuned).toContain("kind: tsch");
  });
});
