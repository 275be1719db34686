/** The parts that a page finds in the engine's refusals. */
import { expect, it } from "vitest";
import { handleSimulationRequest } from "../../../../src/addons/browser/page/engine/run-requests.ts";
import { splitProblem } from "../../../../src/addons/browser/page/offered-answers.ts";

const SITE = `title: Three nodes # my own
duration: 10 min
nodes: { count: 3, placement: { kind: line, spacing: 10 m } }
radio: { kind: ieee802154, txPower: 4 dBm }
sensor: { kind: vibration }
protocols: { send-all: {} }
`;
const ask = (kind, scenario: string, set = []) => [
  ...handleSimulationRequest({ id: 1, kind, asked: { name: "a: b.yaml", scenario, set } }),
];
const problemsOf = (scenario: string) => (ask("open", scenario).at(-1).problems ?? []).map(splitProblem);

it.each([
  ["a missing brace", SITE.replace("4 dBm }", "4 dBm"), [4, 5]],
  ["a misspelt key", SITE.replace("count", "cuont"), [3]],
])("finds the line of %s", (_, scenario, lines) => {
  const [{ position }] = problemsOf(scenario);
  expect(position.file).toBe("a: b.yaml");
  expect(lines).toContain(position.line);
});

it("ends a question with each of its answers, and keeps the rest of the text", () => {
  const questions = problemsOf(SITE).filter(({ position }) => position);
  expect(questions.length).toBeGreaterThan(1);
  for (const question of questions) {
    expect([question.answers.length > 1, question.others]).toEqual([true, []]);
    for (const { set } of question.answers) {
      const [{ scenario }] = ask("text", SITE, set);
      expect(scenario).toMatch(/# my own\n.*txPower: 4 dBm/s);
      expect(problemsOf(scenario).map(({ text }) => text.split(":")[0])).not.toContain(question.text.split(":")[0]);
    }
  }
});

it("offers the completed file as a whole, which opens", () => {
  const [{ text, set }] = problemsOf(SITE).at(-1).answers;
  expect([set, problemsOf(text)]).toEqual([undefined, []]);
});

it("keeps the lines of one answer together", () => {
  const { answers } = splitProblem(
    'a.yaml:1:1 radio: Which?\n  radio: lora # far\n  title: "a # b"\n  radio: wifi # fast',
  );
  expect(answers.map(({ set }) => set)).toEqual([["radio=lora # far", 'title="a # b"'], ["radio=wifi # fast"]]);
});
