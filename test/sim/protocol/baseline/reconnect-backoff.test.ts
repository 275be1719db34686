/** MQTT and MQTT-SN leave the pause before reconnecting to the client. Ours is truncated exponential back-off with equal jitter. */
import { describe, expect, it } from "vitest";
import { SN_TIMERS, SnClient } from "../../../../sim/protocol/baseline/mqtt-sn/client.ts";
import { RETURN_CODE } from "../../../../sim/protocol/baseline/mqtt-sn/packet.ts";
import { FakeHost } from "../../../support/fake-host.ts";
import { evenDraws, expectUniform } from "../../../support/uniform.ts";
import { protocol, S } from "./mqtt/support.ts";

/** Loses a connection, which the server has accepted or not, and returns the pause before the next attempt, µs. */
type LoseConnection = (wasAccepted: boolean) => number;

// Both clients get `draw` whenever they ask for a random number in [0, 1).
function mqttClient(draw: number): LoseConnection {
  const host = new FakeHost({ draws: [draw] });
  const node = protocol().create(host);
  node.start();
  return (wasAccepted) => {
    const stream = host.openedStreams.length;
    if (wasAccepted) {
      node.onStreamOpen(stream, false);
      // A CONNACK that accepts the connection.
      node.onStreamData(stream, Uint8Array.of(0x20, 2, 0, 0));
    }
    node.onStreamClosed(stream, "refused");
    const pauseUs = host.earliestTimer()!.dueUs - host.nowUs;
    host.advance(pauseUs, node);
    return pauseUs;
  };
}

function mqttSnClient(draw: number): LoseConnection {
  const timersUs: number[] = [];
  const pauses = { reconnectMinUs: S, reconnectMaxUs: 120 * S, retryAfterUs: 10 * S, retries: 0 };
  const settings = { qos: 0, keepAliveUs: 0, sleepUs: undefined, queueMessages: 1, filters: [] } as const;
  const ignored = { send() {}, stopTimer() {}, onReconnected() {}, message() {} };
  const startTimer = (timer: number, delayUs: number) => {
    timersUs[timer] = delayUs;
  };
  const port = { ...ignored, clientId: "a", clockUs: () => 0, random: () => draw, startTimer };
  const client = new SnClient({ ...settings, ...pauses }, port, "topic", 1, undefined);
  client.start();
  return (wasAccepted) => {
    client.onPacket({ cmd: "connack", returnCode: wasAccepted ? RETURN_CODE.accepted : RETURN_CODE.congestion });
    if (wasAccepted) client.onPacket({ cmd: "disconnect", durationS: undefined });
    client.onTimer(SN_TIMERS.reconnect);
    return timersUs[SN_TIMERS.reconnect];
  };
}

describe.each([
  ["MQTT", mqttClient],
  ["MQTT-SN", mqttSnClient],
])("%s", (_, clientOf) => {
  it("doubles its pause from 1 s to 2 min, and starts again after an accepted connection", () => {
    // A draw of 0 gives the shortest pause, half the limit. Only the tenth connection is accepted.
    const loseConnection = clientOf(0);
    const pausesS = Array.from({ length: 11 }, (_, i) => loseConnection(i === 9) / S);
    expect(pausesS).toEqual([1, 2, 4, 8, 16, 32, 64, 120, 120, 1, 2].map((limitS) => limitS / 2));
  });

  it("spreads clients that fail together over the second half of the pause", () => {
    const pausesUs = evenDraws(200).map((draw) => clientOf(draw)(false));
    expectUniform(pausesUs, S / 2, S);
  });
});
