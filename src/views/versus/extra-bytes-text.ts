/** Words what the extra bytes of a pair's costlier side are for. */

import type { ExtraPurpose } from "../../study/versus/extra-bytes.ts";
import type { VersusPair } from "../../study/versus/versus.ts";

const NOUNS: { readonly [purpose in ExtraPurpose]: string } = {
  messages: "its further messages",
  heartbeats: "its heartbeats",
  flood: "the copies that its flood forwards",
  payloads: "payloads",
  headers: "the headers and link acknowledgements of messages",
  copies: "copies for receivers that may not be listening",
  receipts: "end-to-end acknowledgements",
  pings: "keep-alive pings and their replies",
  connecting: "packets that open and close connections",
  beacons: "phase beacons",
  setUp: "anchors, joins and other set-up traffic",
  routing: "routing messages",
  linkControl: "polls and other MAC control frames",
  noise: "a babbling node's noise",
};

/** A comma precedes the last noun, since some nouns contain "and". */
function listNouns(nouns: readonly string[]): string {
  return nouns.length === 1 ? nouns[0] : `${nouns.slice(0, -1).join(", ")}, and ${nouns.at(-1)}`;
}

/** Whether a pair's extra bytes are only a note: after a tie, or after the cause of its energy, unless a written hop limit is to blame. */
export function hasBytesAsNote({ claim, extraEnergy, extraBytes }: VersusPair): boolean {
  return claim?.main.outcome === "alike" || (extraEnergy !== undefined && extraBytes?.hopLimit === undefined);
}

/**
 * The sentence on a pair's extra bytes; "" if it has none.
 * @param names those of the two sides
 * @param standsAlone whether it must name the other side, since no sentence on the pair precedes it
 */
export function extraBytesText(pair: VersusPair, names: readonly string[], standsAlone = false): string {
  const { extraBytes, sides } = pair;
  if (extraBytes === undefined) return "";
  const { side, parts, hopLimit } = extraBytes;
  const rival = standsAlone ? ` over ${names[1 - side]}` : "";
  const nounOf = (purpose: ExtraPurpose): string =>
    purpose === "routing" && sides[side].footing.routing === "rpl" ? "RPL's control traffic" : NOUNS[purpose];
  const cause = hopLimit
    ? `floods over ${hopLimit.ttl} hops (ttl), where ${hopLimit.needed} would do`
    : listNouns(parts.map(({ purpose }) => nounOf(purpose)));
  return `${names[side]}'s extra bytes${rival} are chiefly ${cause}.`;
}
