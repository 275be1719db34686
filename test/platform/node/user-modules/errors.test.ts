/**
 * The tests edit the example protocol scenarios/own/my-protocol.ts (`GOSSIP`), which s.yaml runs as gossip.ts beside `deadband`.
 * Most table rows hold a passage, its replacement, and words expected in the error. `nix` is an undefined name.
 * Exit code 2 means bad input, and a digest is a hash of a run's events.
 */
import { describe, expect, it } from "vitest";
import { calledIn } from "../../../cli/call.ts";
import { textsOf, valuesOf } from "../../../support/diagnostics.ts";
import { sweepHere } from "../../../support/threads-here.ts";
import { GOSSIP, gossipWith, lineOf, projects, SCENARIO } from "./project.ts";

const project = projects();
sweepHere();
const runOf = (gossip: string, ...words: string[]) =>
  calledIn(project({ "gossip.ts": gossip }), "run", "./s.yaml", ...words);

describe("an error in a user module", () => {
  it.each([
    ["const value = block", "const value = nix.x + block", "nix is not defined"],
    ["let lastSent: number", "let lastSent: : number", "Unexpected token"],
    ["import {", 'import "./nowhere"; import {', "Cannot find module"],
    ["export default", "enum A { b, c, d }; nix(A.b); export default", "nix is not defined"],
    ["const value = block", "enum A { b, c, d }; const value = nix(A.b) + block", "nix is not defined"],
    ["export default", "nix.y; export default", "nix is not defined"],
    [
      "export default",
      "const n = \"s\"; createRequire(import.meta.url)(n.replace(/^/, './') + '.yaml'); import { createRequire } from \"node:module\"; export default",
      "through a computed path",
    ],
    ["lastSent = value;", "host.work({ operations: -1, bytes: 0 }, 0);", "each 0 or more"],
    ["Uint8Array.of(...bytes, ...checksumOf(bytes)), 0", '"hello", 0', "host.send() takes a frame"],
    ["host.send(neighbour", "host.send(5", "the address of a neighbour, not 5"],
    ["block.firstOrdinal + index", "99999", "the sample's ordinal"],
    ["lastSent = value;", "host.broadcast(new Uint8Array(2 ** 24 + 1), 0);", "at most 16777216 bytes"],
    ["lastSent = value;", "host.sendDatagram(new Uint8Array(2 ** 24 + 1));", "at most 16777216 bytes"],
    ["lastSent = value;", "host.timing.broadcastTimed(new Uint8Array(2 ** 24 + 1), 0);", "at most 16777216 bytes"],
    ["lastSent = value;", "for (;;) host.work({ operations: 0, bytes: 0 }, 0);", "never lets time pass"],
    ["lastSent = value;", "host.setTimer(1, NaN);", "a delay in µs, 0 or more, not NaN"],
    [
      "snapshot: ()",
      "start: () => host.setTimer(0, 0), onTimer: () => host.setTimer(0, 0), snapshot: ()",
      "advances time",
    ],
  ])("names file and line: %s as %s", async (passage, instead, words) => {
    const { code, stderr } = await runOf(gossipWith(passage, instead));
    expect(stderr).toMatch(new RegExp(`gossip\\.ts:${lineOf(GOSSIP, passage)}\\b`));
    expect(stderr).toContain(words);
    expect(code).toBe(2);
  });

  it.each([
    ["onFrame(", "onMessage(", "onMessage is never called"],
    ["parameters: {", "trait: 1, parameters: {", "unknown member trait"],
    ["onFrame(", "async onFrame(", "onFrame is async"],
    ["snapshot: ()", "scanSamples: () => -1, snapshot: ()", "has to return an index"],
  ])("names the definition if no single line is the cause: %s as %s", async (passage, instead, words) => {
    const { stderr } = await runOf(gossipWith(passage, instead));
    expect(stderr).toMatch(new RegExp(`gossip\\.ts:${lineOf(GOSSIP, "export default")}\\b`));
    expect(stderr).toContain(words);
  });

  it.each([
    ['"integer"', '"int"', 'found "int" in gossip.ts, parameters.fanout.type, expected integer, number,'],
    ['"sensor"', '"seconds"', "parameters.delta.dimension, expected time,"],
    ["default: 3, minimum: 1", "default: 0, minimum: 1", "fanout.default, expected a whole number of at least 1"],
    ["fanout: {", "from: {", "a setting from in gossip.ts, expected another name"],
    ["export default", "export const mine =", "gossip.ts without such a default export"],
    ["const value = block", 'throw "x"; const value = block', "It points to no line in your code (gossip"],
  ])("is never reported as an internal error: %s as %s", async (passage, instead, words) => {
    const { code, stderr } = await runOf(gossipWith(passage, instead));
    expect(stderr).toContain(words);
    expect(code).toBe(2);
  });

  it("fails its own simulations in a sweep, and no others", async () => {
    const folder = project({ "gossip.ts": gossipWith("const value = block", "const value = nix.x + block") });
    const { stdout, stderr } = await calledIn(folder, "sweep", "./s.yaml", "--json", "--seeds", "3");
    expect(stderr.match(/^Failed: /gm)).toHaveLength(1);
    expect(stderr).toContain(`gossip.ts:${lineOf(GOSSIP, "const value = block")}:`);
    expect(stdout).toContain('"deadband"');
  });
});

describe("a user module", () => {
  it.each([
    ["an enum", "export default", "enum A { b }; export default"],
    ["a namespace", "export default", "namespace N { export const a = 1; }; N.a; export default"],
    ["a parameter property", "export default", "new (class { constructor(readonly a: number) {} })(1); export default"],
    ["a type imported as a value", "type Reading }", "Reading }"],
  ])("may have %s", async (_, passage, instead) => {
    const digestOf = async (text: string) => JSON.parse((await runOf(text, "--json")).stdout).protocols.mine.digest;
    expect(await digestOf(gossipWith(passage, instead))).toBe(await digestOf(GOSSIP));
  });

  it("is not run if it is a program", async () => {
    const { code, stderr } = await runOf('import "resonance-sim/node"; throw new Error("ran");');
    expect(code).toBe(2);
    expect(stderr).toContain("program:");
  });
});

describe("the settings of a user protocol", () => {
  it.each([
    ["fanout: 1", "fanout: 0", "s.yaml:9:51 protocols.mine.fanout: found 0, expected a whole number of at least 1."],
    ["fanout: 1", "fanot: 1", "id you mean fanout?"],
    ["./gossip.ts", "./gosip.ts", "expected a readable module"],
    ["./gossip.ts", "gossip", "expected the path of a module"],
    ["{ count: 4 }", "{ count: 4, board: ./gossip.ts }", "found a module with a protocol, expected one with a board"],
  ])("are validated against its parameters: %s as %s", async (passage, instead, words) => {
    const { stderr } = await calledIn(
      project({ "s.yaml": SCENARIO.replace(passage, instead) }),
      "validate",
      "./s.yaml",
    );
    expect(stderr).toContain(words);
  });
});

describe("nondeterministic code", () => {
  const skippingSamplesIf = (condition: string) => gossipWith("lastSent = value;", `if (${condition}) return;`);

  it.each(["run", "sweep"])("is detected by %s, with the line that calls Math.random", async (command) => {
    const gossip = skippingSamplesIf("Math.random() < 0.5");
    const { stderr } = await calledIn(project({ "gossip.ts": gossip }), command, "./s.yaml");
    expect(stderr).toMatch(/two digests \([0-9a-f]{16}, [0-9a-f]{16}\) in two runs/);
    expect(stderr).toContain(`gossip.ts:${lineOf(gossip, "Math.random")} calls Math.random()`);
  });

  it("is detected if state kept between runs has an effect only late in the run", async () => {
    // Sample 27 of 30 is near the end. The four nodes raise `late` to 4 in one run, so only a second run behaves differently.
    const { code, stderr } = await runOf(
      `let late = 0;\n${skippingSamplesIf("block.firstOrdinal === 27 && ++late > 4")}`,
    );
    expect(stderr).toContain("node()");
    expect(code).toBe(2);
  });

  it.each([
    ["Date.now() < 0", "Date.now()"],
    ["Temporal.Now.instant().epochMilliseconds < 0", "Temporal.Now.instant()"],
    ["+new Date < 0", "new Date()"],
    ["Date() === ''", "Date()"],
    ["process.getBuiltinModule('crypto').randomUUIDv7() === ''", "randomUUIDv7()"],
  ])("gets a warning if it reads the wall clock, even when two runs agree: %s", async (condition, call) => {
    const { code, stdout } = await runOf(skippingSamplesIf(condition), "--json");
    expect(code, stdout).toBe(0);
    expect(valuesOf(JSON.parse(stdout).diagnostics, "nondeterministic-code")?.hazard).toContain(call);
  });

  it("gets no warning if it only converts a time", async () => {
    const condition = "+new Date(0) + Temporal.Instant.fromEpochMilliseconds(0).epochMilliseconds < 0";
    const { stdout } = await runOf(skippingSamplesIf(condition), "--json");
    expect(valuesOf(JSON.parse(stdout).diagnostics, "nondeterministic-code")).toBeUndefined();
  });

  it("gets a warning if a variable outlives a run", async () => {
    const { stdout } = await runOf(
      `let first: number;\n${skippingSamplesIf("(first ??= host.random()) < 0")}`,
      "--json",
    );
    expect(valuesOf(JSON.parse(stdout).diagnostics, "nondeterministic-code")?.hazard).toMatch(/gossip\.ts:1 .*first/);
  });

  it("is not reported for host.random()", async () => {
    const { code, stdout } = await runOf(skippingSamplesIf("host.random() < 0.5"), "--json");
    expect(code).toBe(0);
    // Without a warm-up, a node that skips its first samples is unknown for a while.
    const warnings = JSON.parse(stdout).diagnostics.filter(({ level }) => level === "warning");
    expect(warnings.map(({ code }) => code)).toEqual(["no-estimate"]);
  });
});

it("warns of readings that arrive without having been published", async () => {
  const { stdout } = await runOf(gossipWith("host.published(", "void ("), "--json");
  expect(textsOf(JSON.parse(stdout)).join()).toMatch(/^mine: .* --check gives details/);
});

it("warns if nothing is delivered", async () => {
  const { stdout } = await runOf(gossipWith("host.deliver(", "void ("), "--json");
  expect(textsOf(JSON.parse(stdout)).join()).toContain("call host.deliver");
});

it("names the user's line also if the module imports the simulator by path", async () => {
  const source = new URL("../../../../src/protocol.ts", import.meta.url).href;
  const module = gossipWith("lastSent = value;", "host.setTimer(1, NaN);").replace("resonance-sim/protocol", source);
  const { code, stderr } = await runOf(module);
  expect(stderr).toContain(`gossip.ts:${lineOf(GOSSIP, "lastSent = value;")}:`);
  expect(code).toBe(2);
});
