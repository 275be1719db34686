/** The simulator's MQTT client and broker on loopback sockets. `protocol(settings, "all")` makes clients subscribe as well as publish. */
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { afterEach, describe, expect, it } from "vitest";
import type { Protocol } from "../../../../../sim/host.ts";
import type { MqttClientNode } from "../../../../../sim/protocol/baseline/mqtt/build-protocol.ts";
import { WallClock } from "../../../../../src/addons/sockets/transport/clock/wall-clock.ts";
import { SocketHost } from "../../../../../src/addons/sockets/transport/socket-host.ts";
import { findProgram } from "../../../../../src/tools/system-tools.ts";
import { protocol, samples } from "../../../../sim/protocol/baseline/mqtt/support.ts";
import { startMosquitto } from "./mosquitto.ts";

/** With these settings and values of seven digits, every PUBLISH has the same length. */
const SETTINGS = { topic: "sensors/{node}/val", payload: "compact", decimals: 5, queueMessages: 200 } as const;
const VALUES = Array.from({ length: 100 }, (_, i) => (5_000_001 + 2 * i) / 100_000);
const cleanUp: (() => Promise<void>)[] = [];

afterEach(async () => {
  for (const end of cleanUp.splice(0).reverse()) await end();
});

async function until(what: string, holds: () => boolean): Promise<void> {
  for (let i = 0; i < 400; i++) {
    if (holds()) return;
    await new Promise((resolve) => setTimeout(resolve, 5));
  }
  throw new Error(`Waited in vain until ${what}.`);
}

/** A loopback port that was open a moment ago, and now refuses connections. */
async function closedPort(): Promise<number> {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  await once(server.close(), "close");
  return port;
}

interface Client {
  readonly host: SocketHost;
  readonly node: MqttClientNode;
  readonly heard: number[];
}

async function client(name: string, mqtt: Protocol, port: number): Promise<Client> {
  const heard: number[] = [];
  const host = new SocketHost({
    name,
    clock: new WallClock(),
    gateway: { hostname: "127.0.0.1", port },
    random: () => 0.5,
    observer: { delivered: (_origin, _timestampMs, value) => heard.push(value) },
  });
  cleanUp.push(() => host.stop());
  const node = mqtt.create(host) as MqttClientNode;
  host.run(node);
  await until(`${name} is connected`, () => node.session.isConnected);
  return { host, node, heard };
}

/** Publishes the 100 values and disconnects. */
async function publishAll({ host, node }: Client): Promise<void> {
  const block = samples(VALUES);
  for (let i = 0; i < VALUES.length; i++) node.onSample(block, i, host.clockUs());
  await until("all is acknowledged", () => node.session.outstanding === 0);
  node.session.disconnect();
}

/**
 * QoS, and the bytes that the publisher sends and receives, as in the simulation. Sent: CONNECT 16, 100 × PUBLISH 50 (52 at QoS 1),
 * DISCONNECT 2. Received: CONNACK 4, and at QoS 1 also 100 × PUBACK 4.
 */
const BYTES = [
  [0, 5018, 4],
  [1, 5218, 404],
] as const;

describe("MQTT over the operating system's TCP", () => {
  it.for(BYTES)(
    "exchanges the same number of bytes with Mosquitto as in the simulation, QoS %i",
    async ([qos, sent, received], test) => {
      const program = findProgram("mosquitto");
      if (program === undefined) return test.skip("Mosquitto is not installed.");
      const broker = await startMosquitto(program);
      cleanUp.push(broker.stop);
      const listener = await client("n2", protocol({ ...SETTINGS, qos }, "all"), broker.port);
      // The listener sends SUBSCRIBE after CONNACK; the 5-byte SUBACK confirms the subscription.
      await until("the subscription stands", () => listener.host.streams.bytesReceived === 4 + 5);
      const publisher = await client("n1", protocol({ ...SETTINGS, qos }), broker.port);
      await publishAll(publisher);
      expect(publisher.host.streams.bytesSent).toBe(sent);
      expect(publisher.host.streams.bytesReceived).toBe(received);
      await until("everything has been heard", () => listener.heard.length === VALUES.length);
      expect(listener.heard).toEqual(VALUES);
    },
  );

  it.for(BYTES)("exchanges the same number of bytes with our own broker, QoS %i", async ([qos, sent, received]) => {
    const mqtt = protocol({ ...SETTINGS, qos });
    const heard: number[] = [];
    const gateway = new SocketHost({
      name: "gateway",
      clock: new WallClock(),
      isGateway: true,
      random: () => 0.5,
      observer: { delivered: (_origin, _timestampMs, value) => heard.push(value) },
    });
    cleanUp.push(() => gateway.stop());
    gateway.run(mqtt.create(gateway));
    const port = await gateway.streams.listen(0, "127.0.0.1");
    const publisher = await client("n1", mqtt, port);
    await publishAll(publisher);
    await until("everything has been heard", () => heard.length === VALUES.length);
    expect(publisher.host.streams.bytesSent).toBe(sent);
    expect(publisher.host.streams.bytesReceived).toBe(received);
    expect(heard).toEqual(VALUES);
  });

  it("accepts clients that connected before the broker started", async () => {
    const gateway = new SocketHost({ name: "gateway", clock: new WallClock(), isGateway: true, random: () => 0.5 });
    cleanUp.push(() => gateway.stop());
    const port = await gateway.streams.listen(0, "127.0.0.1");
    const early = client("n1", protocol(), port);
    await new Promise((resolve) => setTimeout(resolve, 50));
    gateway.run(protocol().create(gateway));
    expect((await early).node.session.isConnected).toBe(true);
  });

  it("reports a refused connection, and retries", async () => {
    const mqtt = protocol({ reconnectMin: 10_000, reconnectMax: 10_000 });
    const host = new SocketHost({
      name: "n1",
      clock: new WallClock(),
      gateway: { hostname: "127.0.0.1", port: await closedPort() },
      random: () => 0,
    });
    cleanUp.push(() => host.stop());
    const node = mqtt.create(host);
    const closeReasons: string[] = [];
    const onStreamClosed = node.onStreamClosed.bind(node);
    node.onStreamClosed = (stream, closure) => {
      closeReasons.push(closure);
      onStreamClosed(stream, closure);
    };
    host.run(node);
    await until("it was refused twice", () => closeReasons.length >= 2);
    expect(closeReasons.slice(0, 2)).toEqual(["refused", "refused"]);
  });
});
