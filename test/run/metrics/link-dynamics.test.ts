import { describe, expect, it } from "vitest";
import { networkConnectivity } from "../../../src/run/plan/connectivity.ts";
import { run } from "../../../src/run/run.ts";
import { build } from "../../../src/run/setup/build.ts";
import { buildPositionsTable } from "../../../src/run/tables/positions-table.ts";
import { runText, scenarioOf } from "../../support/scenarios.ts";

// One node shuttles along a line through the gateway.
const SHUTTLE = `title: shuttle
duration: 10 min
nodes:
  placement: { kind: points, nodes: [[0 m, 0 m]], gateways: [[0 m, 0 m]] }
  mobility: { kind: random-waypoint, speed: 5 m/s, width: 600 m }
radio: { kind: ieee802154, listening: always-on }
outOfRange: simulate
traffic: { kind: periodic, every: 1 min, size: 20 B }
protocols: { udp: { kind: send-all, route: flood } }
`;
const builtOf = (...set: string[]) => build(scenarioOf(SHUTTLE, set), () => "");

function standingRangeM() {
  let rangeM = 0;
  for (let stepM = 256; stepM > 0.01; stepM /= 2) {
    const built = builtOf(
      "nodes.mobility=",
      "nodes.count=3",
      `nodes.placement.nodes=[[${rangeM + stepM} m, 0 m], [-1 m, 0 m], [-2 m, 0 m]]`,
    );
    if (networkConnectivity(built).graph.neighbours[0].includes(3)) rangeM += stepM;
  }
  return rangeM;
}

describe("link changes and time out of range", () => {
  it.each([0, 4])(
    "follow from the table of positions and a standing node's range, after a warm-up of %i min",
    (warmupMin) => {
      const { result, tables } = run(scenarioOf(SHUTTLE, [`warmup=${warmupMin} min`]), () => "", { tables: true });
      const { xM, atS } = tables.positions;
      const rangeM = standingRangeM();
      const isOut = [...xM].filter((_, row) => atS[row] >= 60 * warmupMin).map((x) => Math.abs(x) > rangeM);
      const crossings = isOut.slice(1).filter((is, i) => is !== isOut[i]).length;
      const { linkChangesPerMin, outOfRangeShare } = result.protocols.udp.metrics;
      expect(crossings).toBeGreaterThan(3);
      expect(linkChangesPerMin).toBeCloseTo(crossings / (10 - warmupMin), 9);
      expect(outOfRangeShare).toBeCloseTo(isOut.filter(Boolean).length / isOut.length, 2);
    },
  );

  it.each([10, 600])("count one short trip exactly in a run of %i min", (durationMin) => {
    const trip = "200 0 0 220 1000 0 380 1000 0 400 0 0";
    const set = [`duration=${durationMin} min`, "nodes.mobility={ kind: file, path: trip.txt }"];
    const { metrics } = run(scenarioOf(SHUTTLE, set), () => trip).result.protocols.udp;
    expect(metrics.linkChangesPerMin * durationMin).toBeCloseTo(2, 9);
    expect(metrics.outOfRangeShare * durationMin * 60).toBeCloseTo(200 - (2 * standingRangeM()) / 50, 1);
  });

  it("are estimated from a sample of the steps in a long run", () => {
    const { metrics } = runText(SHUTTLE, ["duration=10 h"]).protocols.udp;
    const { xM } = buildPositionsTable(builtOf("duration=10 h").world);
    const rangeM = standingRangeM();
    const isOut = [...xM].map((x) => Math.abs(x) > rangeM);
    const crossings = isOut.slice(1).filter((is, i) => is !== isOut[i]).length;
    expect(metrics.surveyedSteps).toBeLessThan(xM.length / 2);
    expect(Math.abs((metrics.linkChangesPerMin * 600) / crossings - 1)).toBeLessThan(0.25);
    expect(metrics.outOfRangeShare).toBeCloseTo(isOut.filter(Boolean).length / isOut.length, 2);
  });

  it("are null if no node moves", () => {
    expect(runText(SHUTTLE, ["nodes.mobility="]).protocols.udp.metrics).toMatchObject({
      linkChangesPerMin: null,
      outOfRangeShare: null,
    });
  });
});

it("the table of positions covers the whole run within its limit of rows", () => {
  const { atS } = buildPositionsTable(builtOf().world, 50);
  expect([atS[0], atS.at(-1), atS.length]).toEqual([0, 600, 50]);
});
