// The description is the schema of scenario files: a tree of settings, each with a type, documentation and perhaps a default.
// A variant is a setting with several kinds, each of which has its own settings.
import { describe, expect, it } from "vitest";
import type { Parameter, Parameters } from "../../models/base/parameters.ts";
import { withSharedSettings } from "../../src/scenario/catalogues.ts";
import { SettingsDecoder, settingDefault } from "../../src/scenario/decode.ts";
import { scenarioDescription } from "../../src/scenario/description.ts";
import { formatExpected } from "../../src/scenario/expected-text.ts";

/** Every setting of a description with its path, kinds included. */
function* everySetting(parameters: Parameters, path = ""): Generator<readonly [string, Parameter]> {
  for (const [name, parameter] of Object.entries(parameters)) yield* within(parameter, `${path}${name}`);
}

function* within(parameter: Parameter, path: string): Generator<readonly [string, Parameter]> {
  yield [path, parameter];
  if (parameter.type === "group") yield* everySetting(parameter.members, `${path}.`);
  if (parameter.type === "one-of") {
    for (const [i, option] of parameter.options.entries()) yield* within(option, `${path}|${i}`);
  }
  if (parameter.type === "list" || parameter.type === "interval") yield* within(parameter.of, `${path}[]`);
  if (parameter.type === "variant") {
    for (const [kind, { parameters }] of Object.entries(parameter.catalogue as Catalogue)) {
      yield* everySetting(parameters, `${path}(${kind}).`);
    }
  }
}

type Catalogue = { readonly [kind: string]: { readonly summary: string; readonly parameters: Parameters } };

const all = [...everySetting(scenarioDescription.settings), ...within(scenarioDescription.protocol, "protocols")];

describe("the description of scenario files", () => {
  it("includes scenario, model and protocol settings", () => {
    const paths = new Set(all.map(([path]) => path));
    expect(paths.size).toBeGreaterThan(100);
    for (const path of [
      // In these paths, (x) selects a kind and |1 the second of a setting's alternative forms.
      "nodes.count",
      "topology(line).link(lossy).loss|1(gilbert-elliott).burst",
      "protocols(resonance).encoder(level-hdc).range",
    ]) {
      expect(paths).toContain(path);
    }
  });

  it.each(all)("%s is documented, and its default is valid and has a source", (path, parameter) => {
    expect(parameter.doc.trim()).not.toBe("");
    expect(formatExpected(parameter)).not.toMatch(/undefined|NaN/);
    const assumed = settingDefault(parameter);
    if (assumed === undefined || parameter.type === "group") return;
    const needsSource = parameter.type !== "variant";
    if (needsSource) expect(parameter.source?.trim()).toBeTruthy();
    const decoder = new SettingsDecoder();
    // Only the kind of another sensor has a default.
    const required = path === "otherSensors[]" && { name: "a", baseline: 0, deadband: 1 };
    decoder.decode(parameter, required || assumed);
    expect(decoder.errors).toEqual([]);
  });

  it("a setting with one valid value, such as some cells' temperature, names that value once", () => {
    const fixed = all.flatMap(([, one]) =>
      one.type === "quantity" && one.minimum !== undefined && one.minimum === one.maximum ? [one] : [],
    );
    expect(fixed).not.toEqual([]);
    for (const parameter of fixed) expect(formatExpected(parameter).match(/\d+/g)).toEqual([`${parameter.minimum}`]);
  });

  it("rejects a shared setting that would shadow a kind's own setting", () => {
    const own = { a: { summary: "A.", parameters: { size: { type: "integer", doc: "Own." } } } } as const;
    const shared = { size: { type: "integer", doc: "Shared." } } as const;
    expect(() => withSharedSettings(own, shared)).toThrow(/kind a\b.*\bsize\b/);
  });
});
