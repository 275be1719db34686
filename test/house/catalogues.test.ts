/** A catalogue lists the models of one type, such as radios or sensors. Every model and setting must be documented, with its source. */
import { describe, expect, it } from "vitest";
import type { Parameter, Parameters, VariantCatalogue } from "../../models/base/parameters.ts";
import { builtInCatalogues } from "../../src/scenario/built-in-catalogues.ts";
import { scenarioDescription } from "../../src/scenario/description.ts";

interface Entry {
  readonly summary?: unknown;
  readonly source?: unknown;
  readonly parameters?: Parameters;
}

const hasText = (text: unknown) => typeof text === "string" && text.trim() !== "";

/** What settings leave undocumented, each as a sentence. */
function gapsInSettings(where: string, parameters: Parameters): readonly string[] {
  return Object.entries(parameters).flatMap(([name, parameter]) => gapsInSetting(`${where}.${name}`, parameter));
}

function gapsInSetting(path: string, parameter: Parameter): readonly string[] {
  const found: string[] = [];
  if (!hasText(parameter.doc)) found.push(`${path} does not say what it is`);
  if ("default" in parameter && parameter.default !== undefined && !hasSource(parameter)) {
    found.push(`${path} has a default without a source`);
  }
  if (parameter.type === "group") found.push(...gapsInSettings(path, parameter.members));
  if (parameter.type === "variant") {
    for (const [kind, { summary, parameters }] of Object.entries(parameter.catalogue as VariantCatalogue)) {
      if (!hasText(summary)) found.push(`${path} of kind ${kind} has no summary`);
      found.push(...gapsInSettings(`${path}(${kind})`, parameters));
    }
  }
  return found;
}

/** A variant selects a kind of model. Its default kind needs no source, because the kind's own settings have theirs. */
function hasSource(parameter: Parameter): boolean {
  return parameter.type === "variant" || hasText(parameter.source);
}

/** What a catalogue leaves undocumented. */
function gapsInCatalogue(catalogue: { readonly [kind: string]: Entry }): readonly string[] {
  return Object.entries(catalogue).flatMap(([kind, { summary, source, parameters }]) => [
    ...(hasText(summary) ? [] : [`${kind} has no summary`]),
    ...(hasText(source) ? [] : [`${kind} has no source`]),
    ...gapsInSettings(kind, parameters ?? {}),
  ]);
}

describe("a catalogue", () => {
  it.each(Object.entries(builtInCatalogues))("has a summary and a source for every entry: %s", (_, catalogue) => {
    expect(Object.keys(catalogue).length).toBeGreaterThan(0);
    expect(gapsInCatalogue(catalogue)).toEqual([]);
  });

  it("is reported if a summary or source is missing", () => {
    const numeric = { type: "number", doc: "A number.", default: 1 } as const;
    const parameters = { a: numeric, b: { ...numeric, source: "a paper" }, c: { type: "text", doc: "" } } as const;
    expect(gapsInCatalogue({ x: { summary: "X.", source: "", parameters } })).toEqual([
      "x has no source",
      "x.a has a default without a source",
      "x.c does not say what it is",
    ]);
    const inner = {
      type: "variant",
      doc: "V.",
      catalogue: { k: { summary: "", parameters: { a: numeric } } },
    } as const;
    expect(
      gapsInCatalogue({
        x: { summary: "X.", source: "s", parameters: { g: { type: "group", doc: "G.", members: { inner } } } },
      }),
    ).toEqual(["x.g.inner of kind k has no summary", "x.g.inner(k).a has a default without a source"]);
  });
});

describe("the scenario file", () => {
  it("documents every setting, and the source of every default", () => {
    expect(gapsInSettings("scenario", scenarioDescription.settings)).toEqual([]);
    expect(gapsInSetting("scenario.protocols", scenarioDescription.protocol)).toEqual([]);
  });
});
