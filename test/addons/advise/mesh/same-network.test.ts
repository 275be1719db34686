/** `inspect`, `advise` and a run see the network that a mesh file describes, and report the same notes. */
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { diagnosticText } from "../../../../models/base/diagnostics/diagnostic.ts";
import { concludeMesh, openMesh } from "../../../../src/addons/advise/mesh/in-folder.ts";
import { summarizeMesh } from "../../../../src/addons/advise/mesh/mesh-file.ts";
import { ARMS, SEEDS } from "../../../../src/addons/advise/mesh/mesh-scenario.ts";
import { parseMeshFile } from "../../../../src/addons/advise/mesh/parse-mesh.ts";
import { formatMeshAssumptions } from "../../../../src/addons/advise/mesh/topology-text.ts";
import { requireOpened } from "../../../../src/platform/node/load-scenario.ts";
import { writeManaged } from "../../../../src/platform/node/output/managed-files.ts";
import { openScenarioText } from "../../../../src/platform/node/scenario-file.ts";
import { networkConnectivity } from "../../../../src/run/plan/connectivity.ts";
import { run } from "../../../../src/run/run.ts";
import { build } from "../../../../src/run/setup/build.ts";
import { temporaryFolder } from "../../../cli/temporary.ts";
import { codesOf, textsOf, valuesOf } from "../../../support/diagnostics.ts";
import { EXAMPLES } from "../../importers/mesh/examples.ts";

const temporary = temporaryFolder();
afterAll(() => temporary.remove());

const TOPOLOGY = "topology: { kind: file, path: mesh.txt }";
const PLACEMENT = "nodes: { placement: { kind: file, path: mesh.txt } }";

function open(file: string, network = TOPOLOGY, set: readonly string[] = []) {
  temporary.write("mesh.txt", file);
  const text = `title: mesh\nduration: 1 h\n${network}\nchannel: { environment: ideal }\nradio: { kind: ieee802154, listening: always-on }
sensor: { kind: vibration, every: 5 min }\nprotocols: { send-all: }`;
  return requireOpened(openScenarioText(text, { file: join(temporary.folder, "s.yaml"), seed: undefined, set }));
}

function simulated(...args: Parameters<typeof open>) {
  const { scenario, text } = open(...args);
  const built = build(scenario, text);
  const { names, gateways, graph } = networkConnectivity(built);
  const links = graph.neighbours.flatMap((others, a) => others.map((b) => [names[a], names[b]].sort().join(" ")));
  return { ...built, names, gateways: gateways.map((one) => names[one]), links: [...new Set(links)].sort() };
}

const inspected = (text: string) => summarizeMesh(parseMeshFile(text, "mesh.txt"), "mesh.txt");
const advised = (text: string) =>
  openMesh(temporary.write("mesh.txt", text), parseMeshFile(text, "mesh.txt"), temporary.folder, { places: undefined });
const losses = (text: string, channel?: number) =>
  Object.fromEntries(
    parseMeshFile(text, "")
      .links.filter((one) => one.channel === channel)
      .map((one) => [`${one.heard}>${one.receiver}`, one.quality.value]),
  );

describe("a flaw in a table", () => {
  it("is an error for a duplicate node, unless the table may be a log", () => {
    expect(() => inspected("name,lat,lon\na,48,11\nb,48.1,11\nb,48.2,11")).toThrow('"b" twice');
    expect(parseMeshFile("name,lat,lon,time\na,48,11,1\nb,48.1,11,1\nb,48.2,11,2", "log.csv")).toBeUndefined();
  });

  it.each([
    ["name,lat,lon\na,48,11\nb,48.1,11\nlost,0,0", /0, 0.*lost/],
    ["node,neighbour,snr\na,barn,1\nbarn,barn,3", /itself.*barn/],
    ["node,neighbour,pdr\na,b,0.9\nb,c,", /usable quality: c → b/],
    ["node,neighbour,lqi\na,b,90\nb,c,", /LQI of 0.*c → b/],
  ])("gives a warning: %j", (text, note) => {
    expect(textsOf(inspected(text))).toContainEqual(expect.stringMatching(note));
  });
});

it("names the settings that make lossy links unusable", () => {
  const table = (pdr: number) => `node,neighbour,pdr\ngateway,a,${pdr}\na,b,${pdr}\ngateway,c,${pdr}`;
  const hint = (part: string) => expect.objectContaining({ hint: expect.stringContaining(part) });
  // A link with a PDR of 0.89 is below the CCA threshold, so it cannot wake a node in low-power listening (LPL).
  expect(() => simulated(table(0.89), TOPOLOGY, ["radio.listening=lpl", "outOfRange=refuse"])).toThrow(
    hint("radio.listening"),
  );
  // With the radio always on, 0.87 and 0.89 are both usable, but 0.03 is not.
  expect(simulated(table(0.87)).links).toHaveLength(3);
  expect(() => simulated(table(0.03), TOPOLOGY, ["outOfRange=refuse"])).toThrow(hint("omit radio"));
  expect(simulated(table(0.89)).links).toHaveLength(3);
});

const ZIGBEE = JSON.stringify({
  nodes: Object.entries({
    hub: "Coordinator",
    plug: "Router",
    attic: "EndDevice",
    shed: "EndDevice",
    cellar: "EndDevice",
  }).map(([ieeeAddr, type]) => ({ ieeeAddr, type })),
  links: ["hub", "attic", "shed"].map((sourceIeeeAddr) => ({ sourceIeeeAddr, targetIeeeAddr: "plug", lqi: 120 })),
});
/** −32 and −128 are placeholders for an unknown SNR. */
const UNKNOWN_SNR = "node,neighbour,snr\ngateway,roof,14\nroof,barn,-32\nmill,roof,-128\n";
const DEGREES = "X,Y,name\n8.1,47.1,gateway\n8.1002,47.1,a\n8.1002,47.1001,b\n";

function cooja(medium: string): string {
  const motes = [0, 25, 50, 75].map((x) => `<mote><interface_config><x>${x}</x><y>0</y></interface_config></mote>`);
  return `<simconf><simulation><radiomedium>${medium}</radiomedium>${motes.join("")}</simulation>
    <plugin><mote>0</mote><mote>1</mote></plugin></simconf>`;
}
const DISK = cooja("cooja.UDGM<transmitting_range>50</transmitting_range><success_ratio_rx>0.2</success_ratio_rx>");

/** A K7 testbed trace. Each row is one burst of frames at one receiver: sender, receiver, channel, RSSI, PDR. */
function k7(frameBytes: number): string {
  const rows = ["a,b,11,-70,1", "a,b,11,-70,1", "a,b,12,-70,1", "a,b,12,-70,1", "a,c,11,-90,0.5", "b,a,11,-70,1"];
  return [
    `{"tx_length": ${frameBytes}}`,
    "datetime,src,dst,channel,mean_rssi,pdr",
    ...rows.map((row) => `t,${row}`),
  ].join("\n");
}

describe("the warnings of a file parser", () => {
  it.each([
    ["a device without a link", ZIGBEE, TOPOLOGY, "cellar"],
    ["an unknown SNR", UNKNOWN_SNR, TOPOLOGY, "barn, mill"],
    ["degrees under x and y", DEGREES, PLACEMENT, "x (m)"],
    ["a node without a position", "name,x,y\ngateway,0,0\na,5,0\nlost,,\n", PLACEMENT, "lost"],
    ["Cooja's range", DISK, TOPOLOGY, "50 m"],
  ])("reach every command, and survive in the copy of the input: %s", (_name, text, network, subject) => {
    const warnings = textsOf(inspected(text));
    expect(warnings.join()).toContain(subject);
    const copy = open(text, network).text("mesh.txt");
    const reports = [
      simulated(text, network).diagnostics.map(diagnosticText).join(),
      simulated(copy, network).diagnostics.map(diagnosticText).join(),
    ];
    for (const report of [...reports, formatMeshAssumptions(advised(text))])
      for (const note of warnings) expect(report).toContain(note);
  });

  it("explain a network that is out of reach", () => {
    const hint = expect.stringContaining("x (m)");
    expect(() => simulated(DEGREES.replaceAll("8.1002", "8.2"), PLACEMENT, ["outOfRange=refuse"])).toThrow(
      expect.objectContaining({ hint }),
    );
  });

  it("are absent if the file is simulated as written", () => {
    const text = "node,neighbour,snr\ngateway,a,14\na,gateway,12\n";
    expect([textsOf(inspected(text)), simulated(text).diagnostics]).toEqual([[], []]);
  });

  it("name the nodes that only a file of positions has", () => {
    temporary.write("places.csv", "name,x,y\ngateway,0,0\nroof,5,0\nisland,9,9\n");
    const { diagnostics } = simulated(UNKNOWN_SNR, `${TOPOLOGY}\n${PLACEMENT.replace("mesh.txt", "places.csv")}`);
    const ofPlaces = diagnostics.filter(({ values }) => values.file === "places.csv");
    expect(valuesOf(ofPlaces, "unlinked-nodes").nodes).toEqual(["island"]);
  });
});

describe("the simulated network", () => {
  it("has the file's gateway, unless the scenario names another", () => {
    expect([inspected(ZIGBEE).roles.gateway, advised(ZIGBEE).plan.gateways]).toEqual([["hub"], ["hub"]]);
    expect(simulated(ZIGBEE).gateways).toEqual(["hub"]);
    expect(simulated(ZIGBEE, TOPOLOGY, ["topology.gatewayNodes=[plug]"]).gateways).toEqual(["plug"]);
  });

  it("has no link for an unknown SNR", () => {
    expect([inspected(UNKNOWN_SNR).links, simulated(UNKNOWN_SNR).links]).toEqual([1, ["gateway roof"]]);
    const report = { from: 1, neighbors: [4, -32].map((snr, i) => ({ node_id: i + 2, snr })) };
    expect(inspected(JSON.stringify(report)).alone).toEqual(["!00000003"]);
  });

  it("delivers nothing over Cooja's missing and dead edges", () => {
    const edges = [
      // Each edge: from, to, delivery ratio. Of the three sensors, only mote 2 can reach the gateway, mote 1.
      [1, 2, 1],
      [2, 1, 1],
      [1, 3, 1],
      [3, 1, 0],
      [1, 4, 1],
    ].map(
      ([from, to, ratio]) =>
        `<edge><source>${from}</source><dest><radio>${to}</radio><ratio>${ratio}</ratio></dest></edge>`,
    );
    const { scenario, text } = open(cooja(edges.join("")), TOPOLOGY, ["topology.gatewayNodes=[mote-1]"]);
    const { protocols, diagnostics } = run(scenario, text).result;
    const warnings = textsOf({ diagnostics });
    expect(protocols["send-all"].metrics.deliveryRatio).toBeCloseTo(1 / 3, 1);
    expect(warnings.join()).toContain("mote-3, mote-4");
  });

  it.each([10, 70])("delivers Cooja's ratio of messages of %d bytes", (bytes) => {
    const edges = [
      "<edge><source>1</source><dest><radio>2</radio><ratio>1</ratio></dest></edge>",
      "<edge><source>2</source><dest><radio>1</radio><ratio>0.6</ratio></dest></edge>",
    ];
    const set = ["topology.gatewayNodes=[mote-1]", "radio.retries=0", "sensor=null"];
    const pair = cooja(edges.join("")).replace(/<mote><interface_config><x>50.*<\/mote>(?=<\/simulation>)/, "");
    const { scenario, text } = open(
      pair,
      `${TOPOLOGY}\ntraffic: { kind: periodic, every: 2 s, size: ${bytes} B }`,
      set,
    );
    // 1,800 frames have a standard error of 0.012.
    expect(run(scenario, text).result.protocols["send-all"].metrics.deliveryRatio).toBeCloseTo(0.6, 1);
  });

  it("has Cooja's motes once, with the losses of its unit disk", () => {
    expect(inspected(DISK)).toMatchObject({ placed: 4, nodes: { length: 4 }, links: 5, extentM: [75, 0] });
    // The loss is (distance / 50 m)² · (1 − 0.2), at 25 m and 50 m.
    expect(losses(DISK)["mote-1>mote-2"]).toBeCloseTo(0.2);
    expect(losses(DISK)["mote-1>mote-3"]).toBeCloseTo(0.8);
    expect(codesOf(simulated(DISK, PLACEMENT).diagnostics)).toContain("links-unused");
  });

  it("counts K7 bursts without any reception as losses, at the trace's frame length", () => {
    // Of a's four bursts, c received half of one: 1 − 0.5/4. Node b is assumed to send on both channels, and was received on one.
    expect(losses(k7(100))).toEqual({ "a>b": 0, "a>c": 0.875, "b>a": 0.5, "c>a": 1 });
    expect(losses(k7(100), 11)).toEqual({ "a>b": 0, "a>c": 0.75, "b>a": 0 });
    expect(losses(k7(100), 12)).toEqual({ "a>b": 0, "a>c": 1, "b>a": 1 });
    // Without an RSSI, a link that loses 20 % of short frames is unusable for long ones.
    const links = (frameBytes: number) =>
      simulated(
        k7(frameBytes)
          .concat("\nt,b,a,12,-70,0.6")
          .replaceAll(/,-\d+,/g, ",,"),
      ).links;
    expect([links(127), links(20)]).toEqual([["a b"], []]);
  });

  it("skips the header of an edge list, unless its words are node names", () => {
    const edges = "source,target\ngateway,a\na,b\nb,a\n";
    expect([simulated(edges).links, inspected(edges).links]).toEqual([["a b", "a gateway"], 2]);
    expect(simulated("source,target\ntarget,gateway\n").names).toHaveLength(3);
    expect(simulated(EXAMPLES["NetJSON's NetworkGraph"].text.replace(/etx|lq/giu, "other")).links).not.toEqual([]);
  });

  it.each([
    [DEGREES, [15.14, 11.12]],
    ["name,x (m),y (m)\na,8.1,47.1\nb,8.6,47.3", [0.5, 0.2]],
    ["name,x,y\na,0,0\nb,0.5,0.2", [0.5, 0.2]],
    ["name,x (km),y_ft\na,-1,0\nb,1,100", [2000, 30.48]],
    ["name,x [°],y [°]\na,0,0\nb,0,0.01", [0, 1111.95]],
  ])("has the extent of %j", (text, extentM) => {
    expect(inspected(text).extentM).toEqual(extentM.map((spanM) => expect.closeTo(spanM, 1)));
  });

  it("may have negative coordinates", () => {
    const points = "nodes: { count: 1, placement: { kind: points, nodes: [[-5 m, 5 m]], gateways: [[0 m, -1 m]] } }";
    expect(simulated("", points).positions).toEqual([
      { x: -5, y: 5 },
      { x: 0, y: -1 },
    ]);
  });
});

it("advice omits the per-node results after the time limit", () => {
  const analysis = advised(ZIGBEE);
  writeManaged(temporary.folder, { "scenario.yaml": analysis.scenario });
  const worlds = Array.from({ length: SEEDS }, () => ({ deliveryRatio: 1 }));
  const study = { arms: [{ id: "a", protocol: ARMS.baseline, circumstances: {}, choices: {}, worlds }] };
  const conclude = (isLate: boolean) => concludeMesh(analysis, study, temporary.folder, () => isLate);
  expect(conclude(false)).toMatchObject({ isSettled: true, nodes: { length: 3 } });
  expect(conclude(true)).toMatchObject({ isSettled: false, nodes: [], configurations: { length: 1 } });
});
