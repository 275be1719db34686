/** Converts protocol objects passed to the API into scenario overrides. */
import { readFileSync } from "node:fs";
import { relative, sep } from "node:path";
import { type CustomKind, isCustomKind } from "../../../../sim/protocol/custom/custom-kind.ts";
import type { OwnProtocol } from "../../../../sim/protocol/custom/define-protocol.ts";
import { checkKindDescription } from "../../../loader/check-custom-kind.ts";
import { QuestionError } from "../../../run/input-error.ts";
import { registerCustomKind } from "../../../scenario/custom-kinds.ts";
import { loadedUserFiles, parseStackLocations } from "./error-location.ts";
import { loadModule } from "./load-module.ts";

/** Results of `defineProtocol`, keyed by their names in scenarios and results. */
export type GivenProtocols = { readonly [name: string]: CustomKind<"protocol"> };

/**
 * Returns overrides that add the protocols. An existing entry of the same name keeps its settings.
 * @param needsFiles whether worker threads must load them
 * @throws {QuestionError} if one is not a protocol, or needs a file and has none
 */
export function changesOf(protocols: GivenProtocols = {}, needsFiles = false): readonly string[] {
  return Object.entries(protocols).flatMap(([name, model]) => {
    if (!/^[\w-]+$/.test(name))
      throw new QuestionError(`Protocol names may contain only letters, digits and hyphens: ${name}.`);
    if (!isCustomKind(model) || model.ownKind !== "protocol")
      throw new QuestionError(`protocols.${name} must be created with defineProtocol from resonance-sim/protocol.`);
    const problem = checkKindDescription(model, `protocols.${name}`);
    if (problem !== undefined) throw new QuestionError(`Found ${problem.found}, expected ${problem.expected}.`);
    // The caller of defineProtocol and its caller, in case of a factory function.
    const callers = parseStackLocations((model as OwnProtocol).definedAt)
      .slice(1, 3)
      .map(({ file }) => file);
    const file = callers.find((caller) => isDefaultExport(caller, model));
    const replaceSetting = (former: string, change: string) => [
      `protocols.${name}.${former}=null`,
      `protocols.${name}.${change}`,
    ];
    if (file !== undefined)
      return replaceSetting("kind", `from=${JSON.stringify(relative(".", file).split(sep).join("/"))}`);
    if (needsFiles)
      throw new QuestionError(
        `A sweep or hunt runs ${name} in threads, which load it from its file. Make it the default export of its own file; if it already is, specify that file: set: ["protocols.${name}.from=./${name}.ts"].`,
      );
    if (callers[0] !== undefined) loadedUserFiles.add(callers[0]);
    return replaceSetting("from", `kind=${JSON.stringify(registerCustomKind({ model, name }))}`);
  });
}

/** Loads only files with a default export, since any other may be the main program. */
function isDefaultExport(file: string, model: CustomKind): boolean {
  try {
    if (!/^\s*export (default\b|\{[^}]*\bas default\b)/m.test(readFileSync(file, "utf8"))) return false;
  } catch {
    return false;
  }
  const loaded = loadModule(file);
  return "model" in loaded && loaded.model === model;
}
