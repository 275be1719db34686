/** `--only`: restricts a scenario to some of its protocols. */
import { dirname, relative, resolve } from "node:path";
import type { Request } from "../../platform/node/command.ts";
import { readScenario } from "../../platform/node/scenario-file.ts";
import { parseExpectations } from "../../run/expect/parse-expectation.ts";
import { InputError } from "../../run/input-error.ts";
import { collectFiles, withFilePaths } from "../../scenario/file-references.ts";
import { parseScenario } from "../../scenario/load.ts";
import { joinList } from "../../views/protocols/metric-text.ts";

/**
 * Returns the restricted request. An invalid scenario is left for the run to report.
 * @throws InputError for unknown names
 */
export function restrictProtocols(request: Request, names: readonly string[]): Request {
  const read = readScenario(request.file);
  if (!read.ok) return request;
  const { file, set, seed } = request;
  const loaded = parseScenario(read.bytes, { file, set, ...(seed !== undefined && { seed }) });
  if (!loaded.ok) return request;
  // Paths in `--set` are relative to the working directory.
  const files = collectFiles(loaded.scenario.settings, resolve(dirname(file)));
  const places = files.map(({ path, absolute }) => ({ path, place: relative(".", absolute) }));
  const protocols = withFilePaths(loaded.scenario.readable, places).protocols as { readonly [name: string]: unknown };
  const available = joinList(Object.keys(protocols));
  const unknown = names.filter((name) => !Object.hasOwn(protocols, name));
  if (unknown.length > 0)
    throw new InputError(`--only ${unknown.join(",")}: not in this scenario, which has ${available}.`);
  const selected = Object.fromEntries(Object.entries(protocols).filter(([name]) => names.includes(name)));
  const { expect } = loaded.scenario.settings;
  const expected = expect === undefined ? [] : [`expect=${JSON.stringify(filterExpectations(names, expect))}`];
  return { ...request, set: [...set, `protocols=${JSON.stringify(selected)}`, ...expected] };
}

/** The expectations that apply to these protocols. */
function filterExpectations(names: readonly string[], texts: readonly string[]): readonly string[] {
  return parseExpectations(texts).flatMap(({ text, about, claim }) => {
    if (about === undefined) return [text];
    const matching = about.filter((name) => names.includes(name));
    return matching.length === 0 ? [] : [`${matching.join(", ")}: ${claim}`];
  });
}
