/**
 * Tokenisers for neural text encoders: subword pieces by SentencePiece's unigram model (T. Kudo, "Subword regularization", ACL 2018), and
 * whole words as in Keras' TextVectorization (lower case, no punctuation).
 */

/** Maps a text to its token IDs. */
export type Tokeniser = (text: string) => readonly number[];

/** SentencePiece's marker for a space. */
const BLANK = "\u2581";
/** The first pieces are control tokens, such as end of sentence, and never match text. */
const CONTROL_TOKENS = 6;
const UNKNOWN_PIECE = 0;
const UNKNOWN_WORD = 1;

/**
 * Creates a unigram tokeniser.
 * @param pieces each with its log probability; the first is the unknown token
 */
export function createUnigramTokeniser(pieces: readonly (readonly [piece: string, score: number])[]): Tokeniser {
  const vocabulary = new Map(
    pieces.slice(CONTROL_TOKENS).map(([piece, score], at) => [piece, { number: at + CONTROL_TOKENS, score }]),
  );
  const maxLength = pieces.reduce((most, [piece]) => Math.max(most, piece.length), 0);
  return (text) => {
    const normalised = text.normalize("NFKC");
    return normalised === "" ? [] : viterbiTokens(BLANK + normalised.replaceAll(" ", BLANK), vocabulary, maxLength);
  };
}

interface Piece {
  readonly number: number;
  readonly score: number;
}

/** The best path to a position in the text. */
interface Path extends Piece {
  /** Start of its last piece. */
  readonly from: number;
}

/** Finds the piece sequence with the highest total score. A character that starts no piece becomes the unknown token. */
function viterbiTokens(text: string, vocabulary: ReadonlyMap<string, Piece>, maxLength: number): readonly number[] {
  const paths: (Path | undefined)[] = new Array(text.length + 1);
  for (let from = 0; from < text.length; from++) {
    const prefixScore = from === 0 ? 0 : paths[from]?.score;
    if (prefixScore === undefined) continue;
    let isKnown = false;
    for (let to = from + 1; to <= Math.min(text.length, from + maxLength); to++) {
      const piece = vocabulary.get(text.slice(from, to));
      if (piece === undefined) continue;
      isKnown = true;
      relax(paths, to, { from, number: piece.number, score: prefixScore + piece.score });
    }
    const next = from + (text.codePointAt(from)! > 0xffff ? 2 : 1);
    if (!isKnown) relax(paths, next, { from, number: UNKNOWN_PIECE, score: prefixScore });
  }
  return backtrack(paths);
}

/** On ties, the shorter last piece wins, as in the reference implementation. */
function relax(paths: (Path | undefined)[], to: number, path: Path): void {
  const best = paths[to];
  if (best === undefined || path.score >= best.score) paths[to] = path;
}

/** Consecutive unknown characters collapse into one token. */
function backtrack(paths: readonly (Path | undefined)[]): readonly number[] {
  const ids: number[] = [];
  for (let at = paths.length - 1; at > 0; at = paths[at]!.from) {
    const { number: id } = paths[at]!;
    if (id !== UNKNOWN_PIECE || ids.at(-1) !== UNKNOWN_PIECE) ids.push(id);
  }
  return ids.reverse();
}

/**
 * Creates a whole-word tokeniser.
 * @param words the first is padding, the second the unknown token
 */
export function createWordTokeniser(words: readonly string[]): Tokeniser {
  const ids = new Map(words.map((word, id) => [word, id]));
  return (text) =>
    text
      .toLowerCase()
      .replaceAll(/[!-/:-@[-`{-~]/g, "")
      .split(/\s+/)
      .filter((word) => word !== "")
      .map((word) => ids.get(word) ?? UNKNOWN_WORD);
}
