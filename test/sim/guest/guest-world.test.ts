/**
 * A guest is a user's program or firmware that runs on a simulated node. `treeOf()` is the line 1 – 0 – 2 – 3, run for 300 s.
 * `outage(node, from, to, keepsMemory)` takes times in seconds.
 */
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { SettingError } from "../../../models/base/setting-error.ts";
import { STORAGE_BYTES } from "../../../sim/guest/guest-host.ts";
import { guestProtocol, IDLE_NODE } from "../../../sim/guest/guest-protocol.ts";
import { Trace } from "../../../sim/trace/trace.ts";
import { runBuilt } from "../../../src/run/run.ts";
import { build } from "../../../src/run/setup/build.ts";
import { FakeHost } from "../../support/fake-host.ts";
import { violationsOf } from "../../support/invariants.ts";
import { radioRecipe, radioWorldOf } from "../../support/radio-worlds.ts";
import { scenarioOf } from "../../support/scenarios.ts";
import { outage, S, simulate, toyGuest, treeOf } from "./toy-guest.ts";

/** A guest that is idle except on node 1. */
const onOne = (make, traits = undefined) => toyGuest((host) => (host.address === 1 ? make(host) : {}), traits);

function bootsOf(protocol, spec = treeOf()) {
  const boots = [];
  const world = simulate(spec, protocol, [{ booted: (node, atUs) => atUs > 0 && boots.push([node, atUs / S]) }]);
  expect(boots.every(([node]) => node === 1)).toBe(true);
  return { bootsS: boots.map(([, atS]) => atS), world };
}

describe("a crash", () => {
  const crashAfter = (delayS) =>
    onOne((host) => ({ start: () => host.setTimer(0, delayS * S), onTimer: () => host.crash("oops") }));

  it("reboots only its node, and does not count as an injected fault", () => {
    const { bootsS, world } = bootsOf(crashAfter(100));
    // A crashed node is down for 1 s.
    expect(bootsS).toEqual([101, 202]);
    expect(world.guests.result().crashes).toEqual([
      { place: "oops", reason: "oops", node: "node-1", atS: 100, times: 2 },
    ]);
    expect(world.failures.effectiveFaults.size).toBe(0);
    expect(bootsOf(crashAfter(400)).world.guests.result()).toEqual({});
  });

  it("at boot is retried with exponential back-off, and no callback follows it", () => {
    const protocol = onOne((host) => {
      host.crash("first");
      host.crash("second");
      return { start: expect.unreachable, onSample: expect.unreachable };
    });
    const { bootsS, world } = bootsOf(protocol);
    // The downtime doubles from 1 s up to 64 s.
    expect(bootsS).toEqual([1, 3, 7, 15, 31, 63, 127, 191, 255]);
    expect(world.guests.result().crashes).toMatchObject([{ reason: "first", times: 10 }]);
  });

  it("loses the memory even if it overlaps an outage that would keep it", () => {
    const starts = [];
    const protocol = onOne((host) => {
      let count = 0;
      return { start: () => [starts.push(++count), host.setTimer(0, 10 * S)], onTimer: () => host.crash("oops") };
    });
    const faults = [...outage(1, 2, 3, true), ...outage(1, 13.5, 20, true)];
    expect(bootsOf(protocol, treeOf({ faults, durationUs: 25 * S })).bootsS).toEqual([3, 20]);
    // The count survives the first outage, but not the crash at 13 s.
    expect(starts).toEqual([1, 2, 1]);
  });

  it("is listed for a bounded number of crash sites", () => {
    let count = 0;
    const protocol = onOne((host) => ({ start: () => host.crash(`\x1b${count++}`) }));
    const { crashes } = simulate(treeOf({ durationUs: 3000 * S }), protocol).guests.result();
    // Twenty sites, and one entry for all others. The escape character in the reason becomes a space.
    expect([crashes.length, crashes.reduce((sum, { times }) => sum + times, 0)]).toEqual([21, count]);
    expect(crashes[0].reason).toBe(" 0");
  });

  it("in the middle of radio traffic breaks no other invariant", () => {
    const protocol = toyGuest((host) => {
      const act = (work) => (host.random() < 0.1 ? host.crash("oops") : work?.());
      return {
        start: () => host.listen(80, true),
        onSample: () => act(() => [host.broadcast(new Uint8Array(9), 0), host.connect(host.gateway, 80)]),
        onStreamOpen: (stream) => act(() => host.writeStream(stream, new Uint8Array(200))),
        onStreamData: (stream) => act(() => host.endStream(stream)),
        onFrame: () => act(),
        onSendOutcome: () => act(),
      };
    });
    const kinds = fc
      .sample(radioRecipe, { seed: 51, numRuns: 25 })
      .flatMap((recipe) => violationsOf(radioWorldOf(recipe), protocol));
    expect(new Set(kinds.map((text) => text.split(":")[0]))).toEqual(new Set(["crash"]));
  });
});

describe("storage", () => {
  it("survives outages and crashes, and is separate for each node and run", () => {
    const counts = [];
    const protocol = toyGuest((host) => ({
      start() {
        const value = Buffer.of((host.load("boots")?.[0] ?? 0) + 1);
        host.store("boots", value);
        counts.push(value[0]);
        if (value[0] === 2) host.crash("oops");
        value[0] = 99;
      },
    }));
    for (const _ of [1, 2]) simulate(treeOf({ faults: outage(1, 1, 2) }), protocol);
    // In each run, four nodes boot; node 1 boots again after its outage, and a third time after its crash.
    expect(counts).toEqual([1, 1, 1, 1, 2, 3, 1, 1, 1, 1, 2, 3]);
  });

  it("refuses what does not fit, and frees what is replaced or deleted", () => {
    let results = [];
    const protocol = onOne((host) => {
      const store = (key, size) => host.store(key, size && new Uint8Array(size));
      // The key takes one byte.
      const full = STORAGE_BYTES - 1;
      results = [store("a", full), store("a", full), store("a", full + 1), store("b", 1), host.load("a").length];
      results.push(store("a", undefined), store("b", full), host.load("a"));
    });
    simulate(treeOf(), protocol);
    expect(results).toEqual([true, true, false, false, STORAGE_BYTES - 1, true, true, undefined]);
  });
});

it("host.random() uses an RNG stream that is independent of TCP, continues after a reboot, and is reseeded by a fork", () => {
  const drawsOf = (connects, changes = []) => {
    const draws = [];
    const protocol = onOne((host) => ({ start: () => [connects && host.connect(0, 1), draws.push(host.random())] }));
    simulate(treeOf({ faults: outage(1, 1, 2) }), protocol, [], changes);
    return draws;
  };
  const [first, second] = drawsOf(false);
  expect(second).not.toBe(first);
  expect(drawsOf(true)).toEqual([first, second]);
  expect(drawsOf(false, [{ atUs: S, seed: "other" }])).toEqual([first, expect.not.closeTo(second, 9)]);
});

it("each run creates one runtime, and snapshots are restored if memory is kept", () => {
  const calls = [];
  const protocol = guestProtocol({}, () => {
    calls.push("begin");
    const create = (host) => ({ ...IDLE_NODE, snapshot: () => host.nameOf(host.addressOf(host.name)) });
    return { create, restore: (host, state) => calls.push(state) && create(host) };
  });
  for (const isKept of [true, false]) simulate(treeOf({ faults: outage(1, 1, 2, isKept) }), protocol);
  expect(calls).toEqual(["begin", "node-1", "begin"]);
  expect(() => protocol.create(new FakeHost({ name: "a" }))).toThrow(SettingError);
});

describe("the log", () => {
  it("keeps each node's latest lines, reports the number dropped, and does not change the digest", () => {
    const spec = treeOf();
    const chatty = onOne((host) => {
      for (let i = 0; i < 25_002; i++) host.log(`${i}\n`);
      host.log(`a\r\n${"b".repeat(1000)}`);
    });
    const world = simulate(spec, chatty);
    const texts = world.guests.logLines().map(({ text }) => text);
    // Each of four nodes keeps 25,000 lines of up to 500 characters. Of 25,004, four are dropped, and a first line reports that.
    expect(texts).toHaveLength(25_001);
    expect([texts[0], texts[1], texts.at(-2), texts.at(-1).length]).toEqual([
      expect.stringContaining("4 "),
      "4",
      "a",
      500,
    ]);
    expect(world.digest.total()).toBe(simulate(spec, onOne(Object)).digest.total());
  });

  it("is in the trace, caused by its event", () => {
    const trace = new Trace(1000);
    simulate(
      treeOf({ trace }),
      onOne((host) => host.log("hello")),
    );
    const row = [...Array(trace.length).keys()].find((row) => trace.labelOf(row)?.text === "hello");
    expect([trace.row(row).node, trace.kinds[trace.kindOf(trace.causeOf(row))].name]).toEqual([1, "boot"]);
  });
});

it("crashes and logs appear in a run's result, warnings, violations and tables", () => {
  const text =
    "title: t\nduration: 20 s\nnodes: { count: 2 }\ntopology: { kind: line }\nsensor: { kind: vibration }\nprotocols: { send-all: }";
  const built = build(scenarioOf(text), () => "");
  const protocol = onOne((host) => ({
    start: () => host.load("x") ?? [host.store("x", Buffer.of()), host.crash("why", "where")],
  }));
  const steps = runBuilt(
    { ...built, protocols: [{ ...built.protocols[0], protocol }] },
    { isChecked: true, tables: true },
  );
  let step = steps.next();
  while (!step.done) step = steps.next();
  const { result, tables } = step.value;
  expect(result.protocols["send-all"]).toMatchObject({
    crashes: [{ place: "where", times: 1 }],
    violations: [{ invariant: "crash", property: "where" }],
  });
  expect(result.warnings).toContainEqual(expect.stringContaining("why"));
  expect(tables.logs).toMatchObject({ protocol: ["send-all"], text: [expect.stringContaining("why")] });
});
