// A shard says what it leaves out.
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { called } from "../../cli/call.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { sweepHere } from "../../support/threads-here.ts";

sweepHere();
const temporary = temporaryFolder();
afterAll(() => temporary.remove());

const SITE = `duration: 20 min
nodes: { count: 2, placement: { kind: line, spacing: 10 m } }
channel: { environment: ideal }
battery: cr2032
traffic: { kind: periodic, every: 2 min, size: 8 B }
radio: { listening: lpl }
protocols: [mqtt-sn]
repeat: { seeds: 2 }
`;
const TUNE = "verdict: { by: lifetime, require: [pdr >= 90 %, p90 latency <= 2 s] }\ntune: { seeds: 4, budget: 20 }\n";
let folders = 0;

describe.each([
  ["a grid", SITE],
  ["a search", SITE + TUNE],
])("a shard of %s", (_, text) => {
  async function shardAndMerge(...flags) {
    const folder = join(temporary.folder, `part-${++folders}`);
    const shard = await called("sweep", temporary.write("site.yaml", text), "--out", folder, ...flags);
    expect(shard.code, shard.stderr).toBe(0);
    const { stdout, stderr } = await called("merge", `${folder}-merged`, folder);
    return { shard: shard.stderr, merge: stdout + stderr };
  }

  it("names --faults, and merge prints the command that adds them", async () => {
    const { shard, merge } = await shardAndMerge("--shard", "1/1", "--faults");
    expect(shard).toContain("--faults");
    expect(shard).not.toContain("nothing to run");
    expect(merge).toMatch(/resonance sweep .* --faults --out /);
  });

  it("says that it has nothing to run", async () => {
    const { shard, merge } = await shardAndMerge("--shard", "3/3");
    expect(shard).toContain("nothing to run");
    expect(shard + merge).not.toContain("--faults");
  });
});
