/**
 * The ADR algorithms of two network servers. `power` is an index: 0 is full power, and each step is 2 dB less.
 * `transmissions` is NbTrans. `thresholdsDb` is the SNR that each data rate needs, from DR0 (SF12) to DR5 (SF7).
 */
import { describe, expect, it } from "vitest";
import {
  ADR_HISTORY_LENGTH,
  type LinkRecord,
  networkServers,
} from "../../../../../sim/protocol/baseline/lorawan/adr-algorithms.ts";

const EUROPE = { thresholdsDb: [-20, -17.5, -15, -12.5, -10, -7.5], weakestPower: 7 };
const FIRST = { dataRate: 0, power: 0, transmissions: 1 };

/** An uplink history with constant SNR; `missed` frame counters are skipped before the last uplink. */
function link(signalToNoiseDb: number, messages: number, current = FIRST, missed = 0): LinkRecord {
  const history = Array.from(
    { length: messages },
    (_, i) => [i === messages - 1 ? i + missed : i, signalToNoiseDb] as const,
  );
  return { current, history };
}

describe("The Things Stack", () => {
  const { choose } = networkServers["the-things-stack"];

  it("keeps a 15 dB margin, plus 2.5 dB with a short history", () => {
    // At spreading factor 12 a signal at 5 dB has 25 dB to spare: 10 beyond the margin, or 7.5.
    // Each 2.5 dB is one data rate.
    expect(choose(link(5, ADR_HISTORY_LENGTH), EUROPE).dataRate).toBe(4);
    expect(choose(link(5, 1), EUROPE).dataRate).toBe(3);
    expect(choose(link(-5, ADR_HISTORY_LENGTH), EUROPE)).toEqual(FIRST);
  });

  it("lowers the power at the fastest data rate, and raises it again, except for a small deficit with a short history", () => {
    const fast = { dataRate: 5, power: 0, transmissions: 1 };
    // 14 dB is 6.5 dB above threshold and margin (−7.5 + 15): three steps of 2 dB.
    expect(choose(link(14, ADR_HISTORY_LENGTH, fast), EUROPE).power).toBe(3);
    expect(choose(link(40, ADR_HISTORY_LENGTH, fast), EUROPE).power).toBe(7);
    const weak = { ...fast, power: 3 };
    expect(choose(link(6, ADR_HISTORY_LENGTH, weak), EUROPE).power).toBe(2);
    expect(choose(link(8.5, 1, weak), EUROPE).power).toBe(3);
    expect(choose(link(0, 1, weak), EUROPE).power).toBe(0);
  });

  it("raises NbTrans with uplink loss, and lowers it without", () => {
    const repeats = (messages: number, missed: number, transmissions = 1) =>
      choose(link(-5, messages, { ...FIRST, transmissions }, missed), EUROPE).transmissions;
    // Fewer than 10 uplinks change nothing. The other losses are 4.8, 13 and 50 %; the limits are 5, 10 and 30 %.
    expect([repeats(9, 9), repeats(20, 1), repeats(20, 3), repeats(20, 20)]).toEqual([1, 1, 2, 3]);
    expect([repeats(20, 0, 3), repeats(20, 0, 2), repeats(20, 1, 2)]).toEqual([2, 1, 1]);
    // Exactly 5 % keeps NbTrans.
    expect(repeats(19, 1, 3)).toBe(3);
  });
});

describe("ChirpStack", () => {
  const { choose } = networkServers.chirpstack;

  it("keeps a 10 dB margin, and adjusts in 3 dB steps: first the data rate, then the power", () => {
    // Threshold and margin are −20 + 10 dB: −5 dB leaves one step, and 11 dB leaves seven.
    expect(choose(link(-5, 1), EUROPE)).toEqual({ ...FIRST, dataRate: 1 });
    expect(choose(link(11, 1), EUROPE)).toEqual({ ...FIRST, dataRate: 5, power: 2 });
  });

  it("raises the power only after twenty messages, and never lowers the data rate", () => {
    const weak = { dataRate: 4, power: 1, transmissions: 1 };
    expect(choose(link(-6, ADR_HISTORY_LENGTH - 1, weak), EUROPE)).toEqual(weak);
    expect(choose(link(-6, ADR_HISTORY_LENGTH, weak), EUROPE)).toEqual({ ...weak, power: 0 });
    expect(choose(link(-30, ADR_HISTORY_LENGTH, weak), EUROPE)).toEqual({ ...weak, power: 0 });
  });

  it("sets NbTrans from its loss table", () => {
    // The cases of ChirpStack's own test: just below 5 and 10 %, and 30 %.
    const repeats = (missed: number, transmissions: number) =>
      choose(link(-12, ADR_HISTORY_LENGTH, { ...FIRST, transmissions }, missed), EUROPE).transmissions;
    expect([repeats(0, 3), repeats(1, 2), repeats(6, 3)]).toEqual([2, 2, 3]);
  });
});
