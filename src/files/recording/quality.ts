/** Quality flags, as written next to each reading by historians and OPC servers. */

/** "Uncertain" readings are kept. */
const GOOD = /^(?:good|ok|okay|valid|true|yes|gut|gültig|uncertain)\b/i;
const BAD = /^(?:bad|invalid|false|no|schlecht|ungültig|fault|error|failed|not connected|out of service)\b/i;
/** OPC codes from 192 are good, and 64 to 191 uncertain (OPC Data Access 3.0, 6.8). */
const MIN_OPC_CODE = 64;

/** Whether a quality cell marks a usable reading; `undefined` if unrecognised. */
export function isGoodQuality(cell: string): boolean | undefined {
  if (GOOD.test(cell)) return true;
  if (BAD.test(cell)) return false;
  return /^\d{1,3}$/.test(cell) ? Number(cell) >= MIN_OPC_CODE : undefined;
}
