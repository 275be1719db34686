import { spawn } from "node:child_process";
import { once } from "node:events";
import { describe, expect, it } from "vitest";
import { runBlocking } from "../../src/cli/interruption.ts";

const source = new URL("../../src/cli/interruption.ts", import.meta.url).href;
/** A program that installs signal handlers and then loops forever. */
const busy = `
  import { writeSync } from "node:fs";
  import { runBlocking } from ${JSON.stringify(source)};
  for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => process.exit(0));
  runBlocking(() => {
    writeSync(1, "busy");
    for (;;);
  });
`;

describe("runBlocking", () => {
  it("returns the result and restores the signal listeners, also after an exception", () => {
    const listener = () => undefined;
    process.once("SIGTERM", listener);
    try {
      expect(runBlocking(() => process.listenerCount("SIGTERM"))).toBe(0);
      expect(process.listeners("SIGTERM")).toContain(listener);
      const failing = () => {
        throw new Error("no");
      };
      expect(() => runBlocking(failing)).toThrow("no");
      expect(process.listeners("SIGTERM")).toContain(listener);
    } finally {
      process.removeListener("SIGTERM", listener);
    }
    expect(process.listeners("SIGTERM")).not.toContain(listener);
  });

  it.runIf(process.platform !== "win32").each(["SIGINT", "SIGTERM"] as const)(
    "is terminated by %s at once",
    async (signal) => {
      const child = spawn(process.execPath, ["--input-type=module", "--eval", busy], {
        stdio: ["ignore", "pipe", "ignore"],
      });
      try {
        await once(child.stdout, "data");
        child.kill(signal);
        expect(await once(child, "exit")).toEqual([null, signal]);
      } finally {
        child.kill("SIGKILL");
      }
    },
  );
});
