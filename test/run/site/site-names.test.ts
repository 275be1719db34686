// Networks read from a file with named nodes: a neighbour table (SNR, RSSI or loss per link) or a list of positions.
// `built(network, file, overrides)` builds a scenario from YAML lines; every file that it names has the content `file`.
import { describe, expect, it } from "vitest";
import { createMedium } from "../../../sim/radio/medium-factory.ts";
import { PartitionError } from "../../../src/run/base/setup-error.ts";
import { run } from "../../../src/run/run.ts";
import { build } from "../../../src/run/setup/build.ts";
import { valuesOf } from "../../support/diagnostics.ts";
import { scenarioOf } from "../../support/scenarios.ts";

const NEIGHBOURS = `node,neighbour,snr
base,roof,5.5
roof,base,3
roof,hill,-8
hill,farm,-12
island,rock,4
`;

const text = (network: string) => `title: site
duration: 2 h
${network}
sensor: { kind: vibration, every: 5 min }
protocols: { send-all: }
`;
const built = (network: string, file: string, set: readonly string[] = []) =>
  build(scenarioOf(text(network), set), () => file);
const LORA = "topology: { kind: file, path: mesh.csv }\nradio: lora";

/** The received power of each directed link in dBm, by "sender receiver". In a table's row, the first node is the receiver. */
function levels({ world }: ReturnType<typeof built>, spec = world.medium) {
  const medium = createMedium(spec);
  const found = new Map<string, number>();
  world.nodes.forEach(({ name }, from) => {
    medium.eachReceiver(from, (to, edge) => {
      found.set(`${name} ${world.nodes[to].name}`, medium.receivedDbm(edge));
    });
  });
  return found;
}

describe("a mesh defined by a neighbour table", () => {
  const mesh = built(LORA, NEIGHBOURS);

  it("has the table's nodes, and a gateway at the centre of its largest component", () => {
    const gateways = mesh.world.nodes.filter(({ isGateway }) => isGateway).map(({ name }) => name);
    expect(mesh.world.nodes.map(({ name }) => name).toSorted()).toEqual([
      "base",
      "farm",
      "hill",
      "island",
      "rock",
      "roof",
    ]);
    expect(["roof", "hill"]).toContain(gateways.join());
    expect(mesh.assumptions.join()).toContain(`${gateways} is the gateway`);
    expect(valuesOf(mesh.diagnostics, "unreachable-nodes")).toMatchObject({ nodes: ["island", "rock"], total: 5 });
  });

  it("reproduces the table's SNR in each direction", () => {
    const received = levels(mesh);
    const noiseDbm = received.get("roof base")! - 5.5;
    expect(noiseDbm).toBeCloseTo(-114, 0); // 250 kHz and a noise figure of 6 dB
    expect(received.get("base roof")! - noiseDbm).toBeCloseTo(3, 5);
    expect(received.get("farm hill")! - noiseDbm).toBeCloseTo(-12, 5);
    expect(received.has("farm base")).toBe(false);
  });

  it("converts SNRs from the bandwidth at which they were measured", () => {
    const powerDbm = (set: readonly string[]) =>
      levels(built(LORA, "node,neighbour,snr\nbase,roof,5.5\n", set)).get("roof base")!;
    const widths = ["LongFast", "LongSlow", "ShortTurbo"].map((name) => [`radio.preset=${name}`, "radio.region=us915"]);
    for (const set of widths) expect(powerDbm(set)).toBeCloseTo(-114 + 5.5, 0);
    // MeshCore's SNRs are measured at 62.5 kHz, where noise is 6 dB lower.
    expect(powerDbm(["radio.preset=MeshCore"]) - powerDbm([])).toBeCloseTo(-6, 1);
    expect(powerDbm(["topology.snrBandwidth=62.5 kHz"]) - powerDbm([])).toBeCloseTo(-6, 1);
    expect(powerDbm(["radio.preset=DR5"]) - powerDbm([])).toBeCloseTo(-3, 1);
    expect(powerDbm(["radio.bandwidth=125 kHz"]) - powerDbm([])).toBeCloseTo(-3, 1);
    expect(built(LORA, NEIGHBOURS).assumptions.join()).toContain("250 kHz (topology.snrBandwidth)");
  });

  it("connects at a narrower preset with SNRs that are too low for a wider one", () => {
    // Reception ends 3 dB below the threshold of −17.5 dB. −21 dB is beyond that, but becomes −18 dB at LongModerate's half bandwidth.
    const faint = "node,neighbour,snr\nroof,hill,-21\nroof,farm,-21\n";
    expect(
      valuesOf(built(LORA, faint, ["radio.preset=LongModerate"]).diagnostics, "unreachable-nodes"),
    ).toBeUndefined();
    expect(() => built(LORA, faint, ["outOfRange=refuse"])).toThrow(PartitionError);
    const ieee802154 = "topology: { kind: file, path: x, snrBandwidth: 250 kHz }\nradio: ieee802154";
    expect(() => built(ieee802154, faint)).toThrow("topology.snrBandwidth");
  });

  it("uses RSSI directly, and converts a loss rate to the SNR at which the radio has it", () => {
    const rssi = built(LORA, "node,neighbour,rssi\na,b,-101\n");
    expect(levels(rssi).get("b a")).toBeCloseTo(-101, 5);
    // LoRa's reception probability falls from 1 to 0 within 3 dB below its threshold, -17.5 dB at spreading factor 11.
    const half = levels(built(LORA, "a b 50 %\nb c 0 %"));
    expect(half.get("b c")! - half.get("a b")!).toBeCloseTo(1.5, 3);
    const ieee802154 = built(
      "topology: { kind: file, path: x }\nradio: { kind: ieee802154, listening: always-on }",
      "a b 5 %\nb c 0.1 %",
    );
    const gained = levels(ieee802154).get("b c")! - levels(ieee802154).get("a b")!;
    expect(gained).toBeGreaterThan(0.5);
    expect(gained).toBeLessThan(2);
  });

  it("has the same received powers on LoRaWAN's narrower channels", () => {
    const { medium } = mesh.world;
    const lorawan = medium.kind === "lora" ? medium.lorawan!() : undefined!;
    expect(lorawan.modulation.bandwidthHz).toBe(125e3);
    // LoRaWAN has links only between devices and gateways.
    expect(levels(mesh, lorawan).get("base roof") ?? levels(mesh, lorawan).get("hill roof")).toBeDefined();
    for (const [link, dBm] of levels(mesh, lorawan)) expect(dBm).toBeCloseTo(levels(mesh).get(link)!, 4);
  });

  it("defaults to a board with LoRa", () => {
    const boardOf = (network: string) => scenarioOf(text(network)).settings.nodes.board;
    expect(boardOf(LORA)).toBe("rak4631");
    expect(boardOf(`${LORA}\nnodes: { board: t-beam }`)).toBe("t-beam");
    expect(boardOf("topology: line")).toBe("nrf52840");
  });

  it("lets the scenario name its gateways", () => {
    const named = built("topology: { kind: file, path: x, gatewayNodes: [farm] }\nradio: lora", NEIGHBOURS);
    expect(named.world.nodes.find(({ isGateway }) => isGateway)!.name).toBe("farm");
    const two = "topology: { kind: file, path: x, gatewayNodes: [farm, base] }\nradio: lora";
    expect(built(two, "farm base 5 dB\nbase hut 5 dB\n").world.nodes.filter(({ isGateway }) => isGateway)).toHaveLength(
      2,
    );
    expect(() => built(`${two}\nnodes: { gateways: 1 }`, NEIGHBOURS)).toThrow(/found 2\b.*expected 1\b/);
    expect(() => built(two.replace("base", "bass"), NEIGHBOURS)).toThrow('"bass"');
  });

  it("is rejected on abstract links, which have no signal levels", () => {
    expect(() => built("topology: { kind: file, path: x }", NEIGHBOURS)).toThrow("expected a radio");
  });
});

describe("per-link loss rates from a file", () => {
  const network = "topology: { kind: file, path: x, link: { kind: lossy, retries: 0 } }\nnodes: { bootSpread: 0 s }";
  const delivered = (links: string) => {
    const { metrics } = run(scenarioOf(text(network), ["duration=100 h"]), () => links).result.protocols["send-all"];
    return metrics.deliveries / metrics.expectedDeliveries;
  };

  it("apply in the given direction only", () => {
    // The first node of a line is the receiver, so the loss applies to the uplink here and to the downlink below.
    expect(Math.abs(delivered("gateway a 40 %\na gateway 0 %") - 0.6)).toBeLessThan(0.05);
    expect(delivered("gateway a 0 %\na gateway 40 %")).toBe(1);
  });

  it("are rejected on ideal links", () => {
    expect(() => built("topology: { kind: file, path: x }", "gateway a 40 %")).toThrow("expected link: lossy");
  });
});

describe("nodes placed by a file", () => {
  const places = "name,lat,lon\nbase,48.137,11.575\nroof,48.142,11.59\nhill,48.15,11.61\n";

  it("are the network's nodes, at the distances of their coordinates", () => {
    const { world, positions } = built(
      "nodes: { placement: { kind: file, path: x, gatewayNodes: [base] } }\nradio: lora",
      places,
    );
    expect(world.nodes.map(({ name, isGateway }) => [name, isGateway])).toEqual([
      ["roof", false],
      ["hill", false],
      ["base", true],
    ]);
    // 0.015° of longitude at 48.14° N, in metres.
    expect(positions![0].x - positions![2].x).toBeCloseTo(1113, -1);
  });

  it("must all have a position if nodes.count is set", () => {
    const counted = "nodes: { count: 2, placement: { kind: file, path: x } }\nradio: lora";
    expect(() => built(counted, places)).toThrow(/position.*"node-1"/);
    expect(built(counted, places.replace("base", "node-1").replace("roof", "node-2")).world.nodes).toHaveLength(3);
  });
});
