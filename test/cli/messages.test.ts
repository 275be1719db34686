/** A log whose readings are texts, one of which contains a formula, a terminal escape sequence and markup. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { called } from "./call.ts";
import { type Temporary, temporaryFolder } from "./temporary.ts";

const LOG = `timestamp,machine,text,event
2026-01-01T00:00Z,p1,All well,
2026-01-01T00:05Z,p1,"=1+1 \u001b[31m<b>leak</b>",leak
2026-01-01T00:00Z,p2,All well,
2026-01-01T00:05Z,p2,Belt slips,belt
`;
const SCENARIO = `title: texts
nodes: { bootSpread: 0 s, samplingPhase: aligned }
topology: line
sensor: { kind: text, file: log.csv, node: machine, event: event }
protocols: { mqtt: }
`;

let temporary: Temporary;
let scenario: string;
beforeAll(() => {
  temporary = temporaryFolder();
  writeFileSync(join(temporary.folder, "log.csv"), LOG);
  scenario = temporary.write("texts.yaml", SCENARIO);
});
afterAll(() => temporary.remove());

describe("a text log on the command line", () => {
  it("is summarised by validate", async () => {
    const { stdout } = await called("validate", scenario);
    expect(stdout).toContain(
      "log.csv: 4 messages of 2 nodes in 3 different texts over 5 min, 2 of them about events; the first is “All well”.",
    );
    expect(JSON.parse((await called("validate", scenario, "--json")).stdout).messages).toMatchObject({
      rows: 4,
      texts: 3,
    });
  });

  it("appears in traces without terminal control characters", async () => {
    const out = join(temporary.folder, "out");
    await called("run", scenario, "--trace", "--out", out);
    const { stdout } = await called("trace", out, "--node", "p1", "--at", "300.001 s");
    expect(stdout).toMatch(/publishes p1:\d+, sample 1, “=1\+1 +\[31m<b>leak<\/b>”/);
  });
});
