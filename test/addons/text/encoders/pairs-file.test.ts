/** Reading sentence pairs with similarity scores from 0 (different meaning) to 5 (same meaning). */
import { afterAll, describe, expect, it } from "vitest";
import { MESSAGE_PAIRS } from "../../../../src/addons/text/encoders/message-pairs.ts";
import { readPairs } from "../../../../src/addons/text/encoders/pairs-file.ts";
import { temporaryFolder } from "../../../cli/temporary.ts";

const temporary = temporaryFolder();
afterAll(() => temporary.remove());

/** Twenty rows that alternate between the scores for the same and for a different meaning. */
const rows = ({ same = "5", different = "0", separator = "\t" } = {}) =>
  Array.from({ length: 20 }, (_, i) => [`a ${i}`, `b ${i}`, i % 2 === 0 ? same : different].join(separator)).join("\n");
const readFile = (text: string) => readPairs(temporary.write("pairs.tsv", text));
const read = (text: string) => readFile(text).pairs;

describe("text pairs", () => {
  it("are read from a table with a header line", () => {
    const pairs = read(`sentence1\tsentence2\tscore\n${rows()}`);
    expect(pairs).toHaveLength(20);
    expect(pairs[0]).toEqual({ first: "a 0", second: "b 0", score: 5 });
    const others = read(`\uFEFFtext1;text2;Label\r\n${rows({ separator: ";" }).replaceAll("\n", "\r\n")}\r\n`);
    expect(others).toEqual(pairs);
    const quoted = read(`score,sentence1,sentence2\n${'4.5,"a, b","say ""c"""\n'.repeat(10)}${"1,d,e\n".repeat(10)}`);
    expect(quoted[0]).toEqual({ first: "a, b", second: 'say "c"', score: 4.5 });
  });

  it("are read from a spreadsheet export with a preamble and decimal commas", () => {
    const plain = read(`sentence1;sentence2;score\n${rows({ same: "4.5", separator: ";" })}`);
    const body = rows({ same: "4,5", separator: ";" }).replaceAll("\n", "\r\n");
    const saved = `sep=;\r\nPairs of May\r\n\r\nsentence1;sentence2;score\r\n${body}\r\n;;\r\n;;\r\n`;
    expect(read(saved)).toEqual(plain);
  });

  it("without a score are skipped and counted", () => {
    const { pairs, unscored } = readFile(`sentence1,sentence2,score\na,b,\n${rows({ separator: "," })}\nc,d,n/a`);
    expect(pairs).toHaveLength(20);
    expect(unscored).toBe(2);
  });

  it("with scores from 0 to 1 are rescaled to 0 to 5", () => {
    const [first, second] = read(`sentence1\tsentence2\tscore\n${rows({ same: "1", different: "0.2" })}`);
    expect(first!.score).toBe(5);
    expect(second!.score).toBe(1);
  });

  it.each([
    ["", /empty/],
    ["time,value\n1,2", /header.*time,value/],
    [`sentence1\tsentence2\tscore\n${rows({ same: "" })}`, / 0 pairs .*same/],
    ["sentence1\tsentence2\tscore\na\tb\t5", / 1 pair.*same.* 0 .*different/],
  ])("are rejected without a header or enough pairs: %j", (text, facts) => {
    expect(() => read(text)).toThrow(facts);
  });

  it.each([
    ["", /pairs\.tsv is empty/],
    [`sentence1\tsentence2\tscore\n${rows({ same: "7" })}`, /line 2 of pairs\.tsv.*"7".*from 0/],
    ["sentence1\tsentence2\tscore\na\t\t3", /missing.*line 2 of pairs\.tsv/],
    ["PK\u0003\u0004", /cannot be unpacked/],
  ])("are rejected with the location of the defect: %j", (text, pattern) => {
    expect(() => read(text)).toThrow(pattern);
  });

  it("that are built in have two texts and a score from 0 to 5", () => {
    expect(MESSAGE_PAIRS.length).toBeGreaterThan(100);
    expect(
      MESSAGE_PAIRS.filter(({ first, second, score }) => !first || !second || !(score >= 0 && score <= 5)),
    ).toEqual([]);
  });
});
