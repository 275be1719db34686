// A topology says which nodes are neighbours. With a radio it takes the place of positions; with `radio=link` its edges are abstract
// ("plain") links without a MAC. Tests apply overrides (as `--set` does) to TEXT. A digest is a hash of all events of a run.
import { describe, expect, it } from "vitest";
import { topologyCatalogue } from "../../../models/topology/catalogue.ts";
import { radioCatalogue } from "../../../sim/radio/catalogue.ts";
import { createMedium } from "../../../sim/radio/medium-factory.ts";
import { networkConnectivity } from "../../../src/run/plan/connectivity.ts";
import { run } from "../../../src/run/run.ts";
import { build } from "../../../src/run/setup/build.ts";
import { ifKind } from "../../support/kinds.ts";
import { scenarioOf } from "../../support/scenarios.ts";

const TEXT = `title: topology with a radio
duration: 10 min
nodes: { count: 11 }
topology: { kind: ring }
radio: { kind: ieee802154 }
sensor: { kind: vibration, every: 2 min }
protocols: { send-all: }`;
const RADIOS = Object.keys(radioCatalogue);
const GENERATED = Object.keys(topologyCatalogue).filter((kind) => kind !== "file");
const REQUIRED: { readonly [kind: string]: string } = {
  "random-geometric": "radius: 0.5",
  "small-world": "neighbours: 4, rewire: 20 %",
  "scale-free": "links: 2",
  "random-regular": "degree: 3",
};
const FLOOD = "protocols={ deadband: { delta: 0 Hz, route: flood } }";
/** Settings with which every node listens and may relay. */
const LISTENING: { readonly [radio: string]: string } = {
  ieee802154: "radio={ kind: ieee802154, listening: always-on }",
  lora: "radio={ kind: lora, preset: ShortFast }",
  wifi: "radio={ kind: wifi, sleep: off }",
  ble: "radio={ kind: ble, scan: relays, events: 1 }",
};

const built = (set: readonly string[], file = "") => build(scenarioOf(TEXT, set), () => file);

/** Runs one protocol, and records the pairs of nodes between which frames arrived, and the frames' outcomes. */
function observed(set: readonly string[], file = "") {
  const pairs = new Set<string>();
  const outcomes: { [outcome: string]: number } = {};
  const frameOutcome = (to: number, from: number, _atUs: number, outcome: string) => {
    outcomes[outcome] = (outcomes[outcome] ?? 0) + 1;
    if (outcome === "received") pairs.add(`${from} ${to}`);
  };
  const { result } = run(scenarioOf(TEXT, set), () => file, { observers: () => [{ frameOutcome }], isChecked: true });
  const frames = Object.values(outcomes).reduce((sum, count) => sum + count, 0);
  return { pairs, outcomes, loss: 1 - outcomes.received! / frames, ...Object.values(result.protocols)[0]! };
}

/** The directed edges of the topology when it is built with plain links. */
function edgesOf(set: readonly string[]): Set<string> {
  const { neighbours } = networkConnectivity(built(set.concat("radio=link"))).graph;
  return new Set(neighbours.flatMap((others, from) => others.map((to) => `${from} ${to}`)));
}

describe("a generated topology with a radio", () => {
  it.each(RADIOS)("has the graph and the gateways that it has with plain links: %s", (radio) => {
    for (const kind of GENERATED) {
      const set = [`topology={ kind: ${kind}, ${REQUIRED[kind] ?? ""} }`, "nodes.gateways=2", "nodes.count=18", FLOOD];
      expect(networkConnectivity(built([...set, LISTENING[radio]!])), kind).toEqual(
        networkConnectivity(built([...set, "radio=link"])),
      );
    }
  });

  it.each(RADIOS)("carries frames along every edge and nowhere else, and loses none to noise: %s", (radio) => {
    const set = ["topology.kind=grid", FLOOD];
    const { pairs, outcomes } = observed([...set, LISTENING[radio]!]);
    expect(pairs).toEqual(edgesOf(set));
    expect(outcomes["below-sensitivity"]).toBeUndefined();
  });

  it("shows receptions outside the grid if the topology is deliberately another, so the previous test can fail", () => {
    const { pairs } = observed(["topology.kind=complete", FLOOD]);
    expect(pairs.difference(edgesOf(["topology.kind=grid"])).size).toBeGreaterThan(0);
  });

  it("gives lifetimes over LPL that depend on the topology, and far exceed those of plain links", () => {
    const lifetimeOf = (...set: string[]) => observed(["sensor.every=20 s", ...set]).metrics.lifeDays!.firstDead!;
    const [line, complete] = ["line", "complete"].map((kind) => lifetimeOf(`topology.kind=${kind}`));
    expect(complete! / line!).toBeGreaterThan(1.2);
    expect(line! / lifetimeOf("topology.kind=line", "radio=link")).toBeGreaterThan(20);
  });

  it("delivers over several hops, and not past a relay that is down", () => {
    const set = ["topology={ kind: line, gateway: first }", "nodes.count=4", "sensor.every=20 s"];
    const pdr = ({ metrics }: ReturnType<typeof observed>) => metrics.deliveries / metrics.expectedDeliveries;
    expect(pdr(observed(set))).toBeGreaterThan(0.95);
    const relay = built(set).world.nodes[2]!.name;
    expect(pdr(observed([...set, `faults=[{ who: [${relay}], at: 1 s }]`]))).toBeLessThan(0.4);
  });

  it("warns of nodes whose neighbours all sleep and so cannot relay", () => {
    expect(built(["radio=wifi"]).diagnostics).toMatchObject([
      { code: "neighbours-asleep", values: { count: 9, total: 11 } },
    ]);
    expect(built(["radio=wifi", "topology.kind=complete"]).diagnostics).toEqual([]);
    expect(built(["radio.leaves=sleepy-leaf"]).diagnostics).toMatchObject([{ code: "relays-surveyed", level: "note" }]);
  });

  it("is rejected under outOfRange: refuse if it is not connected", () => {
    expect(() => built(["topology={ kind: random-geometric, radius: 0.05 }", "outOfRange=refuse"])).toThrow(
      /topology/u,
    );
  });

  it("stores one link for each edge of a large graph", () => {
    const { world } = built(["nodes.count=4999"]);
    expect(world.medium.kind === "ieee802154" && world.medium.rows.receiver.length).toBe(2 * 5000);
    expect(createMedium(world.medium).isShared).toBe(true);
  });

  it("continues from a checkpoint with the same digest, and forks with another seed", () => {
    const set = ["topology.link={ kind: lossy, loss: { kind: gilbert-elliott, rate: 20 %, burst: 1 s } }"];
    // A fork continues the run from 5 min on with changed settings.
    const digestOf = (forks) => run(scenarioOf(TEXT, set), () => "", { forks }).result.protocols["send-all"]!.digest;
    const forkWith = (...more: string[]) => [{ atUs: 300e6, scenario: scenarioOf(TEXT, [...set, ...more]) }];
    const unforked = digestOf([]);
    expect(digestOf(forkWith())).toBe(unforked);
    expect(digestOf(forkWith("seed=other"))).not.toBe(unforked);
  });
});

describe("topology.link with a radio", () => {
  const lossy = (loss: string) => `topology.link={ kind: lossy, loss: ${loss} }`;
  // Broadcasts without forwarding, because a reply would sample a bursty link just after it was good.
  const BUSY = ["duration=12 h", "sensor.every=30 s", "protocols={ deadband: { delta: 0 Hz, route: flood, ttl: 1 } }"];
  const PAIR = ["nodes.count=1", "topology.kind=line"];

  it.each(RADIOS)("loses the configured share of frames: %s", (radio) => {
    for (const loss of ["20 %", "{ kind: gilbert-elliott, rate: 20 %, burst: 200 ms }"]) {
      expect(Math.abs(observed([...PAIR, ...BUSY, LISTENING[radio]!, lossy(loss)]).loss - 0.2)).toBeLessThan(0.03);
    }
  });

  it("with bursty loss defeats retransmissions", () => {
    const set = [...PAIR, "duration=2 h", "sensor.every=10 s", LISTENING.ieee802154!];
    const pdr = (loss: string) => {
      const { metrics } = observed([...set, lossy(loss)]);
      return metrics.deliveries / metrics.expectedDeliveries;
    };
    expect(pdr("20 %")).toBeGreaterThan(0.99);
    expect(pdr("{ kind: gilbert-elliott, rate: 20 %, burst: 10 s }")).toBeLessThan(0.9);
  });

  it.each(["", "-60 dBm"])("applies to a file whose links have the quality %j", (quality) => {
    const set = ["nodes={}", "topology={ kind: file, path: x }", ...BUSY, LISTENING.ieee802154!];
    const file = `gateway a ${quality}`;
    expect(observed(set, file).loss).toBeLessThan(0.01);
    expect(Math.abs(observed([...set, lossy("20 %")], file).loss - 0.2)).toBeLessThan(0.03);
  });

  it.each([
    ["{ kind: lossy, loss: 5 % }", []],
    ["ideal", []],
    ["{ kind: ideal, latency: [5 ms, 9 ms] }", ["latency"]],
    [
      "{ kind: lossy, bitRate: unlimited, header: 0 B, retries: 0, queue: 2 }",
      ["bitRate", "header", "queue", "retries"],
    ],
    ...ifKind("switched", ["switched", ["kind"]]),
  ])("warns of the settings that do not apply in %s", (link, ignored) => {
    const { diagnostics } = built([`topology.link=${link}`]);
    const named = diagnostics.flatMap(({ values }) => values.paths).map((path) => path.replace("topology.link.", ""));
    expect(named.toSorted()).toEqual(ignored);
  });
});
