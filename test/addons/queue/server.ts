/** A Redis server of our own on a free loopback port, for the length of one test. */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { connect, createServer, type Socket } from "node:net";
import { Redis } from "ioredis";
import { onTestFinished, vi } from "vitest";
import { findProgram } from "../../../src/tools/system-tools.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { freePort } from "../sockets/transport/tcp/mosquitto.ts";

export const redisServer = findProgram("redis-server");
export const PASSWORD = "correct-horse";

/** Waits for a condition, however slow the machine is. */
export const until = (condition: () => unknown) => vi.waitUntil(condition, { timeout: 600_000, interval: 50 });

/** Kills a process, and waits for its end. */
export async function kill(child: ChildProcess): Promise<void> {
  if (child.exitCode === null && child.signalCode === null)
    await Promise.all([once(child, "exit"), child.kill("SIGKILL")]);
}

/** Starts a server with a password, and a client that inspects it. */
export async function startServer(...settings: string[]) {
  const port = await freePort();
  const { folder, remove } = temporaryFolder();
  const args = ["--bind", "127.0.0.1", "--port", `${port}`, "--save", "", "--requirepass", PASSWORD, ...settings];
  const start = () => spawn(redisServer!, args, { cwd: folder, stdio: "ignore" });
  let child = start();
  const client = new Redis({ host: "127.0.0.1", port, password: PASSWORD, maxRetriesPerRequest: null });
  client.on("error", () => {});
  onTestFinished(async () => {
    client.disconnect();
    await kill(child);
    remove();
  });
  await client.ping();
  return {
    url: `redis://:${PASSWORD}@127.0.0.1:${port}`,
    client,
    signal: (signal: NodeJS.Signals) => child.kill(signal),
    async restartEmpty(): Promise<void> {
      await kill(child);
      child = start();
    },
  };
}

/** Returns the URL of a loopback proxy, which delays a server's connections without limiting their throughput. */
export async function delayed(url: string, roundTripMs: number): Promise<string> {
  const pass = (from: Socket, to: Socket): void => {
    from.on("data", (bytes) => setTimeout(() => to.write(bytes), roundTripMs / 2));
    from.on("close", () => to.destroy()).on("error", () => {});
  };
  const proxy = createServer({ noDelay: true }, (near) => {
    const far = connect({ host: "127.0.0.1", port: Number(new URL(url).port), noDelay: true });
    pass(near, far);
    pass(far, near);
  });
  const port = await freePort();
  await once(proxy.listen(port, "127.0.0.1"), "listening");
  onTestFinished(() => void proxy.close());
  return url.replace(/\d+$/, `${port}`);
}
