/** Creates a scenario to start from, and the JSON Schema for its editor. */

import { existsSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { scenarioDescription } from "../../scenario/description.ts";
import { scenarioJsonSchema } from "../../scenario/json-schema.ts";
import { starterWithSchema } from "../../scenario/starter-scenario.ts";
import { makeFolder } from "./fs-helpers.ts";
import { addFile } from "./output/single-file.ts";
import { FolderError, isSystemError } from "./output/write-errors.ts";
import { systemReason } from "./system-reason.ts";

/** The scenarios of one folder share it. That of another version gets a number. */
const SCHEMA_FILE = "scenario.schema.json";

/**
 * @param name the file's path, with or without its extension
 * @returns the paths of both files
 * @throws {FolderError} if the name is taken, or the folder is not writable
 */
export function scaffoldScenario(name: string): { readonly file: string; readonly schema: string } {
  if (/(^|[/\\])\.*$/u.test(name))
    throw new FolderError(`${JSON.stringify(name)} is not a file's name: use one such as site or studies/site.`);
  const file = /\.ya?ml$/iu.test(name) ? name : `${name}.yaml`;
  if (existsSync(file)) throw new FolderError(`${file} already exists and was not changed. Choose another name.`);
  try {
    makeFolder(dirname(file));
    const schema = addFile(
      join(dirname(file), SCHEMA_FILE),
      `${JSON.stringify(scenarioJsonSchema(scenarioDescription))}\n`,
    );
    return { file: addFile(file, starterWithSchema(`./${basename(schema)}`)), schema };
  } catch (error) {
    throw isSystemError(error) ? new FolderError(`${file} could not be written: ${systemReason(error, "it")}.`) : error;
  }
}
