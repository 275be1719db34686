import { existsSync, utimesSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, describe, expect, it } from "vitest";
import { withFileLock } from "../../../../src/addons/text/neural/vector-cache.ts";
import { temporaryFolder } from "../../../cli/temporary.ts";

const temporary = temporaryFolder();
afterAll(() => temporary.remove());

describe("withFileLock", () => {
  it("runs one task at a time, also after a task has failed", async () => {
    const file = join(temporary.folder, "below", "turn");
    let [running, maxRunning] = [0, 0];
    const work = async () => {
      maxRunning = Math.max(maxRunning, ++running);
      await sleep(5);
      running--;
    };
    const failing = withFileLock(file, () => Promise.reject(new Error("broken"))).catch((error) => error.message);
    await Promise.all([withFileLock(file, work), withFileLock(file, work), withFileLock(file, work)]);
    expect(maxRunning).toBe(1);
    expect(await failing).toBe("broken");
    expect(existsSync(file)).toBe(false);
  });

  it("proceeds despite a stale lock file, or one that cannot be created", async () => {
    const file = temporary.write("left", "");
    const before = new Date(Date.now() - 60_000);
    utimesSync(file, before, before);
    expect(await withFileLock(file, async () => "done")).toBe("done");
    expect(await withFileLock(join(temporary.write("file", ""), "turn"), async () => "done")).toBe("done");
  });
});
