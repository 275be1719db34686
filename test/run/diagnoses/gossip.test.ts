/** The diagnoses of floods, and whether their advice works. */
import { describe, expect, it } from "vitest";
import { runText, scenarioOf } from "../../support/scenarios.ts";

const COMMON = `
duration: 10 min
sensor: { kind: vibration, every: 2 min }
protocols: { p: { kind: send-all, route: flood, ttl: 3 } }
`;

function outcomeOf(site: string, ...set: string[]) {
  const { protocols, diagnostics } = runText(COMMON + site, set);
  const found = Object.fromEntries(diagnostics.map(({ code, values }) => [code, values]));
  return { ...protocols.p, pdr: protocols.p.metrics.settledDeliveryRatio, found };
}

const LINE = "nodes: { count: 10, gateways: 0 }\ntopology: { kind: line }\naudience: { who: all }";

describe("the hop limit", () => {
  it("is named with the share of the pairs beyond it, and the limit that reaches all", () => {
    const { found } = outcomeOf(LINE);
    expect(found["ttl-too-low"]).toMatchObject({ hops: 9, share: expect.closeTo(42 / 90, 2) });
    const raised = outcomeOf(LINE, "protocols.p.ttl=9");
    expect([raised.pdr, raised.found["ttl-too-low"]]).toEqual([1, undefined]);
  });

  it("is named if it separates a single pair", () => {
    expect(outcomeOf(LINE, "protocols.p.ttl=8").found["ttl-too-low"].nodes).toHaveLength(2);
  });

  it("replaces the advice of a warm-up", () => {
    expect(outcomeOf(LINE, "protocols.p.ttl=1").found).not.toHaveProperty("low-pdr");
  });

  it("need only reach as far as audience.hops, and the site", () => {
    expect(outcomeOf(LINE, "audience.hops=4").found["ttl-too-low"]).toMatchObject({ hops: 4, ttl: 3, audienceHops: 4 });
    expect(outcomeOf(LINE, "audience.hops=3").found).not.toHaveProperty("ttl-too-low");
    expect(outcomeOf(LINE, "audience.hops=7", "nodes.count=4").found).not.toHaveProperty("ttl-too-low");
  });

  it("is judged from a sample of the origins in a large network", () => {
    const { found, pdr } = outcomeOf(
      LINE,
      "nodes.count=400",
      "topology.kind=grid",
      "duration=3 min",
      "protocols.p.ttl=1",
    );
    expect(found["ttl-too-low"]).toMatchObject({ hops: 2 * 19, share: expect.closeTo(1 - pdr, 3) });
  });
});

describe("a probabilistic flood", () => {
  const SET = ["protocols.p.ttl=9", "protocols.p.forward={ kind: probabilistic }"];

  it("dies out on a line, also after a brief outage", () => {
    expect(outcomeOf(LINE, ...SET, "faults=[{ kind: down, who: all, at: 1 min, for: 20 s }]").found).toHaveProperty(
      "flood-dies-out",
    );
  });

  it.each(["protocols.p.ttl=3", "faults=[{ kind: down, who: [node-5], at: 1 min }]"])(
    "is not blamed for %s",
    (cause) => {
      const { pdr, found } = outcomeOf(LINE, ...SET, "protocols.p.forward.probability=0.97", cause);
      expect(pdr).toBeLessThan(0.7);
      expect(found).not.toHaveProperty("flood-dies-out");
    },
  );
});

it("a flood on TSCH recovers with the advised jitter", () => {
  const site = `warmup: 20 min
nodes: { count: 20, gateways: 1, placement: { kind: grid, spacing: 25 m, columns: 10 } }
channel: { environment: office }
radio: { kind: ieee802154, listening: tsch }
audience: all`;
  const set = ["duration=50 min", "sensor.every=10 min", "protocols.p.ttl=12"];
  const { found, pdr } = outcomeOf(site, ...set);
  const { suggestedS } = found["flood-on-tsch"];
  const spread = outcomeOf(site, ...set, `protocols.p.jitter=${suggestedS} s`);
  expect(spread.pdr).toBeGreaterThan(Math.max(0.9, pdr + 0.1));
  expect(spread.found).not.toHaveProperty("flood-on-tsch");
});

describe("the counter's back-off", () => {
  const SITE = `nodes: { count: 9, placement: { kind: grid, spacing: 15 m } }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 500 ms } }`;
  const COUNTER = "protocols.p.forward={ kind: counter }";

  it.each([
    ["radio.listening.interval=250 ms", "2 s"],
    ["protocols.p.radio.listening.interval=125 ms", "1 s"],
    ["radio.listening=always-on", "100 ms"],
  ])("follows %s in a resolved scenario", (radio, backoff) => {
    const { readable } = scenarioOf(COMMON + SITE, [COUNTER]);
    expect(readable).toMatchObject({ protocols: { p: { forward: { backoff: "auto" } } } });
    const metricsOf = (...set: string[]) => runText(JSON.stringify(readable), [radio, ...set]).protocols.p.metrics;
    expect(metricsOf()).toEqual(metricsOf(`protocols.p.forward.backoff=${backoff}`));
  });

  it("gets a note if it withholds nothing", () => {
    // With a lower threshold, copies are still withdrawn from the radio's queue.
    const hasty = ["protocols.p.forward.backoff=10 ms", "protocols.p.forward.threshold=20"];
    expect(outcomeOf(SITE, COUNTER, ...hasty).found["idle-counter"]).toMatchObject({
      suggestedS: 4,
    });
    expect(outcomeOf(SITE, COUNTER).found).not.toHaveProperty("idle-counter");
  });
});

describe("a fragmented flood", () => {
  const SITE = `nodes: { count: 4, gateways: 0, placement: { kind: grid, spacing: 10 m } }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 1 s } }
encoder: { kind: level-hdc, dimensions: 512, range: [20 Hz, 80 Hz] }
audience: { who: all }`;
  const floodOf = (...set: string[]) => outcomeOf(SITE, "protocols.p={ kind: resonance, threshold: 0 }", ...set);

  it("is named, and fewer dimensions save its second strobe", () => {
    const [long, short] = [floodOf(), floodOf("encoder.dimensions=256")];
    const { messageBytes, frameBytes } = long.found["fragmented-flood"];
    const fitting = 512 - 8 * (messageBytes - frameBytes);
    expect(floodOf(`encoder.dimensions=${fitting}`).found).not.toHaveProperty("fragmented-flood");
    expect(short.found).not.toHaveProperty("fragmented-flood");
    expect(short.metrics.energyJ).toBeLessThan(0.7 * long.metrics.energyJ);
  });

  it("is not named without strobes", () => {
    expect(floodOf("radio.listening=always-on").found).not.toHaveProperty("fragmented-flood");
  });
});

const HALL =
  "nodes: { count: 12, placement: { kind: grid, spacing: 20 m } }\nradio: { kind: ieee802154, listening: tsch }";

it("the counter's default back-off spans enough of TSCH's broadcast cells to withhold copies", () => {
  const withheldWith = (backoff: string) =>
    outcomeOf(HALL, `protocols.p.forward={ kind: counter, backoff: ${backoff} }`).metrics.facts.withheld ?? 0;
  expect(withheldWith("auto")).toBeGreaterThan(2 * withheldWith("100 ms"));
});

it("losses after a clock fault point to the faults", () => {
  const fault = "faults=[{ kind: clock, who: [node-1, node-3], at: 10 min, for: 2 h, drift: 300 ppm }]";
  const line = ["nodes={ count: 4, placement: { kind: line, spacing: 60 m } }", "sensor.every=5 min"];
  const { diagnostics } = runText(COMMON + HALL, [...line, "protocols.p.route=tree", "duration=2 h", fault]);
  expect(diagnostics.find(({ code }) => code === "low-pdr")).toMatchObject({ path: "faults" });
});
