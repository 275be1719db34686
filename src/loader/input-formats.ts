/** Detects the format of a scenario's log, through the importers of the build. */
import { toLogText } from "../../models/data/table/sample.ts";
import type { Importers } from "../addons/addon.ts";
import { importers } from "../addons/assembled.ts";
import { deepFreeze, type Scenario, type Settings } from "../scenario/resolved.ts";
import type { OpenedInputs } from "./input-files.ts";

/** Gives the importers the logs among some files. */
export function logOpener({ texts, files }: OpenedInputs): Parameters<Importers["detectFormat"]>[1] {
  return (path) => {
    const content = texts.get(path)!;
    const sha256 = files.find(({ written }) => written === path)?.sha256;
    return { log: typeof content === "string" ? toLogText(content) : content, sha256 };
  };
}

/**
 * Returns `sensor.format`, and a signal's time column, if they are needed and missing.
 * @throws SettingError if the log is unreadable or its format ambiguous
 */
export function detectLogFormat(
  sensor: Settings["sensor"],
  inputs: OpenedInputs,
  isStored: boolean,
): ReturnType<Importers["detectFormat"]> {
  // Each file of a set has its own format.
  if (inputs.files.some(({ isSet }) => isSet)) return undefined;
  return importers?.detectFormat(sensor, logOpener(inputs), isStored);
}

/** A scenario with the settings of {@link detectLogFormat}, for each column that it reads. */
export function withLogFormat(scenario: Scenario, inputs: OpenedInputs): Scenario {
  const { settings, readable, written } = scenario;
  const detected = detectLogFormat(settings.sensor, inputs, written.resolved === true);
  if (detected === undefined) return scenario;
  const otherSensors = withColumnFormats(settings, inputs);
  const readableOthers = (readable.otherSensors as readonly object[] | undefined)?.map((own, i) => {
    const { format } = otherSensors![i] as { format?: object };
    return format === undefined ? own : { ...own, format: definedFields(format) };
  });
  return deepFreeze({
    ...scenario,
    settings: {
      ...settings,
      sensor: { ...settings.sensor, ...(detected as object) },
      ...(otherSensors && { otherSensors }),
    },
    readable: {
      ...readable,
      sensor: { ...(readable.sensor as object), ...detected, format: definedFields(detected.format) },
      ...(readableOthers && { otherSensors: readableOthers }),
    },
  });
}

/** Detects the format of each further column of a log, unless it or the sensor states one. */
export function withColumnFormats(
  { sensor, otherSensors }: Pick<Settings, "sensor" | "otherSensors">,
  inputs: OpenedInputs,
): Settings["otherSensors"] {
  return otherSensors?.map((own) => {
    if (String(own.kind) !== "csv" || own.kind !== sensor.kind) return own;
    return { ...own, ...(detectLogFormat({ ...sensor, ...own } as Settings["sensor"], inputs, false) as object) };
  });
}

function definedFields(settings: object): object {
  return Object.fromEntries(Object.entries(settings).filter(([, value]) => value !== undefined));
}
