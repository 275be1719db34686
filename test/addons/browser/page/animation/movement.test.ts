/** From tracks to positions on the canvas. */
import { expect, it } from "vitest";
import { LayoutEditor } from "../../../../../src/addons/browser/page/animation/layout-editor.ts";
import { projectMovement, projectNodes } from "../../../../../src/addons/browser/page/animation/map-projection.ts";
import { handleSimulationRequest } from "../../../../../src/addons/browser/page/engine/run-requests.ts";
import { sampleTracks } from "../../../../../src/addons/browser/page/engine/sample-tracks.ts";

/** A UTM northing, where float32 has steps of 0.5 m. */
const Y = 5_000_000.2;
/** 100 m east, then 100 m north. */
const waypoints = [
  { atUs: 0, x: 0, y: Y },
  { atUs: 100e6, x: 100, y: Y },
  { atUs: 200e6, x: 100, y: Y + 100 },
];
const track = { speedMaxMps: 1, waypoints: () => waypoints.values() };
const movement = { tracks: [undefined, track, track], speedMaxMps: 1, stepUs: 2e6 };

it("draws nodes on their tracks at any time, in a view that covers the tracks", () => {
  const sampled = sampleTracks(movement, 200e6);
  // 1 px per metre, within margins of 24 px.
  const initial = projectNodes([{ x: 10, y: Y }, waypoints[0]], 148, 148, sampled.corners);
  const at = (atS) => {
    const { x, y } = projectMovement(initial, sampled, atS * 1e6);
    expect([x[0], y[0]]).toEqual([34, 124]);
    return [x[1], y[1]];
  };
  expect([250, 200, 151, 0.5].map(at)).toEqual([
    [124, 24],
    [124, 24],
    [124, 73],
    [24.5, 124],
  ]);
  expect(sampled.isCoarse).toBe(false);
});

it("takes longer steps rather than more memory", () => {
  const sampled = sampleTracks(movement, 200e6, 10);
  expect(sampled).toMatchObject({ stepUs: 50e6, isCoarse: true });
  expect(sampled.offsetsM.map((offsets) => offsets?.length)).toEqual([undefined, 10, 10]);
});

it.each([
  ["none", undefined],
  ["random-waypoint, speed: 1 m/s, share: 50 %", 2],
])("opens a site with mobility %s, which is editable only if all nodes stand", (kind, moving) => {
  const scenario = `title: t
duration: 1 min
nodes: { count: 4, placement: { kind: random, width: 20 m, height: 20 m }, mobility: { kind: ${kind} } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: lpl }
routing: rpl
sensor: { kind: vibration }
protocols: { send-all: }`;
  const [site] = handleSimulationRequest({ id: 1, kind: "open", asked: { scenario, files: {} } });
  expect(site.movement?.offsetsM.filter(Boolean).length).toBe(moving);
  expect(new LayoutEditor(site, () => {}).isEditable).toBe(moving === undefined);
});
