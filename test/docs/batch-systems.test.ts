import { spawnSync } from "node:child_process";
import { chmodSync, mkdirSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { parse } from "yaml";
import { called } from "../cli/call.ts";
import { launcher } from "../cli/launch.ts";
import { type Temporary, temporaryFolder } from "../cli/temporary.ts";
import { read } from "../house/project.ts";

const guide = read("docs/guides/batch-systems.md");
const blocksOf = (language: string) =>
  [...guide.matchAll(new RegExp(`^\`\`\`${language}\\n([\\s\\S]*?)^\`\`\``, "gm"))].map(([, block]) => block!);

let temporary: Temporary;
beforeAll(() => {
  temporary = temporaryFolder();
  temporary.write(
    "study.yaml",
    "title: two nodes\nduration: 1 min\nnodes: { count: 2 }\ntopology: line\nsensor: { kind: vibration }\nprotocols: { send-all: }\n",
  );
  mkdirSync(join(temporary.folder, "bin"));
  const npx = join(temporary.folder, "bin/npx");
  writeFileSync(npx, `#!/bin/sh\nshift\nexec "${process.execPath}" "${launcher}" "$@"\n`);
  chmodSync(npx, 0o755);
});
afterAll(() => temporary.remove());

/** Does what a cluster's machine would do, of a study of two seeds in two parts. */
function typed(script: string, variables: { readonly [name: string]: string }): string {
  const { folder } = temporary;
  const env = { ...process.env, ...variables, PATH: `${join(folder, "bin")}${delimiter}${process.env.PATH}` };
  const small = script.replaceAll("/4", "/2").replaceAll("--seeds 20", "--seeds 2");
  expect(small).not.toBe(script);
  const { status, stdout, stderr } = spawnSync("/bin/sh", ["-c", small], { cwd: folder, env, encoding: "utf8" });
  expect({ status, stderr: status === 0 ? "" : stderr }).toEqual({ status: 0, stderr: "" });
  return stdout;
}

describe.skipIf(process.platform === "win32")("the guide to clusters", () => {
  it("gives a Slurm array and an indexed Job, whose shards join", async () => {
    const [script, after] = blocksOf("bash");
    const job = parse(blocksOf("yml")[0]!);
    expect(script).toContain(`--array=1-${job.spec.completions}\n`);
    const [container] = job.spec.template.spec.containers;
    const said = [
      typed(script!, { SLURM_ARRAY_TASK_ID: "1", SLURM_CPUS_PER_TASK: "1" }),
      typed(container.args[0].replace("shards/", "pods/"), { JOB_COMPLETION_INDEX: "1" }),
    ].join("");
    const parts = [...said.matchAll(/is in (\S+)\./g)].map(([, folder]) => join(temporary.folder, folder!));
    expect(parts).toHaveLength(2);
    const { code, stderr } = await called("merge", join(temporary.folder, "all"), ...parts);
    expect([code, stderr]).toEqual([0, expect.not.stringContaining("missing")]);
    expect(after).toMatch(/^npx resonance merge out\/all shards\/\*$/m);
  });
});
