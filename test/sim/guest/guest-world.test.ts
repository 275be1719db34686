// A guest is a user's program or firmware that runs on a simulated node; `toyGuest` makes one from a function that returns its callbacks.
// `treeOf()` is the lossless line 1 – 0 – 2 – 3, run for 300 s. `outage(node, from, to, keepsMemory)` takes times in seconds, S is one
// second in µs, and the digest is a hash of the run's events.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { SettingError } from "../../../models/base/setting-error.ts";
import { STORAGE_BYTES } from "../../../sim/guest/guest-host.ts";
import { guestProtocol, IDLE_NODE } from "../../../sim/guest/guest-protocol.ts";
import { Trace } from "../../../sim/trace/trace.ts";
import { runBuilt } from "../../../src/run/run.ts";
import { build } from "../../../src/run/setup/build.ts";
import { textsOf } from "../../support/diagnostics.ts";
import { FakeHost } from "../../support/fake-host.ts";
import { violationsOf } from "../../support/invariants.ts";
import { radioRecipe, radioWorldOf } from "../../support/radio-worlds.ts";
import { scenarioOf } from "../../support/scenarios.ts";
import { outage, S, simulate, toyGuest, treeOf } from "./toy-guest.ts";

/** A guest that is idle except on node 1. */
const guestOnNode1 = (make, traits = undefined) => toyGuest((host) => (host.address === 1 ? make(host) : {}), traits);

/** Runs the guest and returns the times of its reboots, all of which must be at node 1. */
function bootsOf(protocol, spec = treeOf()) {
  const boots = [];
  const world = simulate(spec, protocol, [{ booted: (node, atUs) => atUs > 0 && boots.push([node, atUs / S]) }]);
  expect(boots.every(([node]) => node === 1)).toBe(true);
  return { bootsS: boots.map(([, atS]) => atS), world };
}

describe("a crash", () => {
  const crashAfter = (delayS) =>
    guestOnNode1((host) => ({ start: () => host.setTimer(0, delayS * S), onTimer: () => host.crash("oops") }));

  it("reboots only its node, and does not count as an injected fault", () => {
    const { bootsS, world } = bootsOf(crashAfter(100));
    // A crashed node is down for 1 s.
    expect(bootsS).toEqual([101, 202]);
    expect(world.guests.result().crashes).toEqual([
      { place: "oops", reason: "oops", node: "node-1", atS: 100, times: 2 },
    ]);
    expect(world.effectiveFaults.size).toBe(0);
    expect(bootsOf(crashAfter(400)).world.guests.result()).toEqual({});
  });

  it("at boot is retried with exponential back-off, and no callback follows it", () => {
    const protocol = guestOnNode1((host) => {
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
    const protocol = guestOnNode1((host) => {
      let count = 0;
      return {
        start() {
          starts.push(++count);
          host.setTimer(0, 10 * S);
        },
        onTimer: () => host.crash("oops"),
      };
    });
    const keepsMemory = true;
    const faults = [...outage(1, 2, 3, keepsMemory), ...outage(1, 13.5, 20, keepsMemory)];
    expect(bootsOf(protocol, treeOf({ faults, durationUs: 25 * S })).bootsS).toEqual([3, 20]);
    // The count survives the first outage, but not the crash at 13 s.
    expect(starts).toEqual([1, 2, 1]);
  });

  it("is listed for a bounded number of crash sites", () => {
    let count = 0;
    const protocol = guestOnNode1((host) => ({ start: () => host.crash(`\x1b${count++}`) }));
    const { crashes } = simulate(treeOf({ durationUs: 3000 * S }), protocol).guests.result();
    // Twenty sites, and one entry for all others. The escape character in the reason becomes a space.
    expect(crashes).toHaveLength(21);
    expect(crashes.reduce((sum, { times }) => sum + times, 0)).toBe(count);
    expect(crashes[0].reason).toBe(" 0");
  });

  it("in the middle of radio traffic breaks no other invariant", async () => {
    const protocol = toyGuest((host) => {
      const crashOrDo = (work) => (host.random() < 0.1 ? host.crash("oops") : work?.());
      return {
        start: () => host.listen(80, true),
        onSample: () => crashOrDo(() => [host.broadcast(new Uint8Array(9), 0), host.connect(host.gateway, 80)]),
        onStreamOpen: (stream) => crashOrDo(() => host.writeStream(stream, new Uint8Array(200))),
        onStreamData: (stream) => crashOrDo(() => host.endStream(stream)),
        onFrame: () => crashOrDo(),
        onSendOutcome: () => crashOrDo(),
      };
    });
    // On 25 random radio networks. Each violation reads "invariant: details".
    const recipes = await fc.sample(radioRecipe, { seed: 51, numRuns: 25 });
    const violations = recipes.flatMap((recipe) => violationsOf(radioWorldOf(recipe), protocol));
    expect(new Set(violations.map((text) => text.split(":")[0]))).toEqual(new Set(["crash"]));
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
        // Must not reach the storage, which keeps a copy.
        value[0] = 99;
      },
    }));
    for (const _ of [1, 2]) simulate(treeOf({ faults: outage(1, 1, 2) }), protocol);
    // In each run, four nodes boot; node 1 boots again after its outage, and a third time after its crash.
    expect(counts).toEqual([1, 1, 1, 1, 2, 3, 1, 1, 1, 1, 2, 3]);
  });

  it("refuses what does not fit, and frees what is replaced or deleted", () => {
    const results = {};
    const protocol = guestOnNode1((host) => {
      const store = (key, size) => host.store(key, size && new Uint8Array(size));
      // The key takes one byte.
      const full = STORAGE_BYTES - 1;
      results.fills = store("a", full);
      results.replaces = store("a", full);
      results.storesTooMuch = store("a", full + 1);
      results.storesSecondKey = store("b", 1);
      results.bytesKept = host.load("a").length;
      results.deletes = store("a", undefined);
      results.fillsAfterDeletion = store("b", full);
      results.deletedValue = host.load("a");
    });
    simulate(treeOf(), protocol);
    expect(results).toStrictEqual({
      fills: true,
      replaces: true,
      storesTooMuch: false,
      storesSecondKey: false,
      bytesKept: STORAGE_BYTES - 1,
      deletes: true,
      fillsAfterDeletion: true,
      deletedValue: undefined,
    });
  });
});

it("host.random() uses an RNG stream that is independent of TCP, continues after a reboot, and is reseeded by a fork", () => {
  // Node 1 draws once at each of its two boots. A fork is a change of seed in mid-run.
  const drawsOf = ({ connects = false, changes = [] } = {}) => {
    const draws = [];
    const protocol = guestOnNode1((host) => ({
      start() {
        if (connects) host.connect(0, 1);
        draws.push(host.random());
      },
    }));
    simulate(treeOf({ faults: outage(1, 1, 2) }), protocol, [], changes);
    return draws;
  };
  const [first, second] = drawsOf();
  expect(second).not.toBe(first);
  expect(drawsOf({ connects: true })).toEqual([first, second]);
  expect(drawsOf({ changes: [{ atUs: S, seed: "other" }] })).toEqual([first, expect.not.closeTo(second, 9)]);
});

it("each run creates one runtime, and snapshots are restored if memory is kept", () => {
  const calls = [];
  const protocol = guestProtocol({}, () => {
    calls.push("begin");
    const create = (host) => ({ ...IDLE_NODE, snapshot: () => host.nameOf(host.addressOf(host.name)) });
    return { create, restore: (host, state) => calls.push(state) && create(host) };
  });
  for (const isKept of [true, false]) simulate(treeOf({ faults: outage(1, 1, 2, isKept) }), protocol);
  // Only the first run restores a snapshot, which holds the node's name.
  expect(calls).toEqual(["begin", "node-1", "begin"]);
  expect(() => protocol.create(new FakeHost({ name: "a" }))).toThrow(SettingError);
});

describe("the log", () => {
  it("keeps each node's latest lines, reports the number dropped, and does not change the digest", () => {
    const spec = treeOf();
    const chatty = guestOnNode1((host) => {
      for (let i = 0; i < 25_002; i++) host.log(`${i}\n`);
      host.log(`a\r\n${"b".repeat(1000)}`);
    });
    const world = simulate(spec, chatty);
    const texts = world.guests.logLines().map(({ text }) => text);
    // Each of four nodes keeps 25,000 lines of up to 500 characters. Of 25,004, four are dropped, and a first line reports that.
    expect(texts).toHaveLength(25_001);
    expect(texts[0]).toContain("4 ");
    expect(texts[1]).toBe("4");
    expect(texts.at(-2)).toBe("a");
    expect(texts.at(-1)).toHaveLength(500);
    const idle = guestOnNode1(() => ({}));
    expect(world.digest.total()).toBe(simulate(spec, idle).digest.total());
  });

  it("is in the trace, caused by its event", () => {
    const trace = new Trace(1000);
    simulate(
      treeOf({ trace }),
      guestOnNode1((host) => host.log("hello")),
    );
    const row = [...Array(trace.length).keys()].find((row) => trace.labelOf(row)?.text === "hello");
    expect(trace.row(row).node).toBe(1);
    const causeKind = trace.kindOf(trace.causeOf(row));
    expect(trace.kinds[causeKind].name).toBe("boot");
  });
});

it("crashes and logs appear in a run's result, warnings, violations and tables", () => {
  const text =
    "title: t\nduration: 20 s\nnodes: { count: 2 }\ntopology: { kind: line }\nsensor: { kind: vibration }\nprotocols: { send-all: }";
  const built = build(scenarioOf(text), () => "");
  const protocol = guestOnNode1((host) => ({
    start() {
      if (host.load("hasCrashed") !== undefined) return;
      host.store("hasCrashed", Buffer.of());
      host.crash("why", "where");
    },
  }));
  // The guest takes the place of send-all.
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
  expect(textsOf(result)).toContainEqual(expect.stringContaining("why"));
  expect(tables.logs).toMatchObject({ protocol: ["send-all"], text: [expect.stringContaining("why")] });
});
