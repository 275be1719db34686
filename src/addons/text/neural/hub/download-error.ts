import { UnusableEncoderError } from "../../../../../models/encoder/encoder-model.ts";
import type { HubModel } from "./cache.ts";

export type DownloadFailure =
  | "offline"
  | "unreachable"
  | "certificate"
  | "timeout"
  | "unknown-model"
  | "unknown-revision"
  | "forbidden"
  | "server"
  | "bad-answer"
  | "no-weights"
  | "unsafe-path"
  | "cut"
  | "corrupt"
  | "disk";

/** A model could not be brought into the cache. */
export class DownloadError extends UnusableEncoderError {
  readonly failure: DownloadFailure;

  /** @param reason a clause without a full stop */
  constructor({ model }: HubModel, failure: DownloadFailure, reason: string, hint: string) {
    super(
      `${model} could not be downloaded: ${reason}.`,
      [failure === "unknown-revision" ? "revision" : "model"],
      hint,
    );
    this.failure = failure;
  }
}
