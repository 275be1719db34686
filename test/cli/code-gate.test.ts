// A result folder can contain user code. Commands list those files before they execute them, and --no-code refuses with exit code 2.
import { createHash } from "node:crypto";
import { appendFileSync, cpSync, existsSync, readFileSync, realpathSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import * as NodeServices from "@effect/platform-node/NodeServices";
import { TerminalCapabilities } from "effect/cli/TerminalCapabilities";
import * as Effect from "effect/Effect";
import * as Option from "effect/Option";
import * as Queue from "effect/Queue";
import { Terminal } from "effect/Terminal";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { approveCode } from "../../src/cli/code-gate.ts";
import { writePlanChecksum } from "../../src/study/store/checksums.ts";
import { SweepStore } from "../../src/study/store/sweep-store.ts";
import { sweepHere } from "../support/threads-here.ts";
import { called, calledInTerminal, outcomeOf } from "./call.ts";
import { SCENARIO, temporaryFolder } from "./temporary.ts";

sweepHere();
const temporary = temporaryFolder();
const at = (...names: readonly string[]) => join(realpathSync(temporary.folder), ...names);
afterAll(() => temporary.remove());

/** Creates a marker file beside itself when it is executed. */
const MODULE = `import { writeFileSync } from "node:fs";
import { defineProtocol } from "resonance-sim/protocol";
import { summary } from "./helper.ts";
writeFileSync(import.meta.filename + ".ran", "");
export default defineProtocol({ summary, parameters: {}, node: () => ({}) });
`;
const hasRun = (module: string) => existsSync(`${module}.ran`);
const listed = (stderr: string) => stderr.match(/(?<=^ {2})\S+\.ts$/gm) ?? [];

beforeAll(async () => {
  temporary.write("helper.ts", 'export const summary = "Sends nothing.";');
  temporary.write("mine.ts", MODULE);
  temporary.write("own.yaml", SCENARIO.replace("send-all:", "mine: { from: ./mine.ts }"));
  temporary.write("plain.yaml", SCENARIO);
  await called("run", at("own.yaml"), "--save-at", "1 min", "--trace", "--out", at("run"));
  await called("run", at("own.yaml"), "--out", at("ended"));
  await called("sweep", at("own.yaml"), "--workers", "1", "--out", at("sweep"));
});

let copies = 0;
/** A copy of a folder, whose modules this process has not loaded. */
function forwarded(name = "run") {
  const folder = at(`copy-${++copies}`);
  cpSync(at(name), folder, { recursive: true });
  const [module, helper] = ["mine.ts", "helper.ts"].map((file) => join(folder, "inputs/code-1", file));
  return { folder, module, files: [module, helper] };
}

describe.each([
  "explain DIR",
  "explain DIR/checkpoint.json",
  "replay DIR --verify",
  "diff DIR DIR",
  "trace DIR --protocol mine --node node-1",
  "resume DIR",
  "resume DIR --fresh",
  "run DIR/resolved.yaml --only mine",
  "validate DIR/resolved.yaml",
])("%s", (line) => {
  it("runs nothing with --no-code, and otherwise warns", async () => {
    const { folder, module, files } = forwarded();
    const words = line.split(" ").map((word) => word.replace("DIR", folder));
    const refused = await called(...words, "--no-code");
    expect([refused.code, refused.stdout, listed(refused.stderr), hasRun(module)]).toEqual([2, "", files, false]);
    const warned = await called(...words);
    expect([warned.code, listed(warned.stderr), hasRun(module)]).toEqual([0, files, true]);
  });
});

it.each(["sweep", "break-even", "node --name gateway --peers -"])(
  "%s lists the code files and runs none with --no-code",
  async (line) => {
    const { folder, module, files } = forwarded();
    const { code, stderr } = await called(...line.split(" "), join(folder, "resolved.yaml"), "--no-code");
    expect([code, listed(stderr), hasRun(module)]).toEqual([2, files, false]);
  },
);

it("lists the code files of both runs before it executes either", async () => {
  const [a, b] = [forwarded(), forwarded("ended")];
  const { stderr } = await called("diff", a.folder, b.folder, "--no-code");
  expect(listed(stderr)).toEqual([...a.files, ...b.files]);
});

it("lists code outside the folder, even if the scenario is not valid UTF-8", async () => {
  const { folder } = forwarded("ended");
  const outside = temporary.write("outside.ts", MODULE);
  const [resolved, manifest] = ["resolved.yaml", "manifest.json"].map((name) => join(folder, name));
  const hash = () => createHash("sha256").update(readFileSync(resolved)).digest("hex");
  const before = hash();
  writeFileSync(resolved, readFileSync(resolved, "utf8").replace("inputs/code-1/mine.ts", "../outside.ts"));
  // A YAML comment ("#") with a byte that is invalid in UTF-8.
  appendFileSync(resolved, Buffer.from([0x23, 0xff]));
  writeFileSync(manifest, readFileSync(manifest, "utf8").replace(before, hash()));
  const { stderr } = await called("replay", folder);
  expect([listed(stderr), hasRun(outside)]).toEqual([[at("outside.ts"), at("helper.ts")], true]);
});

describe("a sweep's folder", () => {
  it.each(["run --cell 0 --seed three", "explain"])("is guarded in %s", async (line) => {
    const words = [...line.split(" "), at("sweep")];
    const [refused, warned] = [await called(...words, "--no-code"), await called(...words)];
    const files = [at("mine.ts"), at("helper.ts")];
    expect([refused.code, listed(refused.stderr), warned.code, listed(warned.stderr)]).toEqual([2, files, 0, files]);
  });

  it("cannot load code through its stored plan", async () => {
    const { folder } = forwarded("sweep");
    const planted = temporary.write("planted.ts", MODULE);
    const store = await SweepStore.open(join(folder, "results.sqlite"));
    store.statement("UPDATE arms SET entry = replace(entry, 'mine.ts', 'planted.ts')").run();
    writePlanChecksum(store);
    store.close();
    const cell = await called("run", folder, "--cell", "0", "--seed", "three", "--no-code");
    expect(listed(cell.stderr)).toContain(at("planted.ts"));
    const resumed = await called("sweep", at("own.yaml"), "--seeds", "2", "--workers", "1", "--out", folder);
    expect([resumed.code, hasRun(planted)]).toEqual([0, false]);
  });
});

describe("in a terminal", () => {
  it.each([
    ["y", 0],
    ["n", 2],
    ["return", 2],
  ])("the answer %s gives exit code %i", async (name, code) => {
    const { folder, files } = forwarded();
    const key = { input: Option.some(name), key: { name, ctrl: false, meta: false, shift: false } };
    const readInput = Effect.tap(Queue.unbounded(), (keys) => Queue.offer(keys, key));
    const terminal = { columns: Effect.succeed(80), rows: Effect.succeed(24), readInput, display: () => Effect.void };
    const ended = await outcomeOf(
      approveCode({ trustCode: false, noCode: false }, [folder]).pipe(
        Effect.provideService(Terminal, terminal),
        Effect.provideService(TerminalCapabilities, { canColor: false, canAnimate: false, canPrompt: true }),
        Effect.provide(NodeServices.layer),
      ),
    );
    expect([ended.code, listed(ended.stderr)]).toEqual([code, files]);
  });

  it("--trust-code lists the files without a prompt", async () => {
    const { folder, files } = forwarded();
    const { code, stderr } = await calledInTerminal("replay", folder, "--trust-code");
    expect([code, listed(stderr)]).toEqual([0, files]);
  });
});

it("runs the modules of a plain scenario file without a warning, unless --no-code is given", async () => {
  expect(await calledInTerminal("replay", at("own.yaml"))).toMatchObject({ code: 0, stderr: "" });
  expect((await called("replay", at("own.yaml"), "--no-code")).code).toBe(2);
  expect((await called("replay", at("plain.yaml"), "--no-code")).code).toBe(0);
  expect((await called("replay", at("plain.yaml"), "--no-code", "--trust-code")).code).toBe(2);
});
