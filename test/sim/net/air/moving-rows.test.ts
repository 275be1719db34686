import { expect, it } from "vitest";
import { createCursors } from "../../../../models/mobility/track.ts";
import { receivedDbm } from "../../../../sim/net/air/power-rows.ts";
import { build } from "../../../../src/run/setup/build.ts";
import { scenarioOf } from "../../../support/scenarios.ts";

// Large enough for a cut-off and a grid of several cells.
const FIELD = `title: field
duration: 10 min
nodes:
  count: 220
  placement: { kind: random, width: 1500 m, height: 1500 m }
  mobility: { kind: random-waypoint, speed: [5 m/s, 20 m/s], share: 50 % }
radio: ieee802154
outOfRange: simulate
traffic: { kind: poisson, every: 1 min, size: 20 B }
protocols: { send-all: { route: flood } }
`;
const SHADOWED = ["channel={ pathLoss: { shadowing: 6 dB, asymmetry: 2 dB }, gains: { node-1: 5 dB } }"];
const worldOf = (set) => build(scenarioOf(FIELD, set), () => "").world;

/** Received dBm by receiver. */
function rowOf(rows, node) {
  rows.refresh?.(node);
  const links = Array.from({ length: rows.end[node] - rows.start[node] }, (_, i) => rows.start[node] + i);
  return new Map(links.map((link) => [rows.receiver[link], receivedDbm(rows, link)]));
}

it("received powers follow the distances to within twice the position error, and no link above the cut-off is missing", () => {
  const { medium, movement, positions } = worldOf([]);
  const clock = { nowUs: 0 };
  const rows = { ...medium.rows, ...medium.rows.follow(clock) };
  const cursors = createCursors(movement);
  const dbmAt = (m) => -40.05 - 30 * Math.log10(Math.max(1, m));
  let [links, wrong] = [0, 0];
  for (; clock.nowUs < 60e6; clock.nowUs += 377_777) {
    const now = positions.map((position, node) => cursors[node]?.seek(clock.nowUs) ?? position);
    for (let from = 0; from < 10; from++) {
      const row = rowOf(rows, from);
      links += row.size;
      now.forEach(({ x, y }, to) => {
        const m = Math.hypot(x - now[from].x, y - now[from].y);
        const dbm = row.get(to) ?? Math.min(dbmAt(m), rows.noiseDbm[to] - 10);
        if (to !== from && (dbm < dbmAt(m + 1) - 0.02 || dbm > dbmAt(m - 1) + 0.02)) wrong++;
      });
    }
  }
  expect(links).toBeGreaterThan(10_000);
  expect(wrong).toBe(0);
});

it("rows start as those that the network was planned with", () => {
  const { rows } = worldOf([...SHADOWED, "nodes.count=30", "nodes.placement={ kind: grid }"]).medium;
  const live = { ...rows, ...rows.follow({ nowUs: 0 }) };
  for (let from = 0; from < rows.nodes; from++) {
    const row = rowOf(live, from);
    for (const [to, dbm] of rowOf(rows, from)) expect(row.get(to)).toBeCloseTo(dbm, 1);
  }
});

it("links between standing nodes are those of the network without mobility", () => {
  const { medium, movement } = worldOf(SHADOWED);
  const from = movement.tracks.indexOf(undefined);
  const row = rowOf({ ...medium.rows, ...medium.rows.follow({ nowUs: 100e6 }) }, from);
  const fixed = rowOf(worldOf([...SHADOWED, "nodes.mobility="]).medium.rows, from);
  const standing = [...row].filter(([to]) => movement.tracks[to] === undefined);
  expect(standing.length).toBeGreaterThan(1);
  expect(standing).toEqual(standing.map(([to]) => [to, fixed.get(to)]));
});
