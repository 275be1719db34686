/** Writes model files. */
import { MODEL_FORMATS } from "../../../models/encoder/model-format.ts";
import { checkFile, type FileOptions, writeFile } from "../../platform/node/output/single-file.ts";

/** A model file's absolute path and content. */
export interface ModelText {
  readonly path: string;
  readonly text: string;
}

const MODEL: FileOptions = {
  writer: "train",
  signature: new RegExp(`^\\s*\\{\\s*"format"\\s*:\\s*"(${Object.values(MODEL_FORMATS).join("|")})"`),
  remedy: "set model to another path",
};

/**
 * Checks before the training that a model could be written to a path.
 * @throws {FolderError}
 */
export function checkModelPath(path: string): void {
  checkFile(path, MODEL);
}

/**
 * Writes each file atomically. One that fails does not stop the others, whose training would be lost.
 * @throws {FolderError}
 */
export async function writeModelFiles(files: readonly ModelText[], onNote?: FileOptions["onNote"]): Promise<void> {
  const writes = await Promise.allSettled(files.map(({ path, text }) => writeFile(path, [text], { ...MODEL, onNote })));
  const errors: Error[] = writes.flatMap((write) => (write.status === "rejected" ? write.reason : []));
  if (errors.length > 0) throw Object.assign(errors[0], { message: errors.map(({ message }) => message).join("\n") });
}
