/** Alignment of text encoders. Letter trigrams stand in for the models; the second reverses them, and keeps them in a cone. */
import { expect, it } from "vitest";
import { LetterGrams } from "../../../models/encoder/letter-grams.ts";
import { toUnitVector } from "../../../sim/protocol/resonance/alignment/vector-map.ts";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../../support/scenarios.ts";

const TEXTS = "fire flood smoke leak jam stall surge drift crack rust noise heat".split(" ");
const WORDS = Array.from({ length: 500 }, (_, i) => (7919 * (i + 9)).toString(36));
const SITE = `
title: Two models
nodes: { count: 2, board: nrf52840, bootSpread: 0 s }
topology: complete
sensor: { kind: text, file: log.csv }
encoder: [{ kind: minilm, form: steps }, { kind: sentence, model: a/b, form: steps }]
audience: sink
protocols: { p: { kind: resonance, threshold: 0, vector: i8, alignment: { preloaded: true, anchors: 64 } } }
`;
const letters = new LetterGrams(24);

function simulate(...set: string[]) {
  const asked = new Set<string>();
  const log = ["timestamp,text", ...TEXTS.map((text, i) => `${1_767_225_600 + 60 * i},${text}`)].join("\n");
  const encoded = ({ model }, texts: string[]) =>
    texts.map((text) => {
      asked.add(text);
      const unit = toUnitVector(letters.vectorOf(text));
      const vector = Float32Array.from(model === "a/b" ? [3, ...unit.reverse()] : unit);
      return { vector, operations: 1e6 * text.split(" ").length, weightCount: 1 };
    });
  const scenario = scenarioOf(
    SITE,
    set.map((one) => one.replace(/^\./, "protocols.p.alignment.")),
  );
  const { protocols, diagnostics } = run(
    scenario,
    Object.assign(() => log, { encoded, words: () => WORDS }),
  ).result;
  const warning = (code: string) => diagnostics.find((one) => one.code === code)?.values;
  return { ...protocols.p.metrics, warning, sentences: [...asked].slice(TEXTS.length) };
}

it("random words, the default, align what random vectors do not", () => {
  expect([simulate().alignedShare, simulate(".from=vectors").alignedShare]).toEqual([1, 0.5]);
});

it("only the shared seed draws other sentences", () => {
  const { sentences } = simulate();
  expect(sentences.map((one) => one.split(" ").length)).toEqual(Array(64).fill(8));
  expect(simulate("seed=other", ".anchors=9").sentences).toEqual(sentences.slice(0, 9));
  expect(simulate(".seed=2").sentences).not.toContain(sentences[0]);
});

it("nodes pay for the sentences, which are longer than their own texts, and for bytes that are not preloaded", () => {
  const [words, texts] = ["words", "recordings"].map((from) => simulate(`.from=${from}`, ".anchors=12").alignmentS.max);
  expect(words / texts).toBeGreaterThan(6);
  expect(simulate(".preloaded=false").startupBytes - simulate().startupBytes).toBeGreaterThan(64 * 24);
});

it("the site's texts are anchors once each, with a warning that they are judged", () => {
  const { alignmentError, warning } = simulate(".from=recordings");
  expect(alignmentError.max).toBeLessThan(0.005);
  expect(warning("anchors-judged")).toEqual({ anchors: 12, texts: 12 });
  expect(simulate().warning("anchors-judged")).toBeUndefined();
});

it("a board that is too small gets a warning", () => {
  expect(simulate(".anchors=2000", "nodes.board=telosb").warning("alignment-memory")).toMatchObject({
    anchorBytes: 48_000,
  });
  expect(simulate().warning("alignment-memory")).toBeUndefined();
});

it.each([
  ["from", [".from=words", "encoder=minilm"]],
  ["from", [".from=words", "encoder=[use-lite, minilm]"]],
  ["seed", [".from=vectors", ".seed=2"]],
  ["anchors", [".anchors=1000000000"]],
])("%s is refused with %j", (key, set) => {
  expect(() => simulate(...set)).toThrow(expect.objectContaining({ path: ["protocols", "p", "alignment", key] }));
});
