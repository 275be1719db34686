// The back-off exponent from one queued frame to the next. One MAC runs on a scripted radio, and always draws the longest back-off.
import { expect, it } from "vitest";
import { encodeAck, sequenceOf } from "../../../../../sim/radio/ieee802154/modes/tsch/frames.ts";
import { NO_SOURCE, TschMac } from "../../../../../sim/radio/ieee802154/modes/tsch/mac.ts";
import { cellsOf } from "../../../../../sim/radio/ieee802154/modes/tsch/schedule.ts";
import { SLOT_US } from "../../../../../sim/radio/ieee802154/modes/tsch/slot-clock.ts";

const [SENDER, RECEIVER] = [0, 1];
const SCHEDULE = { kind: "minimal", slotframe: 7 } as const;
const ignore = () => {};

/** Sends two frames with up to two retries each. Returns the cells that are skipped after each of these replies. */
function skippedCells(replies: readonly ("ack" | "none")[]): number[] {
  const sent: { sequence: number; atUs: number }[] = [];
  let nowUs = 0;
  let timerUs = 0;
  const phy = {
    micros: () => nowUs,
    airtimeUs: () => 0,
    transmit: (bytes, atUs) => sent.push({ sequence: sequenceOf(bytes), atUs }) > 0,
    configure: ignore,
    listen: ignore,
  };
  const port = {
    tsch: { schedule: SCHEDULE, channels: [15], beaconIntervalUs: 3600e6, roots: [] },
    retries: 2,
    securityBytes: 0,
    queueCapacity: () => 2,
    cellsOf: (node) => cellsOf(SCHEDULE, node, 1),
    addresses: (source, destination) => ({ pan: 1, source, destination }),
    random: () => 0.999,
    setTimer(_node, atUs) {
      timerUs = atUs;
    },
    setNetworkTime: (_node, clock) => clock.set(0, 0),
    takeSender: () => ({ node: RECEIVER }),
    joined: ignore,
    listened: ignore,
    listenRepeatedly: ignore,
    sendEnded: ignore,
    dropped: ignore,
  };
  const mac = new TschMac(port, SENDER, phy, true);
  const fireTimer = () => {
    nowUs = timerUs;
    mac.onTimer();
  };
  mac.startJoined(NO_SOURCE, 0);
  for (const token of [1, 2]) mac.send(RECEIVER, new Uint8Array(10), token);
  fireTimer();
  return replies.map((reply, i) => {
    nowUs = sent[i].atUs;
    mac.onTxEnd();
    if (reply === "ack") mac.onRxEnd({ bytes: encodeAck(SENDER, sent[i].sequence, 0), syncUs: nowUs });
    else fireTimer();
    // The next transmission's slot begins.
    fireTimer();
    return (sent[i + 1].atUs - sent[i].atUs) / (SCHEDULE.slotframe * SLOT_US) - 1;
  });
}

it("an acknowledgement resets the back-off window", () => {
  expect(skippedCells(["none", "none", "ack", "none", "none"])).toEqual([3, 7, 0, 3, 7]);
});

it("the window keeps growing after a frame is given up, to at most 31 cells", () => {
  expect(skippedCells(["none", "none", "none", "none", "none"])).toEqual([3, 7, 15, 31, 31]);
});
