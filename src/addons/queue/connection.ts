/** Connects to a Valkey or Redis server, and explains its errors. No message contains the password. */
import { isIP } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { Redis } from "ioredis";
import { tryRead } from "../../platform/node/try-read.ts";
import { InputError } from "../../run/input-error.ts";
import { HEARTBEAT_MS, SILENCE_MS, TIMEOUT_MS } from "./messages.ts";

const REMEDIES: readonly (readonly [cause: RegExp, remedy: string])[] = [
  [/WRONGPASS|NOAUTH/, "The password is wrong or missing. Give it as redis://:PASSWORD@HOST:PORT."],
  [/\bOOM\b/, "The server is full. Raise its maxmemory, and repeat the command."],
  [/maxmemory_policy/, "The server may evict jobs. Start it with --maxmemory-policy noeviction."],
  [/DENIED/, "The server accepts other machines only with a password. Start it with --requirepass."],
  [/certificate/i, "Use the certificate's host name, and name a private authority's file in NODE_EXTRA_CA_CERTS."],
  [
    /ECONN|ENOTFOUND|EAI_|UNREACH|ETIMEDOUT|no answer/,
    "Start valkey-server or redis-server there, or correct the URL; TLS needs rediss://.",
  ],
];

/** The time that a server gets to confirm the last commands. Our choice. */
const CLOSING_MS = 3000;

/** The client's own parser would take a malformed URL for a socket's path, or fall back on a default server. */
function parseUrl(text: string) {
  const url = URL.parse(text);
  const credentials = url && tryRead(() => [url.username, url.password].map(decodeURIComponent));
  if (
    !credentials ||
    !/^rediss?:$/.test(url.protocol) ||
    !Number(url.port) ||
    !/^(\/\d*)?$/.test(url.pathname + url.search + url.hash)
  )
    throw new InputError(
      "A queue's URL has the form redis://HOST:PORT or redis://:PASSWORD@HOST:PORT, with rediss:// for TLS.",
      "Percent-encode any special characters of the password.",
    );
  const [username, password] = credentials;
  const host = url.hostname.replace(/^\[|\]$/g, "");
  const tls = url.protocol === "rediss:" && { tls: isIP(host) ? {} : { servername: host } };
  return { host, port: Number(url.port), db: Number(url.pathname.slice(1)), username, password, ...tls };
}

/** The server's host and port, for messages. */
export const addressOf = ({ options }: Redis): string => `${options.host}:${options.port}`;

/** Words an error of the client with its remedy. The original is not attached, since it can hold the password. */
export function serverError(redis: Redis, error: unknown): InputError {
  const { message, code = "" } = error as NodeJS.ErrnoException;
  // A server quotes the arguments of a command that it does not know.
  const [cause] = (message || code).split(/\.(?: |$)|, with args/);
  const [, remedy = "Check the server's log and settings."] = REMEDIES.find(([pattern]) => pattern.test(cause)) ?? [];
  return new InputError(`The queue at ${addressOf(redis)} cannot be used: ${cause}.`, remedy);
}

/**
 * Opens a connection, which is restored after any later outage.
 * @throws {InputError} if the first attempt fails
 */
export async function connect(url: string, onNote: (sentence: string) => void): Promise<Redis> {
  const redis = new Redis({
    ...parseUrl(url),
    lazyConnect: true,
    maxRetriesPerRequest: null,
    retryStrategy: () => HEARTBEAT_MS,
  });
  const failure = Promise.withResolvers<never>();
  redis.on("error", failure.reject);
  const timer = setTimeout(() => failure.reject(new Error("no answer")), TIMEOUT_MS);
  try {
    const memory = await Promise.race([failure.promise, redis.connect().then(() => redis.info("memory"))]);
    const [eviction] = /maxmemory_policy:(?!noeviction)\S+/.exec(memory) ?? [];
    if (eviction !== undefined) throw new Error(`it has ${eviction}`);
  } catch (error) {
    redis.disconnect();
    throw serverError(redis, error);
  } finally {
    clearTimeout(timer);
  }
  const reportNextOutage = (): void => {
    redis.once("reconnecting", () =>
      onNote(
        `The connection to the queue at ${addressOf(redis)} is lost. Work continues when the server is back, even if it is empty.`,
      ),
    );
  };
  reportNextOutage();
  return redis.on("ready", reportNextOutage);
}

/** Waits for some commands, and reports a server that stays silent. One that is stopped or cut off closes no connection. */
export async function awaitAloud(
  redis: Redis,
  commands: Promise<void>,
  onNote: (sentence: string) => void,
): Promise<void> {
  // A count of ticks, unlike one timeout, does not blame the server for a time in which this thread was busy.
  let silentMs = 0;
  const timer = setInterval(() => {
    silentMs += HEARTBEAT_MS;
    if (silentMs === SILENCE_MS && redis.status === "ready")
      onNote(`The queue at ${addressOf(redis)} does not answer. Work continues when it does.`);
  }, HEARTBEAT_MS).unref();
  await commands.finally(() => clearInterval(timer));
}

/** Disconnects after some last commands, without waiting long for a server that is gone. */
export async function disconnectAfter(redis: Redis, commands: readonly Promise<unknown>[]): Promise<void> {
  await Promise.race([Promise.allSettled(commands), sleep(CLOSING_MS, undefined, { ref: false })]);
  redis.disconnect();
}

/** Repeats an action with pauses, until the signal aborts. */
export async function repeat(pauseMs: number, signal: AbortSignal, action: () => Promise<void>): Promise<void> {
  while (await sleep(pauseMs, true, { signal }).catch(() => false)) await action();
}
