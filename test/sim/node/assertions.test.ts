// Assertions that a protocol makes about itself. `node` gives each node's callbacks; `check` sees the snapshots of all live nodes.
// Each run lasts 100 s (S is one second in µs), on a lossless line whose gateway is node 0. The digest is a hash of the run's events.
import { describe, expect, it } from "vitest";
import { Assertions } from "../../../sim/node/assertions.ts";
import { defineProtocol } from "../../../sim/protocol/custom/define-protocol.ts";
import { World } from "../../../sim/world.ts";
import { PLAIN, worldOf } from "../../support/worlds.ts";

const S = 1e6;

function outcomeOf(definition, { faults = [], nodes = 2, isChecked = true, statesMax = undefined, ...recipe } = {}) {
  const protocol = defineProtocol({ summary: "", ...definition }).build({}, {});
  const world = new World({ ...worldOf({ ...PLAIN, nodes, ...recipe }), durationUs: 100 * S, faults }, protocol);
  const failures = [];
  if (isChecked)
    world.assertions = new Assertions(
      world,
      (kind, name, node, atUs) => failures.push({ kind, name, node, atS: atUs / S }),
      statesMax,
    );
  world.run();
  world.assertions?.end();
  const verdicts = Object.fromEntries(world.assertions?.verdicts.eventually ?? []);
  return {
    failures,
    verdicts,
    always: Object.fromEntries(world.assertions?.verdicts.always ?? []),
    timesTrue: Object.fromEntries(world.assertions?.timesTrue ?? []),
    digest: world.digest.total(),
  };
}

/** Nodes whose state turns true and false in turn at the given times, in s. */
const togglingAt = (toggleTimesS) => (host) => {
  let isRaised = false;
  return {
    start: () => toggleTimesS[host.name]?.forEach((atS, timer) => void host.setTimer(timer, atS * S)),
    onTimer: (timer) => {
      isRaised = timer % 2 === 0;
    },
    snapshot: () => isRaised,
  };
};
const countTrue = (nodes) => nodes.filter(({ state }) => state).length;
const down = ({ node, atS }) => ({ kind: "down", node, atUs: atS * S, isForGood: true });

describe("a node's assertions", () => {
  it("report failures of always(), and count successes of sometimes()", () => {
    const node = (host) => ({
      start() {
        host.always("sound", true);
        host.always("gateway", host.isGateway);
        host.sometimes("gateway", host.isGateway);
        host.sometimes("never", false);
      },
    });
    const { failures, timesTrue } = outcomeOf({ node }, { nodes: 3 });
    expect(failures).toEqual([1, 2].map((node) => ({ kind: "always", name: "gateway", node, atS: 0 })));
    expect(timesTrue).toEqual({ gateway: 1, never: 0 });
  });

  it.each([
    (host) => host.always("a function", () => false),
    (host) => host.sometimes(true),
    // The limit is 1,000 names.
    (host) => Array.from({ length: 1001 }, (_, i) => host.always(`value ${i}`, true)),
  ])("refuse %s", (call) => {
    expect(() => outcomeOf({ node: (host) => ({ start: () => call(host) }) })).toThrow(/\(\) takes/);
  });
});

describe("a network-wide check", () => {
  const atMostOneTrue = (nodes, { always }) => always("one", countTrue(nodes) <= 1);

  it("detects a state that lasts one microsecond", () => {
    const failuresWith = (fromS) =>
      outcomeOf({ node: togglingAt({ "node-0": [1, 5], "node-1": [fromS, 9] }), check: atMostOneTrue }).failures;
    expect(failuresWith(5)).toEqual([]);
    expect(failuresWith(4.999999)).toEqual([{ kind: "always", name: "one", node: 1, atS: 4.999999 }]);
  });

  it("sees states that depend on the clock at one instant", () => {
    const failuresWith = (fromS) => {
      const node = (host) =>
        host.isGateway ? { snapshot: () => host.uptimeMs() < 5000 } : togglingAt({ "node-1": [fromS] })(host);
      return outcomeOf({ node, check: atMostOneTrue }, { samples: 0 }).failures;
    };
    expect(failuresWith(6)).toEqual([]);
    expect(failuresWith(4)).toEqual([{ kind: "always", name: "one", node: 1, atS: 4 }]);
  });

  it("leaves out nodes that are down", () => {
    const definition = { node: togglingAt({ "node-0": [1], "node-1": [5] }), check: atMostOneTrue };
    expect(outcomeOf(definition, { faults: [down({ node: 0, atS: 3 })] }).failures).toEqual([]);
    expect(outcomeOf(definition).failures[0]).toEqual({ kind: "always", name: "one", node: 1, atS: 5 });
  });

  it("does not run inside a callback, even when a full queue reports a drop there", () => {
    const node = (host) => {
      const state = { isSending: false, drops: 0 };
      return {
        onSample() {
          state.isSending = true;
          for (let i = 0; i < 5; i++) host.broadcast(Uint8Array.of(i), i);
          state.isSending = false;
        },
        onSendOutcome() {
          state.drops += Number(state.isSending);
        },
        snapshot: () => state,
      };
    };
    const check = (nodes, { always, sometimes }) => {
      always("idle", !nodes.some(({ state }) => state.isSending));
      sometimes("nested", nodes.at(-1).state.drops > 0);
    };
    const { failures, timesTrue } = outcomeOf({ node, check }, { queueFrames: 1, bitRate: 5000 });
    expect(failures).toEqual([]);
    expect(timesTrue.nested).toBeGreaterThan(0);
  });

  it("changes no digest, even if it modifies the states", () => {
    const node = (host) => {
      const bytes = [1, 2];
      return { onSample: () => host.broadcast(Uint8Array.from(bytes), 0), snapshot: () => [{ bytes }] };
    };
    const check = (nodes) => nodes.map(({ state }) => state[0].bytes.push(3));
    expect(outcomeOf({ node, check }).digest).toBe(outcomeOf({ node, check }, { isChecked: false }).digest);
  });

  const never = (nodes, { always, eventually }) => {
    always("none", countTrue(nodes) === 0);
    eventually("calm", countTrue(nodes) === 0, 10 * S);
  };

  it.each([8, 33, 96, 320])("finds a brief violation among %i nodes", (nodes) => {
    const { failures } = outcomeOf(
      { node: togglingAt({ "node-7": [50, 50.005] }), check: never },
      { nodes, samples: 0 },
    );
    expect(failures).toEqual([{ kind: "always", name: "none", node: 7, atS: 50 }]);
  });

  describe("beyond its budget", () => {
    const outcomeWith = (timesS, nodes = 320) =>
      outcomeOf({ node: togglingAt({ "node-7": timesS }), check: never }, { nodes, samples: 0, statesMax: 100 });

    it.each([[[]], [[50, 50.005]]])("never calls a property met, if a node toggles at %j", (timesS) => {
      expect(outcomeWith(timesS)).toMatchObject({ always: { none: "undecided" }, verdicts: { calm: "undecided" } });
    });

    it("still reports a false always, at the latest at the end", () => {
      expect(outcomeWith([99]).failures).toEqual([{ kind: "always", name: "none", node: 7, atS: 100 }]);
    });

    it("reports no missed deadline if the property may have been true in between", () => {
      const flickering = Array.from({ length: 61 }, (_, i) => 20 + i);
      const { failures, verdicts } = outcomeWith(flickering);
      expect(failures.filter(({ kind }) => kind === "eventually")).toEqual([]);
      expect(verdicts).toEqual({ calm: "undecided" });
    });

    it("leaves nothing out in a small network", () => {
      expect(outcomeWith([], 30)).toMatchObject({ always: { none: "met" }, verdicts: { calm: "met" } });
    });
  });

  it("needs snapshots", () => {
    expect(() => outcomeOf({ node: () => ({}), check: atMostOneTrue })).toThrow("snapshot()");
  });
});

describe("eventually", () => {
  const check = (nodes, { eventually }) => eventually("calm", countTrue(nodes) === 0, 10 * S);
  // Node-1 toggles its state at the given times. Returns the deadlines that it misses by staying true for over 10 s; all in s.
  const missedDeadlinesS = (toggleTimesS, faults = []) =>
    outcomeOf({ node: togglingAt({ "node-1": toggleTimesS }), check }, { faults, nodes: 3 }).failures.map(
      ({ atS }) => atS,
    );
  const jamBetween = (atS, untilS) => {
    const span = { nodes: [0], atUs: atS * S, untilUs: untilS * S };
    return { kind: "loss", ...span, others: "all", isInwards: true, isOutwards: false, share: 1 };
  };

  it("fails once for each period that is too long, even if no callback runs in it", () => {
    expect(missedDeadlinesS([5, 15, 20, 30, 95])).toEqual([]);
    expect(missedDeadlinesS([5, 16, 20, 30, 40])).toEqual([15, 50]);
  });

  it("restarts its time when a fault ends or a node fails", () => {
    expect(missedDeadlinesS([5, 49], [jamBetween(10, 20), jamBetween(25, 40)])).toEqual([]);
    expect(missedDeadlinesS([5], [jamBetween(10, 20), jamBetween(25, 40), jamBetween(60, 70)])).toEqual([50]);
    expect(missedDeadlinesS([5], [jamBetween(10, Infinity)])).toEqual([]);
    expect(missedDeadlinesS([5], [down({ node: 2, atS: 12 })])).toEqual([22]);
  });

  it.each([
    ["a site's drift", { driftPpm: 0.4, isSiteDrift: true }, 10, 50, 15],
    ["an injected drift", { driftPpm: 100 }, 10, 50, 60],
    ["a lasting jump before the wait", { aheadUs: S }, 2, Infinity, 15],
    ["a lasting jump within the wait", { aheadUs: S }, 10, Infinity, 20],
    ["a jump that is corrected within the wait", { aheadUs: -S }, 2, 12, 22],
    ["a jump that is corrected later", { aheadUs: S }, 10, 50, 20],
    ["a jump with a site's drift", { aheadUs: S, driftPpm: 0.4, isSiteDrift: true }, 10, 50, 20],
  ])("has the right deadline after %s", (_, effect, atS, untilS, dueS) => {
    const clock = { kind: "clock", nodes: [0], atUs: atS * S, untilUs: untilS * S, aheadUs: 0, driftPpm: 0 };
    expect(missedDeadlinesS([5], [{ ...clock, ...effect }])).toEqual([dueS]);
  });

  it("is met when the offending node goes down", () => {
    expect(missedDeadlinesS([5], [down({ node: 1, atS: 12 })])).toEqual([]);
  });

  it("is not met by a failure after its deadline", () => {
    expect(missedDeadlinesS([5], [down({ node: 1, atS: 15.000001 })])).toEqual([15]);
  });

  it.each([
    ["met", [5, 10], [], undefined],
    ["violated", [5, 20, 95], [], undefined],
    ["undecided", [95], [], undefined],
    ["undecided", [5], [jamBetween(10, Infinity)], undefined],
    ["undecided", [5], [jamBetween(10, Infinity)], ["jammed"]],
    ["violated", [5], [jamBetween(10, Infinity)], ["partition"]],
    ["met", [5, 20], [down({ node: 0, atS: 12 })], ["down"]],
    ["violated", [5, 20], [down({ node: 0, atS: 12 })], []],
  ])("is %s with toggles at %j s (case %#)", (verdict, toggleTimesS, faults, excusedBy) => {
    const check = (nodes, { eventually }) => {
      eventually("calm", countTrue(nodes) === 0, 10 * S, { excusedBy });
      eventually("trivial", true, 0);
    };
    const { verdicts } = outcomeOf({ node: togglingAt({ "node-1": toggleTimesS }), check }, { faults });
    expect(verdicts).toEqual({ calm: verdict, trivial: "met" });
  });

  it.each([[{ excusedBy: ["partitions"] }], [{ excusedBy: "down" }], [{ excused: [] }], [[]], [null]])(
    "refuses the options %j",
    (options) => {
      const check = (_, { eventually }) => eventually("calm", true, S, options);
      expect(() => outcomeOf({ node: togglingAt({}), check })).toThrow("excusedBy");
    },
  );

  it("needs a deadline", () => {
    const timeless = (_, { eventually }) => eventually("calm", true);
    expect(() => outcomeOf({ node: togglingAt({}), check: timeless })).toThrow("eventually()");
  });
});
