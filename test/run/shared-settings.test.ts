/** The site's line names the encoder of a text log, unless its rows differ in that. */
import { join } from "node:path";
import { expect, it } from "vitest";
import { siteFacts } from "../../src/features/answer/study-text.ts";
import { ScenarioLoader } from "../../src/loader/load.ts";
import { findSharedSettings } from "../../src/run/result/stated-settings.ts";
import { read, root } from "../../src/tools/project.ts";
import { axisOf, madeStudy } from "../support/studies.ts";

const FILE = "scenarios/semantic-filter.yaml";

it.each([
  [[], "minilm"],
  [["encoder={ kind: sentence, model: test/tiny }"], "test/tiny"],
  [["protocols.resonance.encoder=letter-grams"], "letter-grams"],
  [["protocols.other={ kind: resonance, encoder: letter-grams }"], undefined],
  [["encoder=[minilm, use-lite]"], undefined],
  [["protocols={ mqtt: }"], undefined],
])("with %j, the shared encoder is %s", (set, expected) => {
  const { scenario } = new ScenarioLoader(read(FILE), { file: join(root, FILE), set }).loadSeed("1");
  expect(findSharedSettings(scenario.settings).textEncoder).toBe(expected);
});

it.each([
  ["encoder.kind", false],
  ["protocols.resonance.encoder", false],
  ["encoder.form", true],
])("a sweep of %s names it: %s", (path, isNamed) => {
  const study = madeStudy({ textEncoder: "minilm", axes: [axisOf(path, ["a", "b"], false)] });
  expect(siteFacts(study).join().includes("minilm")).toBe(isNamed);
});
