/** Edge lists as graph tools and public collections write them. */
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { GraphFormatError } from "../../../../models/data/site/graph-formats.ts";
import { neighbourMesh } from "../../../../models/data/site/neighbour-table.ts";
import { file, readTopologyNodeNames } from "../../../../models/topology/file-topology.ts";
import { edgesOf } from "../../../support/laws/graph.ts";

const simple = (edges) =>
  [...new Set(edges.filter(([a, b]) => a !== b).map((ends) => ends.toSorted().join("~")))].sort();

function read(text) {
  const names = readTopologyNodeNames(text, "links");
  const graph = file.build({ path: "links" }, { order: names.length, names, text: () => text, random: () => 0 });
  return edgesOf(graph)
    .map((ends) =>
      ends
        .map((one) => names[one])
        .sort()
        .join("~"),
    )
    .sort();
}
const warnings = (text) => neighbourMesh(text, "links").linkNotes.filter(({ level }) => level === "warning");

it("reads any graph back from any accepted form", async () => {
  const forms = fc.record({
    parents: fc.array(fc.nat(), { minLength: 5, maxLength: 20 }),
    // These give loops, repeated links and cycles.
    more: fc.array(fc.tuple(fc.nat(5), fc.nat(5))),
    isBothWays: fc.boolean(),
    prefix: fc.constantFrom("", "n", "10.0.0.", "Bad Tölz "),
    gap: fc.constantFrom(" ", "\t", ",", ", ", ";"),
    heading: fc.option(fc.constantFrom("source target", "id1 id2", "node_1 node_2", "FromNodeId ToNodeId", "u v"), {
      freq: 2,
    }),
    isUpperCase: fc.boolean(),
    third: fc.constantFrom("", "2.5", "{}", "{'weight': 2, 'loss': 0.1}"),
    comment: fc.constantFrom("", "# 6 nodes, source target", "% sym unweighted"),
    remark: fc.constantFrom("", " # a link", " % a link"),
    end: fc.constantFrom("\n", "\r\n", "\r"),
  });
  await fc.assert(
    fc.property(
      forms,
      ({ parents, more, isBothWays, prefix, gap, heading, isUpperCase, third, comment, remark, end }) => {
        const listed = [...parents.map((one, at) => [one % (at + 1), at + 1]), ...more].map((ends) =>
          ends.map((one) => prefix + one),
        );
        const edges = isBothWays ? [...listed, ...listed.map((ends) => ends.toReversed())] : listed;
        const quote = (name) => (name.includes(gap) ? `"${name}"` : name);
        const head = heading ? `${heading}${third && " weight"}`.replaceAll(" ", gap) : "";
        const rows = edges.map((ends) => [...ends.map(quote), third].filter(Boolean).join(gap) + remark);
        const text = [comment, isUpperCase ? head.toUpperCase() : head, ...rows].join(end);
        expect(read(text)).toEqual(simple(edges));
      },
    ),
    { numRuns: 1000 },
  );
});

it.each([
  ["(0, 0) (0, 1) {}\n(0, 1) (1, 1) {}", ["(0, 0)~(0, 1)", "(0, 1)~(1, 1)"]],
  [",source,target\n0,a,b\n1,b,A", ["A~b", "a~b"]],
  ["from,to\nb,Room # 1\nb,Room # 2", ["Room # 1~b", "Room # 2~b"]],
  ["a b\n%c a", ["%c~a", "a~b"]],
  ["a,b,12,%\nb,c,3,%", ["a~b", "b~c"]],
  ["a;1 b;1\nb;1 c;1", ["a;1~b;1", "b;1~c;1"]],
  ["follower,followed\n0,1\n1,2", ["0~1", "1~2"]],
  ["source,target\n0,1\nsource,target\n1,2", ["0~1", "1~2"]],
])("reads %j without a warning", (text, edges) => {
  expect([read(text), warnings(text)]).toEqual([edges, []]);
});

it.each([
  ["0 1 0.5\n1 2 0.1\n2 0 1", "unused-columns", { columns: ["column 3"] }],
  ["0 1 {}\n1 2 {'weight': 2}", "unused-columns", { columns: ["weight"] }],
  ["source,target,latency_ms,loss\ngateway,a,80,0", "unused-columns", { columns: ["latency_ms"] }],
  ["source target\na b 12 %\nb c 50 %", "unused-columns", { columns: ["column 3"] }],
  ["3 2\n0 1\n1 2", "heading-or-link", { nodes: ["3", "2"] }],
  ["left,right\na,b\nb,c", "heading-or-link", { nodes: ["left", "right"] }],
  ["node1,node2\nnode2,node3", "heading-or-link", { nodes: ["node1", "node2"] }],
  ["a gateway 10 %\ngateway a 80 %", "receiver-first", { from: "gateway", to: "a" }],
])("warns about %j", (text, code, values) => {
  expect(warnings(text)).toMatchObject([{ code, values }]);
});

it("takes no weight for a quality, and states no order where the directions are equal", () => {
  expect(neighbourMesh("source,target,weight\n0,1,0.5", "links").links[0].quality).toBeUndefined();
  expect(warnings("a b 10 %\nb a 10 %\nb c 5 %")).toEqual([]);
});

it.each([
  ['<?xml version="1.0"?>\n<graphml>', "read_graphml"],
  ['Creator "x"\ngraph\n[\n node [ id 0 ]', "parse_gml"],
  ["strict graph {\n0 -- 1;\n}", "read_dot"],
  ['{"nodes": [], "links": [{"source": 0, "target": 1}]}', "json.load"],
  ["0 1 1\n1 0 0\n1 0 0", "from_numpy_array"],
  [",a,b,c\na,0,1,1\nb,1,0,0\nc,1,0,0", "from_numpy_array"],
  ["0 1 2\n1 2\n2", "parse_adjlist"],
  ["a,0,1,1\nb,1,0,1\nc,1,1,0", "from_numpy_array"],
  ["1 1 0\n1 1 1\n0 1 1", "from_numpy_array"],
])("refuses %j with its converter", (text, reader) => {
  expect(() => read(text)).toThrow(GraphFormatError);
  expect(() => read(text)).toThrow(expect.objectContaining({ hint: expect.stringContaining(reader) }));
});

it.each(["a -> b\nb -> c", "room 1 room 2 {}", ",0,1\n0,a,b\n1,b,c", "a,,3\na,b,4"])(
  "refuses the shifted columns of %j",
  (text) => {
    expect(() => read(text)).toThrow(expect.objectContaining({ path: ["path"] }));
  },
);
