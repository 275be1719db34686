// Injected link faults (jamming, partitions, babbling nodes) on a grid of eight sensors and a gateway, over two radios and two kinds
// of abstract link. A digest is a hash of all events of one protocol's run.
import { describe, expect, it } from "vitest";
import type { Observer } from "../../../sim/observer.ts";
import { valuesOf } from "../../support/diagnostics.ts";
import { runText } from "../../support/scenarios.ts";

const MIN = 60e6;

/** The period of the faults, in minutes of the 30 min run. */
const DURING = { fromMin: 10, untilMin: 20 };
const BEFORE = { fromMin: 0, untilMin: 10 };
const AFTER = { fromMin: 20, untilMin: 30 };
const toGateway = (_from: string, to: string) => to === "gateway";

const MEDIA = {
  // Always on: with low-power listening a broadcast has many copies, of which one is enough.
  radio: "radio: { kind: ieee802154, listening: always-on }",
  lora: "radio: { kind: lora, preset: ShortFast }",
  links: "topology: { kind: grid, columns: 4, link: { kind: lossy, latency: 2 ms, bitRate: 250 kbit/s, retries: 2 } }",
  instantLinks: "topology: { kind: grid, columns: 4, link: { kind: lossy, latency: 2 ms, loss: 1 % } }",
};

const scenario = (medium: keyof typeof MEDIA, faults: readonly object[]) => `
title: Faults
duration: 30 min
nodes: { count: 8, gateways: 1${medium === "radio" || medium === "lora" ? ", placement: { kind: grid, spacing: 30 m, columns: 4 }" : ""} }
${MEDIA[medium]}
sensor: { kind: vibration, every: ${medium === "lora" ? "1 min" : "30 s"} }
encoder: { kind: level-hdc, range: [20 Hz, 80 Hz] }
protocols: { coap: { delta: 0 Hz }, deadband: { delta: 0 Hz, route: flood } }
faults: ${JSON.stringify(faults)}`;

/** Records received frames with sender and receiver, and frames lost on links. */
class Arrivals implements Observer {
  readonly lost: { to: string; atUs: number }[] = [];
  readonly all: { from: string; to: string; atUs: number }[] = [];
  readonly #names: readonly string[];

  constructor(names: readonly string[]) {
    this.#names = names;
  }

  frameOutcome(to: number, from: number, atUs: number, outcome: string): void {
    if (outcome === "link-loss") this.lost.push({ to: this.#names[to]!, atUs });
    if (outcome === "received") this.all.push({ from: this.#names[from]!, to: this.#names[to]!, atUs });
  }

  count(isCounted: (from: string, to: string) => boolean, { fromMin, untilMin }): number {
    const isInInterval = (atUs: number) => atUs >= fromMin * MIN && atUs < untilMin * MIN;
    return this.all.filter(({ from, to, atUs }) => isInInterval(atUs) && isCounted(from, to)).length;
  }
}

function simulate(medium: keyof typeof MEDIA, faults: readonly object[]) {
  const arrivals: { [protocol: string]: Arrivals } = {};
  const result = runText(scenario(medium, faults), [], {
    observers: (protocol, { world }) => {
      arrivals[protocol] = new Arrivals(world.nodes.map(({ name }) => name));
      return [arrivals[protocol]];
    },
  });
  return { arrivals, result, digests: Object.values(result.protocols).map(({ digest }) => digest) };
}

/** The share of frames that the gateway receives during the jam, over all protocols. */
function receivedShareInJam({ arrivals }: ReturnType<typeof simulate>): number {
  const all = Object.values(arrivals);
  const received = all.reduce((sum, log) => sum + log.count(toGateway, DURING), 0);
  const isMissed = ({ to, atUs }: { to: string; atUs: number }) =>
    to === "gateway" && atUs >= 10 * MIN && atUs < 20 * MIN;
  return received / (received + all.reduce((sum, { lost }) => sum + lost.filter(isMissed).length, 0));
}

describe.each(Object.keys(MEDIA) as (keyof typeof MEDIA)[])("over %s", (medium) => {
  const jam = { kind: "jammed", who: ["gateway"], at: "10 min", for: "10 min" };
  const jammed = simulate(medium, [jam]);

  it("a jammed node receives nothing during the jam, but does before and after", () => {
    expect(receivedShareInJam(jammed)).toBe(0);
    for (const log of Object.values(jammed.arrivals)) {
      expect(log.count(toGateway, BEFORE)).toBeGreaterThan(0);
      expect(log.count(toGateway, AFTER)).toBeGreaterThan(0);
    }
    expect(valuesOf(jammed.result.diagnostics, "ineffective-faults")).toBeUndefined();
  });

  it("a partial jam drops its share of frames, and jamming another node drops none", () => {
    expect(receivedShareInJam(simulate(medium, [{ ...jam, who: ["node-7"] }]))).toBeGreaterThan(0.95);
    const part = receivedShareInJam(simulate(medium, [{ ...jam, share: "40 %" }]));
    // About 60 % are received.
    expect(part).toBeGreaterThan(0.5);
    expect(part).toBeLessThan(0.7);
  });
});

describe("a partition", () => {
  const partitioned = (more: object = {}) => {
    const part = { kind: "partition", who: { x: ["0 m", "40 m"] }, at: "10 min", for: "10 min", ...more };
    return simulate("radio", [part]);
  };
  const isLeft = (name: string) => ["node-1", "node-2", "node-5", "node-6"].includes(name);
  const into = (from: string, to: string) => !isLeft(from) && isLeft(to);
  const outOf = (from: string, to: string) => isLeft(from) && !isLeft(to);
  const within = (from: string, to: string) => isLeft(from) && isLeft(to);

  it("blocks frames between the two sides, but not within one", () => {
    const { arrivals, result } = partitioned();
    const names = result.faults![0]!.who;
    expect(names.filter(isLeft)).toEqual(names);
    const { deadband } = arrivals;
    expect(deadband!.count(into, DURING) + deadband!.count(outOf, DURING)).toBe(0);
    expect(deadband!.count(outOf, BEFORE)).toBeGreaterThan(0);
    expect(deadband!.count(within, DURING)).toBeGreaterThan(0);
  });

  it("can be one-way, or limited to some peers", () => {
    const oneWay = partitioned({ way: "in" }).arrivals.deadband!;
    expect(oneWay.count(into, DURING)).toBe(0);
    expect(oneWay.count(outOf, DURING)).toBeGreaterThan(0);
    const fromOne = partitioned({ from: ["gateway"] }).arrivals.deadband!;
    expect(fromOne.count((from, to) => from === "gateway" && isLeft(to), DURING)).toBe(0);
    expect(fromOne.count(into, DURING)).toBeGreaterThan(0);
  });
});

describe("random link faults", () => {
  const randomFaults = [
    { kind: "jammed", who: { near: "node-7", within: "35 m" }, every: "5 min", for: "1 min" },
    { kind: "partition", pick: 2, every: "10 min", for: "3 min", share: "50 %", way: "out" },
  ];

  it("replay identically from the result's fault list", () => {
    const { result, digests } = simulate("radio", randomFaults);
    expect(result.faults!.length).toBeGreaterThan(3);
    const replayed = simulate("radio", result.faults!);
    expect(replayed.result.faults).toEqual(result.faults);
    expect(replayed.digests).toEqual(digests);
  });

  it("that affected no frame are reported", () => {
    const jam = { kind: "jammed", who: ["node-7"], at: "1 s", for: "1 ms" };
    const warnings = simulate("radio", [jam]).result.diagnostics.filter(({ code }) => code === "ineffective-faults");
    // One for each protocol.
    expect(warnings).toHaveLength(2);
    expect(warnings[0].values).toEqual({ count: 1, total: 1, firstAtUs: 1e6 });
    expect(warnings[0].text).toContain("node-7");
  });

  it("are rejected if their area is incomplete, needs positions or names an unknown node", () => {
    const at = "1 min";
    expect(() => simulate("radio", [{ who: { near: "node-7" }, at }])).toThrow("an incomplete position");
    expect(() => simulate("links", [{ who: { x: ["0 m", "1 m"] }, at }])).toThrow("names of nodes");
    expect(() => simulate("radio", [{ who: { near: "node-77", within: "1 m" }, at }])).toThrow("node-77");
  });
});

describe.each(Object.keys(MEDIA) as (keyof typeof MEDIA)[])("a babbling node over %s", (medium) => {
  const babbling = simulate(medium, [{ kind: "babbling", who: ["node-2"], at: "10 min", for: "30 s" }]);
  const received = (period: typeof DURING) =>
    babbling.arrivals.coap!.count((from, to) => from === "node-2" && to === "gateway", period);

  it("floods the channel during the fault, and sends normally afterwards", () => {
    expect(received({ fromMin: 10, untilMin: 10.5 })).toBeGreaterThan(3 * received({ fromMin: 10.5, untilMin: 11 }));
    expect(received({ fromMin: 12, untilMin: 30 })).toBeGreaterThan(0);
    expect(valuesOf(babbling.result.diagnostics, "ineffective-faults")).toBeUndefined();
  });
});
