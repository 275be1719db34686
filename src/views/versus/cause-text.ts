/** Words the largest cause of a difference in lifetime or current. */

import type { EnergyCause, ExtraEnergy } from "../../study/versus/extra-energy.ts";
import type { VersusPair } from "../../study/versus/versus.ts";
import { extraBytesText, hasBytesAsNote } from "./extra-bytes-text.ts";

/** Each follows "more" or "less". */
const NOUNS: { readonly [cause in EnergyCause]: string } = {
  traffic: "sending and receiving",
  idleListening: "idle listening",
  cpu: "processor time",
  accelerator: "energy for the accelerator",
  sleep: "current in sleep",
  parts: "energy for sensors and other parts",
  cell: "charge that the cell cannot yield at the peak current",
};

/**
 * "chiefly through more idle listening"; "" if no cause is known.
 * @param subject the side of which the sentence speaks
 */
export function causeClause({ extraEnergy, claim, sides, isByFilter }: VersusPair, subject: 0 | 1): string {
  if (extraEnergy === undefined) return "";
  // Wi-Fi's light sleep is booked as idle listening, although most of its current flows between the beacons.
  const sleepsLightly = sides[1 - claim!.subject].footing.listening === "light-sleep";
  const amount = subject === claim!.subject ? "less" : "more";
  const phraseOf = ({ cause }: ExtraEnergy): string => {
    if (cause === "traffic" && isByFilter) return "sending fewer messages";
    return `${amount} ${cause === "idleListening" && sleepsLightly ? "light sleep" : NOUNS[cause]}`;
  };
  return `chiefly through ${extraEnergy.map(phraseOf).join(", and ")}`;
}

/**
 * The sentences on the causes of a pair that has no sentence of its own; "" if none is known.
 * @param names those of the two sides
 */
export function causeText(pair: VersusPair, names: readonly string[]): string {
  const { subject, main } = pair.claim ?? {};
  if (pair.extraEnergy === undefined || subject === undefined) return extraBytesText(pair, names, true);
  const predicate = main!.aspect === "lifetime" ? "outlasts" : "draws less current than";
  const cause = `${names[subject]} ${predicate} ${names[1 - subject]} ${causeClause(pair, subject)}.`;
  return hasBytesAsNote(pair) ? cause : `${cause} ${extraBytesText(pair, names)}`.trimEnd();
}
