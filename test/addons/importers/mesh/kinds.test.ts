import { describe, expect, it } from "vitest";
import { neighbourMesh } from "../../../../models/data/site/neighbour-table.ts";
import { parsePositions } from "../../../../models/data/site/position-table.ts";
import { meshToCsv } from "../../../../src/addons/importers/mesh/mesh-csv.ts";
import { MeshText } from "../../../../src/addons/importers/mesh/mesh-format.ts";
import { MESH_FORMATS, parseMesh } from "../../../../src/addons/importers/mesh/parse-mesh.ts";
import { EXAMPLES } from "./examples.ts";

describe("each mesh file format", () => {
  it("has an example", () => {
    expect(Object.keys(EXAMPLES).sort()).toEqual(MESH_FORMATS.map(({ name }) => name).sort());
  });

  it.each(Object.entries(EXAMPLES))(
    "matches only its own example, and parses it: %s",
    (name, { text, nodes, links, place }) => {
      const matching = MESH_FORMATS.filter((kind) => kind.matches(new MeshText(text)));
      expect(matching.map((kind) => kind.name)).toEqual([name]);
      const mesh = parseMesh(`\uFEFF${text}`)!;
      expect(mesh.nodes.map((node) => node.name)).toEqual(nodes);
      const parsed = mesh.links.map(
        ({ receiver, heard, quality }) =>
          `${receiver} < ${heard}: ${quality?.kind} ${Number(quality?.value.toFixed(6))}`,
      );
      expect(parsed).toEqual(links);
      const first = mesh.nodes.find((node) => node.place !== undefined)?.place;
      expect(first && [first.x, first.y, first.heightM]).toEqual(place);
    },
  );

  it.each(Object.entries(EXAMPLES))(
    "keeps its links and positions when converted to CSV: %s",
    (_name, { text, links }) => {
      const mesh = parseMesh(text)!;
      const table = meshToCsv(mesh);
      const placed = mesh.nodes.filter(({ place }) => place !== undefined);
      if (links.length > 0) {
        const parsed = neighbourMesh(table, "mesh").links.map(({ receiver, heard, quality }) => [
          receiver,
          heard,
          quality,
        ]);
        expect(parsed).toEqual(mesh.links.map(({ receiver, heard, quality }) => [receiver, heard, quality]));
      }
      if (placed.length > 0) {
        const parsed = parsePositions(table, "mesh").map(({ name, x, y, heightM }) => [name, x, y, heightM]);
        expect(parsed).toEqual(placed.map(({ name, place }) => [name, place!.x, place!.y, place!.heightM]));
      }
    },
  );

  it("does not match a log, a plain table or malformed text", () => {
    const others = [
      "time,value\n1,2\n",
      '{"time":1,"temperature":20}\n',
      "a b\nb c\n",
      '{"nodes":[]}',
      "<html></html>",
      "",
      "[",
    ];
    for (const text of others) expect(parseMesh(text)).toBeUndefined();
  });
});

describe("a mesh file", () => {
  const namesIn = (text) => parseMesh(text).nodes.map(({ name }) => name);

  it("may have the topic in front of each line, as mosquitto_sub -v prints it", () => {
    const { text, nodes } = EXAMPLES["Meshtastic's NeighborInfo"];
    expect(namesIn(text.replace(/^\{/gm, "msh/EU_868/2/json/LongFast/!00000010 {"))).toEqual(nodes);
  });

  it("may come from an old meshtastic version that prints Python dictionaries", () => {
    const node = (num, name) =>
      `{'num': ${num}, 'user': {'id': '!0000000${num}', 'longName': ${name}}, 'viaMqtt': False}`;
    expect(namesIn(`Nodes in mesh:  ${node(1, "'Roof'")}  ${node(2, '"Ann\'s barn"')}\n`)).toEqual([
      "Roof",
      "Ann's barn",
    ]);
  });

  it("identifies the local router by its own row in OpenThread's router table", () => {
    const row = (cost, quality, address, link) =>
      `| 1 | 0x5800 | 63 | ${cost} | ${quality} | ${quality} | 0 | ${address} | ${link} |`;
    const table = [
      "| ID | RLOC16 | Next Hop | Path Cost | LQ In | LQ Out | Age | Extended MAC | Link |",
      row(0, 0, "0aeb8196c9f61658", 0),
      row(0, 3, "faa1c03908e2dbf2", 1),
      row(1, 0, "0000000000000000", 0),
    ];
    expect(namesIn(table.join("\n"))).toEqual(["0aeb8196c9f61658", "faa1c03908e2dbf2", "0x5800"]);
  });

  it("is rejected if it has no nodes", () => {
    expect(() => parseMesh('<gpx><trk><trkseg><trkpt lat="1" lon="2"/></trkseg></trk></gpx>')).toThrow(
      "GPX without a node",
    );
  });
});
