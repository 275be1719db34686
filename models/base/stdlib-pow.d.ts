/** Type declarations for internals of stdlib's `pow`. */
declare module "@stdlib/math-base-special-pow/lib/log2ax.js" {
  /** Writes log₂ x to `out` as a high part with a zero low word, and a remainder. Requires x > 0. */
  export default function log2ax(out: [number, number], x: number, highWord: number): [number, number];
}
declare module "@stdlib/math-base-special-pow/lib/pow2.js" {
  /** 2^(hp + lp); j is the high word of that sum. */
  export default function pow2(j: number, hp: number, lp: number): number;
}
