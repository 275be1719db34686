/** Parses the value of a relative limit: [FACTOR *] PROTOCOL [± AMOUNT], where the protocol may be `best`. */

/** Stands for the best protocol and setting in the limited metric. */
export const BEST = "best";

/** What a relative limit is measured from. Its bound is `factor` times the reference's value, plus the limit's own amount. */
export interface Reference {
  /** A protocol's name, or {@link BEST}. */
  readonly name: string;
  readonly factor: number;
}

const FACTOR = String.raw`\d+\.?\d*|\.\d+`;
/** A hyphen belongs to the name, as in qos-1, unless the number after it goes on: stock-1 %, stock-0.5. */
const NAME = String.raw`best(?=-\d)|[a-z][a-z0-9-]*?(?=-\d*\.|-\d+\s*[%‰]|-\d+\s+[a-zµ]|[^a-z0-9-]|-\s|$)`;
const RELATIVE = new RegExp(
  String.raw`^(?:(${FACTOR})\s*[*×]\s*)?(${NAME})(?:\s*[*×]\s*(${FACTOR}))?(?:\s*([-−–+])\s*([\d.].*))?$`,
  "iu",
);

/** @returns the reference, and the sign and text of the amount that is added, if any; `undefined` for a text of another form */
export function splitReference(
  text: string,
): { readonly reference: Reference; readonly sign: number; readonly amount?: string } | undefined {
  const [, before, name, after, sign, amount] = RELATIVE.exec(text) ?? [];
  if (name === undefined || (before && after)) return undefined;
  const reference = { name: name.toLowerCase() === BEST ? BEST : name, factor: Number(before ?? after ?? 1) };
  return { reference, sign: sign === undefined || sign === "+" ? 1 : -1, ...(amount && { amount }) };
}

/** A value minus `factor` times the reference's. Two values without end are equal. */
export function subtractReference(value: number, other: number, { factor }: Reference): number {
  return value === other && !Number.isFinite(value) ? 0 : value - factor * other;
}
