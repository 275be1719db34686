/** A goal is the alarm that the animation should seek to. It is resolved once enough of the run has been simulated. */
import { describe, expect, it } from "vitest";
import { AlarmFocus } from "../../../../../src/addons/browser/page/animation/alarm-focus.ts";
import { Playhead } from "../../../../../src/addons/browser/page/animation/playhead.ts";
import { Recording } from "../../../../../src/addons/browser/page/animation/recording.ts";
import { chunkOf, fakeSite } from "./fake-engine.ts";

const site = fakeSite({ nodes: 50, durationUs: 6e8 });
// Indices into EVENT_KINDS. An event row is: time in µs, node, kind, value (for "heard" and "missed", the alarm's onset), origin.
const [sampled, begins, heard, missed] = [0, 3, 5, 6];

/** Node 3 has an alarm at 60 s, and node 4 one at 90 s. */
function shown(protocol, ...outcomes) {
  const recording = new Recording(site.nodes.length, site.durationUs);
  const alarms = [
    [60e6, 3, begins, 70, -1],
    [90e6, 4, begins, 70, -1],
  ];
  return {
    protocol,
    label: protocol,
    recording,
    simulate: (untilUs = site.durationUs) =>
      recording.add(chunkOf(site, { untilUs, events: [...alarms, ...outcomes].sort(([a], [b]) => a - b) })),
  };
}
const missing = (protocol = "mqtt") => shown(protocol, [80e6, 3, missed, 60e6, -1], [91e6, 4, heard, 90e6, -1]);
const detecting = (protocol = "mqtt") => shown(protocol, [63e6, 3, heard, 60e6, -1], [91e6, 4, heard, 90e6, -1]);

function watching(goal, ...all) {
  const playhead = new Playhead(site.durationUs, 2);
  // `true`: the page has a what-if panel.
  return { focus: new AlarmFocus(site, playhead, all, goal, true), playhead };
}

/** The first animation, after it has found the missed alarm. */
function found() {
  const all = [missing(), detecting("resonance")];
  const { focus, playhead } = watching("missed", ...all);
  expect(focus.resolveGoal()).toBe(false);
  expect(focus.caption()).toBe("Looking for an alarm that mqtt missed …");
  for (const one of all) one.simulate();
  expect(focus.resolveGoal()).toBe(true);
  playhead.atUs = 61e6;
  return focus;
}

describe("seeking to a missed alarm", () => {
  it("finds the first alarm that the first protocol missed", () => {
    const focus = found();
    expect(focus.alarm).toMatchObject({ node: 3, beginUs: 60e6 });
    expect(focus.caption()).toBe("01:00: an alarm of node-3. mqtt: missed. resonance: detected after 3 s.");
  });

  it("seeks to the first reading of that alarm", () => {
    const late = shown("mqtt", [75e6, 3, sampled, 70, -1], [80e6, 3, missed, 60e6, -1]);
    const { focus } = watching("missed", late);
    late.simulate();
    focus.resolveGoal();
    expect(focus.measuredUs).toBe(75e6);
  });

  it("shows a hint if no alarm was missed", () => {
    const all = [detecting()];
    const { focus } = watching("missed", ...all);
    all[0].simulate(3e8);
    expect(focus.resolveGoal()).toBe(false);
    all[0].simulate();
    expect([focus.resolveGoal(), focus.alarm, focus.hint()]).toEqual([
      true,
      undefined,
      "mqtt missed no alarm in this run.",
    ]);
  });
});

describe("replaying with other settings", () => {
  const later = (goal, ...all) => {
    const { focus, playhead } = watching(goal, ...all);
    for (const one of all) one.simulate();
    focus.resolveGoal();
    playhead.atUs = 61e6;
    return focus;
  };

  it("seeks to the same alarm, and shows its outcome before and after the change", () => {
    const again = later(found().goal, detecting(), detecting("resonance"));
    expect(again.alarm).toMatchObject({ node: 3, beginUs: 60e6 });
    expect(again.caption()).toBe(
      "01:00: an alarm of node-3. mqtt: before missed, now detected after 3 s. resonance: detected after 3 s.",
    );
    // After further changes, "before" is still the outcome of the first run.
    expect(later(again.goal, detecting()).before.get("mqtt")).toBe("missed");
  });

  it("drops the goal once the user seeks elsewhere", () => {
    const { focus, playhead } = watching("missed", missing());
    playhead.atUs = 5e8;
    focus.handleSeek();
    expect(focus.goal).toBeUndefined();
  });

  it("shows a hint if the changed run lacks the alarm", () => {
    const { goal } = found();
    const other = later({ ...goal, beginUs: 1e6, measuredUs: 1e6 }, detecting());
    expect([other.alarm, other.hint()]).toEqual([undefined, "The changed run has no alarm of node-3 at 00:01."]);
  });
});
