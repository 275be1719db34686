/**
 * RPL's parent selection, link estimates and Trickle timer against RFC 6719, RFC 6206 and the geometric distribution.
 * `updateRank(neighbour, rank, initial link cost)` records an advertisement. Ranks and costs are in 1/128 ETX (`ETX_UNIT`).
 */
import { afterEach, describe, expect, it, vi } from "vitest";
import { streamKey, uniform } from "../../../../models/base/random.ts";
import { Kernel } from "../../../../sim/kernel/kernel.ts";
import { ETX_UNIT, ParentCandidates } from "../../../../sim/net/rpl/parent-candidates.ts";
import { Trickle } from "../../../../sim/net/rpl/trickle.ts";
import { runText } from "../../../support/scenarios.ts";

const SECOND_US = 1_000_000;
const mean = (values) => values.reduce((sum, value) => sum + value, 0) / values.length;

function randomStream(seed) {
  const key = streamKey(seed, "routing");
  let draws = 0;
  return () => uniform(key, draws++);
}

afterEach(() => {
  vi.restoreAllMocks();
});

describe("MRHOF's hysteresis", () => {
  /** PARENT_SWITCH_THRESHOLD (RFC 6719 §5): 1.5 ETX, in units of 1/128. */
  const THRESHOLD = 192;
  const withHysteresis = (candidates, parent, nowUs) => candidates.chooseParent(parent, nowUs, () => false);
  /** Negative control: the current parent has no advantage. */
  const greedy = (candidates, _parent, nowUs) => candidates.chooseParent(undefined, nowUs, () => false);

  /** The parent after each step, starting with 1. Neighbour 2 is better by `advantages[step]`. */
  function parents(choose, advantages, stepUs) {
    const candidates = new ParentCandidates();
    candidates.updateRank(1, 1000, ETX_UNIT);
    let parent = 1;
    return advantages.map((advantage, step) => {
      candidates.updateRank(2, 1000 - advantage, ETX_UNIT);
      parent = choose(candidates, parent, step * stepUs);
      return parent;
    });
  }

  it("switches at once only for a gain of 1.5 ETX, in either direction", () => {
    const advantages = [1, THRESHOLD - 1, THRESHOLD, 0, 1 - THRESHOLD, -THRESHOLD];
    expect(parents(withHysteresis, advantages, SECOND_US)).toEqual([1, 1, 2, 2, 2, 1]);
    expect(parents(greedy, advantages, SECOND_US)).toEqual([2, 2, 2, 1, 1, 1]);
  });

  it("switches for a smaller gain once it has lasted over 10 minutes without a break", () => {
    expect(parents(withHysteresis, [1, 1, 1, 1], 300 * SECOND_US)).toEqual([1, 1, 1, 2]);
    expect(parents(withHysteresis, [1, 1, 0, 1, 1, 1, 1], 300 * SECOND_US)).toEqual([1, 1, 1, 1, 1, 1, 2]);
  });

  // With a gain uniform in ±a, a step switches with probability (a − threshold) / 2a.
  it.each([150, 384])("switches as often as theory predicts when ranks fluctuate by ±%d", (amplitude) => {
    const random = randomStream("ranks");
    const advantages = Array.from({ length: 4000 }, () => Math.round(amplitude * (2 * random() - 1)));
    const switchRate = (choose) => {
      const chosen = parents(choose, advantages, SECOND_US);
      const hasSwitched = chosen.map((parent, step) => parent !== (chosen[step - 1] ?? 1));
      return mean(hasSwitched.map(Number));
    };
    const expected = Math.max(0, amplitude - THRESHOLD) / (2 * amplitude);
    expect(Math.abs(switchRate(withHysteresis) - expected)).toBeLessThan(0.025);
    expect(Math.abs(switchRate(greedy) - expected)).toBeGreaterThan(0.2);
  });
});

describe("Trickle", () => {
  const MIN_US = 4_096_000;
  const NODES = 200;
  /** Eight doublings (RFC 6206 §4.2, rule 5). */
  const INTERVALS_US = Array.from({ length: 11 }, (_, i) => MIN_US * 2 ** Math.min(i, 8));
  const startOf = (interval) => INTERVALS_US.slice(0, interval).reduce((sum, us) => sum + us, 0);

  function start(random) {
    const kernel = new Kernel();
    const sentUs = Array.from({ length: NODES }, () => []);
    const trickle = new Trickle(kernel, NODES, random, (node) => sentUs[node].push(kernel.nowUs));
    for (let node = 0; node < NODES; node++) trickle.reset(node);
    return { kernel, trickle, sentUs };
  }

  /** The largest Kolmogorov–Smirnov distance, over all intervals, between the transmission times and U[I/2, I). */
  function distanceFromUniform(random) {
    const { kernel, sentUs } = start(random);
    kernel.runUntil(startOf(INTERVALS_US.length));
    expect(new Set(sentUs.map(({ length }) => length))).toEqual(new Set([INTERVALS_US.length]));
    const distances = INTERVALS_US.flatMap((intervalUs, interval) => {
      // Where in the second half of the interval each node transmitted, from 0 to 1.
      const shares = sentUs.map((times) => (2 * (times[interval] - startOf(interval))) / intervalUs - 1);
      expect(shares.filter((share) => share < 0 || share >= 1)).toEqual([]);
      return shares.sort((a, b) => a - b).map((share, rank) => Math.abs(share - (rank + 0.5) / NODES) + 0.5 / NODES);
    });
    return Math.max(...distances);
  }

  it("transmits once per doubling interval, uniformly in its second half", () => {
    const criticalAtOnePerMille = 1.95 / Math.sqrt(NODES);
    const random = randomStream("trickle");
    expect(distanceFromUniform(random)).toBeLessThan(criticalAtOnePerMille);
    // Negative controls: no jitter, and half the jitter.
    expect(distanceFromUniform(() => 0.5)).toBeGreaterThan(criticalAtOnePerMille);
    expect(distanceFromUniform(() => random() / 2)).toBeGreaterThan(criticalAtOnePerMille);
  });

  it("returns to the minimum interval on a reset, which does nothing within that interval (rule 6)", () => {
    const { kernel, trickle, sentUs } = start(() => 0);
    kernel.runUntil(SECOND_US);
    trickle.reset(0);
    kernel.runUntil(15 * SECOND_US);
    trickle.reset(0);
    kernel.runUntil(20 * SECOND_US);
    // With a draw of 0, a node sends in the middle of each interval. Only the reset at 15 s has an effect.
    expect(sentUs[0]).toEqual([MIN_US / 2, 2 * MIN_US, 15 * SECOND_US + MIN_US / 2]);
  });
});

describe("a link estimate", () => {
  const NEIGHBOUR = 1;

  /** The estimate, in 1/128 ETX, after these frames. It starts at 1 ETX, and the latest frame has a weight of 0.1. */
  function estimateAfter({ frames, isAcknowledged, transmissions }) {
    const candidates = new ParentCandidates();
    candidates.updateRank(NEIGHBOUR, 0, ETX_UNIT);
    const nowUs = 0;
    for (let frame = 0; frame < frames; frame++) candidates.frameEnded(NEIGHBOUR, isAcknowledged, nowUs, transmissions);
    return candidates.rankThrough(NEIGHBOUR);
  }

  it("converges to the transmissions per frame", () => {
    expect(estimateAfter({ frames: 100, isAcknowledged: true, transmissions: 3 }) / ETX_UNIT).toBeCloseTo(3, 0);
  });

  it("adds 12 transmissions for a lost frame", () => {
    const expectedEtx = 0.9 + 0.1 * (4 + 12);
    expect(estimateAfter({ frames: 1, isAcknowledged: false, transmissions: 4 })).toBe(
      Math.floor(expectedEtx * ETX_UNIT),
    );
  });

  // Measuring the recovery would add a control run, whose frames the spy would count too.
  const JAMMED = "{ kind: jammed, who: gateways, share: 40 %, at: 0 s, recovery: ignored }";
  const LINE = "nodes.placement={ kind: line, spacing: 10 m }";
  const IEEE802154 = [LINE, "radio={ kind: ieee802154, listening: always-on }"];
  const OTHER_FAULTS =
    "{ kind: delayed, at: 1 s, for: 1 s, recovery: ignored }, { kind: replaying, at: 1 s, for: 1 s, recovery: ignored }, { kind: babbling, at: 1 s, for: 20 ms, recovery: ignored }";

  // Attempts are geometric: a link that loses 40 % of its frames needs 1 / 0.6 of them.
  it.each([
    ["abstract links", ["topology={ kind: line, link: { kind: lossy, retries: 15 } }"]],
    ["IEEE 802.15.4", IEEE802154],
    [
      "IEEE 802.15.4 with security and other faults",
      [...IEEE802154, "security=link", `faults=[${JAMMED}, ${OTHER_FAULTS}]`],
    ],
    ["Wi-Fi", [LINE, "nodes.board=esp32", "radio={ kind: wifi, sleep: off, retries: 7 }"]],
    ["LoRa", [LINE, "radio={ kind: lora, preset: ShortFast, retries: 7 }"]],
  ])("counts the retries of %s", (_, overrides) => {
    const spy = vi.spyOn(ParentCandidates.prototype, "frameEnded");
    runText(
      `
title: One lossy link
duration: 100 min
nodes: { count: 1, bootSpread: 0 s }
routing: rpl
sensor: { kind: vibration, every: 15 s }
audience: sink
protocols: { send-all: }
faults: [${JAMMED}]
`,
      overrides,
    );
    const [firstNeighbour] = spy.mock.calls[0];
    const transmissions = spy.mock.calls
      .filter(([neighbour]) => neighbour === firstNeighbour)
      .map(([_neighbour, _isAcknowledged, _nowUs, count]) => count ?? 1);
    expect(transmissions.length).toBeGreaterThan(350);
    expect(Math.abs(mean(transmissions) - 1 / 0.6)).toBeLessThan(0.17);
  });
});
