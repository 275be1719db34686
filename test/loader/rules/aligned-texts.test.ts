// The form and packing of the vectors of text encoders that are aligned with each other.
import { describe, expect, it } from "vitest";
import { stringify } from "yaml";
import { LetterGrams } from "../../../models/encoder/letter-grams.ts";
import { run } from "../../../src/run/run.ts";
import { hasKind } from "../../support/kinds.ts";
import { derivedScenarioOf, scenarioOf } from "../../support/scenarios.ts";

const SITE = `
duration: 6 h
nodes: { count: 2, board: raspberry-pi-4, mains: [node-1, node-2] }
topology: complete
sensor: { kind: text, machine: { every: 1 min, matter: 1 min, fault: { every: 1 h, lasts: 10 min } } }
encoder: [minilm, { kind: sentence, model: a/b }]
protocols:
  p: { kind: resonance, threshold: 0, route: tree, alignment: { preloaded: true } }
  bystander: { kind: resonance, threshold: 0, route: tree }
`;
const [STEPS, UNSTATED] = [
  ["steps", "steps"],
  [undefined, undefined],
];

/** Letter trigrams stand in for the models, and the second reverses them. */
const MODELS = Object.assign(() => "", {
  encoded: ({ model }, texts: string[]) =>
    texts.map((text) => {
      const vector = new LetterGrams(16).vectorOf(text);
      return { vector: model === "a/b" ? vector.reverse() : vector, operations: 1, weightCount: 1 };
    }),
  words: () => Array.from({ length: 500 }, (_, i) => (7919 * (i + 9)).toString(36)),
});

/** A row's packing, and the form of each of its encoders. */
function vectorsOf({ settings }, name = "p") {
  const { vector, encoder = settings.encoder } = settings.protocols[name];
  return [vector, (encoder.of ?? [encoder]).map(({ form }) => form)];
}

describe.runIf(hasKind("text"))("aligned encoders of texts", () => {
  it.each<[string, string, unknown[]]>([
    ["title=As it is", "i8", STEPS],
    ["encoder={ kind: list, of: [minilm, { kind: use-lite, form: steps }] }", "i8", STEPS],
    ["protocols.p.encoder=[minilm, { kind: use-lite }]", "i8", STEPS],
    ["protocols.p.encoder={ kind: list, of: [minilm, use-lite] }", "i8", STEPS],
    ["protocols.p=resonance-aligned", "i8", STEPS],
    ["protocols.p=resonance-full", "i8", STEPS],
    ["protocols.p.alignment.with=nobody", "i8", STEPS],
    ["protocols.p.vector=f16", "f16", STEPS],
    ["protocols.p.vector=float32", "float32", UNSTATED],
    ["protocols.p.vector=trit5", "trit5", UNSTATED],
    ["protocols.p.encoder.form=ternary", "trit5", ["ternary", "ternary"]],
    ["encoder=[minilm, { kind: use-lite, form: sparse }]", "trit5", [undefined, "sparse"]],
    ["encoder=letter-grams", "trit5", [undefined]],
    ["protocols.p.encoder=letter-grams", "trit5", [undefined]],
    ["resolved=true", "trit5", UNSTATED],
  ])("with %s send %s as %j, also once stored", (change, vector, forms) => {
    const scenario = derivedScenarioOf(SITE, [change]);
    expect(vectorsOf(scenario)).toEqual([vector, forms]);
    expect(vectorsOf(scenarioOf(stringify(scenario.readable)))).toEqual([vector, forms]);
  });

  it("change neither another row nor the anchors", () => {
    const scenario = derivedScenarioOf(SITE);
    expect(vectorsOf(scenario, "bystander")).toEqual(["trit5", UNSTATED]);
    expect(scenario.settings.protocols.p.alignment).toMatchObject({ from: "words", anchors: 2000 });
  });

  it("are understood more often than in the ternary form, without a further warning", () => {
    const [derived, ternary] = [[], ["protocols.p.vector=trit5"]].map(
      (set) => run(derivedScenarioOf(SITE, ["protocols.p.alignment.anchors=64", ...set]), MODELS).result,
    );
    const [share, ternaryShare] = [derived, ternary].map(({ protocols }) => protocols.p.metrics.understoodShare);
    expect(share).toBeGreaterThan(ternaryShare);
    const codesOf = ({ diagnostics }) => diagnostics.map(({ code }) => code);
    expect(codesOf(ternary)).toEqual(expect.arrayContaining(codesOf(derived)));
  });

  it("have no form for a row to change if they encode numbers", () => {
    const set = ["sensor=vibration", "encoder={ kind: level-hdc, range: [20, 80] }", "protocols.p.encoder.form=steps"];
    expect(() => scenarioOf(SITE, set)).toThrow("protocols.p.encoder.form");
  });
});
