/** Bluetooth Mesh friendship: a Low Power node sleeps, and polls a Friend node that queues messages for it. */
import { describe, expect, it } from "vitest";
import { boardCatalogue } from "../../../../../models/board/catalogue.ts";
import {
  AdvertisingBearer,
  BEARER_TIMER,
} from "../../../../../sim/protocol/baseline/bluetooth-mesh/advertising-bearer.ts";
import { Friend, LowPowerNode, POLL_TIMER } from "../../../../../sim/protocol/baseline/bluetooth-mesh/friendship.ts";
import {
  decodePacket,
  decodePoll,
  encodePoll,
  encodeUpdate,
  isUpdate,
} from "../../../../../sim/protocol/baseline/bluetooth-mesh/packet.ts";
import { FakeHost } from "../../../../support/fake-host.ts";
import { runText } from "../../../../support/scenarios.ts";

const text = `title: Friends
seed: friends
duration: 6 h
nodes: { count: 8, gateways: 1, mains: relays, placement: { kind: line, spacing: 10 m } }
radio: ble
sensor: { kind: vibration, every: 1 min }
audience: all
protocols: { bluetooth-mesh: { report: { interval: 5 min } } }
`;
const metricsOf = (...set: string[]) => runText(text, set, { isChecked: true }).protocols["bluetooth-mesh"]!.metrics;

describe("Low Power nodes", () => {
  it("receive messages with a latency set by the poll interval", () => {
    const { deliveryRatio, latencyS } = metricsOf();
    expect(deliveryRatio).toBeGreaterThan(0.98);
    expect(latencyS!.p50).toBeGreaterThan(10);
    expect(latencyS!.p50).toBeLessThan(20);
    expect(metricsOf("protocols.bluetooth-mesh.poll=5 min").latencyS!.p50).toBeGreaterThan(100);
  });

  it("miss most messages without polling", () => {
    expect(metricsOf("protocols.bluetooth-mesh.poll=off").deliveryRatio).toBeLessThan(0.2);
  });

  it("do not poll by default if only the sink subscribes, and listen only for responses if they do", () => {
    const sink = ["audience=sink", "nodes.count=1"];
    // The wake-up before a transmission counts as receive time.
    expect(metricsOf(...sink).energyByStateJ.receive).toBeLessThan(0.005);
    const { receive, idleListening } = metricsOf(...sink, "protocols.bluetooth-mesh.poll=30 s").energyByStateJ;
    const { supplyV, sleepA, radios } = boardCatalogue.nrf52840;
    // Listening time per poll: energy ÷ receive power ÷ the number of polls (120 per hour for 6 h).
    const listenedMs = (1000 * (receive + idleListening)) / (supplyV * (radios.ble.receiveA - sleepA)) / (6 * 120);
    // A fifth of the receive window plus the early wake-up, up to 20 ms until the response is sent, and some missed responses.
    expect(listenedMs).toBeGreaterThan(61);
    expect(listenedMs).toBeLessThan(85);
  });
});

/** Fires a host's timer when it is due. */
function fire(host: FakeHost, timer: number, act: () => void): void {
  host.nowUs = host.timers.get(timer)!;
  host.timers.delete(timer);
  act();
}

it("a Low Power node switches to the next Friend after six unanswered polls", () => {
  const host = new FakeHost({ neighbours: [3, 5] });
  const bearer = new AdvertisingBearer(host, { buffers: 6 });
  const [address, pollIntervalUs] = [1, 30_000_000];
  // The loop restores the node from its snapshot before each timer.
  let lowPower = new LowPowerNode(host, bearer, address, pollIntervalUs);
  lowPower.start();
  while (host.sent.length < 14) {
    lowPower = new LowPowerNode(host, bearer, address, pollIntervalUs, structuredClone(lowPower.snapshot()));
    const nextTimer = [...host.timers].sort(([, dueUs], [, otherDueUs]) => dueUs - otherDueUs)[0]![0];
    if (nextTimer === POLL_TIMER) fire(host, nextTimer, () => lowPower.onTimer());
    else fire(host, BEARER_TIMER, () => lowPower.onSent(bearer.onTimer() ?? new Uint8Array(0)));
  }
  // Each poll is transmitted twice: six polls to neighbour 3, then one to neighbour 5.
  expect(host.sent.map(({ to }) => to)).toEqual([...Array(12).fill(3), 5, 5]);
});

describe("a Friend node", () => {
  const reading = { from: 9, sequence: 4, ttl: 5, timeS: 1_700_000_000, value: 21.5 };

  /** The responses to successive polls with these Friend Sequence Numbers (FSN). */
  function responsesTo(fsns: readonly number[]): (string | undefined)[] {
    const host = new FakeHost({ neighbours: [1] });
    const bearer = new AdvertisingBearer(host, { buffers: 6 });
    let friend = new Friend(host, bearer);
    return fsns.map((fsn, i) => {
      friend = new Friend(host, bearer, structuredClone(friend.snapshot()));
      friend.onPoll(1, { from: 7, fsn });
      // Timer 4 is the Friend's response timer.
      fire(host, 4, () => friend.onTimer());
      // After the first poll, queue a message from node 9 and one from the poller, node 7.
      if (i === 0) for (const from of [9, 7]) friend.enqueue({ ...reading, from });
      while (host.timers.has(BEARER_TIMER)) fire(host, BEARER_TIMER, () => bearer.onTimer());
      const { frame } = host.sent.at(-1)!;
      return isUpdate(frame) ? "nothing" : decodePacket(frame)?.identity;
    });
  }

  it("returns queued messages except the poller's own, and repeats one until the FSN toggles", () => {
    // "9/4" is source 9, sequence number 4; "nothing" is a Friend Update.
    expect(responsesTo([0, 1, 1, 0])).toEqual(["nothing", "9/4", "9/4", "nothing"]);
  });
});

it("Friend Poll and Friend Update have the standard's lengths, and are not decoded as other PDUs", () => {
  const poll = encodePoll({ from: 300, fsn: 1 });
  expect(decodePoll(poll)).toEqual({ from: 300, fsn: 1 });
  expect(poll).toHaveLength(19);
  expect(encodeUpdate()).toHaveLength(24);
  expect(decodePoll(encodeUpdate())).toBeUndefined();
  expect(decodePacket(poll)).toBeUndefined();
  expect(isUpdate(poll)).toBe(false);
});
