import { afterAll, describe, expect, it } from "vitest";
import { called } from "../../../cli/call.ts";
import { temporaryFolder } from "../../../cli/temporary.ts";

const temporary = temporaryFolder();
afterAll(() => temporary.remove());

describe("resonance por", () => {
  it("says of a chain what its run shows", async () => {
    const { code, stdout, stderr } = await called("por", "chain");
    expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
    expect(stdout).toMatch(
      /^The chain gets smoother, but does not converge: its ends drift while the score rises\.\n/m,
    );
    const still = await called("por", "chain", "--noise-level", "0", "--chains", "20");
    expect(still.stdout).toMatch(/^The chain gets smoother, and its ends do not measurably drift\.\n/m);
    const unlocked = await called("por", "chain", "--lock-strength", "0", "--noise-level", "0.1");
    expect(unlocked.stdout).toMatch(/^The chain gets no smoother, and does not converge/m);
  });

  it("says of vectors whether their coherence shows a match", async () => {
    const drawn = await called("por", "vectors");
    expect(drawn.stdout).toMatch(/coherence\s+cannot\s+identify/);
    const short = await called("por", "vectors", "--steps", "1");
    expect(short.stdout).toMatch(/:\s+coherence\s+still\s+distinguishes\s+them\./);
  });

  it("reads vectors as numpy and JSON have them", async () => {
    const rows = [0, 1].map((row) => Array.from({ length: 40 }, (_, i) => ((i * 7 + row) % 11) - 5));
    const lines = temporary.write("pair.txt", `${rows.map((row) => row.join(" ")).join("\n")}\n`);
    const array = temporary.write("pair.json", JSON.stringify(rows));
    const [one, other] = [
      await called("por", "vectors", lines, "--json"),
      await called("por", "vectors", array, "--json"),
    ];
    expect(one).toEqual(other);
    expect(JSON.parse(one.stdout)).toMatchObject({ dimensions: 40, isGiven: true });
  });

  it("computes the gain from the runners' files", async () => {
    const solo = temporary.write(
      "solo.jsonl",
      '{"mode": "solo", "task_id": "t1", "response": "5", "task_score": 0.0}\n',
    );
    const turns = '[{"step": 0, "input": "3 + 2?", "a_output": "5", "b_output": "Five"}]';
    const res = temporary.write("res.jsonl", `{"mode": "resonance", "task_id": "t1", "turns": ${turns}}\n`);
    const { code, stdout } = await called("por", "gain", solo, res);
    expect(code).toBe(0);
    expect(stdout).toMatch(/^t1 +0\.000 .* 0\.805 +0$/m);
    expect(stdout).toContain("1 of 1 solo scores are 0");
    expect(stdout.replace(/\s+/g, " ")).toContain("the total score 0.820 instead of 0.805: the formula counts turns");
    const even = temporary.write(
      "even.jsonl",
      `{"task_id": "t1", "turns": ${turns.replace(/: "[^"]*"/g, ': "same"')}}\n`,
    );
    expect((await called("por", "gain", solo, even)).stdout.replace(/\s+/g, " ")).toContain(
      "the gain would be the same, and the total score too: the formula counts turns",
    );
    const wrong = await called("por", "gain", res, solo);
    expect(wrong.code).toBe(2);
    expect(wrong.stderr).toMatch(/^Line 1 of .*solo\.jsonl .*task_id.*turns/);
  });

  it.each([
    [["chain", "--chains", "2"], "2 chains are too few for an estimate. Use 10 or more."],
    [["vectors", "nowhere.txt"], "nowhere.txt could not be read: no such file or directory."],
  ])("refuses %j", async (words, sentence) => {
    const { code, stdout, stderr } = await called("por", ...words);
    expect([code, stdout]).toEqual([2, ""]);
    expect(stderr).toContain(sentence);
  });
});
