/** CoAP responses and Observe notifications that carry a reading. */
import type { PayloadFormat } from "../payload.ts";
import { CODE, CONTENT_FORMAT, type CoapMessage, DEFAULT_MAX_AGE_S, OPTION, uintOption } from "./message.ts";

export interface ContentSettings {
  readonly format: PayloadFormat;
  /** Max-Age, and hence a node's longest gap between messages: whole seconds, at most a day. */
  readonly maxAgeS: number;
}

/** Token length that RFC 7252 §5.3.1 recommends without transport security. */
export const TOKEN_BYTES = 4;

/** Builds a 2.05 Content response with a reading. */
export function contentResponse(
  { format, maxAgeS }: ContentSettings,
  payload: Uint8Array,
): Pick<CoapMessage, "code" | "options" | "payload"> {
  const contentFormat = format.form === "binary" ? CONTENT_FORMAT.octetStream : CONTENT_FORMAT.json;
  const maxAge = maxAgeS === DEFAULT_MAX_AGE_S ? [] : [uintOption(OPTION.maxAge, maxAgeS)];
  return { code: CODE.content, options: [uintOption(OPTION.contentFormat, contentFormat), ...maxAge], payload };
}

/**
 * Builds a notification (RFC 7641 §4.2).
 * @param sequence the Observe value
 */
export function buildNotification(
  settings: ContentSettings,
  { sequence, payload, ...header }: Pick<CoapMessage, "type" | "id" | "token" | "payload"> & { sequence: number },
): CoapMessage {
  const { options, ...content } = contentResponse(settings, payload);
  return { ...content, ...header, options: [uintOption(OPTION.observe, sequence), ...options] };
}
