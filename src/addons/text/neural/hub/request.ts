/** One HTTP request to the hub: proxy, token, time-out, and a cause and a remedy for each failure. */
import type { Response } from "undici";
import { DEFAULT_REVISION, type HubModel } from "./cache.ts";
import { DownloadError, type DownloadFailure } from "./download-error.ts";
import {
  type HubToken,
  hubCache,
  hubEndpoint,
  hubToken,
  offlineVariable,
  proxyFor,
  type TimeoutVariable,
  timeoutMs,
} from "./environment.ts";

/** The Fetch standard's limit. */
const MAX_REDIRECTS = 20;
const OR_FOLDER = "or name a copy of the model with `folder`";

export interface RequestOptions {
  readonly timeout: TimeoutVariable;
  readonly method?: "HEAD";
  readonly headers?: { readonly [name: string]: string };
  /** Receives the headers of the final answer, before its body. */
  onHeaders(headers: Response["headers"]): void;
}

/**
 * Yields the body at an address, which may be relative to the hub's, and follows redirects.
 * @throws EncoderError
 */
export async function* request(
  model: HubModel,
  address: string,
  { timeout, method, headers: ownHeaders, onHeaders }: RequestOptions,
): AsyncGenerator<Uint8Array> {
  const offline = offlineVariable();
  if (offline !== undefined) {
    const reason = `${offline} is set, and ${hubCache().folder} has no complete copy`;
    throw new DownloadError(model, "offline", reason, `Unset ${offline} once, ${OR_FOLDER}.`);
  }
  // Node's own fetch uses a proxy only if the process was started for that. The import is late, since a warm run needs none.
  const { EnvHttpProxyAgent, fetch } = await import("undici");
  const hub = hubEndpoint();
  const token = hubToken();
  const limitMs = timeoutMs(timeout);
  let url = URL.parse(address, hub.href);
  for (let hop = 0; hop <= MAX_REDIRECTS && url !== null && /^https?:$/.test(url.protocol); hop++) {
    const proxy = proxyFor(url.protocol === "https:" ? "https" : "http");
    const limits = { connectTimeout: limitMs, headersTimeout: 0, bodyTimeout: limitMs };
    const noProxy = process.env.no_proxy || process.env.NO_PROXY || "";
    const dispatcher = new EnvHttpProxyAgent({ httpProxy: proxy, httpsProxy: proxy, noProxy, ...limits });
    // The agent's own limit on headers would not cover a silent proxy.
    const silence = new AbortController();
    const timer = setTimeout(() => silence.abort(), limitMs);
    // Large files redirect to other servers, which must not see the token.
    const sentToken = url.origin === hub.origin ? token : undefined;
    const { host } = url;
    let response: Response | undefined;
    try {
      const headers = { ...ownHeaders, ...(sentToken && { authorization: `Bearer ${sentToken.secret}` }) };
      response = await fetch(url, {
        dispatcher,
        method: method ?? "GET",
        headers,
        redirect: "manual",
        signal: silence.signal,
      });
      clearTimeout(timer);
      // The hub's redirect describes a large file, and its signed address may allow only GET.
      if (response.ok || (method === "HEAD" && response.status < 400 && response.headers.has("x-linked-size"))) {
        onHeaders(response.headers);
        yield* response.body ?? [];
        return;
      }
    } catch (error) {
      const cause = rootCause(error as Error);
      if (silence.signal.aborted || /^UND_ERR_\w+_TIMEOUT$/.test(cause.code ?? "")) {
        const hint = `Check the network and HTTPS_PROXY, or raise ${timeout}.`;
        throw new DownloadError(model, "timeout", `${host} was silent for ${limitMs / 1000} s`, hint, {
          isTransient: true,
        });
      }
      throw response === undefined ? connectionError(model, host, proxy, cause) : cutError(model);
    } finally {
      clearTimeout(timer);
      await dispatcher.destroy();
    }
    const location: string | null = response.status < 400 ? response.headers.get("location") : null;
    if (location === null) throw statusError(model, url, response, sentToken);
    url = URL.parse(location, url.href);
  }
  throw badAnswerError(model);
}

/** A body ended early. */
export function cutError(model: HubModel): DownloadError {
  const hint = "Try again; the download continues where it stopped.";
  return new DownloadError(model, "cut", "the connection broke off", hint, { isTransient: true });
}

/** The server is no hub, as when a network shows its login page. */
export function badAnswerError(model: HubModel): DownloadError {
  const hint = "Check HF_ENDPOINT, and whether your network asks for a login.";
  return new DownloadError(model, "bad-answer", `${hubEndpoint().host} does not answer like a model hub`, hint);
}

function rootCause(error: Error): NodeJS.ErrnoException {
  return error.cause instanceof Error ? rootCause(error.cause) : error;
}

function connectionError(model: HubModel, host: string, proxy: string, cause: NodeJS.ErrnoException): DownloadError {
  const detail = cause.message.trim() || cause.code || "the connection was refused";
  if (/CERT|UNABLE_TO_VERIFY/.test(cause.code ?? "")) {
    const hint = "If your network has its own certificate authority, name its file in NODE_EXTRA_CA_CERTS.";
    return new DownloadError(model, "certificate", `the certificate of ${host} is not trusted (${detail})`, hint);
  }
  // Only the host is quoted, since a proxy's address may contain a password.
  const setting = proxy ? `the proxy ${new URL(proxy).host} and its password` : "HTTPS_PROXY and HF_ENDPOINT";
  const hint = `Check the network, ${setting}, ${OR_FOLDER}.`;
  const isTransient = /^(?:ECONNRESET|EPIPE|UND_ERR_(?:SOCKET|INFO)|ERR_HTTP2_(?:STREAM|SESSION|GOAWAY)_\w+)$/.test(
    cause.code ?? "",
  );
  return new DownloadError(model, "unreachable", `${host} cannot be reached (${detail})`, hint, { isTransient });
}

function statusError(
  model: HubModel,
  { host, origin }: URL,
  response: Response,
  token: HubToken | undefined,
): DownloadError {
  const { status, headers } = response;
  // Status 501 means that the server lacks a call.
  const isTransient = status === 408 || status === 429 || (status >= 500 && status !== 501);
  const refusal = (failure: DownloadFailure, reason: string, hint: string) =>
    new DownloadError(model, failure, `${reason} (status ${status})`, hint, {
      status,
      isTransient,
      retryAfterS: requestedWaitS(response),
    });
  const code = headers.get("x-error-code");
  const access = token ? "check that your token is valid and may read it" : "set HF_TOKEN";
  const conditions = `If the model's page has conditions, accept them, and ${access}.`;
  if (code === "RevisionNotFound") {
    const reason = `it has no revision ${model.revision ?? DEFAULT_REVISION}`;
    return refusal("unknown-revision", reason, "Name one of its branches, tags or commits.");
  }
  if (code === "GatedRepo") return refusal("forbidden", `${host} refuses access`, conditions);
  if (status === 429) {
    const hint = `Try again later, ${OR_FOLDER}. Without HF_TOKEN, all users of your IP address share one limit.`;
    return refusal("server", `${host} limits the rate of requests`, hint);
  }
  if (![401, 403, 404].includes(status))
    return refusal("server", `${host} reports an error`, `Try again later, ${OR_FOLDER}.`);
  if (code === null && origin !== hubEndpoint().origin) {
    const hint = `A firewall or proxy may block that server, which needs no token. Have it allowed, ${OR_FOLDER}.`;
    return refusal("file-server", `the hub redirects to the file server ${host}, which refuses the request`, hint);
  }
  if (status === 403)
    return refusal(
      "forbidden",
      `${host} refuses access`,
      `${conditions} Otherwise a firewall or proxy may block the hub.`,
    );
  if (status === 401 && code === null && token !== undefined) {
    const hint =
      "Renew the token, or set HF_HUB_DISABLE_IMPLICIT_TOKEN=1, since a public model needs none. If the token is valid, check the model's name.";
    return refusal("bad-token", `${host} rejects the token in ${token.place}`, hint);
  }
  // The hub answers 401 for a missing repository too, so as not to reveal private ones.
  const hint = `Check its owner, name and revision. If the model is private, ${access}.`;
  return refusal("unknown-model", `${host} does not offer it`, hint);
}

/** Reads `Retry-After`, in seconds or as a date (RFC 9110, 10.2.3), or else the end of the window in the hub's `RateLimit`. */
function requestedWaitS({ status, headers }: Response): number | undefined {
  const retryAfter = headers.get("retry-after") ?? "";
  if (/^\d+(\.\d+)?$/.test(retryAfter)) return Number(retryAfter);
  // The two clocks may differ, so the server's own date counts.
  const untilMs = Date.parse(retryAfter) - (Date.parse(headers.get("date") ?? "") || Date.now());
  if (untilMs > 0) return Math.ceil(untilMs / 1000);
  const windowS = /;\s*t=(\d+)/.exec(headers.get("ratelimit") ?? "")?.[1];
  // The time is in whole seconds, so a retry at that second could be early.
  return status === 429 && windowS !== undefined ? Number(windowS) + 1 : undefined;
}
