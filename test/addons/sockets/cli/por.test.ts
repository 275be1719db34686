/**
 * `resonance por` examines the claims of Proof of Resonance (PoR): a noisy chain of values that local averaging smooths, two vectors that
 * move towards each other, and the score gain of two alternating language models over one ("solo").
 */
import { afterAll, describe, expect, it } from "vitest";
import { called } from "../../../cli/call.ts";
import { temporaryFolder } from "../../../cli/temporary.ts";

const temporary = temporaryFolder();
afterAll(() => temporary.remove());

describe("resonance por", () => {
  it("reports whether a chain gets smoother and whether its ends drift", async () => {
    const { code, stdout, stderr } = await called("por", "chain");
    expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
    expect(stdout).toMatch(/gets smoother[^.]*ends\s+drift[^.]*rises/);
    const noiseless = await called("por", "chain", "--noise-level", "0", "--chains", "20");
    expect(noiseless.stdout).toMatch(/gets smoother[^.]*ends[^.]*\snot\s[^.]*drift/);
    const unlocked = await called("por", "chain", "--lock-strength", "0", "--noise-level", "0.1");
    expect(unlocked.stdout).toMatch(/no smoother[^.]*ends\s+drift/);
  });

  it("reports whether coherence distinguishes related from unrelated vectors", async () => {
    const byDefault = await called("por", "vectors");
    expect(byDefault.stdout).toMatch(/coherence\s+cannot/);
    const afterOneStep = await called("por", "vectors", "--steps", "1");
    expect(afterOneStep.stdout).toMatch(/still\s+distinguishes/);
  });

  it("reads vectors from NumPy text files and from JSON", async () => {
    const rows = [0, 1].map((row) => Array.from({ length: 40 }, (_, i) => ((i * 7 + row) % 11) - 5));
    const lines = temporary.write("pair.txt", `${rows.map((row) => row.join(" ")).join("\n")}\n`);
    const array = temporary.write("pair.json", JSON.stringify(rows));
    const fromText = await called("por", "vectors", lines, "--json");
    const fromJson = await called("por", "vectors", array, "--json");
    expect(fromText).toEqual(fromJson);
    expect(JSON.parse(fromText.stdout)).toMatchObject({ dimensions: 40, isGiven: true });
  });

  it("computes the gain from the runners' files", async () => {
    const solo = temporary.write(
      "solo.jsonl",
      '{"mode": "solo", "task_id": "t1", "response": "5", "task_score": 0.0}\n',
    );
    const turns = '[{"step": 0, "input": "3 + 2?", "a_output": "5", "b_output": "Five"}]';
    const alternating = temporary.write("res.jsonl", `{"mode": "resonance", "task_id": "t1", "turns": ${turns}}\n`);
    const { code, stdout } = await called("por", "gain", solo, alternating);
    expect(code).toBe(0);
    // The total is 0.4 · 0.55 (one turn) + 0.3 · 0.97 + 0.3 · 0.98 (text lengths that differ by 3 and 2); empty texts score 1 in both.
    expect(stdout).toMatch(/^t1 +0\.000 .* 0\.805 +0$/m);
    expect(stdout).toMatch(/\b1\s+of\s+1\s+solo/);
    expect(stdout).toMatch(/0\.820[a-z\s]+0\.805/);
    // If all texts have the same length, empty answers would give the same total score "too".
    const equalTurns = '[{"step": 0, "input": "same", "a_output": "same", "b_output": "same"}]';
    const equalLengths = temporary.write("even.jsonl", `{"task_id": "t1", "turns": ${equalTurns}}\n`);
    const withEqualLengths = await called("por", "gain", solo, equalLengths);
    expect(withEqualLengths.stdout).toMatch(/score\s+too/);
    const swapped = await called("por", "gain", alternating, solo);
    expect(swapped.code).toBe(2);
    expect(swapped.stderr).toMatch(/^Line 1 of .*solo\.jsonl .*task_id.*turns/);
  });

  it("rejects too few chains, and gives the minimum", async () => {
    const { code, stdout, stderr } = await called("por", "chain", "--chains", "2");
    expect({ code, stdout }).toEqual({ code: 2, stdout: "" });
    expect(stderr).toMatch(/\b2 chains.* 10\b/s);
  });

  it("rejects a missing vector file", async () => {
    const { code, stdout, stderr } = await called("por", "vectors", "nowhere.txt");
    expect({ code, stdout }).toEqual({ code: 2, stdout: "" });
    expect(stderr).toMatch(/nowhere\.txt .*no such file/);
  });
});
