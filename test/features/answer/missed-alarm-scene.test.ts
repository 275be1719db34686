/** The run that "Watch" opens for a protocol's missed alarms. */
import { expect, it } from "vitest";
import { findMissedAlarmScene } from "../../../src/features/answer/missed-alarm-scene.ts";

/** A protocol in one topology, which missed some of ten alarms on the only seed. */
const summaryOf = (protocol: string, topology: string, missedEvents: number) => ({
  arm: {
    id: protocol + topology,
    protocol,
    choices: {},
    circumstances: { topology },
    worlds: [{ missedEvents, events: 10 }],
  },
});

it("shows a protocol once, beside another that missed fewer alarms if there is one", () => {
  const [line, grid] = [summaryOf("resonance", "line", 3), summaryOf("resonance", "grid", 0)];
  expect(findMissedAlarmScene(line, [grid, line], ["1"])).toMatchObject({
    protocols: ["resonance"],
    set: ["topology=line"],
  });
  const all = [grid, summaryOf("mqtt", "grid", 1), line];
  expect(findMissedAlarmScene(line, all, ["1"]).protocols).toEqual(["resonance", "mqtt"]);
});
