/**
 * Indirect transmission: a parent (node 0) holds frames until its sleepy leaf (node 1) polls. `isTaken` injects frame losses.
 * The harness takes SNRs in dB and MAC modes. `sendAt(µs, from, to, bytes, token)` broadcasts if `to` is −1 or omitted.
 * The `detail` of an "air" entry ends with the bytes on air: 18 for a poll, 67 for a data frame with the default 50 bytes of payload.
 */
import { expect, test } from "vitest";
import { FAST_POLL_US, FRAME_WAIT_US } from "../../../../sim/radio/ieee802154/polling.ts";
import { ALWAYS_ON, Harness } from "./harness.ts";

const SYMBOL_US = 16;
const ACK_US = 352;
/** CCA, turnaround, the parent's turnaround and its ACK. */
const POLL_LISTEN_US = 128 + 192 + 192 + ACK_US;

test("macMaxFrameTotalWaitTime is 1,986 symbols with the default attributes", () => {
  // 8 + 16 + 31 + 31 periods of 20 symbols, and 266 symbols for the longest frame (IEEE Std 802.15.4-2006, 7.4.2).
  expect(FRAME_WAIT_US).toBe(1986 * SYMBOL_US);
});

/** A parent that holds a frame for a leaf, and may die. */
function parentAndLeaf(diesAtUs = Number.POSITIVE_INFINITY, untilUs = 1_500_000): Harness {
  const harness = new Harness(() => 20, [ALWAYS_ON, { kind: "sleepy-leaf", pollIntervalUs: 1_000_000, parent: 0 }]);
  harness.sendAt(100_000, 0, 1);
  if (diesAtUs < 1_500_000) harness.at(diesAtUs, () => harness.medium.powerDown(0));
  return harness.run(untilUs);
}

test("a leaf waits macMaxFrameTotalWaitTime for a pending frame that never arrives", () => {
  const kept = parentAndLeaf();
  expect(kept.count("ended", "acknowledged")).toBe(1);
  const pendingAckUs = kept.of("air", 0)[0].atUs + ACK_US;
  // After that wait, it would poll again at once.
  const broken = parentAndLeaf(pendingAckUs + 1, pendingAckUs + FRAME_WAIT_US + 1);
  expect(broken.of("delivered")).toEqual([]);
  expect(broken.spentUs(1, "listen")).toBe(POLL_LISTEN_US + FRAME_WAIT_US);
  expect(kept.spentUs(1, "listen")).toBeLessThan(POLL_LISTEN_US + FRAME_WAIT_US);
});

test("a leaf fetches all pending frames without waiting for its next poll interval", () => {
  const harness = new Harness(() => 20, [ALWAYS_ON, { kind: "sleepy-leaf", pollIntervalUs: 5_000_000, parent: 0 }]);
  for (let token = 0; token < 5; token++) harness.sendAt(100_000, 0, 1, 116, token);
  harness.run(9_000_000);
  const delivered = harness.of("delivered", 1);
  expect(delivered.map(({ detail }) => detail)).toEqual(["0", "1", "2", "3", "4"]);
  expect(delivered[4].atUs).toBeLessThan(5_200_000);
  // One poll per frame: the last frame has its frame-pending bit cleared.
  expect(harness.of("air", 1).filter(({ detail }) => detail.endsWith(" 18"))).toHaveLength(5);
});

const SLOW_US = 30_000_000;
const SLOW_LEAF = { kind: "sleepy-leaf", pollIntervalUs: SLOW_US, parent: 0 };
/** Times at which a leaf's polls go on the air. */
const pollsOf = (harness) => harness.of("air", 1).flatMap(({ atUs, detail }) => (detail.endsWith(" 18") ? [atUs] : []));

test("a frame waits for its leaf's next poll, however long that takes", () => {
  const harness = new Harness(() => 20, [ALWAYS_ON, SLOW_LEAF]);
  harness.sendAt(100_000, 0, 1);
  harness.run(SLOW_US + 1_000_000);
  expect(harness.of("delivered", 1)).toHaveLength(1);
  expect(harness.of("ended", 0)).toMatchObject([{ detail: "acknowledged" }]);
});

test("a parent drops all pending frames 240 s after a leaf's last poll", () => {
  const harness = new Harness(() => 20, [ALWAYS_ON, SLOW_LEAF]);
  harness.at(SLOW_US + 1_000_000, () => harness.medium.powerDown(1));
  harness.sendAt(SLOW_US + 2_000_000, 0, 1, 50, 1);
  harness.sendAt(SLOW_US + 9_000_000, 0, 1, 50, 2);
  harness.run(SLOW_US + 300_000_000);
  const lost = harness.of("ended", 0);
  expect(lost).toMatchObject([{ detail: "lost" }, { detail: "lost" }]);
  const heardUs = pollsOf(harness)[0];
  for (const { atUs } of lost) expect(atUs - heardUs).toBeCloseTo(240_000_000, -4);
});

/** From the start of a poll to the start of its ACK: 18 bytes and a turnaround. */
const ACK_AFTER_US = 18 * 32 + 192;

test("a failing indirect frame is transmitted once per poll, four times in all", () => {
  // Only ACKs of polls reach the leaf.
  const isTaken = (from, _to, startUs) => from === 0 && !pollsOf(harness).includes(startUs - ACK_AFTER_US);
  const harness = new Harness(() => 20, [ALWAYS_ON, SLOW_LEAF], { isTaken });
  harness.sendAt(100_000, 0, 1);
  harness.run(2 * SLOW_US - 1);
  expect(harness.of("air", 0).filter(({ detail }) => detail.endsWith(" 67"))).toHaveLength(4);
  expect(harness.of("ended", 0)).toMatchObject([{ detail: "lost" }]);
});

test("a frame whose acknowledgements are lost is delivered once", () => {
  const isTaken = (from, _to, startUs) => from === 1 && !pollsOf(harness).includes(startUs);
  const harness = new Harness(() => 20, [ALWAYS_ON, SLOW_LEAF], { isTaken });
  harness.sendAt(100_000, 0, 1, 50, 1);
  harness.run(5 * SLOW_US);
  expect(harness.of("air", 0).filter(({ detail }) => detail.endsWith(" 67"))).toHaveLength(4);
  expect(harness.of("delivered", 1)).toHaveLength(1);
});

test("a leaf polls at once if the ACK of its data frame has the frame-pending bit set", () => {
  const harness = new Harness(() => 20, [ALWAYS_ON, SLOW_LEAF]);
  harness.sendAt(100_000, 0, 1);
  harness.sendAt(2_000_000, 1, 0);
  harness.run(2_100_000);
  expect(harness.of("delivered", 1)).toHaveLength(1);
});

test("a leaf polls fast while it expects an answer, for 8 polls at most", () => {
  const harness = new Harness(() => 20, [ALWAYS_ON, SLOW_LEAF]);
  harness.at(1_000_000, () => harness.medium.polling!.expectAnswer(1, true));
  harness.at(10_000_000, () => harness.medium.polling!.expectAnswer(1, true));
  harness.at(10_300_000, () => harness.medium.polling!.expectAnswer(1, false));
  harness.run(20_000_000);
  const polls = pollsOf(harness);
  const first = polls.filter((atUs) => atUs < 10_000_000);
  expect(first).toHaveLength(8);
  for (let i = 1; i < first.length; i++) expect(first[i] - first[i - 1]).toBeCloseTo(FAST_POLL_US, -4);
  // The second wait is cancelled after 0.3 s, so it adds only two polls.
  expect(polls).toHaveLength(8 + 2);
});

test("poll times follow each leaf's clock drift", () => {
  const leaf = { kind: "sleepy-leaf", pollIntervalUs: 1_000_000, parent: 0 };
  const lastPollUs = (clockDriftPpm) => {
    const harness = new Harness(() => 20, [ALWAYS_ON, leaf], { clockDriftPpm });
    harness.run(100_900_000);
    return pollsOf(harness).at(-1);
  };
  // 100 polls, each 20 µs sooner or later.
  expect(lastPollUs(() => -20) - lastPollUs(() => 20)).toBe(100 * 40);
  expect(lastPollUs(undefined)).toBe(lastPollUs(() => 0));
});

test("a poll is 10 bytes longer where frames are encrypted", () => {
  const lengths = [false, true].map((isSecured) => {
    const harness = new Harness(() => 20, [ALWAYS_ON, SLOW_LEAF], { isSecured });
    harness.run(SLOW_US + 1_000_000);
    return harness.of("air", 1).map(({ detail }) => Number(detail.split(" ").at(-1)));
  });
  expect(lengths).toEqual([[18], [28]]);
});
