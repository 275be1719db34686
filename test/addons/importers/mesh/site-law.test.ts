// A node, floor or role that a site's file states is simulated, or raises a warning.
import { afterAll, describe, expect, it } from "vitest";
import { formatMeshHeader } from "../../../../models/data/site/mesh-table.ts";
import { hasPositions, parsePositions } from "../../../../models/data/site/position-table.ts";
import { parseMesh } from "../../../../src/addons/importers/mesh/parse-mesh.ts";
import { loadScenario } from "../../../../src/index.ts";
import { build } from "../../../../src/run/setup/build.ts";
import { temporaryFolder } from "../../../cli/temporary.ts";
import { valuesOf } from "../../../support/diagnostics.ts";
import { EXAMPLES } from "./examples.ts";

const temporary = temporaryFolder();
afterAll(() => temporary.remove());

const PLACED = "nodes: { placement: { kind: file, path: site.txt } }";
const LINKED = "topology: { kind: file, path: site.txt }";
const CODES = /^(unlinked-nodes|unplaced-nodes|nodes-unused|roles-.*|unused-columns|rows-skipped)$/;

function simulate(file: string, network = PLACED, ...set: string[]) {
  temporary.write("site.txt", file);
  const yaml = `title: Site\nduration: 1 h\n${network}\nchannel: { environment: ideal }\nradio: { kind: ieee802154, listening: always-on }
sensor: { kind: vibration, every: 5 min }\nprotocols: [send-all]`;
  const { scenario, text } = loadScenario(temporary.write("site.yaml", yaml), { set });
  const { world, positions, diagnostics } = build(scenario, text);
  const roleOf = ({ isGateway, isLeaf, battery }) =>
    isGateway ? "gateway" : isLeaf ? "leaf" : battery ? "relay" : "router";
  const warnings = diagnostics.filter(({ code, level }) => level === "warning" && CODES.test(code));
  return {
    roles: Object.fromEntries(world.nodes.map((node) => [node.name, roleOf(node)])),
    floors: Object.fromEntries(world.nodes.map(({ name }, i) => [name, positions?.[i].z / 3])),
    warnings,
    lost: warnings.map(({ code, values }) =>
      [code, ...(values.nodes ?? values.columns ?? values.lists ?? [])].join(" "),
    ),
    copy: text("site.txt"),
  };
}

const json = (value) => JSON.stringify(value);
const tags = (fields, tag) => Object.entries(fields).map(tag).join("");
const feature = ({ lat, lon, ...properties }) => ({
  geometry: lat ? { type: "Point", coordinates: [lon, lat] } : null,
  properties,
});
const placemark = ({ name, lat, lon, ...fields }) =>
  `<Placemark><name>${name}</name>${lat ? `<Point><coordinates>${lon},${lat},0</coordinates></Point>` : ""}
  <ExtendedData>${tags(fields, ([key, value]) => `<Data name="${key}"><value>${value}</value></Data>`)}</ExtendedData></Placemark>`;
const waypoint = ({ name, lat, lon, ...fields }) =>
  `<wpt lat="${lat ?? ""}" lon="${lon ?? ""}"><name>${name}</name>
  <extensions>${tags(fields, ([key, value]) => `<ogr:${key}>${value}</ogr:${key}>`)}</extensions></wpt>`;

const WRITERS = {
  CSV: (nodes) => [Object.keys(nodes[0]), ...nodes.map(Object.values)].join("\n"),
  "a JSON list": json,
  "JSON lines": (nodes) => `\uFEFF${nodes.map(json).join("\r\n")}\r\n`,
  "a nested JSON list": (items) => json({ meta: { page: 1 }, data: { centre: "hub", items } }),
  "JSON by name": (nodes) => json(Object.fromEntries(nodes.map(({ name, ...fields }) => [name, fields]))),
  "JSON with nested positions": (nodes) =>
    json({
      nodes: nodes.map(({ name, lat, lon, ...fields }) => ({
        id: name,
        ...fields,
        location: { name: "home", lat, lon },
      })),
    }),
  GeoJSON: (nodes) => json({ type: "FeatureCollection", features: nodes.map(feature) }),
  NetJSON: (nodes) =>
    json({ type: "NetworkGraph", nodes: nodes.map(({ name, ...properties }) => ({ id: name, properties })) }),
  KML: (nodes) => `<kml>${nodes.map(placemark).join("")}</kml>`,
  GPX: (nodes) => `<gpx>${nodes.map(waypoint).join("")}</gpx>`,
};

const ROLES = { hub: "Coordinator", plug: "Router", pole: "repeater", door: "End Device" };
const house = (floor = "floor", role = "role") =>
  Object.entries(ROLES).map(([name, label], i) => ({
    name,
    lat: 48 + i / 1e5,
    lon: 11,
    [floor]: i - 1,
    [role]: label,
  }));
const withDoor = (change) => house().map((node) => (node.name === "door" ? { ...node, ...change } : node));

describe.each(Object.entries(WRITERS))("%s", (_name, write) => {
  it.each([
    ["floor", "role"],
    ["Storey", "device_role"],
  ])("simulates %s and %s without a warning", (floor, role) => {
    const site = simulate(write(house(floor, role)));
    expect(site.roles).toEqual({ hub: "gateway", plug: "router", pole: "relay", door: "leaf" });
    expect(site.floors).toEqual({ hub: -1, plug: 0, pole: 1, door: 2 });
    expect(site.lost).toEqual([]);
    expect(simulate(site.copy)).toEqual(site);
  });

  it.each([
    ["unplaced-nodes door", withDoor({ lat: null, lon: null })],
    ["roles-unknown door", withDoor({ role: "cluster head" })],
    ["unused-columns level", house("level")],
    ["unused-columns kind", house("floor", "kind")],
  ])("warns, as its stored copy does: %s", (warning, nodes) => {
    const { lost, copy } = simulate(write(nodes));
    expect([lost, simulate(copy).lost]).toEqual([[warning], [warning]]);
  });

  it("refuses a floor that is no number", () => {
    expect(() => simulate(write(withDoor({ floor: "attic" })))).toThrow(/attic/);
  });
});

describe("the nodes of an export", () => {
  const silent = (nodes, { roles, warnings }) =>
    nodes.filter((name) => !(name in roles) && !warnings.some(({ values }) => values.nodes?.includes(name)));

  it.each(Object.entries(EXAMPLES))("are simulated or named: %s", (_name, { text, nodes, links, place }) => {
    for (const network of [links.length > 0 && LINKED, place && PLACED].filter(Boolean))
      expect(silent(nodes, simulate(text, network))).toEqual([]);
  });

  it("would be lost without their list in the converted table", () => {
    const { text, nodes } = EXAMPLES["the output of meshtastic --info"];
    expect(silent(nodes, simulate(simulate(text, LINKED).copy.replace('"names"', '"other"'), LINKED))).toEqual([
      "Mill",
    ]);
  });

  it("include the children of Thread's routers", () => {
    const text = EXAMPLES["OpenThread's meshdiag topology"].text.replace(
      "Done",
      "    children:\n        rloc16:0xb801 lq:3, mode:-\n        rloc16:0xb802 lq:2, mode:rn",
    );
    expect(simulate(text, LINKED).roles).toMatchObject({ "0xb801": "leaf", "0xb802": "leaf" });
    expect(parseMesh(text).links.at(-1)).toMatchObject({ heard: "fe109d277e0175cc", quality: { value: 10 } });
  });

  it("may be so many that their list is longer than the search for headings", () => {
    const nodes = Array.from({ length: 10_000 }, (_, i) => ({ name: `node-${i}`, where: "" }));
    expect(hasPositions(`${formatMeshHeader({ nodes, links: [] })}\nname,x,y\na,0,0\n`)).toBe(true);
  });
});

const at = (name, x) => ({ name, x, y: 0 });
const PAIR = [at("a", 5), at("b", 9)];

it.each([
  ["unlinked-nodes b", "node,neighbour,snr\ngateway,a,9\na,b,", LINKED],
  ["unlinked-nodes b", "node,neighbour,snr\ngateway,a,9\nb,b,9", LINKED],
  ["unlinked-nodes b", "node,neighbour,snr,hopStart,hopLimit\ngateway,a,9,3,3\ngateway,b,9,3,2", LINKED],
  ["unlinked-nodes b", "node,neighbour,snr,name,x,y\ngateway,a,9,,,\n,,,a,0,0\n,,,b,5,0", LINKED],
  [
    "unlinked-nodes !00000003",
    json([
      { from: 1, neighbors: [{ node_id: 2, snr: 9 }] },
      { from: 3, type: "text" },
    ]),
    LINKED,
  ],
  ["unused-columns roles", json(PAIR.map((node) => ({ ...node, roles: ["router"] }))), PLACED],
  ["unused-columns role", "node,neighbour,snr,role\na,gateway,9,router", LINKED],
  ["rows-skipped", "gateway a\n#b a", LINKED],
  ["rows-skipped", "name,x,y\ngateway,0,0\na,5,0\n#b,9,0", PLACED],
  ["rows-skipped doors", json({ doors: [at("c", 1), at("d", 2)], nodes: PAIR }), PLACED],
  [
    "rows-skipped",
    json({ type: "FeatureCollection", features: [...house().map(feature), { geometry: { type: "Polygon" } }] }),
    PLACED,
  ],
  ["rows-skipped", WRITERS.KML(house()).replace("</kml>", "<Placemark><Polygon/></Placemark></kml>"), PLACED],
  ["nodes-unused node-2", "name,x,y\ngateway,0,0\nnode-1,5,0\nnode-2,9,0", PLACED.replace("{", "{ count: 1,")],
])("warns of %s in %j", (warning, text, network) => {
  expect(simulate(text, network).lost).toEqual([warning]);
});

it("does not warn of a node without a position that has links, and keeps its role", () => {
  temporary.write("links.txt", "hub a\na b");
  const network = `${PLACED}\n${LINKED.replace("site", "links")}`;
  expect(simulate("name,x,y,role\nhub,,,root\na,5,0,\nb,9,0,", network)).toMatchObject({
    lost: [],
    roles: { hub: "gateway" },
  });
});

it("warns of the nodes that a log lacks, and keeps the roles of the others", () => {
  const rows = [0, 1, 2].flatMap((hour) =>
    ["pole", "door"].map((node) => `2024-01-01T0${hour}:00:00Z,${node},2${hour}`),
  );
  const log = temporary.write("log.csv", ["timestamp,node,value", ...rows].join("\n"));
  const { lost, roles } = simulate(
    WRITERS.CSV(house()),
    PLACED,
    `sensor={ kind: csv, node: node, file: ${json(log)} }`,
  );
  expect([lost, roles]).toEqual([["nodes-unused plug"], { hub: "gateway", pole: "relay", door: "leaf" }]);
});

it.each([
  ["floor", ["unused-columns floor"]],
  ["speed", []],
])("judges a track's column %s", (column, lost) => {
  const text = `time,node,x,y,${column}\n0,a,0,0,1\n3600,a,9,0,2`;
  expect(simulate(text, PLACED.replace("placement", "mobility"), "routing=rpl").lost).toEqual(lost);
});

describe("JSON", () => {
  it.each([{ gateways: [at("hub", 0)] }, { gateway: at("hub", 0) }])("may list gateways apart: %j", (gateways) => {
    expect(simulate(json({ ...gateways, sensors: PAIR })).roles).toEqual({ hub: "gateway", a: "relay", b: "relay" });
  });

  it("may have a map's centre before its list", () => {
    expect(simulate(json({ centre: { x: 0, y: 0 }, items: PAIR }))).toMatchObject({
      roles: { a: "relay", b: "relay" },
    });
  });

  it("may spell a key differently in each record", () => {
    const nodes = [
      { node_id: 1, long_name: "a", lat: 48, lon: 11 },
      { node_id: 2, latitude: "49", lng: "12" },
    ];
    expect(parsePositions(json(nodes), "a.json")).toMatchObject([
      { name: "a", y: 48 },
      { name: "2", y: 49 },
    ]);
  });
});

describe("roles", () => {
  const table = (...roles) => WRITERS.CSV(roles.map((role, i) => ({ ...at("abc"[i], 5 * i), role })));

  it.each([
    [
      ["border router", "router", "router"],
      ["gateway", "router", "router"],
    ],
    [
      ["root", "router", "sensor"],
      ["gateway", "router", "leaf"],
    ],
    [
      ["root", "sensor", "leaf"],
      ["gateway", "relay", "leaf"],
    ],
    [
      ["root", "relay", ""],
      ["gateway", "relay", "relay"],
    ],
  ])("%j are simulated as %j", (labels, [a, b, c]) => {
    expect(simulate(table(...labels))).toMatchObject({ roles: { a, b, c }, lost: [] });
  });

  const MESHTASTIC = ["radio=lora", "nodes.board=rak4631"];

  it.each([
    [["nodes.mains=none"], ["mains b", "leaves c"]],
    [["nodes.mains=[b]"], []],
    [["radio=ble"], ["relays b"]],
    [["radio=ble", "nodes.mains=[b]"], []],
    [["radio=ble", "nodes.relays=[b]"], []],
    [
      [...MESHTASTIC, "protocols=[meshtastic]"],
      ["relays b", "leaves c"],
    ],
    [[...MESHTASTIC, "protocols={ meshtastic: { roles: { router: [b], clientMute: [c] } } }"], []],
  ])("under %j differ in %j", (set, differences) => {
    const { warnings } = simulate(table("root", "router", "leaf"), PLACED, ...set);
    expect(warnings.map(({ values }) => `${values.role} ${values.nodes}`)).toEqual(differences);
  });

  it("of a second kind of sink get a warning", () => {
    expect(valuesOf(simulate(table("root", "sink", "")).warnings, "roles-unknown").roles).toEqual(["sink"]);
  });
});
