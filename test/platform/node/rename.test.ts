// Writers meet a file that another program holds open. Windows's refusal is imitated.
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { join } from "node:path";
import { afterAll, afterEach, expect, it, vi } from "vitest";
import { replaceFile } from "../../../src/platform/node/fs-helpers.ts";
import { writeFile } from "../../../src/platform/node/output/single-file.ts";
import { systemReason } from "../../../src/platform/node/system-reason.ts";
import { temporaryFolder } from "../../cli/temporary.ts";

const { folder, write, remove } = temporaryFolder();
afterAll(remove);
afterEach(() => {
  vi.restoreAllMocks();
  syncBuiltinESMExports();
});

const { renameSync } = fs;
const REFUSAL = Object.assign(new Error("refused"), { code: "EPERM", syscall: "rename", dest: "data/settings.csv" });

function refuseRenames(platform: NodeJS.Platform, times: number): void {
  vi.spyOn(process, "platform", "get").mockReturnValue(platform);
  vi.spyOn(Atomics, "wait").mockReturnValue("timed-out");
  const rename = vi.spyOn(fs, "renameSync");
  for (let i = 0; i < times; i++)
    rename.mockImplementationOnce(() => {
      throw REFUSAL;
    });
  syncBuiltinESMExports();
}

it("retries on Windows", () => {
  const file = write("a", "old");
  refuseRenames("win32", 3);
  replaceFile(file, "new");
  expect(fs.readFileSync(file, "utf8")).toBe("new");
});

it("fails at once elsewhere", () => {
  refuseRenames("linux", 1);
  expect(() => replaceFile(join(folder, "b"), "new")).toThrow(REFUSAL);
});

it("gives up in the end, and names the finished file", async () => {
  const file = join(folder, "c");
  await writeFile(file, ["old"], { writer: "test" });
  refuseRenames("win32", 0);
  vi.mocked(fs.renameSync).mockImplementation((from, to) => {
    if (to === file) throw REFUSAL;
    renameSync(from, to);
  });
  const { message } = await writeFile(file, ["new"], { writer: "test" }).catch((error) => error);
  const kept = join(folder, "new-files", "c");
  expect(message).toContain(kept);
  expect([file, kept].map((one) => fs.readFileSync(one, "utf8"))).toEqual(["old", "new"]);
});

it("names the file to close", () => expect(systemReason(REFUSAL)).toContain(REFUSAL.dest));
