/** Matches free-form names to catalogue computers: "Raspberry Pi 5s", "MacBook Pro M4 Max", "PC with RTX 3090". */
import { computers as catalogue } from "../../../../models/board/computer/catalogue.ts";
import type { CatalogueComputer } from "../../../../models/board/computer/computer.ts";
import { ClusterError, findNearMatches, tokenizeName } from "./name-matching.ts";

export interface NamedComputer {
  readonly id: string;
  readonly board: CatalogueComputer;
}

const computers = Object.entries<CatalogueComputer>(catalogue).map(([id, board]): NamedComputer => ({ id, board }));
/** Excludes variants that differ only in memory. */
const kinds = computers.filter(({ board }) => !/ with \d+ GB$/u.test(board.name));

/** One of each kind, for error messages. */
const EXAMPLES: readonly (keyof typeof catalogue)[] = [
  "mac-mini-m4",
  "macbook-m1",
  "raspberry-pi-5",
  "pc-rtx-3090",
  "mini-pc-n100",
  "nvidia-dgx-spark",
];
export const CUSTOM_EXAMPLE = '"my-box: 64 GB, 200 GB/s, 100 W"';

/** Ignored when matching. */
const STOP_WORDS = /^(?:an?|the|my|with|of|apple|geforce|gaming|ram|memory|unified)$/u;

const keywords = (name: string) => tokenizeName(name).filter((word) => !STOP_WORDS.test(word));

/** The chip alone determines the speed of Apple computers and of PCs with NVIDIA cards. */
function chipOf(words: readonly string[]): string | undefined {
  const text = words.join(" ");
  return (/\bm \d( (?:pro|max|ultra))?\b/u.exec(text) ?? /\brtx \d.*$/u.exec(text))?.[0];
}

/**
 * Finds the best match for a name given without a memory size. `isGuessed`: the name was ambiguous, or matched only by chip.
 * @throws {ClusterError}
 */
export function findComputer(name: string): NamedComputer & { readonly isGuessed: boolean } {
  const words = keywords(name);
  const chip = chipOf(words);
  const isSpecific = chip !== undefined || words.some((word) => word.length > 1);
  const all = kinds.flatMap((computer) =>
    [computer.id, computer.board.name]
      .map((own) => ({ computer, own: keywords(own) }))
      .filter(({ own }) => !chip || chipOf(own) === chip),
  );
  const nameMatches = all.filter(({ own }) => isSpecific && words.every((word) => own.includes(word)));
  const matches = nameMatches.length > 0 || chip === undefined ? nameMatches : all;
  // Prefer the fewest extra words, then the newest.
  const [best] = matches.toSorted(
    (a, b) => a.own.length - b.own.length || b.computer.id.localeCompare(a.computer.id, "en", { numeric: true }),
  );
  if (best === undefined) throw new ClusterError(notFoundText(name, chip));
  const isUnique = matches.every(({ computer }) => computer === best.computer);
  return { ...best.computer, isGuessed: matches !== nameMatches || (!isUnique && best.own.length > words.length) };
}

function notFoundText(name: string, chip: string | undefined): string {
  const related = kinds.filter(({ board }) => chip && chipOf(keywords(board.name))?.startsWith(`${chip} `));
  const entries = kinds.map(({ id, board }) => ({ id, name: board.name }));
  const names = related.length > 0 ? related.map(({ id }) => id) : findNearMatches(name, entries);
  const hint = names.length > 0 ? `Near matches: ${names.join(", ")}.` : `Examples: ${EXAMPLES.join(", ")}.`;
  return `--machines: unknown machine ${JSON.stringify(name)}. ${hint} Or describe yours: ${CUSTOM_EXAMPLE}. All names: npx resonance list computers`;
}

/** The variant with this much memory, if the catalogue has one. */
export function withMemory({ board: { name } }: NamedComputer, memoryGib: number): NamedComputer | undefined {
  return computers.find(
    ({ board }) => board.memoryGib === memoryGib && board.name.replace(/ with \d+ GB$/u, "") === name,
  );
}

/** All computers, least model memory first. */
export const bySize = computers.toSorted(
  (computer, other) => computer.board.models.keptBytes - other.board.models.keptBytes,
);

/** "Mac mini M4 with 16 GB". */
export function sizedName({ board: { name, memoryGib } }: NamedComputer): string {
  const size = `${memoryGib} GB`;
  return name.endsWith(size) ? name : `${name}${name.includes(" with ") ? " and" : " with"} ${size}`;
}
