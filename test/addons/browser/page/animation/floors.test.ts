/** A building's floors on the animation's map. */
import { expect, it } from "vitest";
import { withGateway } from "../../../../../src/addons/browser/page/animation/layout-editor.ts";
import { nodeAt, projectSite } from "../../../../../src/addons/browser/page/animation/map-projection.ts";
import { buildSiteLayout } from "../../../../../src/addons/browser/page/engine/site-layout.ts";
import { build } from "../../../../../src/run/setup/build.ts";
import { scenarioOf } from "../../../../support/scenarios.ts";

const SITE = `
title: A building
duration: 5 min
nodes: { placement: { kind: file, path: places.csv } }
radio: { kind: ieee802154, listening: lpl }
traffic: { kind: periodic, every: 30 s, size: 10 B }
protocols: [send-all]
`;
const siteOf = (column) =>
  buildSiteLayout(build(scenarioOf(SITE), () => `name,x,y,${column}\ngateway,0,0,0\na,9,4,1\nb,9,4,2\n`));

it("draws nodes above each other in their floors' frames, where each can be selected", () => {
  const { projection } = projectSite(siteOf("floor"), 600);
  const points = Array.from(projection.x, (x, node) => [x, projection.y[node]]);
  const framesAt = ([x, y]) =>
    projection.floors.filter(
      ({ box: [left, top, width, height] }) => x > left && x < left + width && y > top && y < top + height,
    );
  expect(points.map((point) => framesAt(point).map(({ floor }) => floor))).toEqual([[1], [2], [0]]);
  expect(points.map(([x, y]) => nodeAt(projection, x, y))).toEqual([0, 1, 2]);
});

it("draws no frames for heights alone", () => {
  expect(projectSite(siteOf("z"), 600).projection.floors).toEqual([]);
});

it("adds a gateway at the height of the farthest node", () => {
  expect(withGateway(siteOf("floor").nodes).at(-1)).toMatchObject({ z: 6, floor: 2 });
});
