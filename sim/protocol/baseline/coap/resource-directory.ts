/**
 * Registration with the gateway's resource directory (RFC 9176 §5). The directory's path is configured rather than discovered, as in a
 * deployment with one gateway.
 */
import {
  CODE,
  CONTENT_FORMAT,
  type CoapMessage,
  OPTION,
  pathOptions,
  readTextOptions,
  request,
  textOption,
  uintOption,
} from "./message.ts";

/** The path that RFC 9176 uses in its examples. */
export const DIRECTORY_PATH = "rd";
const ENDPOINT_QUERY = "ep=";
/** Default registration lifetime: 25 hours (RFC 9176 §5). */
export const REGISTRATION_LIFETIME_US = 90_000_000_000;
const utf8 = new TextEncoder();

/** Builds the request that registers a node's resource as observable (RFC 7641 §6). */
export function buildRegistration(id: number, endpoint: string, path: string): CoapMessage {
  const options = [
    ...pathOptions(DIRECTORY_PATH),
    uintOption(OPTION.contentFormat, CONTENT_FORMAT.linkFormat),
    textOption(OPTION.uriQuery, `${ENDPOINT_QUERY}${endpoint}`),
  ];
  return { ...request(CODE.post, id, options), payload: utf8.encode(`</${path}>;obs`) };
}

/** The endpoint name in a registration, or `undefined`. */
export function readEndpointName(message: CoapMessage): string | undefined {
  const option = readTextOptions(message, OPTION.uriQuery).find((query) => query.startsWith(ENDPOINT_QUERY));
  return option === undefined || option === ENDPOINT_QUERY ? undefined : option.slice(ENDPOINT_QUERY.length);
}
