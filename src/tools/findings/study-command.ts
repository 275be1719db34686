/** The overrides of a study, and the command that repeats it. */
import type { StudyDefinition } from "./definition.ts";

/**
 * The overrides that name a study's recording and its trained encoders.
 * @param dataFolder holds the public recordings
 */
export function inputOverrides({ recording, training = [] }: StudyDefinition, dataFolder: string): readonly string[] {
  return [...(recording === undefined ? [] : [`sensor.file=${dataFolder}/${recording}`]), ...training];
}

/** The shell command that repeats a study in a clone. It trains missing encoders itself. */
export function studyCommand(study: StudyDefinition): string {
  const { file, set = [], only, seeds } = study;
  // Double quotes let the shell expand the data's folder.
  const quote = (text: string) => (/^[\w./=-]+$/.test(text) ? text : `"${text.replaceAll('"', '\\"')}"`);
  return [
    `npx resonance sweep ${file}`,
    ...[...inputOverrides(study, "$RESONANCE_DATA"), ...set].map((text) => `--set ${quote(text)}`),
    ...(only === undefined ? [] : [`--only ${only.join(",")}`]),
    ...(seeds === undefined ? [] : [`--seeds ${seeds}`]),
  ].join(" ");
}
