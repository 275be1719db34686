// The radio channel of a real site: a CSV table of measured links, antenna gains per node, and fading. The nodes are a, b and the
// gateway; the default transmit power is 0 dBm. A digest is a hash of all events of a run.
import { describe, expect, it } from "vitest";
import { stringify } from "yaml";
import { MAX_DEVIATION_DB } from "../../../models/channel/fading.ts";
import { receivedDbm } from "../../../sim/net/air/power-rows.ts";
import { radioCatalogue } from "../../../sim/radio/catalogue.ts";
import { parseScenario } from "../../../src/loader/load.ts";
import { findUnusedSettings } from "../../../src/run/checks/unused-settings.ts";
import { run } from "../../../src/run/run.ts";
import { buildWorld } from "../../../src/run/setup/world.ts";
import { scenarioOf } from "../../support/scenarios.ts";
import { setupErrorOf } from "../setup-errors.ts";

const COMMON = `
title: a site
duration: 100 s
sensor: { kind: vibration, every: 1 s }
protocols: { p: { kind: send-all } }
radio: { kind: ieee802154, listening: always-on }
`;
const PLACED = `${COMMON}nodes: { placement: { kind: file, path: places.csv } }`;
const LINKED = `${COMMON}topology: { kind: file, path: links.csv }`;
const PLACES = "name,x,y\na,0,10\nb,0,20\ngateway,0,0\n";
const LINKS = "channel.links.file=links.csv";
const RICIAN = "channel.fading={ kind: rician, kFactor: 3 dB }";
const BURSTS = "{ kind: gilbert-elliott, rate: 30 %, burst: 3 s }";
/** The two ways to supply a table of measured links. */
const SITES = [
  { title: "a placement", text: PLACED, set: [LINKS], linksPath: ["channel", "links", "file"] },
  { title: "a topology", text: LINKED, set: [], linksPath: ["topology", "path"] },
];

const filesOf =
  (links, places = PLACES) =>
  (path) =>
    path === "places.csv" ? places : links;
const worldOf = (text, set, links = "", places) => buildWorld(scenarioOf(text, set), filesOf(links, places));
const digestOf = (text, set, links) => run(scenarioOf(text, set), filesOf(links)).result.protocols.p.digest;

/** The mean power of a link, and the fades of many of its frames. */
function linkOf({ world: { nodes, medium } }, sender, receiver) {
  const { rows } = medium;
  const [from, to] = [sender, receiver].map((name) => nodes.findIndex((node) => node.name === name));
  const edge = rows.receiver.subarray(0, rows.start[from + 1]).indexOf(to, rows.start[from]);
  const fadesDb = () => Array.from({ length: 4000 }, (_, i) => 10 * Math.log10(rows.fading.gain(from, to, i * 1e5)));
  return { dbm: edge < 0 ? -Infinity : receivedDbm(rows, edge), noiseDbm: rows.noiseDbm[to], fadesDb };
}

const mean = (values) => values.reduce((a, b) => a + b) / values.length;

describe.each(SITES)("measured links with $title", ({ text, set, linksPath }) => {
  const table = "from,to,pathLoss,deviation\na,gateway,80 dB,5\ngateway,a,83,\nb,gateway,70,2 dB\n";

  it("have a strength per direction, and use the reverse direction if one is missing", () => {
    const world = worldOf(text, set, table);
    expect(linkOf(world, "a", "gateway").dbm).toBeCloseTo(-80, 3);
    expect(linkOf(world, "gateway", "a").dbm).toBeCloseTo(-83, 3);
    expect(linkOf(world, "gateway", "b").dbm).toBeCloseTo(-70, 3);
  });

  it("follow the transmit power only if given as path loss", () => {
    const at = (links) => linkOf(worldOf(text, [...set, "radio.txPower=4 dBm"], links), "a", "gateway").dbm;
    expect(at(table)).toBeCloseTo(-76, 3);
    expect(at("from,to,rssi\na,gateway,-80\nb,gateway,-80\n")).toBeCloseTo(-80, 3);
  });

  it("add the gains of both ends", () => {
    const world = worldOf(text, [...set, "channel.gains={ a: -12 dB, gateway: 5 dB }"], table);
    // The table's −80, −83 and −70 dBm, with −12 + 5 dB for a and +5 dB for b.
    expect(linkOf(world, "a", "gateway").dbm).toBeCloseTo(-87, 3);
    expect(linkOf(world, "gateway", "a").dbm).toBeCloseTo(-90, 3);
    expect(linkOf(world, "b", "gateway").dbm).toBeCloseTo(-65, 3);
  });

  it("fade by their own deviation, or else by the channel's", () => {
    const world = worldOf(text, [...set, "channel.fading={ kind: log-normal, deviation: 8 dB }"], table);
    const deviation = (sender, receiver) => {
      const fadesDb = linkOf(world, sender, receiver).fadesDb();
      return Math.sqrt(mean(fadesDb.map((db) => db * db)));
    };
    expect(deviation("a", "gateway") / 5).toBeCloseTo(1, 1);
    expect(deviation("gateway", "a") / 8).toBeCloseTo(1, 1);
    expect(deviation("gateway", "b") / 2).toBeCloseTo(1, 1);
  });

  it("keep a measured loss as the mean over the fades", () => {
    const layer = radioCatalogue.ieee802154.build(scenarioOf(text, set).settings.radio);
    const links = "from,to,loss\na,gateway,10 %\nb,gateway,0\na,b,0\n";
    const faded = linkOf(worldOf(text, [...set, RICIAN], links), "a", "gateway");
    const delivery = ({ dbm, noiseDbm }) =>
      // The reception probability of a 20-byte frame at each faded SNR.
      mean(faded.fadesDb().map((db) => layer.chanceInNoise(20, dbm - noiseDbm + db)));
    expect(Math.abs(delivery(faded) - 0.9)).toBeLessThan(0.015);
    // Control: the power that gives this loss without fading loses far more with it.
    expect(delivery(linkOf(worldOf(text, set, links), "a", "gateway"))).toBeLessThan(0.6);
  });

  it("are subject to bursty channel loss", () => {
    const steady = "from,to,rssi\na,gateway,-70\nb,gateway,-70\n";
    expect(digestOf(text, [...set, `channel.loss=${BURSTS}`], steady)).not.toEqual(digestOf(text, set, steady));
  });

  it.each([MAX_DEVIATION_DB + 0.1, "-1", "wide"])("reject a deviation of %s", (cell) => {
    const { path } = setupErrorOf(() => worldOf(text, set, `from,to,rssi,deviation\na,gateway,-70,${cell}\n`));
    expect(path).toEqual(linksPath);
  });

  it("reject a gain for an unknown node", () => {
    const { path } = setupErrorOf(() => worldOf(text, [...set, "channel.gains.celar=1 dB"], table));
    expect(path).toEqual(["channel", "gains", "celar"]);
  });

  it("resolve to a scenario that loads to the same settings", () => {
    const scenario = scenarioOf(text, [...set, RICIAN, "channel.gains={ a: -1 dB }"]);
    expect(scenarioOf(stringify(scenario.readable)).settings).toEqual(scenario.settings);
  });
});

describe("channel.links", () => {
  it("leaves other pairs to the path-loss model, and removes a link with a PDR of 0", () => {
    const world = worldOf(PLACED, [LINKS], "from,to,pdr\nb,gateway,0\n");
    expect(linkOf(world, "b", "gateway").dbm).toBe(-Infinity);
    expect(linkOf(world, "a", "b").dbm).toBe(linkOf(worldOf(PLACED, []), "a", "b").dbm);
  });

  it("warns of unknown nodes, and rejects a table with only unknown nodes", () => {
    const rows = "from,to,rssi\na,b,-70\nb,a,-70\n";
    const count = (links) => worldOf(PLACED, [LINKS], links).diagnostics.length;
    expect(count(`${rows}a,z,-70\nz,a,-70\n`)).toBe(count(rows) + 1);
    expect(setupErrorOf(() => count("from,to,rssi\ny,z,-70\n")).path).toEqual(["channel", "links", "file"]);
  });

  it("is exempt from link pruning in a large network, as are gains", () => {
    const far = Array.from({ length: 2001 }, (_, i) => `n${i},${30 * i + 30},0\n`).join("");
    const places = `name,x,y\n${far}gateway,0,0\n`;
    const links = "from,to,pathLoss\nn60,gateway,90\n";
    // n60 is 1.8 km from the gateway.
    const dbm = (set) => linkOf(worldOf(PLACED, set, links, places), "n60", "gateway").dbm;
    expect(dbm([])).toBe(-Infinity);
    expect(dbm([LINKS])).toBeCloseTo(-90, 3);
    expect(dbm(["channel.gains={ n60: 20 dB, gateway: 20 dB }"])).toBeGreaterThan(-100);
  });
});

describe("a channel", () => {
  it("without fading, gains or links omits them from its resolved form", () => {
    expect(Object.keys(scenarioOf(PLACED).readable.channel)).toEqual(["pathLoss", "loss"]);
    expect(worldOf(PLACED, []).world.medium.rows.fading).toBeUndefined();
  });

  it("with neutral settings changes no digest", () => {
    expect(digestOf(PLACED, ["channel={ fading: none, gains: { a: 0 dB } }"])).toEqual(digestOf(PLACED, []));
  });

  it("keys fades by names, not by the order of the nodes", () => {
    const fades = (places) => linkOf(worldOf(PLACED, [RICIAN], "", places), "a", "gateway").fadesDb();
    expect(fades("name,x,y\nc,5,5\nb,0,20\na,0,10\ngateway,0,0\n")).toEqual(fades(PLACES));
  });

  it.each([
    [["channel.pathLoss.exponent=2"], "channel.pathLoss"],
    [[LINKS], "channel.links"],
    [[RICIAN, "radio=link"], "channel"],
    [["channel.gains=[1 dB]"], "channel.gains"],
    [["channel.gains.a=3 dBm"], "channel.gains.a"],
  ])("with a topology rejects %j", (set, path) => {
    expect(parseScenario(LINKED, { file: "a.yaml", set }).problems.map((one) => one.path)).toEqual([path]);
  });

  it("replaces the loss of a topology's link, with a warning", () => {
    const links = "from,to,rssi\na,gateway,-70\n";
    const both = [`channel.loss=${BURSTS}`, "topology.link.loss=5 %"];
    expect(digestOf(LINKED, both, links)).toEqual(digestOf(LINKED, [`topology.link.loss=${BURSTS}`], links));
    expect(findUnusedSettings([scenarioOf(LINKED, both)]).map(({ path }) => path)).toEqual(["topology.link.loss"]);
  });
});
