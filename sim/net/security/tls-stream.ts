/** One end of a TLS 1.3 connection. Message sizes and order are realistic; cryptographic fields are zeros. */

import { copyBytes, writeBytes } from "../../../models/base/byte-tags.ts";
import { concatBytes, NO_BYTES } from "../../../models/base/bytes.ts";
import { TLS } from "../../../models/security/security-overhead.ts";

const HANDSHAKE = 22;
const APPLICATION = 23;
const VERSION = 3;
/** Maximum record payload (RFC 8446 §5.1). */
const RECORD_MAX = 16_384;

/** Whether a record belongs to the handshake. */
export const isTlsHandshake = (record: Uint8Array): boolean => record[0] === HANDSHAKE;

/** Whether bytes begin with the header of a record. */
export const startsTlsRecord = (bytes: Uint8Array): boolean =>
  (bytes[0] === HANDSHAKE || bytes[0] === APPLICATION) && bytes[1] === VERSION && bytes[2] === VERSION;

/** The underlying byte stream, and callbacks to the application. */
export interface TlsPort {
  /** Queues bytes and returns how many were accepted. */
  write(bytes: Uint8Array): number;
  /** Starts the client's key computation. If it takes time, returns true and calls {@link TlsStream.finishHandshake} later. */
  startComputing?(): boolean;
  opened(): void;
  data(bytes: Uint8Array): void;
  writable(): void;
}

export class TlsStream {
  readonly isIncoming: boolean;
  isOpen = false;
  private readonly port: TlsPort;
  /** A partly received record, and bytes waiting for socket buffer space. */
  private rxBuffer = NO_BYTES;
  private txBuffer = NO_BYTES;
  private hasAnswered = false;

  /** @param isIncoming true at the server; the client sends the first flight */
  constructor(port: TlsPort, isIncoming: boolean) {
    this.port = port;
    this.isIncoming = isIncoming;
    if (!isIncoming) this.sendFlight(0);
  }

  /** Returns the number of bytes accepted: up to one record, or none while earlier bytes wait for the socket. */
  write(bytes: Uint8Array): number {
    if (!this.isOpen || this.txBuffer.length > 0) return 0;
    const part = bytes.subarray(0, RECORD_MAX);
    this.send(createRecord(APPLICATION, TLS.recordBytes + part.length, part));
    return part.length;
  }

  writable(): void {
    const accepted = this.port.write(this.txBuffer);
    this.txBuffer = copyBytes(this.txBuffer.subarray(accepted));
    if (this.txBuffer.length === 0 && this.isOpen) this.port.writable();
  }

  received(bytes: Uint8Array): void {
    this.rxBuffer = this.rxBuffer.length === 0 ? bytes : concatBytes([this.rxBuffer, bytes]);
    for (;;) {
      const length = TLS.headBytes + ((this.rxBuffer[3] << 8) | this.rxBuffer[4]);
      if (this.rxBuffer.length < TLS.headBytes || this.rxBuffer.length < length) return;
      const record = this.rxBuffer.subarray(0, length);
      this.rxBuffer = copyBytes(this.rxBuffer.subarray(length));
      if (isTlsHandshake(record)) this.advanceHandshake();
      else this.port.data(copyBytes(record.subarray(TLS.headBytes, length - (TLS.recordBytes - TLS.headBytes))));
    }
  }

  /** Handles a flight: the server answers the first and opens on the third; the client answers the second and opens. */
  private advanceHandshake(): void {
    if (this.isIncoming && !this.hasAnswered) {
      this.hasAnswered = true;
      this.sendFlight(1);
      return;
    }
    if (this.isIncoming || this.port.startComputing?.() !== true) this.finishHandshake();
  }

  finishHandshake(): void {
    if (!this.isIncoming) this.sendFlight(2);
    this.isOpen = true;
    this.port.opened();
  }

  private sendFlight(flight: 0 | 1 | 2): void {
    this.send(createRecord(HANDSHAKE, TLS.flights[flight], NO_BYTES));
  }

  private send(record: Uint8Array): void {
    const accepted = this.port.write(record);
    if (accepted < record.length) this.txBuffer = concatBytes([this.txBuffer, record.subarray(accepted)]);
  }
}

function createRecord(type: number, bytes: number, content: Uint8Array): Uint8Array {
  const record = new Uint8Array(bytes);
  const length = bytes - TLS.headBytes;
  record.set([type, VERSION, VERSION, length >>> 8, length & 0xff]);
  writeBytes(record, content, TLS.headBytes);
  return record;
}
