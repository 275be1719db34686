/** Generates input for decoders. Garbage rarely passes a decoder's first check, whereas a damaged message reaches the later ones. */
import * as fc from "fast-check";

const position = fc.nat();
const byte = fc.oneof(fc.nat(255), fc.constantFrom(0, 1, 0x7f, 0x80, 0xff));

const damage = fc.oneof(
  { weight: 3, arbitrary: fc.record({ kind: fc.constant("flip" as const), position, bit: fc.nat(7) }) },
  { weight: 3, arbitrary: fc.record({ kind: fc.constant("replace" as const), position, byte }) },
  fc.record({ kind: fc.constant("insert" as const), position, byte }),
  fc.record({ kind: fc.constant("remove" as const), position }),
  fc.record({ kind: fc.constant("truncate" as const), position }),
);

/** Draws valid bytes, and makes one to three changes in a copy: to a bit, a byte or the length. */
export function damaged(valid: fc.Arbitrary<Uint8Array>): fc.Arbitrary<Uint8Array> {
  return fc.tuple(valid, fc.array(damage, { minLength: 1, maxLength: 3 })).map(([original, changes]) => {
    const bytes = [...original];
    for (const change of changes) {
      const at = change.position % Math.max(1, bytes.length);
      if (change.kind === "flip") bytes[at] ^= 1 << change.bit;
      else if (change.kind === "replace") bytes[at] = change.byte;
      else if (change.kind === "insert") bytes.splice(at, 0, change.byte);
      else if (change.kind === "remove") bytes.splice(at, 1);
      else bytes.length = at;
    }
    return Uint8Array.from(bytes);
  });
}

/** Draws damaged bytes in three of four cases, and otherwise up to `garbageBytesMax` bytes of garbage. */
export function damagedOrGarbage(valid: fc.Arbitrary<Uint8Array>, garbageBytesMax: number): fc.Arbitrary<Uint8Array> {
  return fc.oneof({ weight: 3, arbitrary: damaged(valid) }, fc.uint8Array({ maxLength: garbageBytesMax }));
}
