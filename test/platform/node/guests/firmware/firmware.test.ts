/**
 * C firmware, compiled to WebAssembly, runs on simulated nodes. The fixtures are handlers.c and sketch.c; the setting CASE selects
 * their behaviour. `budget` limits the instructions per instant. A digest is a hash of a run's events.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { hunt } from "../../../../../src/features/hunt/index.ts";
import { run } from "../../../../../src/features/run/index.ts";
import { loadScenario } from "../../../../../src/platform/node/load-scenario.ts";
import { run as runForked } from "../../../../../src/run/run.ts";
import { build } from "../../../../../src/tools/build-firmware.ts";
import { calledIn } from "../../../../cli/call.ts";
import { temporaryFolder } from "../../../../cli/temporary.ts";
import { hasBinaryen, hasClang, titled } from "./toolchain.ts";

const { folder, write, remove } = temporaryFolder();
afterAll(remove);

const buildFixture = (name, ...variables) =>
  build(join(folder, name), () => readFileSync(join(import.meta.dirname, `${name}.c`), "utf8"), ...variables);

/** node-1, the gateway and node-2 in a line, at the addresses 0, 1 and 2. */
const scenarioFor = (name, settings = {}, more = {}) => ({
  title: name,
  seed: "firmware",
  duration: "20 s",
  warmup: "0 s",
  nodes: { count: 2, bootSpread: "0 s" },
  topology: { kind: "line", link: { kind: "ideal" } },
  sensor: { kind: "vibration", every: "5 s" },
  protocols: { fw: { firmware: `./${name}/${name}.wasm`, ...settings } },
  ...more,
});

function simulate(name, settings, more) {
  const { result, tables } = run(loadScenario(scenarioFor(name, settings, more), { directory: folder }), {
    isChecked: true,
  });
  const log = (node) => tables.logs.text.filter((_, row) => tables.logs.node[row] === node);
  return { ...result.protocols.fw, log };
}

const outage = (memory) => ({ faults: [{ kind: "down", who: ["node-1"], at: "3.5 s", for: "2 s", memory }] });
const resonance = (...words) => calledIn(folder, ...words, "--json");
const digestOf = ({ stdout }) => JSON.parse(stdout).protocols.fw.digest;

describe.skipIf(!hasClang)(titled("event-driven firmware"), () => {
  beforeAll(() => void buildFixture("handlers", "CFLAGS=-O2 -mbulk-memory"));
  const CASES = { ticks: 0, messages: 1, boots: 2, samples: 3, printf: 4, unreadFrames: 5, random: 6 };
  const withCase = (CASE, more) => simulate("handlers", { env: { CASE }, budget: 100_000 }, more);
  // Once a second, each node adds its address + 1 to a counter and logs it.
  const ticks = (step) => Array.from({ length: 19 }, (_, i) => `ticks ${step * (i + 1)}`);

  it("gives each node its own memory and timers", () => {
    const { log, violations } = withCase(CASES.ticks);
    expect(["node-1", "gateway", "node-2"].map((node) => log(node).slice(0, 19))).toEqual([1, 2, 3].map(ticks));
    expect(violations).toEqual([]);
  });

  it("sends and receives, reports send outcomes after the handler returns, and evaluates assertions", () => {
    const { log, violations, sometimes } = withCase(CASES.messages);
    // "hello" is read into 3 bytes, from address 0; a second read finds nothing.
    expect(log("gateway")).toEqual(["length 5", "hel 0", "then 0"]);
    expect(log("node-1")[0]).toBe("neighbours end -2");
    // Outcome 3 is DROPPED (there is no node 99), and 1 is SENT.
    expect(log("node-1").slice(1).join()).toMatch(/to 99,outcome 3/);
    expect(log("node-1").slice(1).join()).toMatch(/to 1,outcome 1/);
    expect(violations.map(({ property, node }) => [property, node])).toEqual([["is false", "node-1"]]);
    expect(sometimes).toEqual({ sends: 1 });
  });

  it.each([
    ["lost", 0],
    ["kept", 3],
  ])("keeps flash across an outage, and RAM if memory is %s", (memory, count) => {
    // Each boot logs the bytes read from flash, the boot count kept there, and the tick counter in RAM.
    const lines = ["read 0", "boots 1", "ticks 0", "read 4", "boots 2", `ticks ${count}`];
    expect(withCase(CASES.boots, outage(memory)).log("node-1")).toEqual(lines);
  });

  it("reads each sample once", () => {
    const { log, violations } = withCase(CASES.samples);
    const numbers = (name) =>
      log("node-1").flatMap((line) => (line.startsWith(name) ? Number(line.split(" ")[1]) : []));
    expect(numbers("ordinal")).toEqual([0, 1, 2, 3]);
    expect(new Set(numbers("value")).size).toBe(4);
    expect(violations).toEqual([]);
  });

  it("logs what printf writes", () => expect(withCase(CASES.printf).log("node-1")).toEqual(["é 1.50", "two", "lines"]));

  // 11 frames are sent to an inbox of 8.
  it("counts the frames that it leaves unread", () =>
    expect(withCase(CASES.unreadFrames).metrics.facts["inbox-full"]).toBe(3));

  it("draws random numbers that depend on seed and node", () => {
    const [one, same, other] = ["a", "a", "b"].map((seed) => withCase(CASES.random, { seed }).log);
    expect(one("node-1")).toEqual(same("node-1"));
    expect(new Set([one("node-1"), one("node-2"), other("node-1")].map(String)).size).toBe(3);
  });

  it.each(
    [
      ["a null pointer", /out of bounds in misbehave\(\) < on_timer\(\) of handlers.wasm$/],
      ["a write just beyond RAM", /out of bounds in misbehave/],
      ["a wild pointer", /out of bounds in misbehave/],
      ["a memset beyond RAM", /out of bounds/],
      ["waiting for millis()", /budget/],
      ["an endless loop", /budget .* in misbehave/],
      ["a timer loop without delay", /budget/],
      ["a stack overflow", /out of bounds in deepen/],
      ["a division by zero", /zero/],
      ["assert()", /abort/],
      ["a null frame", /outside RAM in misbehave/],
      ["an empty frame", /empty frame/],
      ["a negative timer", /timer/],
      ["an unknown sample", /report_published/],
      ["retrying a dropped frame at once", /budget/],
      ["a wild function pointer", /misbehave/],
      ["sending without end", /budget/],
      ["endless recursion", /recurse/],
    ].map((row, i) => [...row, 10 + i]), // CASE 10 and up: node-1 misbehaves at its second tick
  )("reboots only the node with %s", (_, reason, number) => {
    const { crashes, violations, log } = withCase(number);
    expect(crashes).toMatchObject([{ node: "node-1", reason: expect.stringMatching(reason) }]);
    expect(new Set(violations.map(({ invariant }) => invariant))).toEqual(new Set(["crash"]));
    const counted = (node) => log(node).filter((line) => line.startsWith("ticks"));
    expect(counted("node-1").slice(0, 4)).toEqual(["ticks 1", "ticks 2", "ticks 1", "ticks 2"]);
    expect(counted("node-2").slice(0, 19)).toEqual(ticks(3));
  });

  it.each([[{ env: { ABSENT: 1 } }], [{ env: { CASE: "one" } }], [{ poll: "1 s" }]])("refuses %j", (settings) => {
    expect(() => simulate("handlers", settings)).toThrow(`protocols.fw.${Object.keys(settings)[0]}`);
  });
});

describe.skipIf(!hasBinaryen)(titled("a sketch that blocks", hasBinaryen), () => {
  beforeAll(() => void buildFixture("sketch", "STACK=8192"));
  const withCase = (CASE, more) => simulate("sketch", { env: { CASE }, budget: 100_000 }, more);

  it("keeps its stack and heap while other nodes and its own handlers run", () => {
    const { log, violations } = withCase(0, { sensor: { kind: "none" } });
    // Each loop() logs millis(), a heap total that grows by 6 × (address + 1), and the number of timer interrupts.
    expect(log("node-1").slice(0, 2)).toEqual(["1250 6 1", "2750 12 1"]);
    expect(log("node-2").slice(0, 2)).toEqual(["1250 18 1", "2750 36 1"]);
    expect(violations).toEqual([]);
  });

  it.each([
    ["lost", 0],
    ["kept", 1],
  ])("restarts after an outage in delay(), with memory %s", (memory, interrupts) => {
    const { log, crashes } = withCase(0, { sensor: { kind: "none" }, ...outage(memory) });
    expect(log("node-1")[2]).toEqual(`1250 6 ${interrupts + 1}`);
    expect(crashes).toBeUndefined();
  });

  it("calls loop() at the poll interval", () => {
    const { log } = simulate("sketch", { env: { CASE: 3 }, poll: "100 ms" }, { sensor: { kind: "none" } });
    // The fifth call: 250 ms in setup(), then 4 × 100 ms.
    expect(log("node-1")).toEqual(["650"]);
  });

  it.each([
    // 1: delay() in a timer handler. 2: delay() 40 calls deep. 4: an endless loop of delay(0).
    [1, /outside setup/],
    [2, /DELAY_BYTES/],
    [4, /budget/],
  ])("crashes in case %i", (number, reason) => expect(withCase(number).crashes[0].reason).toMatch(reason));

  it("continues identically from a fork of its memory, but refuses other firmware", () => {
    const load = (name, settings) => loadScenario(scenarioFor(name, settings), { directory: folder });
    const { scenario, text } = load("sketch");
    const logWith = (...later) => {
      const forks = later.map((one) => ({ atUs: 2e6, scenario: one.scenario }));
      const texts = (...file) => (file[0].includes("sketch") ? text : later[0].text)(...file);
      return runForked(scenario, texts, { tables: true, forks }).tables.logs;
    };
    const whole = logWith();
    expect(whole.text.length).toBeGreaterThan(30);
    expect(logWith(load("sketch", { budget: 999_999 }))).toEqual(whole);
    build(join(folder, "other"), () => '#include "resonance.h"\nvoid setup(void) {}');
    const other = load("sketch", { firmware: "./other/other.wasm" });
    expect(() => logWith(other)).toThrow("protocols.fw.firmware");
  });
});

describe.skipIf(!hasClang)(titled("the example"), () => {
  // "sound" is the example as shipped, and "wraps" a copy whose comparison fails when millis() wraps.
  const WRAP_SAFE = "millis() - sent_at < HEARTBEAT_MS";
  beforeAll(() => {
    build(join(folder, "sound"), (example) => example);
    build(join(folder, "wraps"), (example) => example.replace(WRAP_SAFE, "millis() < sent_at + HEARTBEAT_MS"));
  });

  it("delivers in its scenario", async () => {
    const words = ["--set", "duration=6 min", "--set", "nodes.count=4"];
    const { code, stdout } = await resonance("run", "./sound/sound.yaml", ...words, "--check");
    const { transmissions, deliveries } = JSON.parse(stdout).protocols.sound.metrics;
    expect(code).toBe(0);
    expect(deliveries).toEqual(transmissions);
    expect(transmissions).toBeGreaterThanOrEqual(8);
  });

  it("runs its scenario as shipped without a warning", async () => {
    const { diagnostics } = JSON.parse((await resonance("run", "./sound/sound.yaml")).stdout);
    expect(diagnostics.filter(({ level }) => level === "warning")).toEqual([]);
  });

  it("has the same digest whether or not it is checked, and another with another setting", async () => {
    write("sound.yaml", JSON.stringify(scenarioFor("sound", {}, { duration: "2 min" })));
    const digests = [];
    for (const words of [[], ["--check"], ["--set", "protocols.fw.env.DELTA=0"]])
      digests.push(digestOf(await resonance("run", "./sound.yaml", ...words)));
    const [plain, checked, otherSetting] = digests;
    expect(checked).toBe(plain);
    expect(otherSetting).not.toBe(plain);
  });

  it("survives a hunt that finds a planted counter-wrap bug", async () => {
    const { protocols, ...rest } = scenarioFor("sound", {}, { duration: "12 min" });
    const both = { sound: protocols.fw, wraps: scenarioFor("wraps").protocols.fw };
    const file = write("hunt.yaml", JSON.stringify({ ...rest, protocols: both }));
    const { findings } = await hunt(file, { runs: 80, workers: 1, throws: false });
    expect(findings).toMatchObject([{ protocol: "wraps", property: "heartbeats keep their interval" }]);
    expect(findings[0].text).toContain("uptime-wrap");
  });
});

describe.skipIf(!hasClang)(titled("firmware with its own traffic and metrics"), () => {
  beforeAll(() => void buildFixture("own-traffic"));
  const withEnv = (env, more) => simulate("own-traffic", { env }, more);

  it.each([
    ["NO_SAMPLE beside a sensor", {}, {}],
    ["any ordinal without a sensor", { ORDINAL: 99 }, { sensor: "none" }],
  ])("gets PDR and latency for messages with %s", (_, env, more) => {
    const { metrics, crashes } = withEnv(env, more);
    expect(crashes).toBeUndefined();
    expect(metrics).toMatchObject({ transmissions: 12, deliveryRatio: 1, latencyS: { count: 12 } });
    expect(metrics.recorded.ratio).toMatchObject({ count: 12, mean: 7.5 });
  });

  it("reads its position and battery", () => {
    expect(withEnv({}).metrics.recorded).toMatchObject({
      x: { max: -1 },
      battery: { min: -1, max: expect.closeTo(1) },
    });
    const nodes = { count: 2, placement: { kind: "line", spacing: "4 m" } };
    const scenario = { ...scenarioFor("own-traffic"), nodes, channel: { environment: "office" } };
    delete scenario.topology;
    const { tables } = run(loadScenario(scenario, { directory: folder }));
    const { node, name, value } = tables.recorded;
    const read = (axis) => tables.nodes.node.map((one) => value.find((_, i) => node[i] === one && name[i] === axis));
    expect([read("x"), read("y")]).toEqual([[...tables.nodes.xM], [...tables.nodes.yM]]);
  });

  it.each([
    [{ ORDINAL: 99 }, /report_published.*NO_SAMPLE/],
    [{ DIVISOR: 0 }, /record_value.*ratio.*Infinity/],
  ])("crashes on an invalid call: %o", (env, reason) => {
    expect(withEnv(env).crashes.map((crash) => crash.reason)).toEqual([expect.stringMatching(reason)]);
  });
});
