// Which files are sites, and which are logs.
import { expect, it } from "vitest";
import { parseMeshFile } from "../../../../src/addons/advise/mesh/parse-mesh.ts";

it("an accelerometer's log with spaces between date, time and axes is no site", () => {
  const log = "time node x y z\n2024-01-01 10:00:00 a 0.1 0.2 9.8\n2024-01-01 10:00:01 a 0.2 0.2 9.7\n";
  expect(parseMeshFile(log, "log.txt")).toBeUndefined();
});

const parseJson = (value) => parseMeshFile(JSON.stringify(value), "a.json");

it.each([1, 1e7])("takes JSON for positions only if each node occurs once (%d units per degree)", (units) => {
  const entry = (id: number, at: number) => ({ node_id: id, latitude: (48 + at) * units, longitude: 16 * units });
  const parse = (ids: number[]) => parseJson({ nodes: ids.map(entry) });
  expect(parse([7, 8])?.nodes.map(({ place }) => place?.y)).toEqual([48, 49]);
  expect(parse([7, 8, 7])).toBeUndefined();
});

it.each([
  ["tags on floors", true, (i) => ({ id: `t${i}`, x: 9 * i, y: 0, floor: i })],
  ["named nodes with a time", true, (i) => ({ name: `n${i}`, lat: 48 + i, lon: 16, time: i })],
  ["numbered readings", false, (i) => ({ id: i, created_at: i, lat: 48 + i, lon: 16, value: 3 })],
  ["an accelerometer's axes", false, (i) => ({ t: i, x: i, y: 0, z: 9.8 })],
  ["readings at one position", false, (i) => ({ name: `q${i}`, lat: 48, lon: 16, value: i })],
])("a JSON list of %s is a site: %s", (_name, isSite, entry) => {
  const items = [0, 1, 2].map(entry);
  for (const value of [items, { items }]) expect(parseJson(value)?.nodes.length).toBe(isSite ? 3 : undefined);
});
