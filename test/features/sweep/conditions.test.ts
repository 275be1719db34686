// `verdict.also` and the usual conditions, from the scenario to the stored conclusion.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { parse } from "yaml";
import { html } from "../../../reports/page/html.ts";
import { renderReport } from "../../../reports/page/report-layout.ts";
import { loadStoredStudy } from "../../../src/features/stored-sweep/index.ts";
import { sweepInFolder } from "../../../src/features/sweep/index.ts";
import { parseTimeUs } from "../../../src/scenario/quantity.ts";
import { concludeStudy, concludeWithoutUnmet, toConclusion } from "../../../src/study/conclusion/index.ts";
import { conditionWarnings, missesOnlyTarget } from "../../../src/views/conclusion/condition-text.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { sweepHere } from "../../support/threads-here.ts";

sweepHere();
const temporary = temporaryFolder();
afterAll(() => temporary.remove());

// At -20 dBm the node just reaches the gateway, and 15 dB more loss cut it off.
const SITE = `
title: One link
duration: 30 min
warmup: 5 min
nodes: { count: 1, placement: { kind: points, nodes: [[10 m, 0 m]], gateways: [[0 m, 0 m]] } }
channel: { environment: ideal }
radio: { kind: ieee802154, retries: 3, ccaThreshold: 8 dB, listening: { kind: sleepy-leaf, pollInterval: 5 min } }
routing: known
battery: cr2032
traffic: { kind: periodic, every: 5 s, size: 60 B }
protocols:
  quiet: { kind: send-all, radio: { txPower: -20 dBm } }
  loud: { kind: send-all, radio: { txPower: 8 dBm } }
verdict: { by: lifetime, require: [pdr >= 95 %] }
repeat: { seeds: 3 }
`;
const wall = (lossDb) => `verdict.also={ a wall: { channel.pathLoss.referenceLoss: ${40 + lossDb} dB } }`;
const TUNED = ["protocols={ send-all: {} }", "tune={ seeds: 4, radio.txPower: [-20 dBm, 8 dBm] }"];

async function study(name, set, file = temporary.write("site.yaml", SITE)) {
  const folder = join(temporary.folder, name);
  const { study, report } = await sweepInFolder({ file, set, seed: undefined, seeds: undefined }, folder, {
    workers: 1,
    hasPage: false,
  });
  const [group] = toConclusion(report.decision).groups;
  const codes = report.answer.diagnostics.map(({ code }) => code);
  return {
    ...study,
    folder,
    group,
    codes,
    answer: report.answer,
    decision: report.decision,
    search: study.search?.searches[0],
  };
}

describe("without tune", () => {
  it("a required condition bars the protocol that fails it, in the stored study too", async () => {
    expect((await study("plain", [])).group.winner).toBe("quiet");
    const { group, folder } = await study("plain", [wall(15)]);
    expect(group.winner).toBe("loud");
    expect(group.protocols[1]).toMatchObject({ isEligible: false, failedConditions: ["a wall"], seedsMissing: 0 });
    expect(group.protocols[1].value.mean).toBeGreaterThan(group.protocols[0].value.mean);
    const { conditions, ...untested } = await loadStoredStudy(folder);
    expect(toConclusion(concludeStudy({ ...untested, conditions })).groups).toEqual([group]);
    expect(conditionWarnings(concludeStudy(untested))).toHaveLength(1);
  });

  it("a condition that all protocols fail leaves none eligible, and the ranking without it follows", async () => {
    const { group, decision } = await study("plain", [wall(60)]);
    expect(group.outcome).toBe("none");
    const without = concludeWithoutUnmet(decision);
    expect([without.unmet, toConclusion(without.decision).groups[0].winner]).toEqual([["a wall"], "quiet"]);
    expect(concludeWithoutUnmet((await study("plain", [wall(15)])).decision)).toBeUndefined();
  });

  it.each([3, 1])(
    "a grid on %i seeds tries its settings in the order of their objective, until one passes",
    async (seeds) => {
      const set = [wall(15), "protocols=[send-all]", "radio.txPower=-20 dBm,0 dBm,8 dBm", `repeat.seeds=${seeds}`];
      const { group, gridConditions, folder } = await study(`grid-${seeds}`, set);
      expect(group.protocols).toMatchObject([{ settings: { "radio.txPower": "0 dBm" }, isEligible: true }]);
      expect(gridConditions[0].outcomes.map(({ status }) => status).sort()).toEqual(["met", "missed"]);
      expect(toConclusion(concludeStudy(await loadStoredStudy(folder))).groups).toEqual([group]);
    },
  );

  it("a factor's value is eligible only if it meets the condition", async () => {
    const set = [wall(15), "protocols=[send-all]", "radio.txPower=-20 dBm", "channel.pathLoss.exponent=1.2,3"];
    const { groups } = toConclusion((await study("factor", set)).decision);
    expect(groups.map(({ protocols }) => protocols[0].isEligible)).toEqual([true, false]);
  });

  it.each([
    ["a fault that never strikes", "faults: [{ who: gateways, every: 3000 d, for: 300 d }]", []],
    ["a setting that is never read", "rpl.start: cold", []],
    ["a floor's loss on a flat site", "channel.pathLoss.floorLoss: 40 dB", []],
    ["a path loss between measured links", "channel.pathLoss.exponent: 6", ["channel.links.file=LINKS"]],
  ])("%s is not tested, and bars nothing", async (_, changes, set) => {
    const links = temporary.write("links.csv", "from,to,pathLoss\ngateway,node-1,60\n");
    const { conditions, group, codes } = await study("untested", [
      `verdict.also={ idle: { ${changes} } }`,
      ...set.map((one) => one.replace("LINKS", links)),
    ]);
    expect(conditions).toMatchObject([{ outcomes: [], leftOut: expect.any(String), remedy: expect.any(String) }]);
    expect([group.winner, codes.includes("condition-not-applied")]).toEqual(["quiet", true]);
  });

  it("a mapping that drops written settings gets a warning, unlike the dotted form", async () => {
    const droppedBy = async (changes) => {
      const { answer } = await study("mapping", ["channel.loss=1 %", `verdict.also={ wet: { ${changes} } }`]);
      return answer.diagnostics.flatMap(({ values }) => values.dropped ?? []);
    };
    expect(await droppedBy("channel: { environment: ideal, pathLoss: { exponent: 3.1 } }")).toEqual(["channel.loss"]);
    expect(await droppedBy("channel.pathLoss.exponent: 3.1")).toEqual([]);
  });

  describe("on a line of nodes that relay", () => {
    const line = (more) =>
      temporary.write(
        "line.yaml",
        `{ title: A line, duration: 20 min, warmup: 5 min, battery: cr2032, traffic: { kind: periodic, every: 1 min, size: 20 B }, protocols: [send-all],
           repeat: { seeds: 2 }, verdict: { by: lifetime, require: [pdr >= 95 %] }, ${more} }`,
      );
    const nodes = (more = "") =>
      `nodes: { count: 10, placement: { kind: line, spacing: 12 m, gateway: end }, ${more} }, channel: { environment: ideal }`;

    it("weaker links give no further node mains power, and the runs keep their warnings", async () => {
      const file = line(
        `${nodes("mains: relays")}, outOfRange: refuse, radio: { kind: ieee802154, leaves: sleepy-leaf }`,
      );
      const { conditions, codes } = await study(
        "mains",
        ["verdict.also={ shelves: { channel.pathLoss.exponent: 4 } }"],
        file,
      );
      expect(conditions[0].outcomes[0].missed[0].value).toBeLessThan(0.5);
      expect(codes).toContain("unreachable-nodes");
      expect((await study("mains", ["channel.pathLoss.exponent=4"], file)).group.protocols[0].isEligible).toBe(true);
    });

    it("a failed relay is bypassed, unless the routes are known", async () => {
      const also = "verdict.also={ lost: { faults: [{ who: main-relay, at: 1 min }] } }";
      const outcomesWith = async (...set) =>
        (await study("routes", [also, ...set], line(`${nodes()}, radio: { listening: lpl }`))).conditions[0].outcomes;
      expect(await outcomesWith()).toMatchObject([{ status: "met" }]);
      expect(await outcomesWith("routing=known")).toMatchObject([{ status: "missed" }]);
      const { conditions } = await study(
        "usual-routes",
        ["verdict.also=usual", "routing=known"],
        line(`${nodes()}, radio: { listening: lpl }`),
      );
      expect(conditions.find(({ name }) => name === "a failed relay").outcomes).toMatchObject([{ status: "missed" }]);
    });
  });

  describe("with two gateways, of which the node uses the first", () => {
    const text = SITE.replace("routing: known\n", "")
      .replace("count: 1,", "count: 1, gateways: 2,")
      .replace("[[0 m, 0 m]]", "[[5 m, 0 m], [0 m, 0 m]]");
    const losing = (fault, ...set) =>
      study(
        "gateways",
        [`verdict.also={ lost: { faults: [{ ${fault}, at: 1 min }] } }`, TUNED[0], ...set],
        temporary.write("two.yaml", text),
      );

    it.each([
      ["who: gateway-1", [], ["met"]],
      ["who: gateway-1", ["routing=known"], ["missed"]],
      ["who: gateway-1", ["routing=rpl"], ["met"]],
      ["who: gateway-1", ["radio={ kind: ieee802154, listening: lpl }", "protocols.send-all.route=flood"], ["met"]],
      ["who: gateway-1, for: 10 min", ["routing=known"], ["missed"]],
      ["who: gateway-2", ["routing=known"], ["met"]],
      ["who: gateway-2", ["routing=known", "faults=[{ who: gateway-1, at: 1799 s }]"], ["met"]],
      ["who: gateways", ["routing=known"], ["missed"]],
    ])("the fault { %s } with %j has the outcomes %j", async (fault, set, statuses) => {
      const { conditions } = await losing(fault, ...set);
      expect(conditions[0].outcomes.map(({ status }) => status)).toEqual(statuses);
    });

    it.each([
      ["tests the loss, since RPL is its default", [], ["met"]],
      [
        "tests the loss on a radio that cannot repair its routes",
        ["radio=ble", "nodes.mains=[node-1]", "verdict.by=pdr", "traffic.size=8 B", "protocols.send-all.route=tree"],
        ["missed"],
      ],
    ])("a search %s", async (_, set, statuses) => {
      const { conditions, group } = await losing("who: gateway-1", TUNED[1], ...set);
      expect(conditions[0].outcomes.map(({ status }) => status)).toEqual(statuses);
      expect(group.protocols[0].isEligible).toBe(statuses[0] === "met");
    });
  });

  it("tells a miss of the reliability target from a miss of a stated limit", async () => {
    const onlyTarget = async (limit) => {
      const { conditions } = await study("plain", [wall(15), `verdict.require=[${limit}]`]);
      return conditions[0].outcomes
        .filter(({ status }) => status === "missed")
        .map((outcome) => missesOnlyTarget(outcome));
    };
    expect(await onlyTarget("lifetime >= 1 d")).toEqual([true]);
    expect(await onlyTarget("pdr >= 95 %")).toEqual([false]);
  });

  it("asks for a change to the site in place of a setting of the study or of a protocol", async () => {
    const { problems } = await study("plain", ["verdict.also={ other: { title: x, routing: rpl } }"]).catch(
      (error) => error,
    );
    expect(problems[0].expected).toBe(problems[1].expected);
  });

  it("counts the seeds that miss a limit which the mean meets", async () => {
    const set = ["channel.pathLoss.shadowing=10 dB", "repeat.seeds=12", "verdict.require=[pdr >= 50 %]"];
    const { group, arms, answer } = await study("seeds", set);
    const missing = arms[0].worlds.filter(({ deliveryRatio }) => deliveryRatio < 0.5).length;
    expect(missing).toBeGreaterThan(0);
    expect(group.protocols.find(({ protocol }) => protocol === "quiet")).toMatchObject({
      isEligible: true,
      seeds: 12,
      seedsMissing: missing,
    });
    expect(answer.sections.map(({ id }) => id)).toContain("limits");
    const parts = { tables: html``, why: html``, explore: html``, method: html`` };
    const page = renderReport({
      ...parts,
      title: "",
      about: "",
      facts: [],
      chartData: {},
      answer,
      chart: undefined,
      explainColumns: () => [],
      colours: new Map(),
    } as never);
    const [lead, rest] = page.split('id="table"');
    expect([lead, rest].map((part) => part.includes(`in ${12 - missing} of 12`))).toEqual([true, false]);
  });
});

describe("with tune", () => {
  it("the usual conditions are tested, and decide nothing", async () => {
    const { search, conditions, group, folder } = await study("tuned", [
      ...TUNED,
      "channel.pathLoss.referenceLoss=48 dB",
    ]);
    expect(search.settings["radio.txPower"]).toBe("-20 dBm");
    expect(conditions.map(({ outcomes }) => outcomes[0]?.status)).toEqual(["missed", "met", undefined, undefined]);
    expect(group.outcome).toBe("winner");
    // In the folder of the variations, no run joins the group of another.
    const varied = await loadStoredStudy(join(folder, "faults"));
    expect(concludeStudy(varied).groups.map(({ factors }) => factors)).toEqual(
      varied.arms.map(({ circumstances }) => circumstances),
    );
  });

  it("the tests that nobody required simulate no more than the search and the confirmation", async () => {
    const { folder, search, seeds, durationS } = await study("long", [
      ...TUNED,
      "duration=10 h",
      "traffic.every=5 min",
      "verdict.require=[lifetime >= 1 d]",
    ]);
    const varied = await loadStoredStudy(join(folder, "faults"));
    const simulatedS = varied.arms
      .map(({ circumstances }) => (circumstances.duration ? parseTimeUs(circumstances.duration) / 1e6 : durationS))
      .reduce((a, b) => a + b);
    expect(varied.seeds.length).toBeLessThan(8);
    expect(varied.seeds.length * simulatedS).toBeLessThanOrEqual(
      search.runs * search.durationS + seeds.length * durationS,
    );
  });

  it("the search meets a condition that it can meet", async () => {
    const { search, conditions } = await study("tuned", [...TUNED, wall(15)]);
    expect([search.settings["radio.txPower"], search.unmetConditions]).toEqual(["8 dBm", undefined]);
    expect(conditions[0]).toMatchObject({ isRequired: true, outcomes: [{ status: "met" }] });
  });

  it("an unreachable condition leaves the choice of a search without it", async () => {
    // The higher power would reduce the violation.
    const lossy = "verdict.also={ jammed: { channel.pathLoss.referenceLoss: 55 dB, channel.loss: 60 % } }";
    const { search, group } = await study("tuned", [...TUNED, lossy]);
    expect(search).toMatchObject({
      settings: (await study("tuned", TUNED)).search.settings,
      unmetConditions: ["jammed"],
    });
    expect(group.outcome).toBe("none");
  });

  it("a condition's outage keeps its share of the measured time, also in tuned.yaml", async () => {
    const outage = "verdict.also={ an outage: { faults: [{ who: gateways, at: 6 min, for: 5 min }] } }";
    const { conditions, folder, warmupS } = await study("outage", [...TUNED, outage]);
    expect(warmupS).toBeGreaterThan(6 * 60);
    const [asWritten] = (await study("plain", [outage])).conditions[0].outcomes[0].missed;
    expect(conditions[0].outcomes[0].missed[0].value).toBeCloseTo(asWritten.value, 1);
    const file = join(folder, "tuned.yaml");
    expect(parse(readFileSync(file, "utf8")).tune).toBeUndefined();
    expect((await study("again", [], file)).conditions[0].outcomes[0].missed).toEqual(conditions[0].outcomes[0].missed);
  });
});
