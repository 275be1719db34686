// Node can crash if a thread is terminated while it loads its modules, so `startThread` defers termination until they are loaded.
import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { Worker } from "node:worker_threads";
import { afterAll, describe, expect, it } from "vitest";
import { endThreads, startThread } from "../../../src/platform/node/thread.ts";

const folder = mkdtempSync(join(tmpdir(), "resonance-thread-"));
afterAll(() => rmSync(folder, { recursive: true }));

/** A program that loads slowly and then writes a marker file. It signals readiness as the real workers do. */
function slowProgram(name: string) {
  const loaded = join(folder, `${name}.loaded`);
  const program = join(folder, `${name}.mjs`);
  writeFileSync(
    program,
    `import { writeFileSync } from "node:fs";
import { workerData } from "node:worker_threads";
await new Promise((resolve) => setTimeout(resolve, 300));
writeFileSync(${JSON.stringify(loaded)}, "");
if (workerData) Atomics.store(workerData.state, 0, 1);
await new Promise((resolve) => setTimeout(resolve, 60_000));`,
  );
  return { program: pathToFileURL(program), isLoaded: () => existsSync(loaded) };
}

describe("a thread", () => {
  it("is terminated only after its program has loaded", async () => {
    const ours = slowProgram("ours");
    await startThread(ours.program).terminate();
    expect(ours.isLoaded()).toBe(true);
    // Control: a plain Worker is terminated before it has loaded.
    const plain = slowProgram("plain");
    await new Worker(plain.program).terminate();
    expect(plain.isLoaded()).toBe(false);
  });

  it("is terminated with all others by endThreads", async () => {
    const programs = ["one", "two"].map(slowProgram);
    const codes = programs.map(({ program }) => new Promise((resolve) => startThread(program).once("exit", resolve)));
    await endThreads();
    expect(programs.map(({ isLoaded }) => isLoaded())).toEqual([true, true]);
    // 1 is the exit code of a terminated worker.
    expect(await Promise.all(codes)).toEqual([1, 1]);
  });
});

it("a thread is terminated only after the threads that it started have loaded", async () => {
  const thread = JSON.stringify(new URL("../../../src/platform/node/thread.ts", import.meta.url));
  const [parent, child, loaded] = ["parent.mjs", "child.mjs", "child.loaded"].map((name) => join(folder, name));
  writeFileSync(
    child,
    `import { writeFileSync } from "node:fs";
import { setLoading } from ${thread};
await new Promise((resolve) => setTimeout(resolve, 300));
writeFileSync(${JSON.stringify(loaded)}, "");
setLoading(false);
setInterval(() => {}, 60_000);`,
  );
  writeFileSync(
    parent,
    `import { setLoading, startThread } from ${thread};
startThread(new URL("child.mjs", import.meta.url));
setLoading(false);`,
  );
  await startThread(pathToFileURL(parent)).terminate();
  expect(existsSync(loaded)).toBe(true);
});
