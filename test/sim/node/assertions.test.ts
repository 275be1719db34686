/** Assertions that a protocol makes about itself. Failures are listed as [kind, name, node, time in s]; each run lasts 100 s. */
import { describe, expect, it } from "vitest";
import { Assertions } from "../../../sim/node/assertions.ts";
import { defineProtocol } from "../../../sim/protocol/custom/define-protocol.ts";
import { World } from "../../../sim/world.ts";
import { PLAIN, worldOf } from "../../support/worlds.ts";

const S = 1e6;

function outcomeOf(definition, { faults = [], nodes = 2, isChecked = true, ...recipe } = {}) {
  const protocol = defineProtocol({ summary: "", ...definition }).build({}, {});
  const world = new World({ ...worldOf({ ...PLAIN, nodes, ...recipe }), durationUs: 100 * S, faults }, protocol);
  const failures = [];
  if (isChecked)
    world.assertions = new Assertions(world, (kind, name, node, atUs) => failures.push([kind, name, node, atUs / S]));
  world.run();
  world.assertions?.end();
  return { failures, timesTrue: Object.fromEntries(world.assertions?.timesTrue ?? []), digest: world.digest.total() };
}

/** Nodes whose state turns true and false in turn at the given times, in s. */
const raised = (periods) => (host) => {
  let isRaised = false;
  return {
    start: () => periods[host.name]?.forEach((atS, timer) => void host.setTimer(timer, atS * S)),
    onTimer: (timer) => {
      isRaised = timer % 2 === 0;
    },
    snapshot: () => isRaised,
  };
};
const raisedCount = (nodes) => nodes.filter(({ state }) => state).length;
const down = (node, atS) => ({ kind: "down", node, atUs: atS * S, isForGood: true });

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
    expect(failures).toEqual([1, 2].map((at) => ["always", "gateway", at, 0]));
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
  const exclusive = (nodes, { always }) => always("one", raisedCount(nodes) <= 1);

  it("detects a state that lasts one microsecond", () => {
    const failuresWith = (fromS) =>
      outcomeOf({ node: raised({ "node-0": [1, 5], "node-1": [fromS, 9] }), check: exclusive }).failures;
    expect(failuresWith(5)).toEqual([]);
    expect(failuresWith(4.999999)).toEqual([["always", "one", 1, 4.999999]]);
  });

  it("leaves out nodes that are down", () => {
    const definition = { node: raised({ "node-0": [1], "node-1": [5] }), check: exclusive };
    expect(outcomeOf(definition, { faults: [down(0, 3)] }).failures).toEqual([]);
    expect(outcomeOf(definition).failures[0]).toEqual(["always", "one", 1, 5]);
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
    expect([failures, timesTrue.nested > 0]).toEqual([[], true]);
  });

  it("changes no digest, even if it modifies the states", () => {
    const node = (host) => {
      const bytes = [1, 2];
      return { onSample: () => host.broadcast(Uint8Array.from(bytes), 0), snapshot: () => bytes };
    };
    const check = (nodes) => nodes.map(({ state }) => state.push(3));
    expect(outcomeOf({ node, check }).digest).toBe(outcomeOf({ node, check }, { isChecked: false }).digest);
  });

  it("runs less often in large networks, but always at the end", () => {
    let calls = 0;
    const check = (nodes, { always }) => {
      calls++;
      always("none", raisedCount(nodes) === 0);
    };
    const { failures } = outcomeOf({ node: raised({ "node-7": [99] }), check }, { nodes: 320, samples: 0 });
    // With 320 nodes, every tenth callback is checked: 32 of the boots, and then the final state.
    expect([calls, failures]).toEqual([33, [["always", "none", 7, 100]]]);
  });

  it("needs snapshots", () => {
    expect(() => outcomeOf({ node: () => ({}), check: exclusive })).toThrow("snapshot()");
  });
});

describe("eventually", () => {
  const check = (nodes, { eventually }) => eventually("calm", raisedCount(nodes) === 0, 10 * S);
  // The deadlines, in s, that node-1 misses by staying true for over 10 s.
  const lateAtS = (periods, faults = []) =>
    outcomeOf({ node: raised({ "node-1": periods }), check }, { faults, nodes: 3 }).failures.map((one) => one[3]);
  const jam = (atS, untilS) => {
    const span = { nodes: [0], atUs: atS * S, untilUs: untilS * S };
    return { kind: "loss", ...span, others: "all", isInwards: true, isOutwards: false, share: 1 };
  };

  it("fails once for each period that is too long, even if no callback runs in it", () => {
    expect(lateAtS([5, 15, 20, 30, 95])).toEqual([]);
    expect(lateAtS([5, 16, 20, 30, 40])).toEqual([15, 50]);
  });

  it("restarts its time when a fault ends or a node fails", () => {
    expect(lateAtS([5, 49], [jam(10, 20), jam(25, 40)])).toEqual([]);
    expect(lateAtS([5], [jam(10, 20), jam(25, 40), jam(60, 70)])).toEqual([50]);
    expect(lateAtS([5], [jam(10, Infinity)])).toEqual([]);
    expect(lateAtS([5], [down(2, 12)])).toEqual([22]);
  });

  it("is met when the offending node goes down", () => {
    expect(lateAtS([5], [down(1, 12)])).toEqual([]);
  });

  it("needs a deadline", () => {
    const timeless = (_, { eventually }) => eventually("calm", true);
    expect(() => outcomeOf({ node: raised({}), check: timeless })).toThrow("eventually()");
  });
});
