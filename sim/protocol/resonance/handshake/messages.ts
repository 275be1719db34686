/**
 * The handshake's JSON messages, carried in Sync frames.
 * The published exchange is `ping` → `capability` or `error`. The ping's lists, both salts and `ready` are backward-compatible additions.
 * Unknown fields are ignored, except that `x-` fields are preserved.
 */
import { UINT32_MAX } from "../v-frames/frame-format.ts";
import type { Json, JsonObject } from "../v-frames/json-slice.ts";
import { type Capabilities, type Refusal, type Terms, UNSPECIFIED_SPACE } from "./capabilities.ts";

/** A malformed handshake message. */
export class HandshakeError extends Error {
  override readonly name = "HandshakeError";
  readonly field: string;
  constructor(field: string, found: unknown, expected: string) {
    const shown = JSON.stringify(found)?.slice(0, 80) ?? "nothing";
    super(`The handshake's field ${field} is ${shown}; it should be ${expected}.`);
    this.field = field;
  }
}

/** Each side's half of the session salt: 6 bytes in hexadecimal. */
export const SALT_DIGITS = 12;
/** The version implied by a ping without a list. */
const FIRST_PROTOCOL = 1;
/** Our choice: limits on texts and lists, far above actual use. */
const TEXT_MAX = 256;
const LIST_MAX = 64;

/** The reply to data or `ready` for an unknown session. */
export const UNKNOWN_SESSION: Refusal = {
  code: "NO_SESSION",
  message: "No such session; begin with a ping.",
  expected: "",
  got: "",
};

export type HandshakeDocument =
  | { readonly kind: "ping"; readonly offer: Capabilities | undefined; readonly salt: string | undefined }
  | {
      readonly kind: "capability";
      readonly offer: Capabilities;
      readonly terms: Terms;
      /** The initiator's and the responder's salt, if sent. */
      readonly echo: string | undefined;
      readonly salt: string | undefined;
    }
  | { readonly kind: "ready"; readonly session: string; readonly declined?: string | undefined }
  | { readonly kind: "error"; readonly refusal: Refusal; readonly echo: string | undefined };

/** @param timestampS the sender's clock, s since the Unix epoch */
export function pingDocument(offer: Capabilities, salt: string, timestampS: number): JsonObject {
  return { method: "ping", ts: timestampS, v: 1, protos: offer.protocols, ...offerFields(offer), salt };
}

/**
 * Builds the reply to a ping.
 * @param salts the ping's and the responder's
 */
export function capabilityDocument(
  local: Capabilities,
  terms: Terms,
  salts?: { readonly echo: string; readonly salt: string },
): JsonObject {
  const { protocol, compress, crypto, critique, dtypes, align } = terms;
  const asList = (algorithm: string) => (algorithm === "none" ? [] : [algorithm]);
  const agreed = { ...local, compress: asList(compress), crypto: asList(crypto), critique, dtypes, align };
  return { method: "capability", v: 1, agreed_proto: protocol, ...offerFields(agreed), ...salts };
}

/**
 * Builds the initiator's confirmation.
 * @param session both salts, the initiator's first
 * @param declined the responder's salt in an offer of another session, if this answers one
 */
export function readyDocument(session: string, declined?: string): JsonObject {
  return { method: "ready", session, ...(declined !== undefined && { declined }) };
}

/**
 * Builds an error message.
 * @param echo the salt of the ping that it answers, if any
 */
export function errorDocument({ code, message, expected, got }: Refusal, echo?: string): JsonObject {
  return { method: "error", code, message, expected, got, ...(echo !== undefined && { echo }) };
}

function offerFields(offer: Capabilities) {
  const { dModel, spaceId, spaceHash32, compress, crypto, critique, dtypes, align, extensions } = offer;
  return {
    d_model: dModel,
    embedding_space_id: spaceId,
    space_hash32: spaceHash32,
    compress,
    crypto,
    supports: { critique, dtype: dtypes, ...(align && { align }), ...offer.supportExtensions },
    ...extensions,
  };
}

/**
 * Parses a handshake message; `undefined` for any other document.
 * @throws HandshakeError and nothing else
 */
export function readHandshake(document: JsonObject): HandshakeDocument | undefined {
  switch (document.method) {
    case "ping":
      return { kind: "ping", offer: readPingOffer(document), salt: optionalSalt(document, "salt") };
    case "capability":
      return readCapability(document);
    case "ready":
      return {
        kind: "ready",
        session: readHexText(document, "session", 2 * SALT_DIGITS),
        declined: optionalSalt(document, "declined"),
      };
    case "error":
      return { kind: "error", refusal: readRefusal(document), echo: optionalSalt(document, "echo") };
    default:
      return undefined;
  }
}

/** The published ping carries no capabilities. */
function readPingOffer(document: JsonObject): Capabilities | undefined {
  if (document.d_model === undefined) return undefined;
  const protocols = document.protos === undefined ? [FIRST_PROTOCOL] : readNumbers(document.protos);
  return readOffer(document, protocols);
}

function readCapability(document: JsonObject): HandshakeDocument {
  const protocol = readUint32(document, "agreed_proto");
  const offer = readOffer(document, [protocol]);
  const { critique, dtypes, align } = offer;
  const compress = offer.compress.includes("zstd") ? "zstd" : "none";
  const crypto = offer.crypto.includes("xchacha20poly1305") ? "xchacha20poly1305" : "none";
  const terms: Terms = { protocol, compress, crypto, critique, dtypes, align };
  const echo = optionalSalt(document, "echo");
  const salt = optionalSalt(document, "salt");
  return { kind: "capability", offer, terms, echo, salt };
}

function readOffer(document: JsonObject, protocols: readonly number[]): Capabilities {
  const supports = readObject(document.supports ?? {}, "supports");
  const extensions = readExtensions(document);
  const supportExtensions = readExtensions(supports);
  return {
    protocols,
    dModel: readUint32(document, "d_model"),
    // A reduced capability set omits the space.
    spaceId: document.embedding_space_id === undefined ? "" : readText(document, "embedding_space_id"),
    spaceHash32: document.space_hash32 === undefined ? UNSPECIFIED_SPACE : readUint32(document, "space_hash32"),
    compress: readStrings(document.compress ?? [], "compress"),
    crypto: readStrings(document.crypto ?? [], "crypto"),
    critique: readFlag(supports, "critique"),
    dtypes: readStrings(supports.dtype ?? [], "supports.dtype"),
    align: readFlag(supports, "align"),
    ...(extensions !== undefined && { extensions }),
    ...(supportExtensions !== undefined && { supportExtensions }),
  };
}

function readExtensions(document: JsonObject): JsonObject | undefined {
  const extensions = Object.entries(document).filter(([name]) => name.startsWith("x-"));
  return extensions.length === 0 ? undefined : Object.fromEntries(extensions);
}

function readRefusal(document: JsonObject): Refusal {
  return {
    code: readText(document, "code"),
    message: document.message === undefined ? "" : readText(document, "message"),
    expected: toDisplayValue(document.expected),
    got: toDisplayValue(document.got),
  };
}

/** Keeps numbers and truncates anything else to text, without calling an object's `toString`. */
function toDisplayValue(value: Json | undefined): string | number {
  if (typeof value === "number") return value;
  const text = typeof value === "string" ? value : (JSON.stringify(value) ?? "");
  return text.slice(0, TEXT_MAX);
}

function readUint32(document: JsonObject, name: string): number {
  const value = document[name];
  if (typeof value === "number" && Number.isInteger(value) && value >= 0 && value <= UINT32_MAX) return value;
  throw new HandshakeError(name, value, "a whole number of 32 bits");
}

function readText(document: JsonObject, name: string): string {
  const value = document[name];
  if (typeof value === "string" && value.length <= TEXT_MAX) return value;
  throw new HandshakeError(name, value, `a string of at most ${TEXT_MAX} characters`);
}

function readFlag(document: JsonObject, name: string): boolean {
  const value = document[name] ?? false;
  if (typeof value === "boolean") return value;
  throw new HandshakeError(name, value, "true or false");
}

function readStrings(value: Json, name: string): readonly string[] {
  if (Array.isArray(value) && value.length <= LIST_MAX && value.every((word) => typeof word === "string")) return value;
  throw new HandshakeError(name, value, `a list of ${LIST_MAX} words or fewer`);
}

function readNumbers(value: Json): readonly number[] {
  if (Array.isArray(value) && value.length <= LIST_MAX && value.every(Number.isSafeInteger)) return value;
  throw new HandshakeError("protos", value, `a list of ${LIST_MAX} numbers or fewer`);
}

function readObject(value: Json, name: string): JsonObject {
  if (typeof value === "object" && value !== null && !Array.isArray(value)) return value as JsonObject;
  throw new HandshakeError(name, value, "an object");
}

function optionalSalt(document: JsonObject, name: string): string | undefined {
  return document[name] === undefined ? undefined : readHexText(document, name, SALT_DIGITS);
}

function readHexText(document: JsonObject, name: string, digits: number): string {
  const value = document[name];
  if (typeof value === "string" && value.length === digits && /^[0-9a-f]*$/.test(value)) return value;
  throw new HandshakeError(name, value, `${digits} hexadecimal digits`);
}
