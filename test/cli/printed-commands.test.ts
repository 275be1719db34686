// Commands that the program suggests can be pasted into a shell, even if names contain quotes, spaces or `$(…)`.
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { sweepHere } from "../support/threads-here.ts";
import { called } from "./call.ts";
import { SCENARIO, temporaryFolder } from "./temporary.ts";

sweepHere();
const temporary = temporaryFolder();
afterAll(() => temporary.remove());

const NAME = "it's $(echo x)";
const inFolder = (name: string) => join(temporary.folder, name);

/** The first match of a pattern in a text, split into words by a shell. */
function wordsIn(text: string, pattern: RegExp): readonly string[] {
  const script = `printf '%s\\0' ${pattern.exec(text)![0]}`;
  return execFileSync("sh", ["-c", script], { encoding: "utf8" }).split("\0").slice(0, -1);
}

it("quotes files and a log's node names in init and explain", async () => {
  // Two nodes, one reading each per minute. Minutes 6 to 14 read 40, above the alarm limit of 30.
  const rows = Array.from({ length: 40 }, (_, i) => {
    const minute = i >> 1;
    return `2026-03-01 10:${String(minute).padStart(2, "0")},${NAME}${i % 2},${minute > 5 && minute < 15 ? 40 : 20 + (i % 3)}`;
  });
  const log = temporary.write("my log.csv", ["time,node,value", ...rows].join("\n"));
  const file = inFolder(`${NAME}.yaml`);
  const { stderr } = await called("init", log, "--alarm", ">30", "--out", file);
  expect(wordsIn(stderr, /resonance run .*/)).toEqual(["resonance", "run", file, "--out", "FOLDER"]);
  const down = "faults=[{ kind: down, who: gateways, at: 1 s }]";
  const { stdout } = await called("explain", file, "--protocol", "mqtt", "--set", down);
  expect(wordsIn(stdout, /--node 'it.*/).slice(0, 3)).toEqual(["--node", expect.stringContaining(NAME), "--event"]);
});

it("quotes a sweep's scenario and folder", async () => {
  const [file, out] = [temporary.write(`${NAME} 2.yaml`, SCENARIO), inFolder(NAME)];
  const { stdout, stderr } = await called("sweep", file, "--workers", "1", "--out", out, "--json");
  expect(wordsIn(stderr, /resonance report .*/)).toEqual(["resonance", "report", out, "--full"]);
  expect(wordsIn(JSON.parse(stdout).study.command, /sweep .*/)).toEqual(["sweep", `${NAME} 2.yaml`, "--seeds", "1"]);
});
