/**
 * `resonance encoders` rates text encoders on labelled sentence pairs: how many changes of meaning a distance threshold misses, and how
 * many repeats of the same meaning it still sends.
 */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { called } from "../../../cli/call.ts";
import { temporaryFolder } from "../../../cli/temporary.ts";

const temporary = temporaryFolder();
afterAll(() => temporary.remove());

/** Sentence pairs of the STS Benchmark, with human scores. */
const data = process.env.RESONANCE_DATA;
const pairs = join(data ?? "", "sts", "sts-test.tsv");
const hasDataset = data !== undefined && existsSync(pairs);

describe("resonance encoders", () => {
  it("prints the error rates and the source of the labels", async () => {
    const { code, stdout } = await called("encoders", "--encoder", "letter-grams");
    expect(code).toBe(0);
    expect(stdout).toMatch(/^machine messages: 106 pairs of texts, 56 differ in meaning, 40 mean the same\n/);
    expect(stdout).toMatch(/language model.*labelled/s);
    expect(stdout).toMatch(/^letter-grams +binary +48 /m);
  });

  it("prints with --observer how many rotated vectors an eavesdropper identifies", async () => {
    const { code, stdout } = await called("encoders", "--encoder", "letter-grams", "--observer");
    expect(code).toBe(0);
    expect(stdout).toMatch(/^letter-grams +the whole vector +9\d % \(9\d–99\.\d+ %\) +100 %/m);
  });

  it("writes a page with user text escaped", async () => {
    const rows = Array.from({ length: 20 }, (_, i) => `<b>a</b> ${i},b,${i % 2}`);
    const file = temporary.write("<i>.csv", `sentence1,sentence2,score\n${rows.join("\n")}\n`);
    const out = join(temporary.folder, "page");
    const { code, stdout } = await called(
      ...["encoders", "--pairs", file, "--encoder", "letter-grams", "--may-miss", "10 %", "--out", out, "--json"],
    );
    expect(code).toBe(0);
    const { encoders, mayMiss } = JSON.parse(stdout);
    expect(mayMiss).toBe(0.1);
    expect(encoders[0]).toMatchObject({ name: "letter-grams, float32", curve: expect.any(Array) });
    const page = readFileSync(join(out, "report.html"), "utf8");
    expect(page).toContain("&lt;i&gt;.csv");
    expect(page).not.toContain("<i>");
    expect(readFileSync(join(out, "data", "encoders.csv"), "utf8")).toMatch(
      /^encoder,vector,threshold,changesMissed,repeatsSent\r\n/,
    );
  });

  it("does not overwrite another file with its page", async () => {
    temporary.write("report.html", "of a run");
    const { code, stdout, stderr } = await called("encoders", "--out", temporary.folder);
    expect({ code, stdout }).toEqual({ code: 2, stdout: "" });
    expect(stderr).toMatch(/report\.html/);
  });

  it.each([
    { args: ["--may-miss", "120 %"], cause: '--may-miss "120 %":', remedy: "expected a share such as 5 %." },
    {
      args: ["--pairs", "nowhere.tsv"],
      cause: "nowhere.tsv could not be read: no such file or directory.",
      remedy: "Give the path of a table of pairs.",
    },
  ])("rejects $args with cause and remedy", async ({ args, cause, remedy }) => {
    const { code, stdout, stderr } = await called("encoders", ...args);
    expect({ code, stdout }).toEqual({ code: 2, stdout: "" });
    expect(stderr).toContain(cause);
    expect(stderr).toContain(remedy);
  });

  it("rejects an unknown encoder, and lists the known ones", async () => {
    const { code, stdout, stderr } = await called("encoders", "--encoder", "glove");
    expect({ code, stdout }).toEqual({ code: 2, stdout: "" });
    expect(stderr).toMatch(/"glove".*letter-grams, use-lite/s);
  });

  it.skipIf(!hasDataset)(
    `reproduces the recorded correlation with human scores ${hasDataset ? "" : "(skipped: RESONANCE_DATA, the folder that holds sts/, is not set)"}`,
    async () => {
      const { stdout } = await called("encoders", "--encoder", "letter-grams", "--pairs", pairs, "--json");
      const [float32, ternary] = JSON.parse(stdout).encoders;
      expect(float32.correlation).toBeCloseTo(0.633, 3);
      expect(ternary.correlation).toBeCloseTo(0.66, 3);
      expect(ternary.wanted.repeatsSent).toBeCloseTo(0.42, 2);
    },
  );
});
