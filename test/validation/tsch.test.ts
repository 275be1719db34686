// Laws of TSCH, judged by the frames on the air. Each is also run on a deliberately faulty MAC, which must break it.
import { afterEach, describe, expect, it, vi } from "vitest";
import { POWER_STATE } from "../../sim/energy/ledger.ts";
import { WindowedLinkLayer } from "../../sim/radio/ieee802154/bare/repeated-windows.ts";
import { beaconAsn, frameTypeOf } from "../../sim/radio/ieee802154/modes/tsch/frames.ts";
import { TschLinkLayer } from "../../sim/radio/ieee802154/modes/tsch/link-layer.ts";
import { TschMac } from "../../sim/radio/ieee802154/modes/tsch/mac.ts";
import { SlotClock } from "../../sim/radio/ieee802154/modes/tsch/slot-clock.ts";
import { observing } from "../../src/run/phases/observers.ts";
import type { FrameEvent } from "../../src/run/recorders/observer-events.ts";
import { runText } from "../support/scenarios.ts";

const SCENARIO = `title: TSCH
seed: a
duration: 10 min
nodes: { count: 5, clockDrift: 40 ppm }
topology: { kind: line }
radio: { kind: ieee802154, listening: { kind: tsch } }
sensor: { kind: vibration, every: 30 s }
encoder: { kind: level-hdc, dimensions: 16, range: [20 Hz, 80 Hz] }
audience: { who: sink }
protocols: { p: { kind: send-all } }
`;
const SEQUENCE = [15, 25, 26, 20];
const COLD = "radio.listening.start=cold";
const MINIMAL = "radio.listening.schedule=minimal";
const S = 1e6;

function simulate(...set: string[]) {
  const frames: FrameEvent[] = [];
  const observe = observing(() => ({ frame: (frame) => void frames.push(frame) }));
  const { metrics, violations } = runText(SCENARIO, set, { observe, isChecked: true }).protocols.p;
  return { frames, metrics, violations };
}

const isBeacon = (frame: FrameEvent) => frameTypeOf(frame.mpdu!) === 0;
const isKeepAlive = (frame: FrameEvent) => frame.type === "data" && frame.payload.length === 0;

/** Gives each frame but the ACKs its ASN and its distance from that slot's time, both by the first sender's beacons. */
function inSlots(frames: readonly FrameEvent[]) {
  const beacons = frames.filter(isBeacon);
  const own = beacons.filter(({ sender }) => sender === beacons[0].sender);
  const [first, last] = [own[0], own.at(-1)!];
  const slotUs = (last.atUs - first.atUs) / (beaconAsn(last.mpdu!) - beaconAsn(first.mpdu!));
  return frames
    .filter(({ type }) => type !== "ack")
    .map((frame) => {
      const slots = (frame.atUs - first.atUs) / slotUs;
      const errorUs = Math.abs(slots - Math.round(slots)) * slotUs;
      return { frame, asn: beaconAsn(first.mpdu!) + Math.round(slots), errorUs };
    });
}

const spy = (type: { prototype: object }, method: string) =>
  vi.spyOn(type.prototype as Record<string, (...args: number[]) => unknown>, method);

function law(name: string, holds: () => boolean, fault: string, plant: () => unknown): void {
  it(name, () => expect(holds()).toBe(true));
  it(`${name}, unless ${fault}`, () => {
    plant();
    expect(holds()).toBe(false);
  });
}

afterEach(() => vi.restoreAllMocks());

describe("laws", () => {
  law(
    "all nodes join and stay within the guard time for an hour at ±40 ppm",
    () => {
      const slots = inSlots(simulate(COLD, "duration=1 h").frames);
      const late = slots.filter(({ frame }) => frame.atUs > 1800 * S);
      const hasOnlyFirstAttempts = late.filter(({ frame }) => frame.attempt > 2).length < late.length / 50;
      const senders = new Set(late.map(({ frame }) => frame.sender));
      return senders.size === 6 && hasOnlyFirstAttempts && late.every(({ errorUs }) => errorUs < 100);
    },
    "clocks are not corrected",
    () => spy(SlotClock, "correct").mockImplementation(() => {}),
  );

  law(
    "the minimal schedule sends only in its cell, on the channel of the ASN",
    () => {
      const slots = inSlots(simulate(MINIMAL).frames);
      const isRight = slots.every(({ frame, asn }) => asn % 7 === 0 && frame.channel === SEQUENCE[asn % 4]);
      return isRight && new Set(slots.map(({ frame }) => frame.channel)).size === 4;
    },
    "its cell has another channel offset",
    () => {
      const cell = { length: 7, slot: 0, channelOffset: 1 };
      spy(TschLinkLayer, "cellsOf").mockReturnValue({ beacon: cell, unicast: cell, broadcast: cell });
    },
  );

  law(
    "Orchestra has a beacon slot per sender, a unicast slot per receiver and one broadcast slot",
    () => {
      const slotsOf = new Map<string, Set<number>>();
      for (const { frame, asn } of inSlots(simulate("routing=rpl").frames)) {
        const [cell, length] = isBeacon(frame)
          ? [`from ${frame.sender}`, 397]
          : frame.destination === undefined
            ? ["all", 31]
            : [`to ${frame.destination}`, 17];
        slotsOf.set(cell, (slotsOf.get(cell) ?? new Set<number>()).add(asn % length));
      }
      return slotsOf.size === 13 && [...slotsOf.values()].every(({ size }) => size === 1);
    },
    "it is the minimal schedule",
    () => {
      const cell = { length: 7, slot: 0, channelOffset: 0 };
      spy(TschLinkLayer, "cellsOf").mockReturnValue({ beacon: cell, unicast: cell, broadcast: cell });
    },
  );

  law(
    "without beacons and traffic, acknowledged keep-alives keep a node synchronised",
    () => {
      const quiet = ["nodes.count=1", "radio.listening.beaconInterval=1 d", "sensor.every=20 min", "duration=30 min"];
      const times = simulate(...quiet).frames.filter(isKeepAlive);
      const gapsS = times.slice(1).map(({ atUs }, i) => (atUs - times[i].atUs) / S);
      return times.length >= 27 && gapsS.every((gapS) => gapS > 53);
    },
    "acknowledgements do not synchronise",
    () => spy(TschMac, "synchronise").mockImplementation(() => {}),
  );

  law(
    "a node falls silent two minutes after its time source, and joins again",
    () => {
      const { frames } = simulate(
        "nodes.count=1",
        "duration=20 min",
        "faults=[{ who: gateways, at: 2 min, for: 8 min }]",
      );
      const own = frames.filter(({ sender }) => sender === frames.find(({ destination }) => destination)!.sender);
      const count = (fromS: number, toS: number) => own.filter(({ atUs }) => atUs > fromS * S && atUs < toS * S).length;
      return count(180, 220) > 0 && count(241, 600) === 0 && count(1100, 1200) > 0;
    },
    "it never leaves",
    () => spy(TschMac, "restartTimeouts").mockImplementation(() => {}),
  );

  law(
    "after its nth failure, a sender skips up to 2^(n + 1) − 1 shared cells, and at most 31",
    () => {
      const faults = "faults=[{ kind: jammed, who: gateways, at: 1 s }]";
      const { frames } = simulate(MINIMAL, "nodes.count=1", "sensor.every=5 s", faults);
      const sent = inSlots(frames).filter(({ frame }) => frame.destination !== undefined);
      const gaps = sent
        .slice(1)
        .map(({ frame, asn }, i) => ({ attempt: frame.attempt, cells: (asn - sent[i].asn) / 7 }));
      const retries = gaps.filter(({ attempt }) => attempt > 1);
      const longest = Math.max(...retries.map(({ cells }) => cells));
      // A beacon may take one more cell.
      return (
        retries[0].cells <= 4 && longest > 28 && longest <= 33 && Math.max(...gaps.map((gap) => gap.attempt)) === 8
      );
    },
    "it draws no back-off",
    () => spy(TschLinkLayer, "random").mockReturnValue(0),
  );

  law(
    "a jammed channel costs retries but no messages",
    () => simulate("faults=[{ kind: jammed, who: gateways, channels: [26], at: 1 s }]").metrics.deliveryRatio! > 0.98,
    "the MAC does not hop",
    () => {
      const cell = { length: 8, slot: 0, channelOffset: 2 };
      spy(TschLinkLayer, "cellsOf").mockReturnValue({ beacon: cell, unicast: cell, broadcast: cell });
    },
  );

  law(
    "the radio time that is booked in bulk is that of all cells, counted one by one",
    () => {
      const up = spy(TschLinkLayer, "nodeUp");
      const { frames } = simulate(MINIMAL, "nodes.count=1", "sensor.every=200 ms", "duration=2 min");
      const { ledger, routes } = (up.mock.contexts[0] as TschLinkLayer).parts;
      const node = routes.nextHopToGateway(0) === undefined ? 0 : 1;
      const timeUs = (state: keyof typeof POWER_STATE) => ledger.residency(node, POWER_STATE[state], 120 * S);
      const bookedUs = timeUs("listen") + timeUs("transmit") + (timeUs("sample") * 2450) / 70_000;
      const slots = inSlots(frames);
      // The gateway only sends beacons and ACKs; for another's frame it listens from 250 + 1,100 µs before.
      const receptions = slots.filter(({ frame }) => frame.senderAddress !== routes.addressOf(node)).length;
      const emptyCells = timeUs("sleep") / 70_000 - new Set(slots.map(({ asn }) => asn)).size;
      const countedUs = 2450 * emptyCells + 1350 * receptions + frames.reduce((us, one) => us + one.airtimeUs, 0);
      return Math.abs(bookedUs / countedUs - 1) < 0.02;
    },
    "used cells are also charged as empty",
    () => spy(WindowedLinkLayer, "use").mockImplementation(() => {}),
  );

  law(
    "time sources form no loop while relays fail",
    () => {
      let hasLoop = false;
      const { followed } = TschLinkLayer.prototype;
      spy(TschLinkLayer, "followed").mockImplementation(function (this: TschLinkLayer, node: number, source: number) {
        let at = source;
        for (let hops = 0; hops < 6 && at >= 0; hops++) at = this.macs[at]?.source ?? -1;
        hasLoop ||= at >= 0;
        followed.call(this, node, source);
      });
      simulate(MINIMAL, "duration=20 min", "faults=[{ who: gateways, at: 2 min, for: 8 min }]");
      return !hasLoop;
    },
    "a node follows anyone",
    () => spy(TschLinkLayer, "mayFollow").mockReturnValue(true),
  );
});

describe("protocols over TSCH", () => {
  const GRID = ["topology={ kind: grid }", "nodes.count=8"];
  const KINDS = ["mqtt", "mqtt-sn", "coap", "send-all", "resonance", "resonance-por"];
  const FAULTS = [
    "{ who: relays, pick: 1, at: 2 min, for: 3 min }",
    "{ who: gateways, at: 6 min, for: 1 s }",
    "{ kind: jammed, who: all, pick: 2, at: 3 min, for: 3 min }",
    "{ kind: clock, who: all, pick: 1, at: 4 min, for: 2 min, drift: 1000 ppm }",
    ...["babbling", "replaying", "duplicated"].map(
      (kind) => `{ kind: ${kind}, who: all, pick: 1, at: 5 min, for: 20 s }`,
    ),
  ];

  it.each(KINDS.flatMap((kind) => ["known", "rpl"].map((routing) => [kind, routing])))(
    "%s delivers with %s routes, and keeps the invariants under faults",
    (kind, routing) => {
      const set = [...GRID, `protocols.p=${kind}`, `routing=${routing}`];
      expect(simulate(...set).metrics.deliveryRatio).toBeGreaterThan(0.97);
      const { violations } = simulate(...set, `faults=[${FAULTS}]`, "duration=40 min", `seed=${kind}`);
      expect(violations).toEqual([]);
    },
  );

  it.each([
    ["two gateways", "nodes.gateways=2"],
    ["link security", "security=link", COLD, "warmup=15 min", "duration=25 min"],
    ["a cold start of RPL", COLD, "routing=rpl", "rpl.start=cold", "warmup=15 min", "duration=25 min"],
    [
      "no gateway",
      "nodes.gateways=0",
      "topology=line",
      "nodes.count=3",
      "audience.who=all",
      "protocols.p=resonance",
      MINIMAL,
      "duration=3 h",
    ],
  ])("deliver with %s", (_, ...set) => {
    const { metrics, violations } = simulate(...GRID, ...set);
    expect(metrics.deliveryRatio).toBeGreaterThan(0.95);
    expect(violations).toEqual([]);
  });

  it("keep the invariants while batteries run out", () => {
    const { metrics, violations } = simulate(...GRID, "battery={ kind: kibam, capacity: 0.02 mAh }");
    expect(metrics.deaths).toBe(8);
    expect(violations).toEqual([]);
  });

  it("are refused if a cell would never hop", () => {
    expect(() => simulate("radio.listening.schedule={ kind: minimal, slotframe: 8 }")).toThrow(
      /8 slots with 4 channels/,
    );
  });

  it("are refused if Orchestra's cells would hide each other", () => {
    expect(() => simulate("radio.listening.schedule={ kind: orchestra, unicastSlotframe: 62 }")).toThrow(/coprime/);
  });
});
