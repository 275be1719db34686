// A protocol's title names it in the outputs, and changes nothing else.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { gapWarnings } from "../../../src/features/answer/study-text.ts";
import { readStoredCell } from "../../../src/features/stored-sweep/stored-cell.ts";
import { loadSweep } from "../../../src/loader/sweep/load-sweep.ts";
import { openScenario } from "../../../src/platform/node/scenario-file.ts";
import { titlesField } from "../../../src/scenario/protocol-titles.ts";
import { runAsStudy } from "../../../src/study/single-run-study.ts";
import { computeCacheKeys } from "../../../src/study/store/cache-keys.ts";
import { ArmNames } from "../../../src/views/protocols/arm-names.ts";
import { expectationLines } from "../../../src/views/run/expectation-text.ts";
import { called } from "../../cli/call.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { runText, scenarioOf } from "../../support/scenarios.ts";
import { sweepHere } from "../../support/threads-here.ts";

sweepHere();
const temporary = temporaryFolder();
afterAll(() => temporary.remove());

const SITE = `duration: 5 min
nodes: { count: 2, placement: { kind: line, spacing: 10 m } }
channel: { environment: ideal }
sensor: { kind: episodes, every: 1 min, episode: { every: 1 h, lasts: 10 min } }
radio: { listening: lpl }
protocols: { mqtt: {}, twin: { kind: mqtt }, deadband: { delta: 6 } }
`;
const TITLES = ["protocols.twin.title=Second", "protocols.deadband.title=On change"];
const file = temporary.write("site.yaml", SITE);
const open = (...set: string[]) => openScenario({ file, set });

describe("a protocol's title", () => {
  it("names it in a run, and changes nothing else in the result", () => {
    const text = `${SITE}expect: [pdr >= 50 %]`;
    const result = runText(text, TITLES);
    expect(result).toEqual({ ...runText(text), protocolTitles: { twin: "Second", deadband: "On change" } });
    const names = new ArmNames(runAsStudy(result));
    expect(Object.keys(result.protocols).map((name) => names.protocol(name))).toEqual(["MQTT", "Second", "On change"]);
    expect(expectationLines(result)[0]).toContain("On change");
  });

  it.each([
    ["twin", "$& Second"],
    ["mqtt", "mqtt"],
  ])("names it in the warning about failed runs: %s", (key, name) => {
    const [{ text }] = gapWarnings({
      protocolTitles: { twin: "$& Second" },
      failures: [`${key}, seed 1: twin, broken`],
    });
    expect(text).toContain(`: ${name}, seed 1: twin, broken`);
  });

  it("changes no cache key or stored entry", () => {
    expect(computeCacheKeys(scenarioOf(SITE, TITLES), [])).toEqual(computeCacheKeys(scenarioOf(SITE), []));
  });

  it.each(['""', '" "', "5", "[a]", '"a\\nb"', "a".repeat(41), "MQTT", "On change"])("cannot be %s", (title) => {
    const { problems } = open(TITLES[1], `protocols.twin.title=${title}`);
    expect(problems.map(({ path }) => path)).toContain("protocols.twin.title");
  });

  it("may be a name that another protocol no longer shows", () => {
    expect(open("protocols.twin.title=MQTT", "protocols.mqtt.title=First").ok).toBe(true);
  });

  it.each([
    "sweep: { protocols.mqtt.title: [A, B] }",
    "sweep: { protocols.mqtt: [{ qos: 0 }, { qos: 1, title: B }] }",
    "tune: { protocols.mqtt.title: [A, B] }\nverdict: { require: [pdr >= 80 %] }",
  ])("cannot vary by %s", (section) => {
    expect(loadSweep(SITE + section, { file }).problems[0]).toMatchObject({
      line: 7,
      path: expect.stringContaining("protocols.mqtt"),
    });
  });

  it("leaves a module's own parameter of that name a setting", () => {
    const module = temporary.write(
      "own.ts",
      `import { defineProtocol } from "resonance-sim/protocol";
export default defineProtocol({ summary: "Silent.", parameters: { title: { type: "text", doc: "A topic." } }, node: () => ({}) });`,
    );
    const set = [`protocols={ own: { from: ${JSON.stringify(module)} } }`];
    const sweep = loadSweep(`${SITE}sweep: { protocols.own.title: ["", b] }`, { file, set });
    const cells = ["a", "b"].map((title) => sweep.scenario({ "protocols.own.title": title }).scenario);
    expect(cells.map(({ settings }) => settings.protocols.own.title)).toEqual(["a", "b"]);
    expect(cells.map(titlesField)).toEqual([{}, {}]);
    expect(new Set(cells.map((cell) => computeCacheKeys(cell, []).arms[0].key)).size).toBe(2);
  });

  it("replaces an earlier one in a sweep's folder, and stays text", { timeout: 120_000 }, async () => {
    const out = join(temporary.folder, "out");
    for (const title of ["Earlier", "<b>Later"]) {
      const { code, stderr } = await called(
        "sweep",
        file,
        "--seeds",
        "1",
        "--set",
        `protocols.deadband.title=${title}`,
        "--out",
        out,
      );
      expect(code, stderr).toBe(0);
    }
    for (const name of ["report.html", "charts/answer.svg", "charts/example-energy.svg"]) {
      const text = readFileSync(join(out, name), "utf8");
      expect([text.includes("&lt;b&gt;Later"), /Earlier<|<b>Later/u.test(text)], name).toEqual([true, false]);
    }
    // After an edit, a cell is rebuilt from the stored entries, which have no titles.
    writeFileSync(join(out, "scenario.yaml"), SITE.replace("delta: 6", "delta: 7"));
    const { request } = await readStoredCell(out, "0", "1");
    expect(titlesField(openScenario(request).scenario).protocolTitles).toEqual({ deadband: "<b>Later" });
  });
});
