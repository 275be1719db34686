/** Builds the commands and options that are printed for users to copy. */

/**
 * A command line, or part of one, for a POSIX shell. It also suits cmd and PowerShell unless a word needs single quotes.
 * @param start fixed text, such as "npx resonance run" or "--node"
 * @param words each is quoted if necessary, so that a shell reads it as one literal word
 */
export function shellCommand(start: string, ...words: readonly (string | number)[]): string {
  // A flag's value that begins with a dash would be read as a further flag.
  const joint = /^--[\w-]+$/.test(start) && String(words[0]).startsWith("-") ? "=" : " ";
  return words.length === 0 ? start : start + joint + words.map((word) => shellQuote(String(word))).join(" ");
}

/** Quotes a word, if necessary. */
export function shellQuote(word: string): string {
  // zsh expands a leading "=". PowerShell expands a leading "@", and reads commas as an array.
  if (/^(?![=@])[\w./:=@%+-]+$/.test(word)) return word;
  // cmd has only double quotes. Inside them, a POSIX shell or PowerShell would act on these characters.
  if (!/["“”„$`!\p{Cc}]|\\(\\|$)/u.test(word)) return `"${word}"`;
  if (!/\p{Cc}/u.test(word)) return `'${word.replaceAll("'", `'\\''`)}'`;
  // Terminals would act on control characters, so their UTF-8 bytes are written in octal.
  const octal = (byte: number) => `\\${byte.toString(8).padStart(3, "0")}`;
  const bytesOf = (code: number) => (code < 0x80 ? [code] : [0xc2, code]);
  return `$'${word.replace(/[\p{Cc}'\\]/gu, (character) => bytesOf(character.charCodeAt(0)).map(octal).join(""))}'`;
}
