/** How a source serves duty-cycled requesters of anchors, and what a leaf spends on a marginal link. */
import { afterEach, describe, expect, it, vi } from "vitest";
import { VirtualHost } from "../../../../../sim/node/virtual-host.ts";
import { ListeningBudget } from "../../../../../sim/protocol/resonance/alignment/listening-budget.ts";
import { runText } from "../../../../support/scenarios.ts";

const GRID = `
seed: stall
duration: 45 min
nodes: { count: 24, gateways: 1, placement: { kind: grid, spacing: 25 m, columns: 8 } }
channel: { environment: office }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 2 s, phase: steered } }
routing: rpl
battery: cr2032
sensor: { kind: episodes, every: 60 s, baseline: 50, noise: 1, episode: { every: 10 min, lasts: 3 min, magnitude: [15, 25] } }
encoder: { kind: level-hdc, dimensions: 384, range: [20, 80] }
audience: sink
protocols:
  p: { kind: resonance, threshold: 0.15, route: flood, ttl: 8, framing: v-frame, alignment: { encoders: 3 }, phase: {} }`;

const warningsOf = ({ diagnostics }, wanted) => diagnostics.filter(({ code }) => code === wanted);

afterEach(() => vi.restoreAllMocks());

describe("a grid whose far nodes listen for the gateway's answer", () => {
  const result = runText(GRID);
  const { metrics } = result.protocols.p;

  it("aligns within half an hour, since they stall no other requester", () => {
    expect(metrics.alignedShare).toBe(1);
    expect(metrics.alignTimeS).toBeLessThan(1800);
  });

  it("counts the states that waited for alignment as replaced, and blames no queue for them", () => {
    expect(metrics.facts.replaced).toBeGreaterThan(20);
    expect(metrics.facts.overflow ?? 0).toBe(0);
    expect(metrics.droppedAtSource).toBe(metrics.facts.replaced);
    expect(result.diagnostics.filter(({ values }) => "droppedAtSource" in values)).toEqual([]);
  });

  it.each([[[]], [["protocols.p.alignment.preloaded=true"]], [["protocols.p.alignment=off"]]])(
    "gets the warning that RPL has no effect only if precomputed routes cost the same energy, with %j",
    (set) => {
      const [rpl, known] = ["rpl", "known"].map((routing) =>
        runText(GRID, ["duration=5 min", `routing=${routing}`, ...set]),
      );
      expect(warningsOf(rpl, "rpl-unused").length > 0).toBe(
        rpl.protocols.p.metrics.energyJ === known.protocols.p.metrics.energyJ,
      );
    },
  );
});

it("asks for the next page at once, so one hop takes less time than the timeouts of its ten pages", () => {
  const { alignTimeS } = runText(GRID, ["nodes.count=1", "protocols.p.phase=off"]).protocols.p.metrics;
  expect(alignTimeS).toBeLessThan(10 * 32);
});

describe("a sleepy leaf", () => {
  const LEAF = [
    "nodes.count=1",
    "duration=12 h",
    "warmup=2 h",
    "routing=known",
    "radio.leaves={ kind: sleepy-leaf, pollInterval: 5 min }",
    "protocols.p.phase=off",
    "protocols.p.alignment.anchors=1000",
  ];
  /** Its parent's chunks vanish in runs of three, each of which ends a burst. */
  function loseChunks() {
    const { send } = VirtualHost.prototype;
    let chunks = 0;
    vi.spyOn(VirtualHost.prototype, "send").mockImplementation(function (this: VirtualHost, to, frame, token) {
      if (!this.isGateway || chunks++ % 5 < 2) send.call(this, to, frame, token);
      else this.deps.protocolNode(this.address).onSendOutcome(token, "lost");
    });
  }

  it("never pauses on a good link", () => {
    const { metrics } = runText(GRID, [...LEAF, "warmup=0 s"]).protocols.p;
    expect(metrics.alignedShare).toBe(1);
    expect(metrics.facts["anchors-paused"] ?? 0).toBe(0);
  });

  it("asks about once an hour if its bursts keep breaking off, and is named as the cause", () => {
    loseChunks();
    const result = runText(GRID, LEAF);
    const { facts } = result.protocols.p.metrics;
    expect(facts["anchors-paused"]).toBeGreaterThan(5);
    expect(facts["anchor-chunk"]).toBeLessThan(50);
    expect(warningsOf(result, "startup-unfinished")).toMatchObject([{ values: { nodes: ["node-1"] } }]);
    vi.spyOn(ListeningBudget.prototype, "pauseUs").mockReturnValue(0);
    expect(runText(GRID, LEAF).protocols.p.metrics.facts["anchor-chunk"]).toBeGreaterThan(1000);
  });
});
