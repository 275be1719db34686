/** The I/O interface of one side of a handshake. */
import type { Address, Host } from "../../../host.ts";
import type { JsonObject } from "../v-frames/json-slice.ts";

export interface HandshakePort {
  /** The local clock, µs since the Unix epoch. */
  clockUs(): number;
  /** A draw in [0, 1). */
  random(): number;
  /** Sends a document to the peer; it may be lost, duplicated or reordered. */
  send(document: JsonObject): void;
  /** (Re)starts the handshake's only timer. */
  setTimer(delayUs: number): void;
  cancelTimer(): void;
  /** Reports unalignable embedding spaces, by name. */
  spacesDiffer?(peerSpace: string, localSpace: string): void;
}

/** A host that can show messages to the user. */
export interface ReportingHost extends Host {
  /** Shows a message about a neighbour; the text follows its name. */
  tell?(neighbour: Address, text: string): void;
}

/** Counts a space mismatch with a neighbour and shows it to the user. */
export function reportSpaceMismatch(
  host: ReportingHost,
  peer: Address | undefined,
  peerSpace: string,
  localSpace: string,
): void {
  host.note("space-mismatch");
  if (peer !== undefined) host.tell?.(peer, formatSpaceMismatch(peerSpace, host.name, localSpace));
}

/** The mismatch message, to follow the neighbour's name. */
export function formatSpaceMismatch(peerSpace: string, localName: string, localSpace: string): string {
  return `has the embedding space ${peerSpace}, ${localName} has ${localSpace}: nothing is exchanged`;
}
