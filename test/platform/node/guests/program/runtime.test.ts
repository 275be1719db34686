/**
 * `runCode` runs JavaScript on a simulated network of four nodes: a string on node-1, or code by node name ("*" for all).
 * `sim` is the simulator's API. `lines` is what node-1 logged, and `logs` what each node logged.
 */
import { createRequire } from "node:module";
import { setImmediate as realLoop } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { describe, expect, it, vi } from "vitest";
import { programOf, readGuest } from "../../../../../src/platform/node/guests/guest-code.ts";
import { SIMULATED_MODULES, shareModule } from "../../../../../src/platform/node/guests/program/bundle-format.ts";
import { outage } from "../../../../sim/guest/toy-guest.ts";
import { runCode } from "./run-code.ts";

describe("the event loop", () => {
  it("runs ticks, promise jobs, immediates and timers in Node's order", () => {
    const { lines } = runCode(`setTimeout(() => {
      setTimeout(() => log("timer"));
      setImmediate(() => { log("immediate"); process.nextTick(log, "its tick"); });
      setImmediate(log, "second immediate");
      clearImmediate(setImmediate(log, "cleared"));
      Promise.resolve().then(() => { process.nextTick(log, "late tick"); queueMicrotask(() => log("job")); });
      process.nextTick(() => process.nextTick(log, "tick"));
    })`);
    expect(lines).toEqual(["tick", "job", "late tick", "immediate", "its tick", "second immediate", "timer"]);
  });

  it("repeats, refreshes and clears timers on virtual time", () => {
    const { lines } =
      runCode(`const start = Date.now(), at = (name) => log(name, Date.now() - start, performance.now());
      const interval = setInterval(at, 1000, "interval"), late = setTimeout(at, 700, "refreshed");
      setTimeout(() => late.refresh(), 500);
      setTimeout(clearInterval, 2500, +interval);
      setTimeout(at, 2 ** 31, "overflow");
      setTimeout(() => log(process.hrtime([1, 5e8]), process.hrtime.bigint(), process.uptime()), 3250);`);
    expect(lines).toEqual([
      // As in Node, a delay of 2³¹ ms or more becomes 1 ms.
      "overflow 1 1",
      "interval 1000 1000",
      "refreshed 1200 1200",
      "interval 2000 2000",
      "[ 1, 750000000 ] 3250000000n 3.25",
    ]);
  });
});

describe("a program has no access", () => {
  const WASM = "Uint8Array.of(0, 97, 115, 109, 1, 0, 0, 0)";
  /** Awaited expressions, and the ms that each takes. */
  const CASES = [
    [`Promise.resolve("a").then(Buffer.from)`, 0],
    [`require("util").promisify((done) => done())()`, 0],
    [`require("util").promisify(setTimeout)(5)`, 5],
    [`require("events").once(new (require("stream").PassThrough)().resume().end(), "end")`, 0],
    [`require("stream").Readable.from([1, 2]).toArray()`, 0],
    [`require("stream/promises").finished(require("stream").Readable.from([1]).resume())`, 0],
    [`new Promise((done) => AbortSignal.timeout(7).addEventListener("abort", done))`, 7],
    [`require("timers/promises").setTimeout(9, 0, { signal: AbortSignal.timeout(3) }).catch(() => {})`, 3],
    [`(async () => { for await (const _ of require("timers/promises").setInterval(4)) break; })()`, 4],
    [
      `(async () => { const e = new (require("events"))(); setTimeout(() => e.emit("x"), 2); for await (const _ of require("events").on(e, "x")) break; })()`,
      2,
    ],
    [`new Promise((done) => require("crypto").randomBytes(4, done))`, 0],
    [`new Promise((done) => require("crypto").createHash("md5").end("a").on("data", done))`, 0],
    [`require("dns/promises").lookup("localhost")`, 0],
    [`WebAssembly.compile(${WASM})`, 0],
    [`WebAssembly.instantiate(${WASM})`, 0],
  ];

  it("to the real event loop", () => {
    const steps = CASES.map(([code]) => `start = Date.now(); await ${code}; log(Date.now() - start);`);
    const { lines, crashes } = runCode(`let start; ${steps.join("\n")}`);
    expect(crashes).toEqual([]);
    expect(lines.map((ms, i) => [CASES[i][0], Number(ms)])).toEqual(CASES);
  });

  it("to the real event loop, so awaiting a promise of the host process never resumes (negative control)", () => {
    expect(runCode(`await Buffer.from.constructor("return Promise.resolve()")(); log("done")`).lines).toEqual([]);
  });

  it("to the real process", async () => {
    const [before, onRejection] = [process.nextTick, vi.fn()];
    process.on("unhandledRejection", onRejection);
    const { crashes } = runCode(`Promise.reject(1); Promise.reject(2).constructor; throw 3`, { seconds: 0.5 });
    await realLoop();
    process.off("unhandledRejection", onRejection);
    expect(crashes).toHaveLength(1);
    expect(onRejection.mock.calls).toEqual([]);
    expect(process.nextTick).toEqual(before);
  });

  it("to the machine's clock, time zone or folder", () => {
    vi.stubEnv("TZ", "Asia/Tokyo");
    const { lines } = runCode(
      `const now = new Date();
      log(now.toISOString(), now.getHours(), now.getTimezoneOffset(), now instanceof Date);
      log(Date());
      log(new Intl.DateTimeFormat().format(), now.toLocaleTimeString("en-GB"), (1234.5).toLocaleString());
      log(+new Date(1970, 0, 1), +new Date("1970-01-01T00:00"), Date.parse("Jan 1 1970"), Date.parse("1970-01-01T01:00+01:00"));
      log(require("path").resolve("a"), new Error("e").stack.split("\\n").length);`,
      { epochMs: Date.UTC(2001, 1, 3, 20) },
    );
    vi.unstubAllEnvs();
    expect(lines).toEqual([
      "2001-02-03T20:00:00.000Z 20 0 true",
      "Sat Feb 03 2001 20:00:00 GMT+0000",
      "2/3/2001 20:00:00 1,234.5",
      "0 0 0 0",
      "/a 2",
    ]);
  });

  it("to the machine's clock or time zone through Temporal", () => {
    vi.stubEnv("TZ", "Asia/Tokyo");
    const { lines, crashes } = runCode(
      `const { Now } = Temporal;
      setTimeout(() => {
        for (const name of Object.getOwnPropertyNames(Now).sort()) log(name, String(Now[name]()));
        log(String(Now.plainTimeISO("Europe/Berlin")), Now.instant().epochMilliseconds - Date.now());
        for (const time of [Now.instant(), Now.zonedDateTimeISO(), Now.plainTimeISO()])
          log(time.toLocaleString("en-GB", { hour: "numeric" }));
      }, 1500);`,
      { epochMs: Date.UTC(2001, 1, 3, 20) },
    );
    vi.unstubAllEnvs();
    expect(crashes).toEqual([]);
    // The simulator keeps its own clock.
    expect(Temporal.Now.instant().epochMilliseconds).toBeGreaterThan(Date.UTC(2020));
    expect(lines).toEqual([
      "instant 2001-02-03T20:00:01.5Z",
      "plainDateISO 2001-02-03",
      "plainDateTimeISO 2001-02-03T20:00:01.5",
      "plainTimeISO 20:00:01.5",
      "timeZoneId UTC",
      "zonedDateTimeISO 2001-02-03T20:00:01.5+00:00[UTC]",
      "21:00:01.5 0",
      ...["20", "20", "20"],
    ]);
  });

  it("to real randomness", () => {
    const draws = [
      "Math.random()",
      "crypto.randomUUID()",
      "crypto.getRandomValues(new Uint32Array(1))[0]",
      `require("crypto").randomInt(1e9)`,
      `require("crypto").randomBytes(8).toString("hex")`,
    ];
    const draw = (seed) => runCode({ "*": draws.map((one) => `log(${one})`).join(";") }, { seed }).logs;
    const [first, again, other] = ["a", "a", "b"].map(draw);
    expect(again).toEqual(first);
    // All values differ: 2 seeds × 4 nodes × each kind of draw.
    expect(new Set([first, other].flatMap(Object.values).flat()).size).toBe(2 * 4 * draws.length);
    expect(first["node-1"][1]).toMatch(/^[\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}$/);
  });

  it("to other nodes, through globals or the environment", () => {
    const code = `globalThis.count = (globalThis.count ?? 0) + 1; process.env.A += "!"; setTimeout(() => log(count, process.env.A, typeof missing))`;
    expect(Object.values(runCode({ "*": code }, { env: { A: "a" } }).logs)).toEqual(Array(4).fill(["1 a! undefined"]));
  });

  it("to unsupported modules, which throw when they are used", () => {
    const calls = [
      `require("tls").connect()`,
      `require("fs").promises.readFile()`,
      `require("crypto").generateKeyPair()`,
      `require("assert").strict.rejects()`,
      `fetch()`,
      `new (class extends require("http").Agent {})()`,
    ];
    const { lines } = runCode(
      calls
        .map((call) => `try { ${call} } catch (error) { log(error instanceof Error, error.message.split(" ")[0]) }`)
        .join(""),
    );
    expect(lines).toEqual(
      ["tls.connect", "fs.promises.readFile", "crypto.generateKeyPair", "assert.rejects", "fetch", "http.Agent"].map(
        (name) => `true ${name}`,
      ),
    );
  });
});

it("provides each module that the loader accepts", () => {
  const names = JSON.stringify([...SIMULATED_MODULES, "tls"]);
  expect(runCode(`for (const name of ${names}) if (require(name).unknown) log(name)`)).toMatchObject({
    lines: ["tls"],
    crashes: [],
  });
});

describe("a crash", () => {
  it.each([
    ["top-level code", `null.x`, "TypeError"],
    ["a timer", `setTimeout(() => JSON.parse("{"))`, "SyntaxError"],
    ["a function of Node's", `setImmediate(() => Buffer.alloc(1).readInt32BE())`, "RangeError"],
    ["an async function", `(async () => { await 0; throw new Error("x"); })()`, "Error"],
    [
      "a rejection that is handled too late",
      `const p = Promise.reject(new Error("x")); setTimeout(() => p.catch(log))`,
      "Error",
    ],
    [
      "a rejection with one unhandled branch",
      `const p = Promise.reject(new Error("x")); p.catch(() => {}); p.then(log)`,
      "Error",
    ],
    ["a rejection that is only passed on", `Promise.resolve(Promise.reject(new Error("x")))`, "Error"],
    ["an abort listener", `AbortSignal.timeout(1).addEventListener("abort", () => null.x)`, "TypeError"],
    ["a refused connection", `require("net").connect(1)`, "Error"],
    ["endless recursion", `(function f() { f(); })()`, "RangeError"],
    ["an exit code", `process.exit(3)`, "Error"],
    ["an invalid delivery", `sim.deliver("node-1", 0.5, 1)`, "TypeError"],
  ])("in %s names the line, and ends that node only", (_, code, type) => {
    const { crashes, logs } = runCode(
      { "*": `setTimeout(log, 100, "alive")`, "node-1": `\n${code}` },
      { seconds: 0.5 },
    );
    expect(crashes).toMatchObject([{ node: "node-1", place: `${type} at app.ts:3` }]);
    expect(Object.keys(logs).filter((name) => logs[name].includes("alive"))).toHaveLength(3);
    expect(logs["node-1"].join()).not.toContain(process.cwd());
  });

  it("does not follow from a rejection that is handled", () => {
    const { lines, crashes } = runCode(`const fail = async () => { await 0; throw 1; }, quiet = () => {};
      try { await fail(); } catch {}
      try { for await (const _ of [fail()]); } catch {}
      await Promise.allSettled([fail(), Promise.any([fail()]), Promise.race([fail(), fail()]), fail().finally(quiet)]);
      const early = Promise.reject(1); await 0; early.catch(quiet);
      try { await (class extends Promise {}).reject(1); } catch {}
      try { await { then: (_, reject) => reject(1) }; } catch {}
      process.on("unhandledRejection", (reason) => log("rejection", reason)).on("uncaughtException", (error) => log("exception", error));
      fail(); setTimeout(() => { throw 2; });`);
    expect(lines).toEqual(["rejection 1", "exception 2"]);
    expect(crashes).toEqual([]);
  });

  it("cancels queued work, and restarts the program with only its storage", () => {
    const { lines } = runCode(`const boots = Number(sim.storage.get("boots") ?? 0) + 1;
      sim.storage.set("boots", String(boots));
      log("boot", boots, globalThis.kept);
      globalThis.kept = true;
      if (boots < 3) setTimeout(() => { Promise.resolve().then(() => sim.storage.delete("boots")); setImmediate(log, "boot late"); throw 1; });`);
    expect(lines.filter((line) => line.startsWith("boot"))).toEqual([1, 2, 3].map((n) => `boot ${n} undefined`));
  });

  it("ends an endless loop of immediates, whereas process.exit(0) is not a crash", () => {
    const { crashes, logs } = runCode(
      {
        "node-1": `(function again() { setImmediate(again); })()`,
        "node-2": `setTimeout(log, 1, "late"); process.exit(); log("after")`,
      },
      { seconds: 0.5 },
    );
    expect(crashes.map(({ node }) => node)).toEqual(["node-1"]);
    expect(logs["node-2"]).toBeUndefined();
  });
});

it.each([
  [true, ["1", "2", "3"]],
  [false, ["1", "1", "2"]],
])("an outage that keeps the memory (%s) keeps the heap and restarts the timers", (isKept, counts) => {
  // The interval fires at 1, 4 and 5 s.
  const [node, fromS, untilS] = [1, 1.5, 3];
  const faults = outage(node, fromS, untilS, isKept);
  expect(runCode(`let n = 0; setInterval(() => log(++n), 1000)`, { seconds: 5.5, faults }).lines).toEqual(counts);
});

it("the timestamps of samples advance when the clock is set back, unlike Date.now()", () => {
  const faults = [{ kind: "clock", nodes: [1], atUs: 2.5e6, untilUs: 9e6, aheadUs: -60e6, driftPpm: 0 }];
  const { lines } = runCode(`sim.onSample((sample) => log(sample.timestampMs, Date.now()))`, {
    samples: 5,
    seconds: 5,
    faults,
  });
  const advances = (column) =>
    lines.map((line) => Number(line.split(" ")[column])).every((ms, i, all) => i === 0 || ms > all[i - 1]);
  expect(lines.length).toBeGreaterThanOrEqual(4);
  expect({ samples: advances(0), dateNow: advances(1) }).toEqual({ samples: true, dateNow: false });
});

it("a node does not build mqtt-packet's table of 65,536 buffers, and writes the same bytes", () => {
  const { code } = programOf(readGuest(fileURLToPath(new URL("./packet-probe.mjs", import.meta.url)), "program").text);
  expect(runCode(`await (async function () {${code}\n})()`).lines).toEqual(["40020102 false"]);
});

it("a program sees Node's version", () => {
  expect(runCode("log(process.version, process.versions.node)").lines).toEqual([
    `${process.version} ${process.versions.node}`,
  ]);
});

it("a stateless package is evaluated once per simulation, and other files are not shared", () => {
  const file = (name) => createRequire(import.meta.url).resolve(name);
  const wrapped = shareModule(file("readable-stream"), `log("evaluated"); module.exports = sim.name`);
  const { logs } = runCode({ "*": `const module = {}; ${wrapped} log(module.exports)` });
  const [first, ...names] = Object.values(logs).flat();
  expect(first).toBe("evaluated");
  expect(names).toHaveLength(4);
  expect(new Set(names).size).toBe(1);
  // This version of mqtt-packet is an ES module.
  for (const name of ["mqtt", "mqtt-packet"]) expect(shareModule(file(name), "")).toBeUndefined();
});
