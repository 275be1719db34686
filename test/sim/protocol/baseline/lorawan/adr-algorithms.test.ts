/**
 * The ADR algorithms of two network servers. `power` is an index: 0 is full power, and each step is 2 dB less.
 * `transmissions` is NbTrans. `thresholdsDb` is the SNR that each data rate needs, from DR0 (SF12) to DR5 (SF7).
 */
import { describe, expect, it } from "vitest";
import { ADR_HISTORY_LENGTH, networkServers } from "../../../../../sim/lorawan/adr-algorithms.ts";

const EUROPE = { thresholdsDb: [-20, -17.5, -15, -12.5, -10, -7.5], weakestPower: 7 };
const INITIAL = { dataRate: 0, power: 0, transmissions: 1 };

/** The settings that a server chooses after `uplinks` (by default 20) at constant SNR, with `missed` ones before the last. */
function chooserOf(server: keyof typeof networkServers) {
  return ({ snrDb = 0, uplinks = ADR_HISTORY_LENGTH, current = INITIAL, missed = 0 }) => {
    const history = Array.from({ length: uplinks }, (_, i) => [i === uplinks - 1 ? i + missed : i, snrDb] as const);
    return networkServers[server].choose({ current, history }, EUROPE);
  };
}

describe("The Things Stack", () => {
  const choose = chooserOf("the-things-stack");

  it("keeps a 15 dB margin, plus 2.5 dB with a short history", () => {
    // At spreading factor 12 a signal at 5 dB has 25 dB to spare: 10 beyond the margin, or 7.5.
    // Each 2.5 dB is one data rate.
    expect(choose({ snrDb: 5 }).dataRate).toBe(4);
    expect(choose({ snrDb: 5, uplinks: 1 }).dataRate).toBe(3);
    expect(choose({ snrDb: -5 })).toEqual(INITIAL);
  });

  it("lowers the power at the fastest data rate, and raises it again, except for a small deficit with a short history", () => {
    const fast = { dataRate: 5, power: 0, transmissions: 1 };
    // 14 dB is 6.5 dB above threshold and margin (−7.5 + 15): three steps of 2 dB.
    expect(choose({ snrDb: 14, current: fast }).power).toBe(3);
    expect(choose({ snrDb: 40, current: fast }).power).toBe(7);
    const weak = { ...fast, power: 3 };
    expect(choose({ snrDb: 6, current: weak }).power).toBe(2);
    // With the 2.5 dB for a short history, 8.5 dB is the same deficit of 1.5 dB.
    expect(choose({ snrDb: 8.5, uplinks: 1, current: weak }).power).toBe(3);
    expect(choose({ snrDb: 0, uplinks: 1, current: weak }).power).toBe(0);
  });

  it("raises NbTrans with uplink loss, and lowers it without", () => {
    const nextNbTrans = ({ uplinks = 20, missed = 0, nbTrans = 1 }) =>
      choose({ snrDb: -5, uplinks, missed, current: { ...INITIAL, transmissions: nbTrans } }).transmissions;
    // Fewer than 10 uplinks change nothing.
    expect(nextNbTrans({ uplinks: 9, missed: 9 })).toBe(1);
    // Losses of 4.8, 13 and 50 %; the limits are 5, 10 and 30 %.
    expect(nextNbTrans({ missed: 1 })).toBe(1);
    expect(nextNbTrans({ missed: 3 })).toBe(2);
    expect(nextNbTrans({ missed: 20 })).toBe(3);
    expect(nextNbTrans({ missed: 0, nbTrans: 3 })).toBe(2);
    expect(nextNbTrans({ missed: 0, nbTrans: 2 })).toBe(1);
    expect(nextNbTrans({ missed: 1, nbTrans: 2 })).toBe(1);
    // Exactly 5 % keeps NbTrans.
    expect(nextNbTrans({ uplinks: 19, missed: 1, nbTrans: 3 })).toBe(3);
  });
});

describe("ChirpStack", () => {
  const choose = chooserOf("chirpstack");

  it("keeps a 10 dB margin, and adjusts in 3 dB steps: first the data rate, then the power", () => {
    // Threshold and margin are −20 + 10 dB: −5 dB leaves one step, and 11 dB leaves seven.
    expect(choose({ snrDb: -5, uplinks: 1 })).toEqual({ ...INITIAL, dataRate: 1 });
    expect(choose({ snrDb: 11, uplinks: 1 })).toEqual({ ...INITIAL, dataRate: 5, power: 2 });
  });

  it("raises the power only after twenty messages, and never lowers the data rate", () => {
    const weak = { dataRate: 4, power: 1, transmissions: 1 };
    expect(choose({ snrDb: -6, uplinks: ADR_HISTORY_LENGTH - 1, current: weak })).toEqual(weak);
    expect(choose({ snrDb: -6, current: weak })).toEqual({ ...weak, power: 0 });
    expect(choose({ snrDb: -30, current: weak })).toEqual({ ...weak, power: 0 });
  });

  it("sets NbTrans from its loss table", () => {
    const nextNbTrans = ({ missed, nbTrans }) =>
      choose({ snrDb: -12, missed, current: { ...INITIAL, transmissions: nbTrans } }).transmissions;
    const row = (missed: number) => [1, 2, 3].map((nbTrans) => nextNbTrans({ missed, nbTrans }));
    // Each missed uplink is a loss of 5 %; the rows begin at 0, 5, 10 and 30 %.
    expect(row(0)).toEqual([1, 1, 2]);
    expect(row(1)).toEqual([1, 2, 3]);
    expect(row(2)).toEqual([2, 3, 3]);
    expect(row(5)).toEqual([2, 3, 3]);
    expect(row(6)).toEqual([3, 3, 3]);
  });
});
