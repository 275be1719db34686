/**
 * mosquitto_sub and mosquitto_pub against our broker on loopback. Their flags: -t topic, -q QoS, -m message, -n empty message, -r retain,
 * -U unsubscribe, -C exit after so many messages, and -F the output format (%q QoS, %r retain flag, %t topic, %p payload).
 */
import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { promisify } from "node:util";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { WallClock } from "../../../../../src/addons/sockets/transport/clock/wall-clock.ts";
import { SocketHost } from "../../../../../src/addons/sockets/transport/socket-host.ts";
import { findProgram } from "../../../../../src/tools/system-tools.ts";
import { protocol } from "../../../../sim/protocol/baseline/mqtt/support.ts";

const SUB = findProgram("mosquitto_sub");
const PUB = findProgram("mosquitto_pub");
/** Without stdbuf, the subscriber would block-buffer its output into a pipe. */
const BY_LINES = findProgram("stdbuf");
const LOOPBACK = "127.0.0.1";

let gateway: SocketHost;
let port: string;
const started: ChildProcess[] = [];

beforeAll(async () => {
  gateway = new SocketHost({ name: "gateway", clock: new WallClock(), isGateway: true, random: () => 0.5 });
  gateway.run(protocol().create(gateway));
  port = String(await gateway.streams.listen(0, LOOPBACK));
});
afterEach(() => {
  for (const program of started.splice(0)) program.kill("SIGKILL");
});
afterAll(() => gateway.stop());

const publish = (...args: string[]) => promisify(execFile)(PUB!, ["-h", LOOPBACK, "-p", port, ...args]);

/** Starts Mosquitto's subscriber; `until` waits for a pattern and returns all output so far. */
async function subscriber(...args: string[]) {
  const program = spawn(BY_LINES!, ["-oL", SUB!, "-h", LOOPBACK, "-p", port, "-d", ...args], {
    stdio: ["ignore", "pipe", "ignore"],
  });
  started.push(program);
  const ended = once(program, "exit");
  let out = "";
  program.stdout.setEncoding("utf8").on("data", (some) => {
    out += some;
  });
  const until = async (found: RegExp) => {
    while (!found.test(out)) await once(program.stdout, "data", { signal: AbortSignal.timeout(5000) });
    return out;
  };
  await until(/received SUBACK/);
  return { program, until, ended };
}

describe.skipIf([SUB, PUB, BY_LINES].includes(undefined))("Mosquitto's clients with the gateway's broker", () => {
  it.each([0, 1, 2])("publish and receive with QoS %i", async (qos) => {
    const { until, ended } = await subscriber("-t", `q/${qos}`, "-q", `${qos}`, "-C", "2", "-F", "heard %q %p");
    await publish("-t", `q/${qos}`, "-q", `${qos}`, "-m", "first");
    await publish("-t", `q/${qos}`, "-q", `${qos}`, "-m", "second");
    const out = await until(/second/);
    expect(out.match(/^heard .*/gm)).toEqual([`heard ${qos} first`, `heard ${qos} second`]);
    const [exitCode, signal] = await ended;
    expect({ exitCode, signal }).toEqual({ exitCode: 0, signal: null });
  });

  it("receive a retained message, and none after it is cleared", async () => {
    await publish("-t", "kept", "-r", "-m", "last");
    const { until } = await subscriber("-t", "kept", "-C", "1", "-F", "heard %r %p");
    expect(await until(/^heard/m)).toContain("heard 1 last");
    await publish("-t", "kept", "-r", "-n");
    const after = await subscriber("-t", "kept", "-C", "1", "-F", "heard %r %p");
    await publish("-t", "kept", "-m", "fresh");
    expect((await after.until(/^heard/m)).match(/^heard .*/gm)).toEqual(["heard 0 fresh"]);
  });

  it("receive the will of a killed client, but not of one that disconnects cleanly", async () => {
    const watcher = await subscriber("-t", "will/+", "-C", "1", "-F", "heard %t %p");
    const will = (name: string) => ["-t", "none", "--will-topic", `will/${name}`, "--will-payload", "gone"];
    // -E disconnects once subscribed. A SIGINT at that moment can hang the client.
    const polite = await subscriber(...will("polite"), "-E");
    await polite.ended;
    const killed = await subscriber(...will("killed"));
    killed.program.kill("SIGKILL");
    expect((await watcher.until(/^heard/m)).match(/^heard .*/gm)).toEqual(["heard will/killed gone"]);
  });

  it("unsubscribe", async () => {
    const { until } = await subscriber("-t", "left/#", "-t", "stayed", "-U", "left/#", "-F", "heard %t");
    await until(/received UNSUBACK/);
    await publish("-t", "left/a", "-m", "x");
    await publish("-t", "stayed", "-m", "x");
    expect((await until(/^heard/m)).match(/^heard .*/gm)).toEqual(["heard stayed"]);
  });
});
