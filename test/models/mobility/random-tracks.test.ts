import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { deriveKey, streamKey } from "../../../models/base/random.ts";
import { gaussMarkov, randomWaypoint } from "../../../models/mobility/random-tracks.ts";
import { TrackCursor } from "../../../models/mobility/track.ts";

const SIDE_M = 100;
const context = { area: { left: 0, right: SIDE_M, bottom: 0, top: SIDE_M } };
const KEY = streamKey("tracks", "mobility");
const MARKOV = { speed: 2, directionDeviation: 0.5, alpha: 0.75, every: 1e6 };
const mean = (values) => values.reduce((sum, value) => sum + value, 0) / values.length;
const trackOf = (mobility, node) => mobility({ key: deriveKey(KEY, `${node}`), position: { x: 30, y: 60 } });

function stateAt(cursor, atUs) {
  const { x, y } = cursor.seek(atUs);
  cursor.seek(atUs + 1000);
  return { x, y, speed: 1000 * Math.hypot(cursor.x - x, cursor.y - y) };
}

function waypointStates(values, atUs) {
  const mobility = randomWaypoint.build({ speed: [1, 10], pause: 0, ...values }, context);
  return Array.from({ length: 10_000 }, (_, node) => stateAt(new TrackCursor(trackOf(mobility, node)), atUs));
}

/** Whether a point of the unit square lies in its central quarter. */
const isCentral = (x, y) => Math.abs(x - 0.5) < 0.25 && Math.abs(y - 0.5) < 0.25;

/** Integrates over all legs in the unit square by the midpoint rule: their mean length, and the share of it that is central. */
function integrateLegs(steps = 16) {
  const midpoints = Array.from({ length: steps }, (_, i) => (i + 0.5) / steps);
  const points = midpoints.flatMap((x) => midpoints.map((y) => ({ x, y })));
  let [total, central] = [0, 0];
  for (const from of points)
    for (const to of points) {
      const [dx, dy] = [to.x - from.x, to.y - from.y];
      const length = Math.hypot(dx, dy);
      total += length;
      central += length * mean(midpoints.map((t) => Number(isCentral(from.x + t * dx, from.y + t * dy))));
    }
  return { meanLength: total / points.length ** 2, centralShare: central / total };
}

const LEGS = integrateLegs();

// The expected values follow from the model's definition: waypoints and speeds are uniform and independent.
describe.each([0, 5e6, 200e6])("random waypoint after %i µs", (atUs) => {
  // A leg lasts in proportion to 1/v, so the time average is the harmonic mean, 3.91 m/s. A start that is not stationary has 5.5 m/s.
  const harmonicMps = (10 - 1) / Math.log(10 / 1);

  it("has the stationary mean speed", () => {
    expect(Math.abs(mean(waypointStates({}, atUs).map(({ speed }) => speed)) / harmonicMps - 1)).toBeLessThan(0.02);
  });

  it("pauses for the share of time that the mean leg gives", () => {
    const paused = mean(waypointStates({ pause: 10e6 }, atUs).map(({ speed }) => Number(speed === 0)));
    expect(Math.abs(paused - 10 / (10 + (LEGS.meanLength * SIDE_M) / harmonicMps))).toBeLessThan(0.015);
  });

  // A leg covers x if its ends lie on either side, with probability 2x(1 − x). So the density is 6x(1 − x), and this is its integral.
  const below = (x) => 3 * x ** 2 - 2 * x ** 3;

  it.each([0.1, 0.25, 0.5])("has the parabolic density on a line, up to %f of its length", (edge) => {
    const share = mean(waypointStates({ height: 0 }, atUs).map(({ x }) => Number(x < edge * SIDE_M)));
    expect(Math.abs(share - below(edge))).toBeLessThan(0.015);
  });

  it("has nearly half of the nodes in the central quarter of a square", () => {
    const share = mean(waypointStates({}, atUs).map(({ x, y }) => Number(isCentral(x / SIDE_M, y / SIDE_M))));
    expect(Math.abs(share - LEGS.centralShare)).toBeLessThan(0.015);
  });
});

it("Gauss-Markov speeds have the set mean, deviation and correlation", () => {
  const cursor = new TrackCursor(trackOf(gaussMarkov.build({ ...MARKOV, width: 1e6, height: 1e6 }, context), 0));
  const scores = Array.from({ length: 20_000 }, (_, step) => (stateAt(cursor, step * 1e6).speed - 2) / 0.5);
  expect(mean(scores)).toBeCloseTo(0, 1);
  expect(mean(scores.map((z) => z * z))).toBeCloseTo(1, 1);
  expect(mean(scores.slice(1).map((z, i) => z * scores[i]))).toBeCloseTo(0.75, 1);
});

it.each([
  ["random waypoint", randomWaypoint.build({ speed: [1, 10], pause: 3e6 }, context)],
  ["Gauss-Markov", gaussMarkov.build(MARKOV, context)],
])("%s stays within its area and top speed, in whichever order times are read", async (_, mobility) => {
  await fc.assert(
    fc.property(fc.nat(), fc.nat(300e6), fc.nat(300e6), (node, firstUs, atUs) => {
      const track = trackOf(mobility, node);
      const state = stateAt(new TrackCursor(track).seek(firstUs), atUs);
      expect(state).toEqual(stateAt(new TrackCursor(track), atUs));
      expect(Math.max(Math.abs(state.x - 50), Math.abs(state.y - 50))).toBeLessThanOrEqual(50);
      expect(state.speed).toBeLessThan(track.speedMaxMps + 1e-6);
    }),
  );
});
