/** Error for a rejected request. Each problem is a sentence with its remedy. */
export class Refusal extends Error {
  override readonly name = "Refusal";
  readonly problems: readonly string[];

  constructor(problems: readonly string[]) {
    super(problems.join("\n"));
    this.problems = problems;
  }
}
