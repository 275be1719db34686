/** Validates the frames that a user's rule passes on. */

import * as is from "../../../models/custom/validation.ts";

const BYTES = is.rule("a Uint8Array", (value: unknown) => value instanceof Uint8Array);
const UINT32 = is.integer(0, 0xffff_ffff);
const PAIRS = is.rule(
  "a list of pairs of texts",
  (value: unknown) => Array.isArray(value) && value.every(isPairOfTexts),
);

function isPairOfTexts(pair: unknown): boolean {
  return Array.isArray(pair) && pair.length === 2 && pair.every((part) => typeof part === "string");
}

/** The checks of the frames that a rule sends and accepts, in a network of this many nodes. */
export function frameChecks(nodes: number): { readonly send: is.Rule; readonly accept: is.Rule } {
  const address = is.rule(
    "the address of a neighbour",
    (value: number) => Number.isInteger(value) && value >= 0 && value < nodes,
  );
  const members = {
    origin: is.TEXT,
    timestampMs: is.rule("a whole number", Number.isSafeInteger),
    ttl: UINT32,
    vector: BYTES,
    data: BYTES,
    to: is.optional(address),
    from: is.optional(address),
    dimensions: UINT32,
    label: is.optional(is.TEXT),
    meta: is.optional(PAIRS),
    spaceHash32: is.optional(UINT32),
  };
  const incoming = is.rule("an incoming frame, or pass an outgoing one to node.send()", (from) => from !== undefined);
  const sender: is.Rule = (from, member) => incoming(from, member) ?? address(from, member);
  return { send: is.group(members), accept: is.group({ ...members, from: sender }) };
}
