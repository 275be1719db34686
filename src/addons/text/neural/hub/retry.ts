/**
 * Repeats a request after a transient failure. The retry interceptor of undici does not suffice: it fails if a server ignores the range of
 * a resumed request, it cannot resume an earlier command's download, and it reports no waits.
 */
import { setTimeout as sleep } from "node:timers/promises";
import type { HubModel } from "./cache.ts";
import { DownloadError } from "./download-error.ts";

/** The defaults of `http_backoff` in Python's `huggingface_hub`. Their number bounds the retries of a request that makes no progress. */
const BACKOFFS_S = [1, 2, 4, 8, 8];
/** The hub counts its rate limits in windows of five minutes, and a retry waits one second beyond a window. */
const MAX_WAIT_S = 301;

/** A model to download, with the observer of its retries. */
export interface HubSource extends HubModel {
  /** Receives a sentence, without its full stop, before each wait. */
  readonly onRetry?: ((notice: string) => void) | undefined;
}

/**
 * Returns the result of the first attempt that succeeds.
 * @param subject names what is requested, for the notices
 * @param furthestBytes how far any attempt has come. Whenever that grows, the retries are counted from the start again.
 * @throws EncoderError
 */
export async function withRetries<T>(
  source: HubSource,
  subject: string,
  attempt: () => Promise<T>,
  furthestBytes = (): number => 0,
): Promise<T> {
  for (let retries = 0; ; retries++) {
    const bytesBefore = furthestBytes();
    try {
      return await attempt();
    } catch (error) {
      // A network that has just dropped may return, but a user without any network should not wait.
      const mayPass =
        error instanceof DownloadError && (error.isTransient || (retries > 0 && error.failure === "unreachable"));
      if (!mayPass) throw error;
      if (furthestBytes() > bytesBefore) retries = 0;
      const { failure, reason, hint, retryAfterS } = error;
      if (retries === BACKOFFS_S.length)
        throw new DownloadError(source, failure, `${reason}, even after ${retries} retries`, hint);
      const waitS = retryAfterS ?? BACKOFFS_S[retries];
      if (waitS > MAX_WAIT_S)
        throw new DownloadError(source, failure, `${reason}, and asks for a wait of ${waitS} s`, hint);
      source.onRetry?.(
        `Waiting ${waitS} s before retry ${retries + 1} of ${BACKOFFS_S.length} for ${subject}: ${reason}`,
      );
      await sleep(1000 * waitS);
    }
  }
}
