/** Node positions from a CSV or GeoJSON file, in metres or as latitude and longitude. */
import { describe, expect, it } from "vitest";
import { file, readPlacedNodeNames } from "../../../models/placement/file-placement.ts";
import { distanceM } from "../../../models/placement/placement.ts";

/** Reads a file's text. Rows with one of `gatewayNames` are gateways, and the others nodes. */
function placed(text: string, gatewayNames: readonly string[] = ["gateway"]) {
  const all = readPlacedNodeNames(text, "nodes.csv");
  const names = all.filter((name) => !gatewayNames.includes(name));
  const context = { count: names.length, gateways: 1, names, gatewayNames, text: () => text, random: () => 0 };
  const { nodes, gateways } = file.build({ path: "nodes.csv", gatewayNodes: undefined }, context);
  return { names, nodes, gateways };
}

const point = (name: string | undefined, ...coordinates: readonly number[]) => ({
  type: "Feature",
  geometry: { type: "Point", coordinates },
  properties: name === undefined ? {} : { name },
});
const geoJson = (...features: readonly object[]) => JSON.stringify({ type: "FeatureCollection", features });

describe("a placement from a file", () => {
  it("gives geodesic distances: Berlin's Alexanderplatz and Brandenburg Gate are 2.48 km apart", () => {
    const { nodes } = placed("name,latitude,longitude\nalex,52.5219,13.4132\ngate,52.5163,13.3777\n");
    expect(distanceM(nodes[0], nodes[1]) / 1000).toBeCloseTo(2.48, 2);
  });

  it("is the same from plain CSV, European CSV and GeoJSON", () => {
    const plain = placed("name,lat,lon,alt\na,48.1,11.5,500\nb,48.11,11.52,520\n");
    const european = placed(
      "Node ID;Latitude (deg);Longitude (deg);Altitude (m)\na;48,1;11,5;500\nb;48,11;11,52;520 m\n",
    );
    expect(european).toEqual(plain);
    const line = { type: "Feature", geometry: { type: "LineString", coordinates: [] }, properties: {} };
    expect(placed(geoJson(point("a", 11.5, 48.1, 500), line, point("b", 11.52, 48.11, 520)))).toEqual(plain);
  });

  it("includes height in distances, and uses the median for a missing height", () => {
    const { nodes } = placed("name,x,y,z\na,0,0,100\nb,0,0,130\nc,0,0,400\nd,0,0,\n");
    expect(distanceM(nodes[0], nodes[1])).toBe(30);
    expect(distanceM(nodes[1], nodes[3])).toBe(0);
    expect(placed("name,x,y\na,3,0\nb,0,4\n").nodes).toEqual([
      { x: 3, y: 0 },
      { x: 0, y: 4 },
    ]);
  });

  it("puts the gateway where it is listed, or else in the middle", () => {
    const text = "name,x,y\na,0,0\nb,100,50\nroof,7,9\n";
    expect(placed(text, ["roof"]).gateways).toEqual([{ x: 7, y: 9 }]);
    expect(placed("name,x,y\na,0,0\nb,100,50\n").gateways).toEqual([{ x: 50, y: 25 }]);
  });

  it("leaves out nodes without a fix, and crosses the date line", () => {
    const { names, nodes } = placed("name,lat,lon\na,-17,179.99\nlost,,\nb,-17,-179.99\n");
    expect(names).toEqual(["a", "b"]);
    expect(distanceM(nodes[0], nodes[1])).toBeLessThan(3000);
  });

  const three = "a,48.1,11.5\nb,48.11,11.5\nc,48.12,11.5\n";
  it.each([
    // [case, file, part of the error message, part of the hint]
    ["a column that is missing", "name,lat\na,48.1\n", "only the columns name, latitude", "first line"],
    ["no header", "a,48.1,11.5\n", "none of the required columns", "first line"],
    ["swapped columns", "name,lat,lon\na,148.1,11.5\n", "latitude 148.1 and longitude 11.5", "swapped"],
    ["a swapped row", `name,lat,lon\n${three}d,11.5,48.12\n`, '"d" 4895 km from the others', "swapped"],
    ["a node at 0, 0", `name,lat,lon\n${three}d,0,0\n`, '"d" 5417 km from the others', "without a fix"],
    ["a duplicate name", `name,lat,lon\n${three}b,48.2,11.5\n`, '"b" twice', "older one"],
    ["degrees and minutes", "name,lat,lon\na,48°08'N,11.5\n", 'latitude "48°08\'N"', undefined],
    ["a point without a name", geoJson(point("a", 11.5, 48), point(undefined, 11.5, 48.1)), "no name", undefined],
    ["other JSON", '{"nodes":[]}', "none of the required keys", undefined],
    ["broken JSON", '{"type":', "broken JSON", undefined],
    ["an empty file", "", "none of the required columns", "first line"],
  ])("is refused for %s", (_what, text, found, hint) => {
    const attempt = () => placed(text);
    expect(attempt).toThrow(found);
    if (hint !== undefined) expect(attempt).toThrow(expect.objectContaining({ hint: expect.stringContaining(hint) }));
  });
});
