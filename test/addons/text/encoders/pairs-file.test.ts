import { afterAll, describe, expect, it } from "vitest";
import { MESSAGE_PAIRS } from "../../../../src/addons/text/encoders/message-pairs.ts";
import { readPairs } from "../../../../src/addons/text/encoders/pairs-file.ts";
import { temporaryFolder } from "../../../cli/temporary.ts";

const temporary = temporaryFolder();
afterAll(() => temporary.remove());

/** Ten repeats and ten changes. */
const rows = (same = "5", different = "0", separator = "\t") =>
  Array.from({ length: 20 }, (_, i) => [`a ${i}`, `b ${i}`, i % 2 === 0 ? same : different].join(separator)).join("\n");
const readFile = (text: string) => readPairs(temporary.write("pairs.tsv", text));
const read = (text: string) => readFile(text).pairs;

describe("pairs", () => {
  it("are read from tables whose first line names their columns", () => {
    const pairs = read(`sentence1\tsentence2\tscore\n${rows()}`);
    expect(pairs).toHaveLength(20);
    expect(pairs[0]).toEqual({ first: "a 0", second: "b 0", score: 5 });
    const others = read(`\uFEFFtext1;text2;Label\r\n${rows("5", "0", ";").replaceAll("\n", "\r\n")}\r\n`);
    expect(others).toEqual(pairs);
    const quoted = read(`score,sentence1,sentence2\n${'4.5,"a, b","say ""c"""\n'.repeat(10)}${"1,d,e\n".repeat(10)}`);
    expect(quoted[0]).toEqual({ first: "a, b", second: 'say "c"', score: 4.5 });
  });

  it("are read as spreadsheets save them", () => {
    const plain = read(`sentence1;sentence2;score\n${rows("4.5", "0", ";")}`);
    const saved = `sep=;\r\nPairs of May\r\n\r\nsentence1;sentence2;score\r\n${rows("4,5", "0", ";").replaceAll("\n", "\r\n")}\r\n;;\r\n;;\r\n`;
    expect(read(saved)).toEqual(plain);
  });

  it("without a score are left out, and counted", () => {
    const { pairs, unscored } = readFile(`sentence1,sentence2,score\na,b,\n${rows("5", "0", ",")}\nc,d,n/a`);
    expect([pairs.length, unscored]).toEqual([20, 2]);
  });

  it("may have scores up to 1", () => {
    expect(
      read(`sentence1\tsentence2\tscore\n${rows("1", "0.2")}`)
        .map(({ score }) => score)
        .slice(0, 2),
    ).toEqual([5, 1]);
  });

  it.each([
    ["", "pairs.tsv is empty. Start with a header line"],
    ["time,value\n1,2", "Start with a header line: sentence1, sentence2 and score"],
    [`sentence1\tsentence2\tscore\n${rows("7")}`, 'The score on line 2 of pairs.tsv is "7". Give scores from 0'],
    [`sentence1\tsentence2\tscore\n${rows("")}`, "has 0 pairs with the same meaning"],
    ["sentence1\tsentence2\tscore\na\t\t3", "A text is missing on line 2 of pairs.tsv."],
    [
      "sentence1\tsentence2\tscore\na\tb\t5",
      "has 1 pairs with the same meaning (score 4 or more) and 0 with different",
    ],
    ["PK\u0003\u0004", "cannot be unpacked: it is truncated, corrupt"],
  ])("are refused: %j", (text, sentence) => {
    expect(() => read(text)).toThrow(sentence);
  });

  it("of our own are whole", () => {
    expect(MESSAGE_PAIRS.length).toBeGreaterThan(100);
    expect(
      MESSAGE_PAIRS.filter(({ first, second, score }) => !first || !second || !(score >= 0 && score <= 5)),
    ).toEqual([]);
  });
});
