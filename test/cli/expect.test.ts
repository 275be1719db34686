/**
 * Exit codes and output for scenarios with an `expect` section: 1 if an expectation is not met, and 2 for bad input.
 * `SCENARIO` is three nodes in a line with send-all and deadband; its sweep has two deltas. `worlds` are seeds, or results by seed.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { RunResult } from "../../src/run/result/result.ts";
import { openResults } from "../../src/run/store/open-results.ts";
import type { StudyExpectation } from "../../src/study/conclusion/expectations.ts";
import type { Study } from "../../src/study/study.ts";
import { sweepHere } from "../support/threads-here.ts";
import { calledIn } from "./call.ts";
import { SCENARIO, type Temporary, temporaryFolder } from "./temporary.ts";

sweepHere();
let temporary: Temporary;
beforeAll(() => {
  temporary = temporaryFolder();
  const expected = "[deliveryRatio > 0.5, deadband: messages > 1000, messages > 1000]";
  temporary.write("met.yaml", `${SCENARIO.replace("10 min", "2 min")}expect: messages > 0\n`);
  temporary.write("not.yaml", `${SCENARIO}warmup: 0 s\nexpect: ${expected}\n`);
});
afterAll(() => temporary.remove());
const called = (...words: readonly string[]) => calledIn(temporary.folder, ...words);

describe("a scenario's expectations", () => {
  it("give exit code 0 if they are met, and 1 otherwise", async () => {
    const met = await called("run", "./met.yaml");
    expect(met.code).toBe(0);
    expect(met.stdout).toMatch(/^Expectation met: messages > 0 \(send-all [\d,]+ and deadband \d+\)\.$/m);
    const unmet = await called("run", "./not.yaml", "--json", "--out", "./out");
    expect(unmet).toMatchObject({ code: 1, stderr: expect.stringMatching(/Of 3 expectations, 2 are not met\.\n$/) });
    const { expectations } = JSON.parse(unmet.stdout) as RunResult;
    expect(expectations!.map(({ isMet }) => isMet)).toEqual([true, false, false]);
    expect(Object.keys(expectations![1]!.protocols)).toEqual(["deadband"]);
  });

  it("are stored with the results and shown in the report", async () => {
    const out = join(temporary.folder, "out");
    expect((await openResults(out)).result.expectations).toHaveLength(3);
    expect((await called("report", "./out")).code).toBe(0);
    expect(readFileSync(join(out, "report.html"), "utf8")).toContain("Expectation not met: messages &gt; 1000");
  });

  it("are rejected with line and suggestion if they name an unknown metric or protocol", async () => {
    const wrong = await called("run", "./met.yaml", "--set", "expect=mesages > 0");
    expect(wrong).toMatchObject({ code: 2, stdout: "" });
    expect(wrong.stderr).toContain("messages?");
    temporary.write("wrong.yaml", `${SCENARIO}expect:\n  - messages > 0\n  - deadbnd: messages > 0\n`);
    for (const command of ["validate", "run", "sweep"]) {
      const { code, stderr } = await called(command, "./wrong.yaml");
      expect(code).toBe(2);
      const [problem] = /wrong\.yaml:13:\d+ expect.*/.exec(stderr) ?? [];
      expect(problem).toContain("deadband?");
    }
  });

  it("are not split at commas into a sweep axis", async () => {
    const varied = await called(
      "sweep",
      "./met.yaml",
      "--out",
      "./varied",
      "--set",
      "expect=messages > 0,energy < 3 J",
    );
    expect(varied).toMatchObject({ code: 2, stderr: expect.stringContaining('found "0,energy < 3 J"') });
  });

  it("skip protocols that are not run", async () => {
    const { code, stdout } = await called("run", "./not.yaml", "--only", "send-all", "--json");
    expect(code).toBe(0);
    const texts = (JSON.parse(stdout) as RunResult).expectations!.map(({ text }) => text);
    expect(texts).toEqual(["deliveryRatio > 0.5", "messages > 1000"]);
  });

  it.each([
    ["run", 'expect=["send-al: messages > 0"]'],
    ["sweep", 'expect=["send-all: messages > deadbnd"]'],
    ["run", 'verdict.require=["messages < deadbnd"]'],
  ])("with a mistyped protocol are refused by %s --only too: %s", async (command, setting) => {
    expect((await called(command, "./met.yaml", "--only", "send-all", "--set", setting)).code).toBe(2);
  });

  it("are evaluated over a sweep's seeds, which --until certain adds until the outcome is significant", async () => {
    const sweep = (expected: string, ...words: readonly string[]) =>
      called("sweep", "./met.yaml", "--out", "./sweep", "--set", `expect=${expected}`, ...words);
    const few = await sweep("messages > 0", "--seeds", "2");
    expect(few.stderr).not.toContain("not certain");
    expect(few).toMatchObject({ code: 1, stdout: expect.stringMatching(/not certain.* 90 %/) });
    const enough = await sweep("messages > 0 in 50 % of worlds", "--until", "certain", "--json");
    expect(enough.code).toBe(0);
    const { expectations, study } = JSON.parse(enough.stdout) as { expectations: StudyExpectation[]; study: Study };
    // Three entries: send-all, and deadband with each of its two swept deltas. `holds` counts the seeds that meet the expectation.
    expect(expectations).toMatchObject([{ outcome: "met", protocols: [{ holds: study.seeds.length }, {}, {}] }]);
    // The same seeds, and a message count that only some of them reach.
    const { worlds } = study.arms.find(({ protocol }) => protocol === "deadband")!;
    const maxMessages = Math.max(...worlds.map((world) => world!.transmissions));
    const some = await sweep(`deadband: messages = ${maxMessages}`, "--seeds", String(study.seeds.length), "--json");
    expect(some.code).toBe(1);
    const [one] = (JSON.parse(some.stdout) as { expectations: StudyExpectation[] }).expectations;
    expect(one).toMatchObject({ outcome: "not met" });
    const maxSeedsHeld = Math.max(...one!.protocols.map(({ holds }) => holds));
    expect(maxSeedsHeld).toBeGreaterThan(0);
    expect(maxSeedsHeld).toBeLessThan(study.seeds.length);
  });
});
