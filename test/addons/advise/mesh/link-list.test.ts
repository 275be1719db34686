import { describe, expect, it } from "vitest";
import { neighbourMesh } from "../../../../models/data/site/neighbour-table.ts";
import { parseEdgeList, parseMeshFile } from "../../../../src/addons/advise/mesh/parse-mesh.ts";
import { meshToCsv } from "../../../../src/addons/importers/mesh/mesh-csv.ts";

describe("a list of links without a header", () => {
  it.each(["gateway,a\na,b\nb,c\n", "# a row\r\ngateway a -7.5 dB\r\n\r\na b 2 dB # uphill\r\nb c 0 dB"])(
    "is parsed as a mesh: %j",
    (text) => {
      const { nodes, links } = parseMeshFile(text, "edges.csv")!;
      expect(nodes.map(({ name }) => name)).toEqual(["gateway", "a", "b", "c"]);
      expect([nodes[0].role, links.length]).toEqual(["gateway", 3]);
    },
  );

  it.each(["time,value\n0,1\n1,2\n", "0,1\n1,2\n", "loft,21\nloft,22\n", "Dear all\nthank you\n", ""])(
    "is not detected in %j",
    (text) => expect(parseMeshFile(text, "my.csv")).toBeUndefined(),
  );
});

it.each([
  ["0 1\n1 2\n3 3", 2],
  ["0 2 {}\n1 3 {}\n0 3 {}", 3],
  ["temp,hum\n20,40\n21,41\n22,40", undefined],
  ["0,20\n1,21\n2,20\n3,22", undefined],
  ["ERROR sensor timeout\nERROR sensor timeout\nINFO restart now", undefined],
])("tells numbered links from a log without times: %j", (text, count) => {
  expect(parseEdgeList(text, "my.csv")?.links.length).toBe(count);
});

it("keeps NetJSON's links without a quality, beside positions", () => {
  const nodes = ["a", "b"].map((id, at) => ({ id, properties: { x: 30 * at, y: 0 } }));
  const mesh = parseMeshFile(
    JSON.stringify({ type: "NetworkGraph", nodes, links: [{ source: "a", target: "b" }] }),
    "",
  )!;
  expect(mesh.nodes[1].place).toMatchObject({ x: 30 });
  expect(neighbourMesh(meshToCsv(mesh), "").links).toMatchObject([{ receiver: "a", heard: "b" }]);
});
