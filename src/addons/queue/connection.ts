/** Connects to a Valkey or Redis server, and explains its errors. No message contains the password. */
import type { EventEmitter } from "node:events";
import { isIP } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { Redis, ReplyError } from "ioredis";
import { tryRead } from "../../platform/node/try-read.ts";
import { InputError } from "../../run/input-error.ts";
import { HEARTBEAT_MS, SILENCE_MS, TIMEOUT_MS } from "./messages.ts";

const REMEDIES: readonly (readonly [cause: RegExp, remedy: string])[] = [
  [/WRONGPASS|NOAUTH/, "The password is wrong or missing. Give it as redis://:PASSWORD@HOST:PORT."],
  [/\bOOM\b/, "The server is full. Raise its maxmemory, and repeat the command."],
  [/maxmemory_policy/, "The server may evict jobs. Start it with --maxmemory-policy noeviction."],
  [/max number of clients/, "Raise the server's maxclients: each worker and each sweep takes two connections."],
  [
    /EPIPE|ECONNRESET/,
    "The server hung up. It may need rediss:// for TLS, or have reached maxclients: each worker and each sweep takes two connections.",
  ],
  [/NOPERM/, "Allow the URL's user all commands, keys and channels: +@all ~* &*."],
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

/** The errors reported since each connection was last restored. Clients retry every second, so these would repeat. */
const reportedErrors = new WeakMap<Redis, Set<string>>();

/** Reports an error of an open connection once. */
export function reportError(redis: Redis, error: unknown, onNote: (sentence: string) => void): void {
  const { message } = serverError(redis, error);
  const reported = reportedErrors.get(redis) ?? new Set();
  if (!reported.has(message)) onNote(message);
  reportedErrors.set(redis, reported.add(message));
}

/** Whether an error is the server's refusal, and no outage. BullMQ's handshake has two commands, so a full server may give it EPIPE. */
export function isRefusal(error: unknown): boolean {
  return error instanceof ReplyError || (error as NodeJS.ErrnoException).code === "EPIPE";
}

/**
 * Waits for the first attempt of a connection, which would otherwise be retried for ever.
 * @throws {InputError} if it fails
 */
export async function awaitFirstAttempt(redis: Redis, source: EventEmitter, ready: Promise<unknown>): Promise<void> {
  const failure = Promise.withResolvers<never>();
  source.on("error", failure.reject);
  const timer = setTimeout(() => failure.reject(new Error("no answer")), TIMEOUT_MS);
  try {
    await Promise.race([failure.promise, ready]);
  } catch (error) {
    throw serverError(redis, error);
  } finally {
    clearTimeout(timer);
  }
}

/**
 * Opens a connection, which is restored after any later outage, and reports what the server then refuses.
 * @throws {InputError} if the first attempt fails
 */
export async function connect(url: string, onNote: (sentence: string) => void): Promise<Redis> {
  const redis = new Redis({
    ...parseUrl(url),
    lazyConnect: true,
    maxRetriesPerRequest: null,
    retryStrategy: () => HEARTBEAT_MS,
    // A full server states its reason and hangs up. A second command of the handshake would fail with EPIPE before that is read.
    disableClientInfo: true,
    maintNotifications: "disabled",
  });
  try {
    await awaitFirstAttempt(redis, redis, checkServer(redis));
  } catch (error) {
    redis.disconnect();
    throw error;
  }
  redis.on("error", (error) => isRefusal(error) && reportError(redis, error, onNote));
  return redis.on("ready", () => reportedErrors.delete(redis));
}

async function checkServer(redis: Redis): Promise<void> {
  await redis.connect();
  const [eviction] = /maxmemory_policy:(?!noeviction)\S+/.exec(await redis.info("memory")) ?? [];
  if (eviction !== undefined) throw new Error(`it has ${eviction}`);
  // BullMQ does nearly everything in scripts.
  await redis.eval("return 1", 0);
}

/** Reports each outage once. One connection of a process suffices for that. */
export function reportOutages(redis: Redis, onNote: (sentence: string) => void): void {
  const reportNext = (): void => {
    redis.once("reconnecting", () =>
      onNote(
        `The connection to the queue at ${addressOf(redis)} is lost. Work continues when the server is back, even if it is empty.`,
      ),
    );
  };
  reportNext();
  redis.on("ready", reportNext);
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
