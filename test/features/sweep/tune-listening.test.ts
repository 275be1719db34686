// A tuned study names its listening modes, and says where it left TSCH untried.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { planStudy } from "../../../src/features/sweep/study-plan.ts";
import { findListening, findTschRival } from "../../../src/features/sweep/tune/chosen-listening.ts";
import { planSites } from "../../../src/features/sweep/tune/search-jobs.ts";
import { ASSUMED_MODE } from "../../../src/views/conclusion/answer-forms.ts";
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

describe("the listening of chosen settings", () => {
  it.each([
    ["mqtt-sn", [], {}, ["lpl"], true],
    ["mqtt-sn", [], { leaves: "sleepy-leaf" }, ["lpl", "sleepy-leaf"], true],
    ["mqtt-sn", [NEAR], { leaves: "sleepy-leaf" }, ["sleepy-leaf"], false],
    ["mqtt-sn", ["nodes.mains=relays"], {}, ["sleepy-leaf"], false],
    ["mqtt-sn", ["radio.listening=lpl"], {}, ["lpl"], false],
    ["mqtt-sn", ["radio.listening.interval=1 s"], {}, ["lpl"], true],
    ["mqtt-sn", ["protocols.mqtt-sn.radio.listening=tsch"], {}, ["tsch"], false],
    ["flood", [], {}, ["lpl"], true],
    ["flood", [NEAR], { "listening.kind": "sleepy-leaf" }, ["sleepy-leaf"], false],
  ])("of %s with %j and the choice %j", (name, set, radio, modes, isAssumed) => {
    const plan = planStudy({ file, set, only: [name] });
    const chosen = Object.entries(radio).map(([path, value]) => [`protocols.${name}.radio.${path}`, value]);
    const found = findListening(plan, planSites(plan)[0].jobs[0], Object.fromEntries(chosen));
    expect(found).toEqual({ modes, isAssumed, isRouted: name !== "flood" });
  });
});

describe("a rival on TSCH", () => {
  it.each([
    "radio.leaves=sleepy-leaf",
    "protocols.mqtt-sn.radio={ leaves: sleepy-leaf, listening: { interval: 1 s } }",
    "radio.listening.interval=1 s",
    "protocols.mqtt-sn.title=Sensors",
    "protocols=[mqtt-sn]",
    "protocols.mqtt-sn.delta=2,6",
    "nodes.count=2,3",
  ])("is a valid protocol beside %s", (setting) => {
    const override = findTschRival(planStudy({ file, set: [setting] }), "mqtt-sn");
    const { protocols } = planSites(planStudy({ file, set: [setting, override] }))[0].settings;
    expect(protocols["mqtt-sn-tsch"]).toMatchObject({ kind: "mqtt-sn", radio: { listening: { kind: "tsch" } } });
  });

  it("is not offered where a sweep would refuse it, or where it would replace a protocol", () => {
    const rivalOf = (name, setting) => findTschRival(planStudy({ file, set: [setting] }), name);
    const longest = "a".repeat(64);
    expect(rivalOf(longest, `protocols.${longest}.kind=mqtt-sn`)).toBeUndefined();
    expect(rivalOf("mqtt-sn", "protocols.mqtt-sn-tsch.kind=coap")).toBeUndefined();
  });

  it("is offered with a qualified answer, until the study has it", { timeout: 120_000 }, async () => {
    const out = join(temporary.folder, "out");
    const swept = async (...flags) => {
      const { stdout, stderr, code } = await called("sweep", file, "--out", out, "--json", ...flags);
      expect(code, stderr).toBe(0);
      const { report, diagnostics } = JSON.parse(stdout);
      const { columns, groups } = report.tables.find(({ isSummary }) => isSummary);
      const at = columns.findIndex(({ id }) => id === "listening");
      return {
        isQualified: report.headline[0].startsWith(ASSUMED_MODE),
        override: diagnostics.find((one) => one.code === "tsch-not-tried")?.values.override,
        modes: Object.fromEntries(groups[0].rows.map(({ id, cells }) => [id, cells[at]])),
      };
    };
    const first = await swept();
    expect(first).toMatchObject({ isQualified: true, modes: { flood: "lpl" } });
    expect(readFileSync(join(out, "report.html"), "utf8")).toContain(`>${ASSUMED_MODE}`);
    const second = await swept("--set", first.override);
    expect(second).toMatchObject({ isQualified: false, override: undefined, modes: { "mqtt-sn-tsch": "tsch" } });
  });
});
