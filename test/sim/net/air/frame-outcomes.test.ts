/**
 * Frame outcomes at the end of a transmission: complete or aborted, broadcast or unicast, sequential or nested.
 * `rows` lists the links among 60 random nodes, by transmitter: from `start` to `split` those whose receivers can lock on.
 */
import { expect, test } from "vitest";
import { type EndedReceptions, NOT_REPORTED, RADIO_MODE, TO_ALL } from "../../../../sim/net/air/channel-types.ts";
import { WirelessChannel } from "../../../../sim/net/air/wireless-channel.ts";
import { FRAME_OUTCOMES } from "../../../../sim/net/frame-outcome.ts";
import { layer } from "../../../../sim/radio/ieee802154/phy.ts";
import { airtimeUs } from "../../../../sim/radio/ieee802154/standard.ts";
import { radioKeys } from "../../radio/ieee802154/ns3-grid.ts";
import { field, NODES } from "./air-field.ts";

const rows = field({ kind: "none" });
const BYTES = 50;
const [COMPLETE, ABORTED] = [true, false];

/** A channel that passes the reported outcomes of each ended frame to `onEnded`. It calls `before` first. */
function createChannel(
  onEnded: (from: number, all: readonly { node: number; outcome: string }[]) => void,
  before?: () => void,
) {
  const clock = { nowUs: 0 };
  const ended = (from: number, { nodes, outcomes }: EndedReceptions, at: number, to: number): void => {
    before?.();
    const indices = Array.from({ length: to - at }, (_, i) => at + i).filter((i) => outcomes[i] !== NOT_REPORTED);
    onEnded(
      from,
      indices.map((i) => ({ node: nodes[i], outcome: FRAME_OUTCOMES[outcomes[i]] })),
    );
  };
  const frameErrorKeys = radioKeys("air", NODES).frameError;
  const options = { rows, clock, frameErrorKeys, lockThresholdDb: -5, ccaAboveNoiseDb: 10 } as const;
  return { clock, air: new WirelessChannel({ layer, ...options, errorRule: "physical" }, { ended, missed() {} }) };
}

test("an aborted frame is never received, whatever the outcome of the previous frame", () => {
  let outcomes = new Set<string>();
  const { air, clock } = createChannel((_from, all) => {
    outcomes = new Set(all.map(({ outcome }) => outcome));
  });
  const outcomesOf = (node: number, isComplete: boolean) => {
    air.mode.fill(RADIO_MODE.listening);
    air.begin(node, BYTES, TO_ALL);
    clock.nowUs += airtimeUs(BYTES);
    air.end(node, isComplete);
    return outcomes;
  };
  let received = 0;
  for (let node = 0; node < NODES; node++) {
    if (outcomesOf(node, COMPLETE).has("received")) received++;
    expect(outcomesOf(node, ABORTED)).not.toContain("received");
  }
  expect(received).toBeGreaterThan(NODES / 2);
});

test("a unicast frame's outcome is reported only for its addressee, whether received or lost", () => {
  const found = new Set<string>();
  let addressee = 0;
  const { air, clock } = createChannel((_from, all) => {
    expect(all.map(({ node }) => node)).toEqual([addressee]);
    found.add(all[0].outcome);
  });
  for (let from = 0; from < NODES; from++) {
    for (let link = rows.start[from]; link < rows.split[from]; link++) {
      addressee = rows.receiver[link];
      air.mode.fill(RADIO_MODE.listening);
      air.begin(from, BYTES, addressee);
      clock.nowUs += airtimeUs(BYTES);
      air.end(from, COMPLETE);
    }
  }
  expect(found).toEqual(new Set(["received", "below-sensitivity"]));
});

test("ending a frame inside another's end callback gives the same outcomes as ending them in sequence", () => {
  const outcomeLog = ({ isNested }: { isNested: boolean }) => {
    const log: string[] = [];
    // The sender of a simultaneous frame, until that frame has ended.
    let secondSender: number | undefined;
    const endSecondFrame = () => {
      const node = secondSender;
      secondSender = undefined;
      if (node !== undefined) air.end(node, COMPLETE);
    };
    const { air, clock } = createChannel(
      (from, all) => {
        for (const { node, outcome } of all) log.push(`${clock.nowUs} ${from} ${node} ${outcome}`);
      },
      isNested ? endSecondFrame : undefined,
    );
    for (let from = 0; from < NODES; from++) {
      air.mode.fill(RADIO_MODE.listening);
      secondSender = (from + 7) % NODES;
      air.begin(from, BYTES, TO_ALL);
      air.dropLock(secondSender, "half-duplex");
      air.begin(secondSender, BYTES, TO_ALL);
      clock.nowUs += airtimeUs(BYTES);
      air.end(from, COMPLETE);
      endSecondFrame();
    }
    return log.toSorted();
  };
  const sequential = outcomeLog({ isNested: false });
  expect(outcomeLog({ isNested: true })).toEqual(sequential);
  for (const outcome of ["received", "collision"]) expect(sequential.join()).toContain(outcome);
});
