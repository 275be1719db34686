/** RPL's probing, DAO retransmission and rejoining, and its ties to TSCH. */
import { afterEach, describe, expect, it, vi } from "vitest";
import { MRHOF } from "../../../../sim/net/rpl/objective.ts";
import { ETX_UNIT, ParentCandidates } from "../../../../sim/net/rpl/parent-candidates.ts";
import { Rpl } from "../../../../sim/net/rpl/rpl.ts";
import { FRAME_TYPE, frameTypeOf } from "../../../../sim/radio/ieee802154/modes/tsch/frames.ts";
import { observing } from "../../../../src/run/phases/observers.ts";
import { runText } from "../../../support/scenarios.ts";
import { advertiseAtOnce } from "./advertise-at-once.ts";

const TEXT = `
title: RPL
duration: 20 min
nodes: { count: 1, bootSpread: 0 s }
topology: { kind: line, gateway: first }
sensor: { kind: vibration, every: 10 s }
audience: sink
routing: rpl
protocols: { p: { kind: send-all, route: tree } }
`;
const CSMA = "radio={ kind: ieee802154, listening: always-on, retries: 7 }";
const TSCH = "radio={ kind: ieee802154, listening: tsch }";
const metricsOf = (...set) => runText(TEXT, set).protocols.p.metrics;
const cut = (length) => `faults=[{ kind: partition, who: [node-1], from: [gateway], at: 10 min, for: ${length} }]`;
const medianGapS = (...set) =>
  [1, 2, 3, 4, 5].map((seed) => metricsOf(...set, `seed=${seed}`).aoiS.max).sort((a, b) => a - b)[2];
const stub = (method, value?) => vi.spyOn(Rpl.prototype, method).mockReturnValue(value);

afterEach(() => {
  vi.restoreAllMocks();
});

describe("a node without a parent", () => {
  const ring = [CSMA, "topology.kind=ring", "nodes.count=13", "rpl.start=cold", "warmup=10 min"];

  it("takes a long detour within 90 s (median), unless the rank limit stays", () => {
    // Each of the six nodes on the way back registers before it advertises.
    expect(medianGapS(...ring, cut("10 min"))).toBeLessThan(90);
    vi.spyOn(ParentCandidates.prototype, "rejoin").mockImplementation(function (nowUs, isDescendant) {
      return this.chooseParent(undefined, nowUs, isDescendant);
    });
    expect(medianGapS(...ring, cut("10 min"))).toBeGreaterThan(300);
  });

  it("does not count to infinity without a gateway, unless it advertises before its DAO-ACK", () => {
    const set = [CSMA, "topology=grid", "nodes.count=15", "warmup=15 min", "faults=[{ who: [gateway], at: 10 min }]"];
    expect(metricsOf(...set).parentChanges).toBe(0);
    advertiseAtOnce();
    expect(metricsOf(...set).parentChanges).toBeGreaterThan(50);
  });

  it.each([1, 100, 300])("tries a failed link again after a leaveDelay of %d s", (delayS) => {
    const gapS = metricsOf(CSMA, cut("40 s"), `rpl.leaveDelay=${delayS} s`).aoiS.max;
    expect(gapS).toBeGreaterThan(delayS);
    // Lost frames, a DIS, a DIO, four probes and the next reading.
    expect(gapS).toBeLessThan(delayS + 30 + 45 + 5 + 16 + 10);
  });
});

describe("probing", () => {
  it("precedes the first parent: four urgent probes, each within 4 s", () => {
    const { unicastDioMessages, rplJoinS } = metricsOf("rpl.start=cold");
    expect(unicastDioMessages).toBe(4);
    expect(rplJoinS.max).toBeLessThan(4.1 + 4 * 4);
  });

  it("keeps a fresh parent until the estimate of a better one is fresh", () => {
    const candidates = new ParentCandidates(MRHOF, true);
    candidates.updateRank(1, 5 * ETX_UNIT, ETX_UNIT);
    candidates.markFresh(1, 0);
    candidates.updateRank(2, ETX_UNIT, ETX_UNIT);
    const choose = () => [candidates.chooseParent(1, 0, () => false), candidates.urgentTarget];
    for (let probes = 0; probes < 4; probes++) {
      expect(choose()).toEqual([1, 2]);
      candidates.frameEnded(2, true, 0);
    }
    expect(choose()).toEqual([2, undefined]);
  });

  it.each([
    ["90 s", 40],
    ["6 min", 10],
    ["off", 0],
  ])("at %s sends %d probes per node and hour", (interval, probes) => {
    const set = ["topology=complete", "nodes.count=12", "duration=70 min", "warmup=10 min"];
    const { unicastDioMessages } = metricsOf(...set, `rpl.probeInterval=${interval}`);
    expect(Math.abs(unicastDioMessages / 12 - probes)).toBeLessThanOrEqual(0.1 * probes);
  });
});

describe("a DAO", () => {
  it("is sent once if acknowledged, and otherwise five times before a local repair", () => {
    const set = ["duration=37 s", "rpl.minInterval=10 min"];
    expect(metricsOf(...set)).toMatchObject({ daoMessages: 1, unrouted: 0 });
    stub("handleDaoAck");
    expect(metricsOf(...set)).toMatchObject({ daoMessages: 5, unrouted: 1 });
  });

  it.each(["radio=lora", "topology.link.latency=3 s"])("causes no lasting repairs on slow paths: %s", (links) => {
    const metrics = metricsOf(links, "nodes.count=8", "sensor.every=5 min", "warmup=30 min", "duration=150 min");
    expect(metrics).toMatchObject({ parentChanges: 0, unrouted: 0 });
    // Four refreshes per node are due.
    expect(metrics.daoMessages).toBeLessThan(2 * 4 * 8);
  });
});

describe("over TSCH", () => {
  it("a node trusts its link again once it has resynchronised, unless RPL is not notified", () => {
    expect(medianGapS(TSCH, cut("130 s"))).toBeLessThan(300);
    stub("synchronisationLost");
    expect(medianGapS(TSCH, cut("130 s"))).toBeGreaterThan(300);
  });

  it("keep-alives keep a link's estimate fresh, so that it needs no probes", () => {
    const probes = (keepAlive) =>
      metricsOf(TSCH, "sensor.every=1 h", "duration=2 h", `radio.listening={ kind: tsch, keepAlive: ${keepAlive} }`)
        .unicastDioMessages;
    expect(probes("10 s")).toBe(0);
    expect(probes("10 min")).toBeGreaterThan(5);
  });

  function beacons(...set) {
    const frames = [];
    runText(TEXT, [TSCH, ...set], { observe: observing(() => ({ frame: (frame) => void frames.push(frame) })) });
    return frames.filter(({ mpdu }) => frameTypeOf(mpdu) === FRAME_TYPE.beacon);
  }

  it("only the gateway sends beacons before the first DIO, unless ranks are ignored", () => {
    const senders = () =>
      new Set(beacons("duration=4 min", "rpl={ start: cold, minInterval: 10 min }").map(({ sender }) => sender));
    expect(senders().size).toBe(1);
    stub("maySendBeacons", true);
    expect(senders().size).toBe(2);
  });

  it.each([
    [8, 8],
    [64, 16],
  ])("a Trickle interval of %d s gives a beacon interval of %d s", (trickleS, beaconS) => {
    const { length } = beacons(`rpl={ minInterval: ${trickleS} s, doublings: 0 }`);
    // Two nodes for 1200 s; jitter takes an eighth off the mean interval.
    expect((2 * 1200) / length / beaconS).toBeCloseTo(7 / 8, 1);
  });
});
