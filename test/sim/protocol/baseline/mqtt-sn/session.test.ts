/** MQTT-SN sessions of one client, which subscribes to its own topic and so receives what it publishes. */
import { describe, expect, it } from "vitest";
import { SnClient } from "../../../../../sim/protocol/baseline/mqtt-sn/client.ts";
import { SnGateway } from "../../../../../sim/protocol/baseline/mqtt-sn/gateway.ts";
import { PAYLOAD, S } from "./support.ts";

const SETTINGS = {
  qos: 0,
  keepAliveUs: 600 * S,
  sleepUs: undefined,
  queueMessages: 10,
  retryAfterUs: 10 * S,
  retries: 3,
  reconnectMinUs: S,
  reconnectMaxUs: 120 * S,
  filters: ["sensors/+"],
};
const GATEWAY_TIMER = "gateway";

/**
 * A client and a gateway on a link without delay. `runTo` advances the clock, and `resetGateway` erases the gateway's sessions.
 * `bench.sent` lists the client's packet types, and `bench.received` counts the messages delivered to it. `bench.losesNext` drops
 * the gateway's next packet.
 */
function pair(settings) {
  const bench = { nowUs: 0, timers: new Map(), sent: [], received: 0, losesNext: false, gateway: undefined };
  const startTimer = (key, delayUs) => bench.timers.set(key, bench.nowUs + delayUs);
  const resetGateway = () => {
    bench.gateway = new SnGateway(
      { retryAfterUs: 10 * S, retries: 3, queueMessages: 1000 },
      {
        clockUs: () => bench.nowUs,
        send: (_, packet) => {
          if (!bench.losesNext) inFlight.push(() => client.onPacket(packet));
          bench.losesNext = false;
        },
        startTimer: (delayUs) => startTimer(GATEWAY_TIMER, delayUs),
        message: () => {},
        predefinedTopic: () => "sensors/a",
        overflow: () => {},
      },
      undefined,
    );
  };
  const inFlight = [];
  const client = new SnClient(
    { ...SETTINGS, ...settings },
    {
      clientId: "a",
      clockUs: () => bench.nowUs,
      random: () => 0.5,
      send: (packet) => {
        bench.sent.push(packet.cmd);
        inFlight.push(() => bench.gateway.onPacket(packet, 1));
      },
      startTimer,
      stopTimer: (timer) => bench.timers.delete(timer),
      onReconnected: () => {},
      message: () => bench.received++,
    },
    "sensors/a",
    1,
    undefined,
  );
  const settle = () => {
    while (inFlight.length > 0) inFlight.shift()();
  };
  const runTo = (untilUs) => {
    settle();
    for (;;) {
      const [timer, dueUs] = [...bench.timers].sort(([, oneUs], [, otherUs]) => oneUs - otherUs)[0] ?? [];
      if (dueUs === undefined || dueUs > untilUs) break;
      bench.timers.delete(timer);
      bench.nowUs = dueUs;
      if (timer === GATEWAY_TIMER) bench.gateway.onTimer();
      else client.onTimer(timer);
      settle();
    }
    bench.nowUs = untilUs;
  };
  resetGateway();
  client.start();
  return { bench, client, runTo, resetGateway };
}

/** Publishes once a minute for 40 min, and resets the gateway after 10. Returns the messages received in the last 10. */
function receivedAfterReset(settings) {
  const { bench, client, runTo, resetGateway } = pair(settings);
  let before = 0;
  for (let minute = 1; minute <= 40; minute++) {
    runTo(minute * 60 * S);
    if (minute === 10) resetGateway();
    if (minute === 30) before = bench.received;
    client.publish(PAYLOAD);
  }
  runTo(41 * 60 * S);
  return bench.received - before;
}

describe("a subscriber whose session the gateway has lost", () => {
  it.each([
    ["publishes without a connection", { qos: -1 }],
    ["publishes with QoS 0", { qos: 0 }],
    ["sleeps, and wakes to publish", { qos: 1, sleepUs: 300 * S }],
  ])("subscribes again if it %s", (_, settings) => {
    expect(receivedAfterReset(settings)).toBeGreaterThanOrEqual(6);
  });
});

describe.each([{ qos: 0 }, { qos: 1 }, { qos: 1, sleepUs: 300 * S }])(
  "after a late copy of CONNECT, a client with %j",
  (settings) => {
    /** Returns how many of three later messages come back to the client. */
    function received(isConnackLost) {
      const { bench, client, runTo } = pair({ ...settings, filters: ["sensors/a", "sensors/b"] });
      client.publish(PAYLOAD);
      runTo(400 * S);
      const before = bench.received;
      bench.losesNext = isConnackLost;
      bench.gateway.onPacket({ cmd: "connect", clientId: "a", durationS: 600, cleanSession: true }, 1);
      for (const atS of [410, 420, 430]) {
        runTo(atS * S);
        client.publish(PAYLOAD);
      }
      runTo(1000 * S);
      return bench.received - before;
    }

    it("subscribes again at the surplus CONNACK", () => {
      expect(received(false)).toBe(3);
    });

    it("subscribes again when its topic ID is rejected, which loses a message only with QoS 0", () => {
      expect(received(true)).toBe(settings.qos === 0 ? 2 : 3);
    });
  },
);

describe("a sleeping subscriber", () => {
  it("polls with PINGREQ on schedule, however often it wakes to publish", () => {
    const { bench, client, runTo } = pair({ sleepUs: 300 * S });
    for (let minute = 1; minute <= 30; minute++) {
      runTo(minute * 60 * S);
      client.publish(PAYLOAD);
    }
    // One poll every 5 min; the sixth is due at the very end.
    expect(bench.sent.filter((cmd) => cmd === "pingreq").length).toBeGreaterThanOrEqual(5);
  });

  it("keeps waiting for PINGRESP while buffered messages arrive", () => {
    const { client, runTo, bench } = pair({ sleepUs: 300 * S });
    runTo(0);
    runTo(300 * S - 1);
    // Mute the gateway just before the poll, and send a packet every 9 s in its place: within the retry timeout of 10 s.
    const realGateway = bench.gateway;
    bench.gateway = { onPacket: () => {}, onTimer: () => {} };
    for (let i = 0; i < 12; i++) {
      runTo(300 * S + i * 9 * S);
      client.onPacket({ cmd: "register", topicId: 1, messageId: i, topic: "sensors/b" });
    }
    bench.gateway = realGateway;
    expect(bench.sent.filter((cmd) => cmd === "connect")).toHaveLength(1);
    expect(bench.sent.filter((cmd) => cmd === "pingreq")).toHaveLength(1);
  });
});
