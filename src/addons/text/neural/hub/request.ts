/** One HTTP request to the hub: proxy, token, time-out, and a cause and a remedy for each failure. */
import type { Response } from "undici";
import { DEFAULT_REVISION, type HubModel } from "./cache.ts";
import { DownloadError } from "./download-error.ts";
import {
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

/**
 * Yields the body at an address, which may be relative to the hub's, and follows redirects.
 * @throws EncoderError
 */
export async function* request(
  model: HubModel,
  address: string,
  timeout: TimeoutVariable,
  onHeaders?: (headers: Response["headers"]) => void,
): AsyncGenerator<Uint8Array> {
  const offline = offlineVariable();
  if (offline !== undefined) {
    const reason = `${offline} is set, and ${hubCache().folder} has no complete copy`;
    throw new DownloadError(model, "offline", reason, `Unset ${offline} once, ${OR_FOLDER}.`);
  }
  // Node's own fetch uses a proxy only if the process was started for that. The import is late, since a warm run needs none.
  const { EnvHttpProxyAgent, fetch } = await import("undici");
  const [hub, token, limitMs] = [hubEndpoint(), hubToken(), timeoutMs(timeout)];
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
    const hasToken = token !== undefined && url.origin === hub.origin;
    const { host } = url;
    let response: Response | undefined;
    try {
      const headers = hasToken ? { authorization: `Bearer ${token}` } : {};
      response = await fetch(url, { dispatcher, headers, redirect: "manual", signal: silence.signal });
      clearTimeout(timer);
      if (response.ok) {
        onHeaders?.(response.headers);
        yield* response.body ?? [];
        return;
      }
    } catch (error) {
      const cause = rootCause(error as Error);
      if (silence.signal.aborted || /^UND_ERR_\w+_TIMEOUT$/.test(cause.code ?? "")) {
        const hint = `Check the network and HTTPS_PROXY, or raise ${timeout}.`;
        throw new DownloadError(model, "timeout", `${host} was silent for ${limitMs / 1000} s`, hint);
      }
      throw response === undefined ? connectionError(model, host, proxy, cause) : cutError(model);
    } finally {
      clearTimeout(timer);
      await dispatcher.destroy();
    }
    const location: string | null = response.status < 400 ? response.headers.get("location") : null;
    if (location === null) throw statusError(model, host, response, hasToken);
    url = URL.parse(location, url.href);
  }
  throw badAnswerError(model);
}

/** A body ended early. */
export function cutError(model: HubModel): DownloadError {
  return new DownloadError(model, "cut", "the connection broke off", "Try again; the finished files are kept.");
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
  return new DownloadError(model, "unreachable", `${host} cannot be reached (${detail})`, hint);
}

function statusError(model: HubModel, host: string, { status, headers }: Response, hasToken: boolean): DownloadError {
  const code = headers.get("x-error-code");
  const access = hasToken ? "check that your token is valid and may read it" : "set HF_TOKEN";
  if (code === "RevisionNotFound") {
    const reason = `it has no revision ${model.revision ?? DEFAULT_REVISION}`;
    return new DownloadError(model, "unknown-revision", reason, "Name one of its branches, tags or commits.");
  }
  if (code === "GatedRepo" || status === 403) {
    const hint = `Check the name. If the model's page has conditions, accept them, and ${access}.`;
    return new DownloadError(model, "forbidden", `${host} refuses access (status ${status})`, hint);
  }
  // The hub answers 401 for a missing repository too, so as not to reveal private ones.
  if (status === 401 || status === 404) {
    const hint = `Check its owner, name and revision. If the model is private, ${access}.`;
    return new DownloadError(model, "unknown-model", `${host} does not offer it (status ${status})`, hint);
  }
  return new DownloadError(model, "server", `${host} answered with status ${status}`, `Try again later, ${OR_FOLDER}.`);
}
