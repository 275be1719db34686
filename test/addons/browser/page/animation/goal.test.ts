/** A goal is the alarm that the animation should seek to. It is resolved once enough of the run has been simulated. */
import { describe, expect, it } from "vitest";
import { AlarmFocus } from "../../../../../src/addons/browser/page/animation/alarm-focus.ts";
import { Playhead } from "../../../../../src/addons/browser/page/animation/playhead.ts";
import { Recording } from "../../../../../src/addons/browser/page/animation/recording.ts";
import { chunkOf, fakeSite } from "./fake-engine.ts";

const site = fakeSite({ nodes: 50, durationUs: 6e8 });
// Indices into EVENT_KINDS. An event row is: time in µs, node, kind, value (for "heard" and "missed", the alarm's onset), origin.
const [sampled, begins, heard, missed] = [0, 3, 5, 6];

/** One protocol's panel, whose trace is empty until `simulate`. Node 3 has an alarm at 60 s, and node 4 one at 90 s. */
function panelOf(protocol, ...outcomes) {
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
const missingFirstAlarm = (protocol = "mqtt") =>
  panelOf(protocol, [80e6, 3, missed, 60e6, -1], [91e6, 4, heard, 90e6, -1]);
const detectingBoth = (protocol = "mqtt") => panelOf(protocol, [63e6, 3, heard, 60e6, -1], [91e6, 4, heard, 90e6, -1]);

function watching(goal, ...panels) {
  const [speedIndex, hasWhatIfPanel] = [2, true];
  const playhead = new Playhead(site.durationUs, speedIndex);
  return { focus: new AlarmFocus(site, playhead, panels, goal, hasWhatIfPanel), playhead };
}

/** The first animation, after it has found the missed alarm. */
function focusOnMissedAlarm() {
  const panels = [missingFirstAlarm(), detectingBoth("resonance")];
  const { focus, playhead } = watching("missed", ...panels);
  expect(focus.resolveGoal()).toBe(false);
  expect(focus.caption()).toMatch(/mqtt.*…$/);
  for (const one of panels) one.simulate();
  expect(focus.resolveGoal()).toBe(true);
  playhead.atUs = 61e6;
  return focus;
}

describe("seeking to a missed alarm", () => {
  it("finds the first alarm that the first protocol missed", () => {
    const focus = focusOnMissedAlarm();
    expect(focus.alarm).toMatchObject({ node: 3, beginUs: 60e6 });
    expect(focus.caption()).toBe("01:00: an alarm of node-3. mqtt: missed. resonance: detected after 3 s.");
  });

  it("seeks to the first reading of that alarm", () => {
    const late = panelOf("mqtt", [75e6, 3, sampled, 70, -1], [80e6, 3, missed, 60e6, -1]);
    const { focus } = watching("missed", late);
    late.simulate();
    focus.resolveGoal();
    expect(focus.measuredUs).toBe(75e6);
  });

  it("shows a hint if no alarm was missed", () => {
    const panels = [detectingBoth()];
    const { focus } = watching("missed", ...panels);
    panels[0].simulate(site.durationUs / 2);
    expect(focus.resolveGoal()).toBe(false);
    panels[0].simulate();
    expect(focus.resolveGoal()).toBe(true);
    expect(focus.alarm).toBeUndefined();
    expect(focus.hint()).toMatch(/mqtt.* no alarm/);
  });
});

describe("replaying with other settings", () => {
  const replay = (goal, ...panels) => {
    const { focus, playhead } = watching(goal, ...panels);
    for (const one of panels) one.simulate();
    focus.resolveGoal();
    playhead.atUs = 61e6;
    return focus;
  };

  it("seeks to the same alarm, and shows its outcome before and after the change", () => {
    const again = replay(focusOnMissedAlarm().goal, detectingBoth(), detectingBoth("resonance"));
    expect(again.alarm).toMatchObject({ node: 3, beginUs: 60e6 });
    expect(again.caption()).toBe(
      "01:00: an alarm of node-3. mqtt: before missed, now detected after 3 s. resonance: detected after 3 s.",
    );
    // After further changes, "before" is still the outcome of the first run.
    expect(replay(again.goal, detectingBoth()).before.get("mqtt")).toBe("missed");
  });

  it("drops the goal once the user seeks elsewhere", () => {
    const { focus, playhead } = watching("missed", missingFirstAlarm());
    playhead.atUs = 5e8;
    focus.handleSeek();
    expect(focus.goal).toBeUndefined();
  });

  it("shows a hint if the changed run lacks the alarm", () => {
    const { goal } = focusOnMissedAlarm();
    const other = replay({ ...goal, beginUs: 1e6, measuredUs: 1e6 }, detectingBoth());
    expect(other.alarm).toBeUndefined();
    expect(other.hint()).toMatch(/no alarm.* node-3 .*00:01/);
  });
});
