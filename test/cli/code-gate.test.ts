/**
 * A result folder can contain user code. Commands list those files before they execute them. Without --trust-code a script is
 * refused with exit code 2, as with --no-code.
 * `called` runs the command line as if piped. `SCENARIO` is three nodes in a line with the seed "three"; "own.yaml" adds a user protocol.
 */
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
const inFolder = (...names: readonly string[]) => join(realpathSync(temporary.folder), ...names);
afterAll(() => temporary.remove());

/** Creates a marker file beside itself when it is executed. */
const MODULE = `import { writeFileSync } from "node:fs";
import { defineProtocol } from "resonance-sim/protocol";
import { summary } from "./helper.ts";
writeFileSync(import.meta.filename + ".ran", "");
export default defineProtocol({ summary, parameters: {}, node: () => ({}) });
`;
const hasRun = (module: string) => existsSync(`${module}.ran`);
const listedFiles = (stderr: string) => stderr.match(/(?<=^ {2})\S+\.ts$/gm) ?? [];

beforeAll(async () => {
  temporary.write("helper.ts", 'export const summary = "Sends nothing.";');
  temporary.write("mine.ts", MODULE);
  temporary.write("own.yaml", SCENARIO.replace("send-all:", "mine: { from: ./mine.ts }"));
  temporary.write("plain.yaml", SCENARIO);
  await called("run", inFolder("own.yaml"), "--save-at", "1 min", "--trace", "--out", inFolder("run"));
  await called("run", inFolder("own.yaml"), "--out", inFolder("ended"));
  await called("sweep", inFolder("own.yaml"), "--workers", "1", "--out", inFolder("sweep"));
});

let copies = 0;
/** A copy of a folder, whose modules this process has not loaded. */
function freshCopy(name = "run") {
  const folder = inFolder(`copy-${++copies}`);
  cpSync(inFolder(name), folder, { recursive: true });
  const [module, helper] = ["mine.ts", "helper.ts"].map((file) => join(folder, "inputs/code-1", file));
  return { folder, module, files: [module, helper] };
}

/** A script is refused with --no-code, and without any flag. */
async function expectRefusal(words: readonly string[], files: readonly string[]) {
  for (const flags of [["--no-code"], []]) {
    const { code, stdout, stderr } = await called(...words, ...flags);
    expect({ code, stdout, files: listedFiles(stderr) }).toEqual({ code: 2, stdout: "", files });
  }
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
  it("runs the code only with --trust-code", async () => {
    const { folder, module, files } = freshCopy();
    const words = line.split(" ").map((word) => word.replace("DIR", folder));
    await expectRefusal(words, files);
    expect(hasRun(module)).toBe(false);
    const trusted = await called(...words, "--trust-code");
    expect(trusted.code).toBe(0);
    expect(listedFiles(trusted.stderr)).toEqual(files);
    expect(hasRun(module)).toBe(true);
  });
});

it.each(["sweep", "break-even", "hunt", "train", "node --name gateway --peers -"])(
  "%s lists the code files and runs none without --trust-code",
  async (line) => {
    const { folder, module, files } = freshCopy();
    await expectRefusal([...line.split(" "), join(folder, "resolved.yaml")], files);
    expect(hasRun(module)).toBe(false);
  },
);

it("lists the code files of both runs before it executes either", async () => {
  const [first, second] = [freshCopy(), freshCopy("ended")];
  const { stderr } = await called("diff", first.folder, second.folder, "--no-code");
  expect(listedFiles(stderr)).toEqual([...first.files, ...second.files]);
});

it("lists code outside the folder, even if the scenario is not valid UTF-8", async () => {
  const { folder } = freshCopy("ended");
  const outside = temporary.write("outside.ts", MODULE);
  const [resolved, manifest] = ["resolved.yaml", "manifest.json"].map((name) => join(folder, name));
  const hash = () => createHash("sha256").update(readFileSync(resolved)).digest("hex");
  const before = hash();
  writeFileSync(resolved, readFileSync(resolved, "utf8").replace("inputs/code-1/mine.ts", "../outside.ts"));
  // A YAML comment ("#") with a byte that is invalid in UTF-8.
  appendFileSync(resolved, Buffer.from([0x23, 0xff]));
  writeFileSync(manifest, readFileSync(manifest, "utf8").replace(before, hash()));
  const { stderr } = await called("replay", folder, "--trust-code");
  expect(listedFiles(stderr)).toEqual([inFolder("outside.ts"), inFolder("helper.ts")]);
  expect(hasRun(outside)).toBe(true);
});

describe("a sweep's folder", () => {
  it.each(["run --cell 0 --seed three", "explain --cell 0 --seed three", "explain"])(
    "is guarded in %s",
    async (line) => {
      const words = [...line.split(" "), inFolder("sweep")];
      const files = [inFolder("mine.ts"), inFolder("helper.ts")];
      await expectRefusal(words, files);
      const trusted = await called(...words, "--trust-code");
      expect(trusted.code).toBe(0);
      expect(listedFiles(trusted.stderr)).toEqual(files);
    },
  );

  it("cannot load code through its stored plan", async () => {
    const { folder } = freshCopy("sweep");
    const planted = temporary.write("planted.ts", MODULE);
    const store = await SweepStore.open(join(folder, "results.sqlite"));
    store.statement("UPDATE arms SET entry = replace(entry, 'mine.ts', 'planted.ts')").run();
    writePlanChecksum(store);
    store.close();
    for (const command of ["run", "explain"]) {
      const cell = await called(command, folder, "--cell", "0", "--seed", "three", "--no-code");
      expect(listedFiles(cell.stderr)).toContain(inFolder("planted.ts"));
    }
    const resumed = await called("sweep", inFolder("own.yaml"), "--seeds", "2", "--workers", "1", "--out", folder);
    expect(resumed.code).toBe(0);
    expect(hasRun(planted)).toBe(false);
  });
});

describe("in a terminal", () => {
  it.each([
    ["y", 0],
    ["n", 2],
    ["return", 2],
  ])("the answer %s gives exit code %i", async (name, code) => {
    const { folder, files } = freshCopy();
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
    expect(ended.code).toEqual(code);
    expect(listedFiles(ended.stderr)).toEqual(files);
  });

  it("--trust-code lists the files without a prompt", async () => {
    const { folder, files } = freshCopy();
    const { code, stderr } = await calledInTerminal("replay", folder, "--trust-code");
    expect(code).toBe(0);
    expect(listedFiles(stderr)).toEqual(files);
  });
});

it("runs the modules of a plain scenario file without a warning, unless --no-code is given", async () => {
  expect(await calledInTerminal("replay", inFolder("own.yaml"))).toMatchObject({ code: 0, stderr: "" });
  expect((await called("replay", inFolder("own.yaml"), "--no-code")).code).toBe(2);
  expect((await called("replay", inFolder("plain.yaml"), "--no-code")).code).toBe(0);
  expect((await called("replay", inFolder("plain.yaml"), "--no-code", "--trust-code")).code).toBe(2);
});
