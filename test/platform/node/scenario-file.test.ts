/** Opening and checking a scenario file. `SCENARIO` has ten lines and describes three nodes in a line; `set` holds --set overrides. */
import { writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { checkScenario, openScenario, problemLines } from "../../../src/platform/node/scenario-file.ts";
import { SCENARIO, type Temporary, temporaryFolder } from "../../cli/temporary.ts";

let temporary: Temporary;
let file = "";
beforeAll(() => {
  temporary = temporaryFolder();
  file = temporary.write("three.yaml", SCENARIO);
});
afterAll(() => temporary.remove());

/** The problems of the scenario with these overrides, or "" if it is valid. */
function problemsWith(...set: string[]): string {
  const checked = checkScenario({ file, set, seed: undefined });
  return checked.ok ? "" : problemLines(checked.problems).join("\n");
}

describe("a scenario file", () => {
  it("is opened with overrides and another seed", () => {
    expect(problemsWith()).toBe("");
    const opened = openScenario({ file, set: ["nodes.count=4"], seed: "four" });
    expect(opened.ok && [opened.scenario.settings.nodes.count, opened.scenario.settings.seed]).toEqual([4, "four"]);
  });

  it.each([
    ["nodes.count=0", /^--set nodes\.count=0 nodes\.count: found 0, expected /],
    ["topology.kind=moebius", /topology\.kind: found unknown kind "moebius"/],
    ["nodes", /nodes/],
    [
      "sensor={kind: csv, file: no.csv}",
      /sensor\.file: found (?:\/|[A-Z]:\\).*no\.csv \(no such file or directory\), expected a readable file/,
    ],
    ["sensor={kind: csv, file: .}", /\(it is a folder\)/],
    ["audience=50", /^--set audience=50 audience.*: found 50, expected at most \d/],
  ])("with %s is refused with the cause", (change, sentence) => {
    expect(problemsWith(change)).toMatch(sentence);
  });

  it("is refused with file, line and column of each problem", () => {
    const wrong = SCENARIO.replace("10 min", "10 parsecs").replace("count: 3", "cuont: 3");
    const path = temporary.write("wrong.yaml", wrong);
    const checked = checkScenario({ file: path, set: [], seed: undefined });
    const sentences = checked.ok ? [] : problemLines(checked.problems);
    expect(checked).toMatchObject({ ok: false, problems: [{ path: "duration" }, { path: "nodes.cuont" }] });
    expect(sentences[0]).toContain(`${path}:3:11 duration`);
    expect(sentences[1]).toContain(`${path}:4:10 nodes.cuont`);
  });

  it("is refused with a location even if the problem shows only when the network is built", () => {
    const path = temporary.write("crowd.yaml", `${SCENARIO}audience: 50\n`);
    const checked = checkScenario({ file: path, set: [], seed: undefined });
    expect(checked.ok ? "" : problemLines(checked.problems)[0]).toContain(`${path}:11:1 audience`);
  });

  describe("that names a log", () => {
    const LOG = "Zeit;Ger\u00E4t \u00B0C;Druck\n2026-03-01 00:00;1,5;7\n2026-03-01 00:01;2,5;8\n";
    const check = (bytes: Buffer, value: string, more = "") => {
      writeFileSync(join(temporary.folder, "log.csv"), bytes);
      const sensor = `{ kind: csv, file: log.csv, timestamp: Zeit, value: "${value}"${more} }`;
      const path = temporary.write("log.yaml", SCENARIO.replace("{ kind: vibration }", sensor));
      return checkScenario({ file: path, set: [], seed: undefined });
    };
    const ofEncoding = (checked) => checked.diagnostics.filter(({ code }) => code === "not-utf8");

    it.each(["utf8", "utf16le"] as const)("in %s matches its non-ASCII column names", (encoding) => {
      expect(ofEncoding(check(Buffer.from(`\uFEFF${LOG}`, encoding), "Ger\u00E4t \u00B0C"))).toEqual([]);
    });

    it.each(["Druck", "Ger\uFFFDt \uFFFDC"])("in another code page reads the column %s, with one warning", (value) => {
      expect(ofEncoding(check(Buffer.from(LOG, "latin1"), value))).toMatchObject([
        { level: "warning", values: { file: "log.csv", line: 1 } },
      ]);
    });

    it.each(["", ", format: { separator: semicolon, decimal: comma }"])(
      "in another code page has the encoding in the error of a missing column%s",
      (format) => {
        const { problems } = check(Buffer.from(LOG, "latin1"), "Ger\u00E4t \u00B0C", format);
        expect(
          problemLines(problems)
            .join()
            .match(/Line 1 of log\.csv/g),
        ).toHaveLength(1);
      },
    );
  });

  it("is refused with its absolute path if it is missing", () => {
    const opened = openScenario({ file: "no.yaml", set: [], seed: undefined });
    expect(opened.ok ? [] : problemLines(opened.problems)).toEqual([
      `no.yaml: found no such file or directory, expected a scenario file. Looked for ${resolve("no.yaml")}.`,
    ]);
  });
});
