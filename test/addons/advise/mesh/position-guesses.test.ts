/** The unit and the names of a list of positions, where its headings leave them open. */
import { describe, expect, it } from "vitest";
import { meshDiagnostics } from "../../../../models/data/site/site-notes.ts";
import { readPlacedNodeNames } from "../../../../models/placement/file-placement.ts";
import { parseMeshFile } from "../../../../src/addons/advise/mesh/parse-mesh.ts";

const VALLEY = "9.10234,47.20112 9.12871,47.21554 9.15012,47.18873 10.31277,47.40219";

it.each([
  ["a valley with a distant node", true, `x,y ${VALLEY}`],
  ["a town with a node without a fix", true, "x,y 0,0 12.37,51.34 12.39,51.33 12.41,51.35"],
  ["a country", true, "x,y 8.5417,47.3769 6.1432,46.2044 7.4474,46.948"],
  ["stated metres", false, `x_m,y ${VALLEY}`],
  ["a room far from the origin", false, "x,y 40.125,26.76 40.725,26.76 41.325,26.76 41.925,27.4"],
  ["random positions in a room", false, "x,y 1.23456,2.34567 3.45678,1.98765 2.87654,4.12345"],
  ["a desk", false, "x,y 0,0 0.1,0 0.1,0.1"],
  ["a mast", false, "x,y,z 20,30,1 20,30,4 20,30,7 25,30,1"],
  ["UTM", false, "x,y 507751.1234,5227521.1234 507752.2345,5227522.2345"],
])("the warning of degrees for %s: %s", (_, warns, rows) => {
  const diagnostics = meshDiagnostics(parseMeshFile(rows.replaceAll(" ", "\n"), "site.csv"));
  expect(diagnostics.some(({ code }) => code === "track-degrees")).toBe(warns);
});

const toTable = (rows: object[]) => [Object.keys(rows[0]), ...rows.map(Object.values)].join("\n");

describe.each([
  ["a table", toTable],
  ["JSON", (items: object[]) => JSON.stringify({ items })],
])("the names in %s", (_, format) => {
  /** Three nodes; each column has a character for each. */
  const fileOf = (columns: object) =>
    format(
      [0, 1, 2].map((at) =>
        Object.fromEntries(Object.entries({ ...columns, x: "369", y: "111" }).map(([key, cells]) => [key, cells[at]])),
      ),
    );

  it.each([
    { uid: "pqr", site: "hhh", network_address: "abc" },
    { room: "hhk", network_address: "ppq", uid: "abc" },
    { device: "mmm", mac: "abc" },
    { site: "abc", uid: "pqr" },
  ])("tell the nodes of %j apart", (columns) => {
    expect(readPlacedNodeNames(fileOf(columns), "site")).toEqual(["a", "b", "c"]);
    expect(parseMeshFile(fileOf(columns), "site").nodes.map(({ name }) => name)).toEqual(["a", "b", "c"]);
  });

  it.each([{ name: "abb", id: "123" }, { node: "aaa", id: "123", time: "123" }, { site: "hhh" }])(
    "stay repeated in %j",
    (columns) => {
      expect(() => readPlacedNodeNames(fileOf(columns), "site")).toThrow("twice");
    },
  );
});
