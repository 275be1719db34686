/** Writes the scenarios of findings. No file is replaced, so hunts and shards can share a folder. */
import { accessSync, constants } from "node:fs";
import { join } from "node:path";
import { shellCommand } from "../../../models/base/shell-command.ts";
import { makeFolder } from "../../platform/node/fs-helpers.ts";
import { addFile } from "../../platform/node/output/single-file.ts";
import { FolderError } from "../../platform/node/output/write-errors.ts";
import { systemReason } from "../../platform/node/system-reason.ts";
import type { HuntFinding } from "./findings.ts";

/** @throws {FolderError} before the search, if its findings could not be saved */
export function prepareFolder(folder: string): void {
  try {
    makeFolder(folder);
    accessSync(folder, constants.W_OK);
  } catch (error) {
    throw new FolderError(`Findings cannot be written to ${folder}: ${systemReason(error)}. Choose another folder.`);
  }
}

/** Saves a finding as PROTOCOL-KIND-RUN.yaml, with a further number if another text has that name. */
export function saveFinding(folder: string, finding: HuntFinding): Pick<HuntFinding, "file" | "command"> {
  const { protocol, kind, run, text } = finding;
  const stem = join(folder, `${protocol.replace(/[^\w-]+/g, "-").slice(0, 64)}-${kind}-${run}`);
  const file = addFile(`${stem}.yaml`, text);
  return { file, command: shellCommand("npx resonance run", file, "--check") };
}
