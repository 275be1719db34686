import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { called } from "../../cli/call.ts";
import { temporaryFolder } from "../../cli/temporary.ts";

const temporary = temporaryFolder();
afterAll(() => temporary.remove());

it("a result folder holds the program's log, can be overwritten, and cannot be resumed with other program settings", async () => {
  temporary.write("p.js", `console.log("hello");`);
  const file = temporary.write(
    "s.yaml",
    "title: t\nduration: 20 s\nnodes: { count: 1 }\ntopology: { kind: line }\nsensor: { kind: vibration }\nprotocols: { p: { program: ./p.js }, send-all: }",
  );
  const out = join(temporary.folder, "out");
  expect(await called("run", file, "--out", out, "--save-at", "10 s")).toMatchObject({ code: 0 });
  // One line from the node and one from the gateway.
  expect(readFileSync(join(out, "log.txt"), "utf8")).toMatch(/^([\d.]+ s {2}p {2}\S+: hello\n){2}$/);
  expect(await called("resume", out, "--trust-code", "--set", "seed=2")).toMatchObject({ code: 0 });
  expect(await called("resume", out, "--trust-code", "--set", "protocols.p.env.A=1")).toMatchObject({ code: 2 });
  expect(await called("run", file, "--only", "send-all", "--out", out)).toMatchObject({ code: 0 });
  expect(existsSync(join(out, "log.txt"))).toBe(false);
});
