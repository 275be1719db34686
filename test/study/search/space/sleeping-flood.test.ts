// A flood towards a gateway may let all nodes sleep.
import { describe, expect, it } from "vitest";
import { parametersOf, runAt, settingsAt, spaceOf } from "./support.ts";

const FLOOD = "protocols.p={ kind: resonance, route: flood }";

describe("sleeping nodes", () => {
  it.each([
    ["radio.txPower=8 dBm", true],
    ["protocols.p.phase=off", true],
    ["audience.who=all", false],
    ["nodes.count=30", true],
    ["radio.listening=lpl", false],
    ["radio.listening.interval=500 ms", false],
    ["protocols.p.radio.listening.phase=steered", false],
    ["radio.leaves=lpl", false],
    ["protocols.p.phase={ search: 30 s }", false],
    ["protocols.p=resonance-por", false],
    ["protocols.p=por", false],
  ])("are tried with %s: %s", (change, isTried) => {
    expect(parametersOf([FLOOD, change])["radio.listening"]?.values).toEqual(
      isTried ? [undefined, "sleepy-leaf"] : undefined,
    );
  });

  it("need no phase lock, and outlast listening ones within one hop", () => {
    const set = [FLOOD, "nodes.count=2"];
    const { parameters } = spaceOf(set);
    const mode = parameters.find(({ name }) => name === "radio.listening")!;
    const settings = [0, 1].map((index) => settingsAt(parameters, new Map([[mode, index]])));
    expect(settings.map((one) => Object.keys(one).some((path) => path.includes("phase")))).toEqual([true, false]);
    const [listening, asleep] = settings.map((one) => runAt(set, one));
    expect(asleep.meanCurrentA).toBeLessThan(listening.meanCurrentA / 2);
    expect(asleep.deliveryRatio).toBeGreaterThan(0.95);
  });
});
