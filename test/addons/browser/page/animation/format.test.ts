/**
 * Captions, map geometry and playback of the animation. A site is the layout (here 50 nodes), and a recording is the trace of one
 * protocol. Times are in µs, so 60e6 is shown as 01:00.
 */
import { describe, expect, it } from "vitest";
import { captionAt } from "../../../../../src/addons/browser/page/animation/captions.ts";
import {
  formatClock,
  formatEnergy,
  formatRoundedDuration,
  setTimeBase,
} from "../../../../../src/addons/browser/page/animation/format.ts";
import { withGateway } from "../../../../../src/addons/browser/page/animation/layout-editor.ts";
import { mapHeightPx, nodeAt, projectNodes } from "../../../../../src/addons/browser/page/animation/map-projection.ts";
import { nodeStatusAt } from "../../../../../src/addons/browser/page/animation/node-status.ts";
import {
  defaultPlaybackSpeed,
  PLAYBACK_SPEEDS,
  Playhead,
} from "../../../../../src/addons/browser/page/animation/playhead.ts";
import { Recording } from "../../../../../src/addons/browser/page/animation/recording.ts";
import { chunkOf, fakeSite } from "./fake-engine.ts";

const site = fakeSite({ nodes: 50, durationUs: 6e8 });
const gateway = site.nodes.findIndex(({ role }) => role === "gateway");
// Indices into EVENT_KINDS. An event row is: time in µs, node, kind, value (for "heard" and "missed", the alarm's onset), origin.
const [sampled, , delivered, begins, ends, heard, missed] = [0, 1, 2, 3, 4, 5, 6];

/** The gateway received 50 from node 3 at 10 s. The node reads 70 from 60 s to 80 s. */
function recordingWith(rows: {
  readonly frames?: number[][];
  readonly outcomes?: number[][];
  readonly events: number[][];
}) {
  const recording = new Recording(site.nodes.length, site.durationUs);
  const events = [
    [10e6, gateway, delivered, 50, 3],
    [60e6, 3, sampled, 70, -1],
    [60e6, 3, begins, 70, -1],
    [80e6, 3, ends, Number.NaN, -1],
    ...rows.events,
  ].sort(([a], [b]) => a! - b!) as number[][];
  recording.add(chunkOf(site, { untilUs: 1e8, ...rows, events }));
  return recording;
}
const withMissedAlarm = recordingWith({ events: [[80e6, 3, missed, 60e6, -1]] });

describe("the text of the animation", () => {
  it("shows the current alarm and its outcome for each protocol", () => {
    const withDetectedAlarm = recordingWith({ events: [[60.2e6, 3, heard, 60e6, -1]] });
    const shown = [
      { protocol: "loud", label: "MQTT", recording: withDetectedAlarm },
      { protocol: "silent", label: "Resonance", recording: withMissedAlarm },
    ];
    // An alarm stays in the caption for 5 s after its end.
    const captionAtSecond = (second: number) => captionAt(site, shown, second * 1e6, 5e6);
    expect(captionAtSecond(30)).toBe("00:30: no alarm. Frames on air since the start: MQTT 0, Resonance 0.");
    expect(captionAtSecond(61)).toBe(
      "01:00: node-3 is in alarm. MQTT: detected after 0.2 s. Resonance: not detected yet.",
    );
    expect(captionAtSecond(82)).toBe("01:00: node-3 was in alarm. MQTT: detected after 0.2 s. Resonance: missed.");
    expect(captionAtSecond(90)).toMatch(/no alarm/);
    // An alarm in any recording is shown, even if another protocol has not been simulated that far.
    const behind = { protocol: "new", label: "CoAP", recording: new Recording(site.nodes.length, site.durationUs) };
    expect(captionAt(site, [behind, ...shown], 61e6, 5e6)).toMatch(/^01:00: node-3 is in alarm. CoAP: not known\./);
  });

  it("does not call an alarm missed whose time the end of the run cuts short", () => {
    const recording = recordingWith({ events: [] });
    const events = [
      [590e6, 4, begins, 70, -1],
      [site.durationUs, 4, missed, 590e6, -1],
    ];
    recording.add(chunkOf(site, { untilUs: site.durationUs, events }));
    expect(captionAt(site, [{ protocol: "a", label: "MQTT", recording }], site.durationUs, 5e6)).toBe(
      "09:50: node-4 is in alarm. MQTT: not detected by the end of the run.",
    );
  });

  it("marks an alarm that began in the warm-up, which the counters leave out", () => {
    const shown = [{ protocol: "a", label: "MQTT", recording: withMissedAlarm }];
    expect(captionAt({ ...site, warmupUs: 65e6 }, shown, 70e6, 5e6)).toMatch(/^01:00, in the warm-up: node-3/);
  });

  it("uses the engine's explanation of a missed alarm", () => {
    const sentences = ["Alarm of 01:00 at node-3: never heard.", "Its message was lost."];
    const [alarm] = withMissedAlarm.alarms.list;
    expect(withMissedAlarm.explanationOf(alarm!)).toBeUndefined();
    const explained = recordingWith({ events: [[80e6, 3, missed, 60e6, -1]] });
    explained.add({ ...chunkOf(site, { untilUs: 1.1e8 }), stories: [{ node: 3, beginUs: 60e6, sentences }] });
    expect(explained.explanationOf(alarm!)?.sentences).toEqual(sentences);
    expect(explained.explanationOf({ node: 4, beginUs: 60e6 })).toBeUndefined();
  });

  it("has no node status for a time before the recording window", () => {
    const keepFromUs = 90e6;
    const later = new Recording(site.nodes.length, site.durationUs, keepFromUs);
    expect(nodeStatusAt(later, site, 3, 70e6).recordedFromUs).toBeUndefined();
  });

  it("gives a node's last reading and the sink's estimate", () => {
    const status = nodeStatusAt(withMissedAlarm, site, 3, 70e6);
    expect(status.measured).toEqual({ value: 70, atUs: 60e6 });
    expect(status.estimate).toEqual({ value: 50, atUs: 10e6 });
  });

  it.each([
    [formatClock(723e6), "12:03"],
    [formatClock(4323e6), "1:12:03"],
    [formatClock(263_523e6), "3 d 01:12:03"],
    [formatRoundedDuration(14_000), "14 ms"],
    [formatRoundedDuration(9e6), "9 s"],
    [formatRoundedDuration(300e6), "5 min"],
    [formatEnergy(0.01324), "13.2 mJ"],
    [formatEnergy(1240), "1.24 kJ"],
  ])("%s", (actual, expected) => {
    expect(actual).toBe(expected);
  });
});

it("shows a replayed log's own timestamps, also in its second part", () => {
  const stretches = [
    { fromUs: 0, logMs: Date.UTC(2024, 0, 8, 6) },
    { fromUs: 3600e6, logMs: Date.UTC(2024, 0, 12, 12, 2) },
  ];
  setTimeBase({ zone: "UTC", stretches, periodMs: 600_000, speedup: 1 });
  try {
    // A node sends up to 10 minutes later than the log has its reading.
    expect([formatClock(599e6), formatClock(4800e6), formatClock(5399e6)]).toEqual([
      "2024-01-08 06:00 UTC",
      "2024-01-12 12:22 UTC",
      "2024-01-12 12:22 UTC",
    ]);
  } finally {
    setTimeBase(undefined);
  }
  expect(formatClock(599e6)).toBe("09:59");
});

describe("a map", () => {
  it("places every node inside the canvas, and hit-tests it at that position", () => {
    const width = 390;
    const height = mapHeightPx(site.nodes, width);
    const places = projectNodes(site.nodes, width, height);
    for (const node of site.nodes.keys()) {
      const [x, y] = [places.x[node]!, places.y[node]!];
      expect(Math.min(x, y)).toBeGreaterThan(0);
      expect(x).toBeLessThan(width);
      expect(y).toBeLessThan(height);
      expect(nodeAt(places, x, y)).toBe(node);
    }
    expect(nodeAt(places, -100, -100)).toBeUndefined();
    expect(projectNodes([site.nodes[0]!], 100, 50)).toMatchObject({ x: Float32Array.of(50), y: Float32Array.of(25) });
  });

  it("adds a new gateway beside the node farthest from the existing one", () => {
    const added = withGateway(site.nodes).at(-1)!;
    const distance = (a: typeof added, b: typeof added) => Math.hypot(a.x - b.x, a.y - b.y);
    const distancesToGateway = site.nodes.map((node) => distance(node, site.nodes[gateway]!));
    const farthest = site.nodes[distancesToGateway.indexOf(Math.max(...distancesToGateway))]!;
    const byDistanceToAdded = site.nodes.toSorted((a, b) => distance(a, added) - distance(b, added));
    expect(byDistanceToAdded[0]).toBe(farthest);
    expect(distance(added, farthest)).toBeGreaterThan(5);
  });
});

describe("playback", () => {
  /** Indices into PLAYBACK_SPEEDS. A playhead's `factor` is its current speed-up. */
  const [SPEED_10X, SPEED_60X] = [2, 3];

  it("plays an alarm in real time, then returns to the previous speed", () => {
    const durationUs = 1000e6;
    const head = new Playhead(durationUs, SPEED_60X);
    const playForMs = (elapsedMs: number) => head.advance(elapsedMs, durationUs);
    head.isPlaying = true;
    // Real time lasts from 1.5 s before the alarm at 60 s until 5 s after it.
    head.startCloseUp(60e6);
    expect(head).toMatchObject({ atUs: 58.5e6, factor: 1 });
    playForMs(5000);
    expect(head.factor).toBe(1);
    playForMs(2000);
    expect(head.factor).toBe(60);
  });

  it.each([
    // Each row: description, sampling period in s, duration in s, expected speed-up.
    ["readings every 10 s for 2 h", 10, 7200, 10],
    ["readings every minute for 6 h", 60, 21_600, 60],
    ["a log of 42 h, with a reading every 5 min", 300, 151_200, 600],
    ["a log of 42 h, with a reading every 10 s", 10, 151_200, 60],
  ])("has a default speed for %s", (_, periodS, durationS, factor) => {
    const speed = defaultPlaybackSpeed({ ...site, samplePeriodUs: periodS * 1e6, durationUs: durationS * 1e6 });
    expect(PLAYBACK_SPEEDS[speed].factor(durationS * 1e6)).toBe(factor);
  });

  it("waits for the simulation, and stops at the end of the run", () => {
    const head = new Playhead(100e6, SPEED_10X);
    head.isPlaying = true;
    const advance = ({ elapsedMs, simulatedS }) => {
      const hasMoved = head.advance(elapsedMs, simulatedS * 1e6);
      return { hasMoved, atS: head.atUs / 1e6, isPlaying: head.isPlaying };
    };
    // Playback buffers, because playing each chunk as it arrives would stutter.
    expect(advance({ elapsedMs: 100, simulatedS: 0.5 })).toMatchObject({ hasMoved: false, atS: 0 });
    expect(advance({ elapsedMs: 100, simulatedS: 10 })).toMatchObject({ hasMoved: true, atS: 1 });
    expect(advance({ elapsedMs: 1000, simulatedS: 10 })).toEqual({ hasMoved: true, atS: 10, isPlaying: true });
    expect(advance({ elapsedMs: 100, simulatedS: 19 })).toMatchObject({ hasMoved: false });
    expect(advance({ elapsedMs: 100, simulatedS: 20 })).toMatchObject({ hasMoved: true, atS: 11 });
    expect(advance({ elapsedMs: 1e6, simulatedS: 100 })).toEqual({ hasMoved: true, atS: 100, isPlaying: false });
  });
});
