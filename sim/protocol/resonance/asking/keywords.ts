/** Selects a specialist without vectors: each word of a question votes for the topics whose training texts contain it. */
export class KeywordRouter {
  /** Per word, the number of training texts of each topic that contain it. */
  readonly #counts = new Map<string, number[]>();
  readonly #topics: number;

  constructor(lessons: readonly { readonly text: string; readonly topic: number }[]) {
    this.#topics = Math.max(...lessons.map(({ topic }) => topic)) + 1;
    for (const { text, topic } of lessons)
      for (const word of tokenise(text)) {
        const counts = this.#counts.get(word) ?? Array.from({ length: this.#topics }, () => 0);
        counts[topic]++;
        this.#counts.set(word, counts);
      }
  }

  /** The topic with the most votes; the first on a tie. */
  classify(text: string): number {
    const votes = Array.from({ length: this.#topics }, () => 0);
    for (const word of tokenise(text)) {
      const counts = this.#counts.get(word) ?? [];
      const all = counts.reduce((sum, count) => sum + count, 0);
      counts.forEach((count, topic) => {
        votes[topic] += count / all;
      });
    }
    return votes.indexOf(Math.max(...votes));
  }
}

function tokenise(text: string): ReadonlySet<string> {
  return new Set(text.toLowerCase().match(/\p{L}+/gu));
}
