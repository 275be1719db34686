/** `resonance cluster` estimates how fast some machines run a language model, for each way of distributing it among them. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { called } from "../../../cli/call.ts";
import { temporaryFolder } from "../../../cli/temporary.ts";
import { sweepHere } from "../../../support/threads-here.ts";

const temporary = temporaryFolder();
afterAll(() => temporary.remove());
sweepHere();

const cluster = (...words: readonly string[]) => called("cluster", ...words);
const EXAMPLE_ARGS = ["--model", "llama-3-8b", "--machines", "mac-mini-m4, 2 raspberry-pi-5", "--network", "wifi"];

describe("resonance cluster", () => {
  it("prints a working example when called without options", async () => {
    const { code, stdout, stderr } = await cluster();
    expect({ code, stdout }).toEqual({ code: 2, stdout: "" });
    const [, line] = /resonance cluster (--model .*)/.exec(stderr)!;
    const words = [...line!.matchAll(/"([^"]*)"|(\S+)/g)].map(([, quoted, bare]) => quoted ?? bare!);
    expect(words).toEqual(EXAMPLE_ARGS);
    expect((await cluster("--model", "llama-3-8b")).stderr).toMatch(/^--machines is missing/);
  });

  it("prints JSON with --json", async () => {
    const out = join(temporary.folder, "json");
    const machines = "box: 64 GB, 200 GB/s, 100 W";
    const { stdout } = await cluster("--model", "llama-3-70b", "--machines", machines, "--json", "--out", out);
    const { answer, ways, machines: listed } = JSON.parse(stdout);
    expect(answer).toMatch(/^Llama 3 70B on box: \d/);
    expect(listed).toEqual([{ name: "machine-1", machine: "box" }]);
    expect(ways).toMatchObject([{ kind: "alone", limit: "memory bandwidth" }]);
  });

  it("exits with code 2 for an invalid option, and gives the valid values", async () => {
    const errorFor = async (...words: readonly string[]) => {
      const { code, stdout, stderr } = await cluster(...EXAMPLE_ARGS, ...words);
      expect({ code, stdout }).toEqual({ code: 2, stdout: "" });
      return stderr;
    };
    expect(await errorFor("--users", "0")).toMatch(/--users .*\b1\b.*\b1000\b/);
    expect(await errorFor("--time", "soon")).toContain("--time soon");
    expect(await errorFor("--quantization", "q99")).toContain("expected one of");
  });
});

describe("the output of resonance cluster", () => {
  /** In the order of the terminal's columns. */
  const NUMBERS = ["tokens per second", "first token", "whole answer", "joules per token"];
  const out = join(temporary.folder, "answer");
  let code: number | null;
  let stdout: string;
  let stderr: string;
  let page: string;
  beforeAll(async () => {
    ({ code, stdout, stderr } = await cluster(...EXAMPLE_ARGS, "--out", out));
    page = readFileSync(join(out, "report.html"), "utf8").replaceAll("\u00a0", " ");
  });

  it("consists of a recommendation, a table, a page and a valid scenario file", async () => {
    expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
    expect(stdout).toContain("Mac mini M4 alone: 21 tokens");
    expect(stdout).toMatch(/\nMac mini M4 alone +21 .* memory bandwidth\n/);
    expect(stdout).toMatch(/median error/);
    expect(readFileSync(join(out, "report.html"), "utf8")).toContain("Llama 3 8B on the Mac mini M4");
    const again = await called("validate", join(out, "scenario.yaml"));
    expect(again.code).toBe(0);
  });

  it("has the same figures on the page as in the terminal", () => {
    const rows = [...page.matchAll(/<tr><th scope="row"><span class="name">.*?<\/tr>/gs)].map(([row]) =>
      NUMBERS.map((title) => new RegExp(`data-title="${title}">([^<]*)<`).exec(row)![1]!),
    );
    const printed = [...stdout.matchAll(/^.*? {2,}([\d.]+) +([\d.]+ s) +([\d.]+ s) +([\d.]+) .*$/gm)].map(
      ([, ...cells]) => cells,
    );
    expect(rows.length).toBeGreaterThan(4);
    expect(rows).toEqual(printed);
  });

  it("animates the fastest distributed strategy beside the fastest overall", () => {
    const [, data] = /id="live-data">(.*?)<\/script>/s.exec(page)!;
    expect(JSON.parse(data!).protocols).toEqual(["pipeline-of-2", "mac-mini-m4-alone"]);
  });
});
