/**
 * Back-off windows against IEEE Std 802.15.4-2006 (7.5.1.4) and Contiki 3.0 (csma.c). The figures are theirs, not the model's constants.
 * The harness takes SNRs in dB and MAC modes. `sendAt(µs, from, to, bytes, token)` broadcasts if `to` is −1 or omitted.
 * A strobe is the train of copies that wakes a low-power listener; its start is logged as "air" and its end as "copies".
 */
import { describe, expect, it } from "vitest";
import { expectUniform } from "../../../support/uniform.ts";
import { ALWAYS_ON, Harness } from "./harness.ts";

const [UNIT_US, CCA_US, TURNAROUND_US, ACK_WAIT_US] = [320, 128, 192, 864];
const FRAMES = 500;

/** Makes the nth CCA find the channel busy or clear. Returns the times at which CCAs end, filled during the run. */
function scriptCca({ medium, kernel }: Harness, isBusy: (index: number) => boolean): number[] {
  const endsUs: number[] = [];
  const endCca = medium.air.endCca.bind(medium.air);
  medium.air.endCca = (node) => {
    endCca(node);
    return isBusy(endsUs.push(kernel.nowUs) - 1);
  };
  return endsUs;
}

/** Node 0 gets a frame for node 1 in each period. */
function sendFrames(harness: Harness, periodUs: number): void {
  for (let frame = 0; frame < FRAMES; frame++) harness.sendAt(frame * periodUs, 0, 1);
  harness.run(FRAMES * periodUs);
}

const everyNth = (values: readonly number[], n: number, first: number) => values.filter((_, i) => i % n === first);

describe("unslotted CSMA-CA", () => {
  const PERIOD_US = 1_000_000;

  it("draws from 8, 16, 32, 32 and 32 periods on a busy channel, and then reports a channel access failure", () => {
    const harness = new Harness(() => 20, [ALWAYS_ON, ALWAYS_ON]);
    const endsUs = scriptCca(harness, () => true);
    sendFrames(harness, PERIOD_US);
    expect([endsUs.length, harness.count("outcome", "channel-access-failure")]).toEqual([5 * FRAMES, FRAMES]);
    const periods = endsUs.map(
      (us, i) => (us - CCA_US - (i % 5 === 0 ? (i / 5) * PERIOD_US : endsUs[i - 1])) / UNIT_US,
    );
    for (const [nb, window] of [8, 16, 32, 32, 32].entries()) expectUniform(everyNth(periods, 5, nb), 0, window - 1);
  });

  it("starts each retransmission with macMinBE again", () => {
    const harness = new Harness(() => 20, [ALWAYS_ON, ALWAYS_ON], { retries: 1 });
    harness.medium.powerDown(1);
    const endsUs = scriptCca(harness, (index) => index % 3 < 2);
    sendFrames(harness, PERIOD_US);
    // 50 bytes of payload and 17 of headers.
    const exchangeUs = TURNAROUND_US + 67 * 32 + ACK_WAIT_US;
    const periods = endsUs.map((us, i) => (us - CCA_US - exchangeUs - endsUs[i - 1]) / UNIT_US);
    // Each transmission takes three CCAs, so the fourth of a frame's six is the first of its retransmission.
    expectUniform(everyNth(periods, 6, 3), 0, 7);
  });
});

describe("low-power listening", () => {
  const INTERVAL_US = 1_000_000;
  const PERIOD_US = 60 * INTERVAL_US;
  const LPL = {
    kind: "lpl",
    intervalUs: INTERVAL_US,
    guardUs: 12_400,
    phase: "independent",
    spreadUs: 0,
    clockTolerancePpm: 20,
  } as const;
  /** In whole hundredths of the wake interval, which hides the few ms of CCA and CSMA-CA. */
  const hundredths = (us: number) => Math.floor((100 * us) / INTERVAL_US);

  it("waits one wake interval and up to 2, 4, 8 and 8 more after unacknowledged strobes", () => {
    const harness = new Harness(() => 20, [ALWAYS_ON, LPL], { retries: 4 });
    harness.medium.powerDown(1);
    sendFrames(harness, PERIOD_US);
    const [starts, ends] = [harness.of("air", 0), harness.of("copies", 0)];
    expect(starts).toHaveLength(5 * FRAMES);
    const pauses = starts.slice(1).map(({ atUs }, i) => hundredths(atUs - ends[i].atUs));
    for (const [i, window] of [2, 4, 8, 8].entries()) expectUniform(everyNth(pauses, 5, i), 100, 100 * (1 + window));
  });

  it("waits one to two wake intervals after a busy channel, however often", () => {
    const harness = new Harness(() => 20, [ALWAYS_ON, LPL]);
    const endsUs = scriptCca(harness, () => true);
    harness.sendAt(0, 0, 1);
    harness.run(2 * FRAMES * INTERVAL_US);
    const pauses = endsUs.slice(1).map((us, i) => hundredths(us - endsUs[i]));
    expectUniform(pauses, 100, 200);
  });
});
