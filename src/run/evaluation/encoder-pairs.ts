/** Splits the accuracy by the encoders of sender and receiver, which are numbered from 1. */

/** Time with a ground truth, and the part of it in which the estimate equals it. */
interface ScoredTime {
  evaluatedUs: number;
  exactUs: number;
}

export class EncoderPairAccuracy {
  readonly #encoderOfNode: ArrayLike<number>;
  /** By the sender's index, then the receiver's; sparse. */
  readonly #times: ScoredTime[][] = [];

  /** @param encoderOfNode each node's index in the list of encoders */
  constructor(encoderOfNode: ArrayLike<number>) {
    this.#encoderOfNode = encoderOfNode;
  }

  /** Adds one subscriber's estimate of one node. */
  add(node: number, subscriber: number, { evaluatedUs, exactUs }: Readonly<ScoredTime>): void {
    if (evaluatedUs === 0) return;
    const sender = this.#encoderOfNode[node];
    const receiver = this.#encoderOfNode[subscriber];
    this.#times[sender] ??= [];
    this.#times[sender][receiver] ??= { evaluatedUs: 0, exactUs: 0 };
    this.#times[sender][receiver].evaluatedUs += evaluatedUs;
    this.#times[sender][receiver].exactUs += exactUs;
  }

  /** The accuracy of each pair that was evaluated, by a name such as "1to2". */
  shares(): { [pair: string]: number } {
    return Object.fromEntries(
      this.#times.flatMap((row, sender) =>
        row.flatMap(({ evaluatedUs, exactUs }, receiver) => [
          [`${sender + 1}to${receiver + 1}`, exactUs / evaluatedUs] as const,
        ]),
      ),
    );
  }
}
