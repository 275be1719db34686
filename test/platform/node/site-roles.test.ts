// A site's file supplies the gateways and the mains-powered nodes when its scenario is opened.
import { afterAll, describe, expect, it } from "vitest";
import { markGateways } from "../../../models/data/site/gateway-labels.ts";
import { hasPositions, parsePositions } from "../../../models/data/site/position-table.ts";
import { planStudy } from "../../../src/features/sweep/study-plan.ts";
import { loadScenario, run } from "../../../src/index.ts";
import { temporaryFolder } from "../../cli/temporary.ts";

const temporary = temporaryFolder();
afterAll(() => temporary.remove());

const COMMON = `title: A site
duration: 5 min
radio: ieee802154
traffic: { kind: periodic, every: 1 min, size: 20 B }
protocols: [send-all, mqtt-sn]
`;

describe("a Zigbee map", () => {
  const devices = { hub: "Coordinator", plug: "Router", door: "EndDevice" };
  const nodes = Object.entries(devices).map(([friendlyName, type], i) => ({ ieeeAddr: `0x${i}`, friendlyName, type }));
  const link = (a, b) => ({
    source: { ieeeAddr: `0x${a}` },
    target: { ieeeAddr: `0x${b}` },
    linkquality: 200,
    lqi: 200,
  });
  temporary.write("map.json", JSON.stringify({ nodes, links: [link(1, 0), link(0, 1), link(2, 1)] }));
  const file = temporary.write("home.yaml", `${COMMON}topology: { kind: file, path: map.json }\n`);
  const resultOf = (...set) => run(loadScenario(file, { set })).result;

  it("gives the run that its roles give when they are written, and a note", () => {
    const supplied = resultOf();
    expect(supplied.protocols).toEqual(resultOf("nodes.mains=[plug]").protocols);
    expect(supplied.diagnostics.find(({ path }) => path === "nodes.mains").values).toEqual({ nodes: ["plug"] });
  });

  it.each(["nodes.mains=none", "nodes.relays=all"])("yields to %s", (set) => {
    expect(loadScenario(file, { set: [set, "radio.listening=lpl"] }).scenario.settings.nodes.mains ?? "none").toBe(
      "none",
    );
  });

  it("supplies them to a sweep of some protocols too", () => {
    const { settings } = planStudy({ file, set: [], only: ["mqtt-sn"] }).opened.scenario;
    expect([settings.nodes.mains, Object.keys(settings.protocols)]).toEqual([["plug"], ["mqtt-sn"]]);
    expect(settings.radio.leaves.kind).toBe("sleepy-leaf");
  });
});

describe("a table that marks two gateways", () => {
  temporary.write("places.csv", "name,x,y,role\nwest,0,0,root\na,10,0,\nb,20,0,\neast,30,0,root\n");
  const file = temporary.write(
    "hall.yaml",
    `${COMMON}nodes: { placement: { kind: file, path: places.csv } }\nchannel: { environment: ideal }\n`,
  );

  it.each([
    [[], 2],
    [["nodes.gateways=1"], 1],
    [["nodes.placement.gatewayNodes=[a]"], 1],
  ])("with %j has %i", (set, gateways) => {
    expect(loadScenario(file, { set: [...set, "radio.listening=lpl"] }).scenario.settings.nodes.gateways).toBe(
      gateways,
    );
  });
});

it.each([
  [
    ["6LBR client", "6LBR client", "6LBR slip radio"],
    [false, false, true],
  ],
  [
    ["gateway demo sensor", "gateway demo sensor"],
    [false, false],
  ],
  [
    ["sensor", "gateway"],
    [false, true],
  ],
])("a word that all labels share marks no gateway: %j", (labels, expected) => {
  expect(markGateways(labels)).toEqual(expected);
});

describe("a table of positions", () => {
  it.each([
    ["x,y,z\n0,0,1\n20,5,1\n", ["node-1", "node-2"]],
    ["nodeId,posX,posY,posZ\n7,0,0,1\n8,20,5,1\n", ["7", "8"]],
    ["name x y\na 0 0\nb  20\t5\n", ["a", "b"]],
    ['name x y role\na 0 0 gateway\n"room 1" 20 5\n', ["a", "room 1"]],
    ["x_coord y_coord\n0 0\n20 5\n", ["node-1", "node-2"]],
  ])("is read from %j", (text, names) => {
    expect(hasPositions(text)).toBe(true);
    expect(parsePositions(text, "a.csv")).toMatchObject([{ name: names[0] }, { name: names[1], x: 20, y: 5 }]);
  });

  it.each([
    ["name x y floor\na 0 0 0\nroom 1 20 5 1\n", /5 values.*line 3/],
    ["name x (m) y (m) floor\na 0 0 0\n", /6 headings/],
    ["node id x y floor\n1 0 0 0\n2 20 5 1\n", /4 values.*line 2/],
  ])("is refused where a space would shift its columns: %j", (text, message) => {
    expect(() => parsePositions(text, "a.txt")).toThrow(message);
  });

  it("is not mistaken for the axes of a sensor", () => {
    expect(hasPositions("x,y,z,state\n0,0,1,walk\n")).toBe(false);
  });
});
