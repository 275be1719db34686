import { describe, expect, it } from "vitest";
import { createMedium } from "../../../sim/radio/medium-factory.ts";
import { run } from "../../../src/run/run.ts";
import { build } from "../../../src/run/setup/build.ts";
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

/** Who receives whom, in dBm. */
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

describe("a mesh that a neighbour table describes", () => {
  const mesh = built(LORA, NEIGHBOURS);

  it("has the table's nodes, and a gateway in the middle of its largest piece", () => {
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
    expect(mesh.warnings.join()).toContain("2 of 5 nodes cannot reach a gateway (island, rock)");
  });

  it("hears as loud as the table says, each direction by itself", () => {
    const received = levels(mesh);
    const noiseDbm = received.get("roof base")! - 5.5;
    expect(noiseDbm).toBeCloseTo(-114, 0); // 250 kHz and a noise figure of 6 dB
    expect(received.get("base roof")! - noiseDbm).toBeCloseTo(3, 5);
    expect(received.get("farm hill")! - noiseDbm).toBeCloseTo(-12, 5);
    expect(received.has("farm base")).toBe(false);
  });

  it("converts ratios of signal to noise from the bandwidth at which they were measured", () => {
    const heard = (set: readonly string[]) =>
      levels(built(LORA, "node,neighbour,snr\nbase,roof,5.5\n", set)).get("roof base")!;
    const widths = ["LongFast", "LongSlow", "ShortTurbo"].map((name) => [`radio.preset=${name}`, "radio.region=us915"]);
    for (const set of widths) expect(heard(set)).toBeCloseTo(-114 + 5.5, 0);
    // Its owner measured at 62.5 kHz, whose noise is 6 dB lower.
    expect(heard(["radio.preset=MeshCore"]) - heard([])).toBeCloseTo(-6, 1);
    expect(heard(["topology.snrBandwidth=62.5 kHz"]) - heard([])).toBeCloseTo(-6, 1);
    expect(heard(["radio.preset=DR5"]) - heard([])).toBeCloseTo(-3, 1);
    expect(heard(["radio.bandwidth=125 kHz"]) - heard([])).toBeCloseTo(-3, 1);
    expect(built(LORA, NEIGHBOURS).assumptions.join()).toContain("as measured at 250 kHz (topology.snrBandwidth)");
  });

  it("is not refused at a narrower preset for ratios that a wider one had", () => {
    // At LongModerate, with half the noise, −20 dB are −17 dB: more than the −17.5 dB that its spreading factor needs.
    const faint = "node,neighbour,snr\nroof,hill,-21\nroof,farm,-21\n";
    expect(built(LORA, faint, ["radio.preset=LongModerate"]).warnings.join()).not.toContain("cannot reach");
    expect(() => built(LORA, faint)).toThrow("out of reach");
    const ieee802154 = "topology: { kind: file, path: x, snrBandwidth: 250 kHz }\nradio: ieee802154";
    expect(() => built(ieee802154, faint)).toThrow("channels are all alike");
  });

  it("takes received powers as they are, and losses for the ratio at which the radio has them", () => {
    const rssi = built(LORA, "node,neighbour,rssi\na,b,-101\n");
    expect(levels(rssi).get("b a")).toBeCloseTo(-101, 5);
    // LoRa's chance goes from 1 to 0 within 3 dB below its threshold, -17.5 dB at spreading factor 11.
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

  it("is as loud to LoRaWAN's radios, whose channels are narrower", () => {
    const { medium } = mesh.world;
    const lorawan = medium.kind === "lora" ? medium.lorawan!() : undefined!;
    expect(lorawan.modulation.bandwidthHz).toBe(125e3);
    // Its devices hear gateways only.
    expect(levels(mesh, lorawan).get("base roof") ?? levels(mesh, lorawan).get("hill roof")).toBeDefined();
    for (const [link, dBm] of levels(mesh, lorawan)) expect(dBm).toBeCloseTo(levels(mesh).get(link)!, 4);
  });

  it("takes a board with LoRa where the scenario names none", () => {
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
    expect(() => built(`${two}\nnodes: { gateways: 1 }`, NEIGHBOURS)).toThrow("found 2 of them, expected 1");
    expect(() => built(two.replace("base", "bass"), NEIGHBOURS)).toThrow('found no node "bass"');
  });

  it("is refused on links, which know no decibels", () => {
    expect(() => built("topology: { kind: file, path: x }", NEIGHBOURS)).toThrow("expected a radio");
  });
});

describe("links with losses of their own", () => {
  const network = "topology: { kind: file, path: x, link: { kind: lossy, retries: 0 } }\nnodes: { bootSpread: 0 s }";
  const delivered = (links: string) => {
    const { metrics } = run(scenarioOf(text(network), ["duration=100 h"]), () => links).result.protocols["send-all"];
    return metrics.deliveries / metrics.expectedDeliveries;
  };

  it("lose what the file says, in the direction in which it says so", () => {
    // The first hears the second: what the node sends is lost, or what the gateway sends.
    expect(Math.abs(delivered("gateway a 40 %\na gateway 0 %") - 0.6)).toBeLessThan(0.05);
    expect(delivered("gateway a 0 %\na gateway 40 %")).toBe(1);
  });

  it("are refused where links are ideal", () => {
    expect(() => built("topology: { kind: file, path: x }", "gateway a 40 %")).toThrow("expected link: lossy");
  });
});

describe("nodes that a file places", () => {
  const places = "name,lat,lon\nbase,48.137,11.575\nroof,48.142,11.59\nhill,48.15,11.61\n";

  it("are those of the world, at their distances", () => {
    const { world, positions } = built(
      "nodes: { placement: { kind: file, path: x, gatewayNodes: [base] } }\nradio: lora",
      places,
    );
    expect(world.nodes.map(({ name, isGateway }) => [name, isGateway])).toEqual([
      ["roof", false],
      ["hill", false],
      ["base", true],
    ]);
    expect(positions![0].x - positions![2].x).toBeCloseTo(1113, -1);
  });

  it("warn that hills are not modelled, until the scenario says what lies between them", () => {
    const placed = "nodes: { placement: { kind: file, path: x } }\nradio: lora";
    const warned = (set: readonly string[]) => built(placed, places, set).warnings.join();
    expect(warned([])).toContain("Hills and buildings are not modelled");
    expect(warned(["channel.pathLoss.exponent=3.5"])).not.toContain("Hills");
    expect(built("nodes: { placement: grid }\nradio: lora", "").warnings.join()).not.toContain("Hills");
    expect(built(LORA, NEIGHBOURS).warnings.join()).not.toContain("Hills");
  });

  it("have to be in the file where they are counted", () => {
    const counted = "nodes: { count: 2, placement: { kind: file, path: x } }\nradio: lora";
    expect(() => built(counted, places)).toThrow('found no position for "node-1"');
    expect(built(counted, places.replace("base", "node-1").replace("roof", "node-2")).world.nodes).toHaveLength(3);
  });
});
