/** Writes a user's text into a drafted scenario, where it must stay text. */

/** Formats a YAML string, quoted only if necessary. */
export function formatYamlString(text: string): string {
  const isPlain = /^[A-Za-z][\w./-]*$/.test(text) && !/^(true|false|null|yes|no|on|off|y|n)$/i.test(text);
  return isPlain ? text : JSON.stringify(text);
}

/** Replaces control characters and lone surrogates. */
export function printable(text: string): string {
  return text.replace(/\p{Cc}/gu, " ").toWellFormed();
}
