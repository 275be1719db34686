/** Runs the job scripts from the code blocks of the queue's page. Each task simulates one shard of a sweep. */
import { spawnSync } from "node:child_process";
import { chmodSync, mkdirSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { parse } from "yaml";
import { read } from "../../src/tools/project.ts";
import { calledIn } from "../cli/call.ts";
import { type Temporary, temporaryFolder } from "../cli/temporary.ts";
import { sweepHere } from "../support/threads-here.ts";
import { codeBlocks } from "./quotations.ts";

const [, guide] = read("src/addons/queue/README.md").split("\n## Shards\n");
const blocksOf = (language: string) =>
  codeBlocks(guide).flatMap((block) => (block.language === language ? [block.text] : []));

sweepHere();
let temporary: Temporary;
beforeAll(() => {
  temporary = temporaryFolder();
  temporary.write(
    "small.yaml",
    "title: two nodes\nduration: 1 min\nnodes: { count: 2 }\ntopology: line\nsensor: { kind: vibration }\nprotocols: { send-all: }\n",
  );
  mkdirSync(join(temporary.folder, "bin"));
  const npx = join(temporary.folder, "bin/npx");
  // The shell only expands the script's words; the command then runs in this process, which is faster.
  writeFileSync(npx, `#!/bin/sh\nshift\nprintf '%s\\n' "$@"\n`);
  chmodSync(npx, 0o755);
});
afterAll(() => temporary.remove());

/** Runs a task's script for a sweep of two seeds in two shards, and returns the shard's folder. */
async function runTask(script: string, variables: { readonly [name: string]: string }): Promise<string> {
  const { folder } = temporary;
  const env = { ...process.env, ...variables, PATH: `${join(folder, "bin")}${delimiter}${process.env.PATH}` };
  const small = script
    .replace(/\S*filters\.yaml/, "small.yaml")
    .replaceAll("/4", "/2")
    .replaceAll("--seeds 20", "--seeds 2");
  const { stdout } = spawnSync("/bin/sh", ["-c", small], { cwd: folder, env, encoding: "utf8" });
  const words = stdout
    .trim()
    .replaceAll(/^(?=small\.yaml|shards\/)/gm, "./")
    .split("\n");
  const { code, stderr } = await calledIn(folder, ...words);
  expect(code, stderr).toBe(0);
  return words[words.indexOf("--out") + 1]!;
}

describe.skipIf(process.platform === "win32")("the queue's page", () => {
  it("shows a Slurm array and a Kubernetes indexed Job whose shards can be merged", async () => {
    const [script, mergeCommands] = blocksOf("bash");
    const job = parse(blocksOf("yml")[0]!);
    expect(script).toContain(`--array=1-${job.spec.completions}\n`);
    const [container] = job.spec.template.spec.containers;
    const shards = [
      await runTask(script!, { SLURM_ARRAY_TASK_ID: "2", SLURM_CPUS_PER_TASK: "1" }),
      await runTask(container.args[0], { JOB_COMPLETION_INDEX: "0" }),
    ];
    expect((await calledIn(temporary.folder, "merge", "./all", ...shards)).code).toBe(0);
    const { stdout } = await calledIn(temporary.folder, "results", "./all");
    expect(stdout.trim().split("\n")).toHaveLength(3); // the header and both seeds
    expect(mergeCommands).toMatch(/^npx resonance merge out\/all shards\/\*$/m);
  });
});
