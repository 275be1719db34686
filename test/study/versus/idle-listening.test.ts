/** When a comparison states that idle listening takes most of the energy, and which setting it names. */
import { describe, expect, it } from "vitest";
import { withComparison } from "../../../src/study/versus/versus.ts";
import { idleListeningLines } from "../../../src/views/versus/idle-listening-text.ts";
import { runText } from "../../support/scenarios.ts";
import { figuresIn } from "../../views/versus/made-pairs.ts";
import { arm, compare } from "./made-arms.ts";

const idleFor = (share: number) => ({
  energyJ: 1,
  energyWithoutIdleListeningJ: 1 - share,
  airtimeS: 1,
  footing: { link: { ieee802154: 1 }, listening: { lpl: 1 } },
});
const idleOf = (mqtt: number, resonance: number, study = {}) =>
  compare([arm("mqtt", idleFor(mqtt)), arm("resonance", idleFor(resonance))], study).idleListening;

describe("idle listening in a comparison", () => {
  it("is stated only if it takes most of every row's energy, and not after a search", () => {
    expect(idleOf(0.75, 0.9)).toEqual({
      share: 0.75,
      settings: ["radio.listening.interval"],
      isTunable: true,
      hasWarning: false,
    });
    expect(idleOf(0.4, 0.9)).toBeUndefined();
    expect(idleOf(0.75, 0.9, { search: { searches: [] } })).toBeUndefined();
  });

  it("does not repeat the warning's share", () => {
    expect(idleListeningLines(idleOf(0.75, 0.9)).map(figuresIn)).toEqual([[75]]);
    expect(idleListeningLines(idleOf(0.98, 0.99)).map(figuresIn)).toEqual([[]]);
  });

  const SITE = `duration: 30 min
nodes: { count: 4, placement: { kind: grid, spacing: 5 m } }
radio: { kind: ieee802154 }
sensor: { kind: vibration, every: 60 s }
encoder: { kind: level-hdc, range: [20 Hz, 80 Hz], dimensions: 96 }
protocols: { mqtt-sn: { delta: 6 Hz }, resonance: { threshold: 0.1 } }`;
  const simulated = (...set: string[]) => withComparison(runText(SITE, set)).versus!.idleListening;

  it.each([
    ["radio.listening=lpl", "radio.listening.interval", "8 s"],
    ["radio.listening=always-on", "radio.listening", "{ kind: lpl, interval: 8 s }"],
    ["radio.leaves={ kind: csl, period: 20 ms }", "radio.leaves.period", "10 s"],
  ])("with %s names %s, whose change removes the sentence", (mode, path, control) => {
    expect(simulated(mode)?.settings).toEqual([path]);
    expect(simulated(mode, `${path}=${control}`)).toBeUndefined();
  });
});
