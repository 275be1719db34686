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
