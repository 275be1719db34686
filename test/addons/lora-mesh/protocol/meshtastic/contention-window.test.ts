/** Contention windows against meshtastic/firmware, RadioInterface.cpp: `getTxDelayMsec` and `getTxDelayMsecWeighted`. */
import { expect, it } from "vitest";
import type { Role } from "../../../../../src/addons/lora-mesh/protocol/meshtastic/roles.ts";
import { PRIORITY, TransmitQueue } from "../../../../../src/addons/lora-mesh/protocol/meshtastic/transmit-queue.ts";
import { FakeHost } from "../../../../support/fake-host.ts";
import { evenDraws, expectUniform } from "../../../../support/uniform.ts";

const SLOT_US = 28_000;

/** A queue with one packet: the node's own, or one that was received with this SNR. Routers rebroadcast early. */
function queueOf(
  host: FakeHost,
  { signalToNoiseDb, isRouter = false }: { signalToNoiseDb?: number; isRouter?: boolean } = {},
) {
  const queue = new TransmitQueue(host, SLOT_US, { isEarly: isRouter } as Role);
  const packet = { frame: Uint8Array.of(1), identity: "a", priority: PRIORITY.default, hopLimit: 3, lateUs: 0 };
  queue.add({ ...packet, signalToNoiseDb, isOwn: signalToNoiseDb === undefined });
  return queue;
}

const slotsLeft = (host: FakeHost) => (host.earliestTimer()!.dueUs - host.nowUs) / SLOT_US;

/** The first back-off, in slots, for each of 512 evenly spaced random draws. */
function slotsOf({ channelUse = 0, ...packet }): number[] {
  return evenDraws(512).map((draw) => {
    const host = new FakeHost({ draws: [draw], channelUse });
    queueOf(host, packet);
    return slotsLeft(host);
  });
}

it.each([
  [0, 8],
  [19, 8],
  [20, 16],
  [50, 32],
  [80, 128],
  [100, 256],
])("at %i %% channel utilisation, a node's own packet draws from %i slots", (percent, window) => {
  expectUniform(slotsOf({ channelUse: percent / 100 }), 0, window - 1);
});

it.each([
  [-20, 3],
  [-15, 3],
  [-14, 4],
  [-5, 5],
  [4, 7],
  [10, 8],
])("at an SNR of %i dB, CW is %i: routers draw from 2 CW slots, clients from 2^CW after slot 16", (snrDb, cw) => {
  expectUniform(slotsOf({ signalToNoiseDb: snrDb, isRouter: true }), 0, 2 * cw - 1);
  expectUniform(slotsOf({ signalToNoiseDb: snrDb, isRouter: false }), 16, 16 + 2 ** cw - 1);
});

it("a reception and a busy channel each start a new back-off", () => {
  const host = Object.assign(new FakeHost({ draws: [0.25, 0.5, 0.75] }), { isChannelBusy: () => true });
  const queue = queueOf(host);
  // The three draws select slots 2, 4 and 6 of a window of 8.
  expect(slotsLeft(host)).toBe(2);
  host.nowUs += SLOT_US;
  queue.onFrameReceived();
  expect(slotsLeft(host)).toBe(4);
  host.nowUs += 4 * SLOT_US;
  queue.onTimer();
  expect(slotsLeft(host)).toBe(6);
  expect(host.sent).toEqual([]);
});
