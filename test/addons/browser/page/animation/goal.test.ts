import { describe, expect, it } from "vitest";
import { AlarmFocus } from "../../../../../src/addons/browser/page/animation/alarm-focus.ts";
import { Playhead } from "../../../../../src/addons/browser/page/animation/playhead.ts";
import { Recording } from "../../../../../src/addons/browser/page/animation/recording.ts";
import { madeUpSite, reelOf } from "./made-up.ts";

const site = madeUpSite({ nodes: 50, durationUs: 6e8 });
const [sampled, begins, heard, missed] = [0, 3, 5, 6];

/** Node 3 has an alarm at 60 s, and node 4 one at 90 s. */
function shown(protocol, ...fates) {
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
      recording.add(reelOf(site, { untilUs, events: [...alarms, ...fates].sort(([a], [b]) => a - b) })),
  };
}
const missing = (protocol = "mqtt") => shown(protocol, [80e6, 3, missed, 60e6, -1], [91e6, 4, heard, 90e6, -1]);
const hearing = (protocol = "mqtt") => shown(protocol, [63e6, 3, heard, 60e6, -1], [91e6, 4, heard, 90e6, -1]);

function watching(goal, ...all) {
  const playhead = new Playhead(site.durationUs, 2);
  return { attention: new AlarmFocus(site, playhead, all, goal, true), playhead };
}

/** The first film, which has found the missed alarm. */
function found() {
  const all = [missing(), hearing("resonance")];
  const { attention, playhead } = watching("missed", ...all);
  expect(attention.resolveGoal()).toBe(false);
  expect(attention.caption()).toBe("Looking for an alarm that mqtt missed …");
  for (const one of all) one.simulate();
  expect(attention.resolveGoal()).toBe(true);
  playhead.atUs = 61e6;
  return attention;
}

describe("a film that looks for a missed alarm", () => {
  it("finds the first that its first protocol missed", () => {
    const attention = found();
    expect(attention.alarm).toMatchObject({ node: 3, beginUs: 60e6 });
    expect(attention.caption()).toBe("01:00: an alarm of node-3. mqtt: missed. resonance: detected after 3 s.");
  });

  it("goes to the first reading that shows it", () => {
    const late = shown("mqtt", [75e6, 3, sampled, 70, -1], [80e6, 3, missed, 60e6, -1]);
    const { attention } = watching("missed", late);
    late.simulate();
    attention.resolveGoal();
    expect(attention.measuredUs).toBe(75e6);
  });

  it("says so where there is none", () => {
    const all = [hearing()];
    const { attention } = watching("missed", ...all);
    all[0].simulate(3e8);
    expect(attention.resolveGoal()).toBe(false);
    all[0].simulate();
    expect([attention.resolveGoal(), attention.alarm, attention.hint()]).toEqual([
      true,
      undefined,
      "mqtt missed no alarm in this run.",
    ]);
  });
});

describe("a film of other settings", () => {
  const later = (goal, ...all) => {
    const { attention, playhead } = watching(goal, ...all);
    for (const one of all) one.simulate();
    attention.resolveGoal();
    playhead.atUs = 61e6;
    return attention;
  };

  it("goes to the same alarm, and says what became of it before and now", () => {
    const again = later(found().goal, hearing(), hearing("resonance"));
    expect(again.alarm).toMatchObject({ node: 3, beginUs: 60e6 });
    expect(again.caption()).toBe(
      "01:00: an alarm of node-3. mqtt: before missed, now detected after 3 s. resonance: detected after 3 s.",
    );
    // However often settings are changed, "before" is how it was when somebody first looked.
    expect(later(again.goal, hearing()).before.get("mqtt")).toBe("missed");
  });

  it("is not led there once the viewer has gone elsewhere", () => {
    const { attention, playhead } = watching("missed", missing());
    playhead.atUs = 5e8;
    attention.handleSeek();
    expect(attention.goal).toBeUndefined();
  });

  it("says where the alarm is not in its world", () => {
    const { goal } = found();
    const other = later({ ...goal, beginUs: 1e6, measuredUs: 1e6 }, hearing());
    expect([other.alarm, other.hint()]).toEqual([undefined, "The changed run has no alarm of node-3 at 00:01."]);
  });
});
