// One refusal has all errors and questions that the valid sections allow, and its answers suit each other.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { parse, stringify } from "yaml";
import { createFileReader, openRunSpec } from "../../src/addons/browser/page/engine/open-spec.ts";
import { planStudy } from "../../src/features/sweep/study-plan.ts";
import { rewriteYaml } from "../../src/loader/rewrite-yaml.ts";
import { loadScenario } from "../../src/platform/node/load-scenario.ts";
import { completeRefusal } from "../../src/platform/node/refusal.ts";
import { checkScenario, openScenario } from "../../src/platform/node/scenario-file.ts";
import { answersIn, problemAt } from "../scenario/support.ts";
import { assertProperty, reach } from "../support/properties.ts";
import { runDerived } from "../support/scenarios.ts";

const SITE = parse(`
duration: 2 h
nodes: { count: 4, placement: { kind: line, spacing: 25 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: lpl }
battery: cr2032
sensor: { kind: episodes, every: 1 min, baseline: 4 °C, noise: 0.1 °C, episode: { every: 20 min, lasts: 5 min, magnitude: [3 °C, 8 °C] } }
protocols: { mqtt: {} }
`);
/** SITE with these sections replaced; one without a value is left out. */
function siteWith(...lines: readonly string[]) {
  const sections = Object.entries({ ...SITE, ...parse(lines.join("\n")) });
  return Object.fromEntries(sections.filter(([, value]) => value !== null));
}
function refusalOf(site: object | string, { use = "sweep", set = [], files = {} } = {}) {
  const text = typeof site === "string" ? site : stringify(site);
  return completeRefusal({ file: "site.yaml", text, set, seed: undefined }, [], use, createFileReader(files));
}
const pathsOf = (site: object | string, options = {}) =>
  refusalOf(site, options)
    .problems.map(({ path }) => path)
    .toSorted();
const thrownBy = (work: () => unknown) => {
  try {
    work();
  } catch (error) {
    return error;
  }
};

describe("one refusal", () => {
  const HIDING = stringify(siteWith("radio: ieee802154", "battery: coin", "sweep: { nodes.cont: [4, 9] }"));
  const ALL = ["battery", "nodes.cont", "radio.listening"];
  const request = { file: "site.yaml", text: HIDING, set: [], seed: undefined };

  it("has what the loader's first error hides, and no completed file", () => {
    expect(openScenario(request).problems.map(({ path }) => path)).toEqual(["battery"]);
    expect(pathsOf(HIDING)).toEqual(ALL);
    expect(refusalOf(HIDING).completed).toBeUndefined();
  });

  it("is the same for a run, a sweep and a page", () => {
    for (const work of [() => loadScenario({ text: HIDING }), () => planStudy(request)])
      expect(
        thrownBy(work)
          .problems.map(({ path }) => path)
          .toSorted(),
      ).toEqual(ALL);
    expect(thrownBy(() => openRunSpec({ scenario: HIDING })).problems).toHaveLength(ALL.length);
  });

  it("locates a hidden problem in the file as it is", () => {
    const lines = HIDING.split("\n");
    const line = lines.findIndex((text) => text.includes("nodes.cont")) + 2;
    expect(refusalOf(HIDING).problems).toContainEqual(problemAt(`${line}:5`, "nodes.cont"));
  });

  it.each([
    [
      ["battery: coin", "compare: 1 °C", "protocols: { mqtt: { qos: 7 } }"],
      ["battery", "protocols.mqtt.qos"],
    ],
    [
      ["battery: coin", "show: [happiness]", "tune: auto"],
      ["battery", "show[0]", "tune"],
    ],
    [
      ["repeat: { seeds: many }", "channel:", "protocols: [mqtt, gossip]"],
      ["channel.environment", "protocols[1]", "repeat"],
    ],
    [
      ["sensor: { kind: sine }", "radio: ieee802154", "protocols:", "compare: 1 °C"],
      ["radio.listening", "sensor.kind"],
    ],
    [
      ["protocols: { mqtt: { fast: 1 } }", "sweep: { protocols.mqtt.fast: [1, 2] }"],
      ["protocols.mqtt.fast", "protocols.mqtt.fast"],
    ],
    [
      ["sensor:", "protocols: [mqtt, resonance]"],
      ["protocols.resonance.threshold", "sensor"],
    ],
    [["faults: [{ kind: outage, node: gateway, at: 1 h, share: 5 % }]"], ["faults[0].kind", "faults[0].node"]],
    [
      ["radio: ieee802154", "faults: [{ who: nobody, at: 1 h }]", "routing: known"],
      ["faults[0].who", "radio.listening"],
    ],
  ])("for %j has the problems of %j", (lines, paths) => {
    expect(pathsOf(siteWith(...lines))).toEqual(paths);
  });

  it.each([
    [["radio: lorawan", "faults: [{ who: node-2, at: 1 h }]"], "radio"],
    [["nodes: 4", "channel:", "radio:", "topology: star"], "topology"],
    [["sensor: temperature", "duration:", "protocols: [resonance]"], "sensor"],
    [["protocols:", "compare: { deadband: -1 }", "sweep: { protocols.resonance.ttl: [2, 3] }"], "compare.deadband"],
    [["radio: { kind: ieee802154, listening: often }"], "radio.listening"],
    [["verdict: { require: 5 }", "tune: auto"], "verdict.require"],
  ])("for %j has nothing that only follows from setting %s aside", (lines, path) => {
    expect(pathsOf(siteWith(...lines))).toEqual([path]);
  });

  it("names compare.only for a row that compare added, and for no other", () => {
    const far = [
      "nodes: { count: 2, board: rak4631, placement: line }",
      "radio: { kind: lora, region: us915, preset: DR0 }",
    ];
    const hintsWith = (...lines) =>
      checkScenario({ ...request, text: stringify(siteWith(...far, ...lines)) }).problems.map(({ hint }) =>
        hint.includes("compare.only"),
      );
    expect(hintsWith("protocols:", "compare: { deadband: 1 °C, only: [mqtt-sn] }")).toEqual([true]);
    expect(hintsWith("protocols: [mqtt-sn]")).toEqual([false]);
  });

  it.each([
    ["pdr: 95 %", "verdict.require"],
    ["txPower: [0 dBm, 4 dBm]", "radio.txPower"],
  ])("has the place of tune's unknown key in %j", (entry, place) => {
    const { problems } = refusalOf(siteWith(`tune: { ${entry} }`, "verdict: { require: [pdr >= 95 %] }"));
    expect(problems).toMatchObject([{ path: `tune.${entry.split(":")[0]}`, hint: expect.stringContaining(place) }]);
  });

  it.each([
    ["÷ best", "* best"],
    ["clean: PDR", "verdict.also"],
  ])("has a remedy for the heading %j, which is no metric", (heading, remedy) => {
    expect(refusalOf({ ...SITE, show: [heading] }).problems).toMatchObject([{ hint: expect.stringContaining(remedy) }]);
  });

  it("offers no value beside an unknown key that may hold it", () => {
    const { every, ...sensor } = SITE.sensor;
    const { problems } = refusalOf({ ...SITE, sensor: { ...sensor, interval: every } });
    expect(problems.map(({ path }) => path)).toEqual(["sensor.every", "sensor.interval"]);
    expect(problems.flatMap(answersIn)).toEqual([]);
  });
});

describe("the answers", () => {
  it("are computed from the earlier ones, so that the filter passes the jumps", () => {
    const sensor = "sensor: { kind: episodes, every: 1 min, baseline: 20, episode: { every: 20 min, lasts: 5 min } }";
    const { completed } = refusalOf(siteWith(sensor, "protocols: [resonance]"));
    expect(runDerived(completed).protocols.resonance.metrics.updates).toBeGreaterThan(10);
  });

  it.each([
    ["a variant", "sweep: { variants: { power: { weak: { radio.txPower: -20 dBm }, usual: {} } } }", []],
    ["an axis", "sweep: { radio.txPower: -20 dBm..8 dBm:4 dBm }", []],
    ["an override", "title: a", ["radio.txPower=-20 dBm"]],
  ])("come once, and carry no value of %s", (_, line, set) => {
    const { problems } = refusalOf(siteWith("radio: ieee802154", line), { set });
    expect(problems.map(({ path }) => path)).toEqual(["radio.listening"]);
    for (const { radio } of answersIn(problems[0])) expect(Object.keys(radio)).toEqual(["kind", "listening"]);
  });

  it("begin with a mode in which nodes relay", () => {
    const { completed } = refusalOf(
      siteWith("radio: ieee802154", "nodes: { count: 8, placement: { kind: line, spacing: 40 m } }"),
    );
    const deliveredBy = (text: string) => runDerived(text).protocols.mqtt.metrics.deliveryRatio;
    expect(deliveredBy(completed)).toBeGreaterThan(0.95);
    expect(deliveredBy(stringify({ ...parse(completed), radio: { listening: "sleepy-leaf" } }))).toBeLessThan(0.8);
  });

  it("are the same in all swept mappings of one form, and leave the others alone", () => {
    const own = { pathLoss: { exponent: 2 } };
    const site = siteWith("channel:", `sweep: { channel: [{ loss: 1 % }, ${JSON.stringify(own)}, { loss: 9 % }] }`);
    const { problems } = refusalOf(site);
    expect(problems).toHaveLength(1);
    expect(answersIn(problems[0]).map(({ sweep }) => sweep.channel)).toEqual(
      ["office", "open-field", "ideal"].map((environment) => [
        { loss: "1 %", environment },
        own,
        { loss: "9 %", environment },
      ]),
    );
  });

  it("leave out one that a sweep would override", () => {
    const site = siteWith("protocols: [resonance]", "sweep: { threshold: [0.05, 0.35] }");
    const [{ protocols }, ...others] = answersIn(refusalOf(site).problems[0]);
    expect([Object.keys(protocols.resonance), others]).toEqual([["encoder"], []]);
  });

  it.each([
    "sweep: { radio: [ieee802154, lora] }",
    "sweep: { topology: [line, small-world] }",
    "sweep: { variants: { link: { usual: {}, wifi: { radio: { kind: wifi } } } } }",
  ])("stand in the swept value that needs them, for %s", (line) => {
    const site = siteWith(line, "nodes: { count: 8, placement: line }");
    const { sweep, ...rest } = parse(refusalOf(site).completed);
    expect({ ...rest, sweep: site.sweep }).toEqual(site);
    expect(pathsOf({ ...rest, sweep })).toEqual([]);
  });

  it("are overrides where an override replaces the section", () => {
    const { problems, completed } = refusalOf(siteWith("battery:"), { set: ["radio=wifi"] });
    expect([problems.map(({ path }) => path), completed]).toEqual([["radio.sleep"], undefined]);
    expect(problems[0].hint).toContain("--set radio.sleep=deep");
  });

  const choose = (...lines: readonly string[]) => fc.constantFrom(...lines);
  const OPEN_SITES = fc.tuple(
    choose("duration: 2 h", "duration:"),
    choose("channel: ideal", "channel:"),
    choose("radio: ieee802154", "radio: wifi", "radio: { kind: ieee802154, listening: sleepy-leaf }"),
    choose("audience: sink", "audience: all"),
    choose("battery: cr2032", "battery: { solar: { panel: 0.1 W, latitude: 52 } }"),
    choose(
      "sensor:",
      "sensor: vibration",
      "sensor: { kind: episodes, baseline: 20 }",
      "sensor: { kind: vibration, baseline: 4 °C }",
    ),
    choose("protocols: [mqtt]", "protocols: [mqtt, resonance]", "protocols: { resonance: { threshold: 0.35 } }"),
    choose("faults:", "faults: [{ who: node-2, at: 1 h }]"),
    choose(
      "sweep:",
      "sweep: { nodes: [3, 5] }",
      "sweep: { variants: { layout: { line: {}, ring: { topology: ring } } } }",
    ),
  );

  it("all load, and end their questions", () =>
    assertProperty(
      ["several questions", "a sweep", "a later answer"],
      fc.property(OPEN_SITES, (lines) => {
        const site = siteWith(...lines);
        const { problems, completed } = refusalOf(site);
        if (problems.length === 0) return;
        reach("several questions", problems.length > 2);
        reach("a sweep", site.sweep !== undefined);
        expect(new Set(problems.map(({ path }) => path)).size).toBe(problems.length);
        expect(pathsOf(completed)).toEqual([]);
        const pasted = Object.assign({}, site, ...problems.map((problem) => answersIn(problem)[0]));
        expect(pathsOf(pasted)).toEqual([]);
        for (const problem of problems)
          for (const answer of answersIn(problem).slice(1)) {
            reach("a later answer");
            // Another answer may raise questions of its own, but no error.
            const others = problems.flatMap((other) => (other === problem ? [] : answersIn(other)[0]));
            const next = refusalOf(Object.assign({}, site, ...others, answer));
            expect(next.problems.map(({ path }) => path)).not.toContain(problem.path);
            expect(next.problems.length === 0 || next.completed !== undefined).toBe(true);
          }
      }),
      { numRuns: 25 },
    ));
});

describe("the completed file", () => {
  const TYPED = `# My site
duration:   2 h   # long enough

nodes:
    count: 4  # four
    placement: { kind: line,
                 spacing: 25 m }
radio:
  kind: ieee802154 # the radio

sensor: vibration
protocols:
- mqtt # the rival
# ours
- resonance
# The end
`;

  it.each(["\n", "\r\n"])("keeps the comments and the layout, with the line end %j", (end) => {
    const lines = refusalOf(TYPED.replaceAll("\n", end)).completed.split(end);
    const changed = TYPED.split("\n").filter((line) => !lines.includes(line));
    expect(changed).toEqual(["- mqtt # the rival", "- resonance"]);
    expect(lines).toContain("  mqtt: {} # the rival");
    expect(pathsOf(lines.join(end))).toEqual([]);
  });

  it("ends the message of the error", () => {
    const { message, completed } = thrownBy(() => loadScenario({ text: TYPED }));
    expect(message.endsWith(completed.trimEnd())).toBe(true);
  });

  const { settings } = fc.letrec((tie) => ({
    value: fc.oneof(
      { maxDepth: 3 },
      fc.constantFrom(null, 1, "a, b", "x\ny", "# c"),
      tie("settings"),
      fc.array(tie("value"), { maxLength: 2 }),
    ),
    settings: fc.dictionary(fc.constantFrom("a", "b", "c.d"), tie("value"), { noNullPrototype: true }),
  }));

  it("has exactly the new data, from any layout", () =>
    assertProperty(
      ["a kept comment"],
      fc.property(settings, settings, fc.constantFrom("flow", "block"), (from, to, collectionStyle) => {
        const text = `# kept\n${stringify({ first: 1, ...from }, { collectionStyle, aliasDuplicateObjects: false })}`;
        const rewritten = rewriteYaml(text, { first: 1, ...to });
        expect(parse(rewritten)).toEqual({ first: 1, ...to });
        reach("a kept comment", rewritten !== text);
        expect(rewritten).toContain("# kept");
      }),
    ));
});

describe("a log's columns", () => {
  const rows = Array.from({ length: 240 }, (_, i) => {
    const time = new Date(Date.UTC(2026, 4, 1, 0, Math.floor(i / 3))).toISOString();
    return `${time},bed${i % 3},${(15 + (i % 3) * 4 + Math.sin(i) / 10).toFixed(2)}`;
  });
  const optionsFor = (heading: string) => ({ files: { "log.csv": [heading, ...rows].join("\n") } });
  const logSite = (columns = "") =>
    siteWith("duration:", "nodes: { placement: line }", `sensor: { kind: csv, file: log.csv${columns} }`);

  const twoValues = {
    files: {
      "log.csv": ["time,bed,temperature,humidity", ...rows.map((row, i) => `${row},${50 + (i % 7)}`)].join("\n"),
    },
  };

  it("are asked for together", () => {
    expect(pathsOf(logSite(), twoValues)).toEqual(["sensor.node", "sensor.value"]);
    const { sensor } = parse(refusalOf(logSite(), twoValues).completed);
    expect(sensor).toMatchObject({ value: "temperature", node: "bed" });
  });

  it("are derived where only one column suits", () => {
    const read = createFileReader(optionsFor("time,bed,temperature").files);
    const text = stringify(logSite(", node: bed"));
    const { scenario } = openScenario({ file: "site.yaml", text, set: [], seed: undefined }, read);
    expect(scenario.derived.slice(0, 2)).toMatchObject([
      { path: "sensor.timestamp", value: "time" },
      { path: "sensor.value", value: "temperature" },
    ]);
  });

  it.each(["bed", "node"])("include an evident one of nodes, headed %s, which none declines", (heading) => {
    const options = optionsFor(`timestamp,${heading},value`);
    expect(pathsOf(logSite(), options)).toEqual(["sensor.node"]);
    for (const node of [heading, "none"]) expect(pathsOf(logSite(`, node: ${node}`), options)).toEqual([]);
  });

  it("are offered without a refused key only if a line has its value under the right one", () => {
    const { problems } = refusalOf(logSite(", column: temperature, colour: red"), twoValues);
    const keys = problems.flatMap(answersIn).map(({ sensor }) => ["column" in sensor, "colour" in sensor].join());
    expect(new Set(keys)).toEqual(new Set(["false,true"]));
  });

  it("come together with the unit of bare times", () => {
    const files = {
      "log.csv": ["time,temp,humidity", ...rows.map((row, i) => `${60 * i},${row.split(",")[2]},${50 + (i % 7)}`)].join(
        "\n",
      ),
    };
    expect(pathsOf(logSite(), { files })).toEqual(["sensor.timestamp", "sensor.value"]);
  });

  it("are not asked for in a stored scenario", () => {
    const text = stringify({ ...logSite(), duration: "1 h", resolved: true });
    const read = createFileReader(optionsFor("timestamp,bed,value").files);
    expect(openScenario({ file: "site.yaml", text, set: [], seed: undefined }, read).ok).toBe(true);
  });
});

it("asks the equal questions of many rows once, with one line that answers them all", () => {
  const rows = Array.from({ length: 30 }, (_, i) => [
    `row-${i}`,
    { kind: "resonance", ...(i % 2 && { threshold: 0.3 }) },
  ]);
  const site = { ...siteWith(), protocols: Object.fromEntries(rows) };
  const { problems, completed } = refusalOf(site);
  expect(problems.map(({ path }) => path)).toEqual(["protocols.row-0.threshold", "protocols.row-1.threshold"]);
  expect(pathsOf(parse(completed))).toEqual([]);
});

it("reports no error that only follows from an open question", () => {
  const site = siteWith("nodes: { count: 4 }", "radio:", "channel:", "sweep: { radio.retries: [0, 3] }");
  const { problems, completed } = refusalOf(site, { use: "sweep" });
  expect(problems.map(({ path }) => path).toSorted()).toEqual([
    "channel.environment",
    "nodes.placement",
    "radio.listening",
  ]);
  expect(completed).toBeDefined();
});
