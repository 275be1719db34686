/** Seeded mutations of example files. */
import seedrandom from "seedrandom";

/** A parser with the files that it should accept. */
export interface Target {
  readonly examples: readonly (string | Uint8Array)[];
  /** May throw only `typedError`. */
  readonly parse: (bytes: Buffer) => unknown;
  readonly typedError: abstract new (...args: never[]) => Error;
}

export interface Targets {
  readonly [name: string]: Target;
}

const NUMBERS = [
  "0",
  "-1",
  "13",
  "32",
  "60",
  "0000",
  "9999",
  "1e9",
  "1e308",
  "1e999",
  "-1e-320",
  "NaN",
  "4294967296",
  "9".repeat(40),
];
const WORDS = [
  "",
  "null",
  "true",
  "[]",
  "{}",
  '""',
  "__proto__",
  "constructor",
  "XFD1",
  "ZZZZZZZ1",
  "Infinity",
  "UTC",
  "PM",
];
const MARKS = [
  ...'\0\n\r\t ",;:.-+/\\|<>&[]{}#\uFEFF\u2212é',
  "<a>",
  "</a>",
  "<![CDATA[",
  "<!--",
  "&#x110000;",
  '{"a":',
];
const INTEGERS = [0, 1, 8, 9, 0xff, 0xffff, 9_999_999, 0x7fff_ffff, 0xffff_ffff];
/** Enough to overflow the stack, or to expose quadratic time. */
const REPEATS = [2, 3, 30, 1000, 20_000];
const MAX_BYTES = 200_000;

/** Returns a target's input for a seed and case number: an example with one to three mutations. */
export function mutatedInput({ examples }: Target, seed: number, index: number): Buffer {
  const random = seedrandom.alea(`${seed} ${index}`);
  const below = (count: number) => Math.floor(random() * count);
  const pick = <Item>(items: readonly Item[]) => items[below(items.length)]!;
  // In Latin-1 a character is a byte, so that text and binary files share the mutations.
  const latin1 = (content: string | Uint8Array) => Buffer.from(content).toString("latin1");
  let text = latin1(examples[index % examples.length]);
  const splice = (at: number, length: number, insert: string) => text.slice(0, at) + insert + text.slice(at + length);
  const replaceOne = (pattern: RegExp, replace: (found: string) => string) => {
    const match = pick([...text.matchAll(pattern)]);
    return match === undefined ? text : splice(match.index, match[0].length, replace(match[0]));
  };
  const repeated = (piece: string) => piece.repeat(Math.min(pick(REPEATS), Math.ceil(MAX_BYTES / (piece.length + 1))));
  const mutations: readonly ((at: number) => string)[] = [
    (at) => splice(at, 1, String.fromCharCode(text.charCodeAt(at) ^ (1 << below(8)))),
    (at) => splice(at, 4, latin1(new Uint8Array(Uint32Array.of(pick(INTEGERS)).buffer))),
    (at) => splice(at, 1 + below(30), ""),
    (at) => text.slice(0, at),
    (at) => splice(at, below(2), latin1(pick(MARKS))),
    (at) => splice(at, 0, repeated(pick([latin1(pick(MARKS)), text.slice(at, at + 1 + below(24))]))),
    (at) => splice(at, 0, latin1(pick(examples)).slice(at, at + below(200))),
    () => replaceOne(/\d+(?:\.\d+)?/g, () => pick(NUMBERS)),
    () =>
      replaceOne(/"[^"\n]{0,40}"|\w+/g, (found) => (found[0] === '"' && below(2) ? `"${pick(WORDS)}"` : pick(WORDS))),
    () => replaceOne(/<[^<>]*>|[^\n<]+\n?/g, (found) => pick(["", repeated(found)])),
  ];
  for (let count = 1 + below(3); count > 0; count--) text = pick(mutations)(below(text.length)).slice(0, MAX_BYTES);
  return Buffer.from(text, "latin1");
}
