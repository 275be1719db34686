import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as wait } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { afterAll, describe, expect, it } from "vitest";
import { FolderRunner } from "../../../../src/addons/advise/logs/folder-runner.ts";

setFlagsFromString("--expose-gc");
const collectGarbage = runInNewContext("gc") as () => void;
const folder = mkdtempSync(join(tmpdir(), "resonance-runs-"));
afterAll(() => rmSync(folder, { recursive: true }));

describe("the time limit of a recommendation", () => {
  it("expires even after garbage collection", async () => {
    const runs = new FolderRunner({ folder, code: "", timeS: 1, signal: new AbortController().signal });
    expect(runs.isExpired).toBe(false);
    for (let round = 0; round < 2; round++) {
      await wait(100);
      collectGarbage();
    }
    await wait(1000);
    expect(runs.isExpired).toBe(true);
  });

  it("expires at once on an abort signal", () => {
    const early = new AbortController();
    const runs = new FolderRunner({ folder, code: "", timeS: 60, signal: early.signal });
    early.abort();
    expect(runs.isExpired).toBe(true);
  });
});
