/** Longer lists are not quoted. Our choice. */
const LISTED_MAX = 8;

/** @throws Error, naming the host's call, unless its argument is valid */
export function requireArgument(isValid: boolean, call: string, expected: string, actual: unknown): void {
  if (isValid) return;
  throw new Error(`host.${call}() takes ${expected}, not ${describe(actual)}`);
}

function describe(value: unknown): string {
  if (typeof value === "string") return "a text";
  if (Array.isArray(value) && value.length === 0) return "an empty list";
  if (Array.isArray(value) && value.length <= LISTED_MAX && value.every(Number.isFinite))
    return `[${value.join(", ")}]`;
  return typeof value === "object" && value !== null ? `this ${value.constructor?.name}` : String(value);
}
