import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { called } from "../../../cli/call.ts";
import { type Temporary, temporaryFolder } from "../../../cli/temporary.ts";

let temporary: Temporary;
beforeAll(() => {
  temporary = temporaryFolder();
});
afterAll(() => temporary.remove());

describe("inspect", () => {
  it("lists the nodes of a log with a node column", async () => {
    const log = temporary.write(
      "pumps.csv",
      `timestamp,pump,pressure_bar
2026-09-01T00:00Z,P1,1.1
2026-09-01T00:00Z,P2,4.2
2026-09-01T00:05Z,P1,1.2
2026-09-01T00:05Z,P2,4.3
`,
    );
    const { code, stdout, stderr } = await called("inspect", log, "--node", "pump");
    expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
    expect(stdout).toContain("2 by pump: P1, P2");
  });
});
