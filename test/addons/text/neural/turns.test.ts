import { existsSync, utimesSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, describe, expect, it } from "vitest";
import { withFileLock } from "../../../../src/addons/text/neural/vector-cache.ts";
import { temporaryFolder } from "../../../cli/temporary.ts";

const temporary = temporaryFolder();
afterAll(() => temporary.remove());

describe("work in turns", () => {
  it("is done by one at a time, also after one has failed", async () => {
    const file = join(temporary.folder, "below", "turn");
    let [atIt, most] = [0, 0];
    const work = async () => {
      most = Math.max(most, ++atIt);
      await sleep(5);
      atIt--;
    };
    const failing = withFileLock(file, () => Promise.reject(new Error("broken"))).catch((error) => error.message);
    await Promise.all([withFileLock(file, work), withFileLock(file, work), withFileLock(file, work)]);
    expect([most, await failing, existsSync(file)]).toEqual([1, "broken", false]);
  });

  it("goes on where a killed process left its file, or no file can be written", async () => {
    const file = temporary.write("left", "");
    const before = new Date(Date.now() - 60_000);
    utimesSync(file, before, before);
    expect(await withFileLock(file, async () => "done")).toBe("done");
    expect(await withFileLock(join(temporary.write("file", ""), "turn"), async () => "done")).toBe("done");
  });
});
