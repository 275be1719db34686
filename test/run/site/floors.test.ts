// Heights and floors, from a file or a scenario to the links and the results.
import * as fc from "fast-check";
import { afterAll, describe, expect, it } from "vitest";
import { readPlacedSite } from "../../../models/placement/file-placement.ts";
import { floorOf } from "../../../models/placement/floors.ts";
import { findLink, receivedDbm } from "../../../sim/net/air/power-rows.ts";
import { planStudy } from "../../../src/features/sweep/study-plan.ts";
import { planSites } from "../../../src/features/sweep/tune/search-jobs.ts";
import { run } from "../../../src/run/run.ts";
import { buildWorld } from "../../../src/run/setup/world.ts";
import { buildMapData } from "../../../src/views/charts/map-data.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { codesOf } from "../../support/diagnostics.ts";
import { checkProperty } from "../../support/properties.ts";
import { scenarioOf } from "../../support/scenarios.ts";

const SITE = `
title: A building
duration: 5 min
outOfRange: simulate
nodes: { placement: { kind: file, path: places.csv } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: always-on }
traffic: { kind: periodic, every: 30 s, size: 10 B }
protocols: [send-all]
`;
const BY_FLOOR = "name,x,y,floor\ngateway,0,0,0\na,4,0,1\nb,8,0,2\n";
const BY_HEIGHT = "name,x,y,z\ngateway,0,0,0\na,4,0,3\nb,8,0,6\n";
const worldOf = (table, ...set) => buildWorld(scenarioOf(SITE, set), () => table);
const runOf = (table, ...set) => run(scenarioOf(SITE, set), () => table, { tables: true });
const digestOf = (...settings) => runOf(...settings).result.protocols["send-all"].digest;
/** From the first two nodes to the gateway, whose index is 2. */
const levelsDbm = (rows) => [0, 1].map((node) => receivedDbm(rows, findLink(rows, node, 2)));

describe("a floor", () => {
  const flatDbm = levelsDbm(worldOf(BY_HEIGHT).world.medium.rows);
  const lossesDb = (rows) => levelsDbm(rows).map((dbm, node) => Number((flatDbm[node] - dbm).toFixed(1)));

  it.each([
    [BY_FLOOR, [], [15, 30]],
    [BY_HEIGHT, ["channel.pathLoss.floorHeight=3 m"], [15, 30]],
    [BY_HEIGHT, ["channel.pathLoss.floorHeight=4 m"], [0, 15]],
    [BY_FLOOR, ["channel.pathLoss.floorLoss=4 dB"], [4, 8]],
  ])("adds its loss: %j with %j", (table, set, expected) => {
    expect(lossesDb(worldOf(table, ...set).world.medium.rows)).toEqual(expected);
  });

  it("adds it to the links of moving nodes, at the start and later", () => {
    const moving = [
      "routing=rpl",
      "nodes.mobility={ kind: gauss-markov, speed: 0.0001 m/s, width: 20 m, height: 20 m }",
    ];
    const { rows } = worldOf(BY_FLOOR, ...moving).world.medium;
    expect(lossesDb(rows)).toEqual([15, 30]);
    const later = { ...rows, ...rows.follow({ nowUs: 200e6 }) };
    for (const node of [0, 1]) later.refresh(node);
    expect(lossesDb(later)).toEqual([15, 30].map((db) => expect.closeTo(db, 0)));
  });

  it.each([
    ["name,x,y\ngateway,0,0\na,4,0\n", "channel.pathLoss.floorHeight=3 m"],
    [BY_HEIGHT, "channel.pathLoss.floorLoss=10 dB"],
  ])("gets a warning if its setting has no effect: %j with %s", (table, set) => {
    expect(codesOf(worldOf(table, set).diagnostics)).toContain("no-effect");
  });

  it("is in the table of nodes, and has its own panel on the map", () => {
    const { tables } = runOf(BY_FLOOR.replaceAll(/,[48],/g, ",1,"));
    expect([...tables.nodes.floor]).toEqual([1, 2, 0]);
    const { nodes, floors } = buildMapData(tables);
    const panelsOf = ({ x, y }) => floors.filter((one) => x > one.x && x < one.x2 && y < one.y && y > one.y2);
    expect(nodes.map((node) => panelsOf(node).map(({ floor }) => floor))).toEqual([[1], [2], [0]]);
  });
});

describe("a column `floor`", () => {
  const rows = fc.array(
    fc.record({
      floor: fc.integer({ min: -3, max: 40 }),
      z: fc.option(fc.double({ min: -50, max: 900, noNaN: true })),
    }),
    { minLength: 1, maxLength: 12 },
  );

  it("puts each node on that floor, whatever the heights beside it", async () => {
    await fc.assert(
      fc.property(rows, fc.constantFrom(undefined, 2.7, 3.2), (nodes, statedM) => {
        const table = nodes.map(({ floor, z }, i) => `n${i},${10 * i},0,${z?.toFixed(3) ?? ""},${floor}`);
        const { positions, floorHeightM } = readPlacedSite(["name,x,y,z,floor", ...table].join("\n"), "a.csv", statedM);
        const found = [...positions.values()].map((one) => floorOf(one, floorHeightM));
        expect(found).toEqual(nodes.map(({ floor }) => floor));
      }),
    );
  });

  it.each([
    ["from the ground", [1, 4.5, 8], [1, 4.5, 8]],
    ["from each floor", [1, 2, 1], [1, 5, 7]],
    ["from the sea", [501, 504.5, 508], [1.75, 5.25, 8.75]],
  ])("keeps the differences of heights that count %s", (_, given, expected) => {
    const table = `name,x,y,z,floor\n${given.map((z, floor) => `n${floor},${10 * floor},0,${z},${floor}\n`).join("")}`;
    expect([...readPlacedSite(table, "a.csv").positions.values()].map(({ z }) => z)).toEqual(expected);
  });

  it("is not added up into a node by a spreadsheet's last row", () => {
    expect(digestOf(`${BY_FLOOR}Total,12,0,3\n`)).toBe(digestOf(BY_FLOOR));
  });

  it.each(["", "1.5", "ground", "2014"])("is refused with the value %j", (floor) => {
    expect(() => readPlacedSite(BY_FLOOR.replace(",2\n", `,${floor}\n`), "a.csv")).toThrow(/floor.*line 4/);
  });
});

describe("a site without floors that is turned on its side", () => {
  const metres = fc.integer({ min: 0, max: 60 });
  const sites = fc.tuple(fc.array(fc.tuple(metres, metres, metres), { minLength: 2, maxLength: 6 }), fc.boolean());
  const tableOf = (points, hasGateway, headings) =>
    `name,${headings}\n${points.map((point, i) => `${hasGateway && i === 0 ? "gateway" : `n${i}`},${point}\n`).join("")}`;
  const isSame = (...set) =>
    fc.property(sites, ([points, hasGateway]) => {
      const [upright, lying] = ["x (m),y,z", "x (m),z,y"].map((headings) =>
        digestOf(tableOf(points, hasGateway, headings), "channel.environment=office", ...set),
      );
      return upright === lying;
    });

  it("gives the same run", async () => {
    await fc.assert(isSame(), { numRuns: 20 });
  });

  it("does not if it has floors", async () => {
    expect((await checkProperty(isSame("channel.pathLoss.floorHeight=3 m"), { endOnFailure: true })).failed).toBe(true);
  });
});

describe("the part of a large site on which it is tuned", () => {
  const temporary = temporaryFolder();
  afterAll(() => temporary.remove());

  it.each(["z", "floor"])("keeps the column %s", (column) => {
    const tower = (x) => Array.from({ length: 65 }, (_, i) => `n${x}-${i},${x + (i % 5)},0,${Math.floor(i / 5)},`);
    const rows = [0, 500].flatMap((x) => [`g${x},${x},1,6,gateway`, ...tower(x)]);
    temporary.write("places.csv", [`name,x,y,${column},role`, ...rows].join("\n"));
    const file = temporary.write("site.yaml", `${SITE}verdict: { require: [pdr >= 90 %] }\ntune: auto\n`);
    const plan = planStudy({ file, set: [] });
    const [whole, part] = [{}, planSites(plan)[0].parts.cell.cutOut].map((changes) => {
      const { scenario, text } = plan.open({}, changes);
      const { positions, floorHeightM } = buildWorld(scenario, text);
      return { heights: new Set(positions.map(({ z }) => z)), floorHeightM, nodes: positions.length };
    });
    expect(part).toEqual({ ...whole, nodes: 66 });
  });
});
