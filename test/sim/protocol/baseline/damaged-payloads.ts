/** Generates input for the decoders of payloads. Few changes to a byte leave JSON valid, whereas most changes to a digit do. */
import * as fc from "fast-check";
import { damagedOrGarbage } from "../../../support/damaged-bytes.ts";

const isDigit = (byte: number) => byte >= 0x30 && byte <= 0x39;
const numberCharacter = fc.constantFrom(...Buffer.from("0123456789.-e"));

/**
 * Draws damaged bytes or garbage in half of the cases. Otherwise it replaces one digit of a payload, or flips its lowest bit. In a
 * payload without digits, any byte may change.
 */
export function damagedPayloads(valid: fc.Arbitrary<Uint8Array>, garbageBytesMax: number): fc.Arbitrary<Uint8Array> {
  const mistyped = fc
    .tuple(valid, fc.nat(), fc.option(numberCharacter, { freq: 2 }))
    .map(([payload, which, character]) => {
      const digits = [...payload.keys()].filter((index) => isDigit(payload[index]));
      const at = digits[which % digits.length] ?? which % payload.length;
      return payload.with(at, character ?? payload[at] ^ 1);
    });
  return fc.oneof(damagedOrGarbage(valid, garbageBytesMax), mistyped);
}
