/** Writes the windows or texts for which the encoder `table` needs vectors. */

import { dirname, resolve } from "node:path";
import { type Diagnostic, diagnose, diagnosticLines } from "../../../models/base/diagnostics/diagnostic.ts";
import { count } from "../../../models/base/number-format.ts";
import type { SignalWindows, WindowLabels } from "../../../models/base/signal-windows.ts";
import { quotedList } from "../../../models/data/table/name-text.ts";
import { windowStarts } from "../../../models/encoder/table/window-vectors.ts";
import type { Sensor } from "../../../models/sensor/sensor.ts";
import { createAnswer } from "../../../reports/answer/answer.ts";
import { FORMULA, quoteCsvCell } from "../../../reports/csv.ts";
import type { ReadFile } from "../../loader/input-files.ts";
import { parseScenario } from "../../loader/load.ts";
import type { Request } from "../../platform/node/command.ts";
import { requireOpened, ScenarioError, withSetupErrors } from "../../platform/node/load-scenario.ts";
import { checkFile, writeFile } from "../../platform/node/output/single-file.ts";
import { inputReader, openLoaded, readScenario } from "../../platform/node/scenario-file.ts";
import { InputError } from "../../run/input-error.ts";
import { buildSensor } from "../../run/site/sensor.ts";
import { collectFiles } from "../../scenario/file-references.ts";
import type { CommandResult } from "../command-result.ts";

const INPUTS = { writer: "train --inputs" };

/**
 * Writes a CSV file with one row for each window or distinct text of the scenario's sensor.
 * @throws {ScenarioError | InputError | FolderError}
 */
export async function writeModelInputs(request: Request, file: string, abort?: AbortSignal): Promise<CommandResult> {
  checkFile(file, INPUTS);
  if (!/\.csv$/i.test(file)) throw new InputError(`--inputs writes CSV, not ${file}.`, "End the name with .csv.");
  const { signal, signalLabels, texts, diagnostics: ofSensor } = openSensor(request);
  if (signal === undefined && texts === undefined)
    throw new InputError(`${request.file} has no windows or texts.`, "Use a sensor of kind windows, bearing or text.");
  const formulas = new Set<string>();
  // Not `formatCsvCell`, which alters texts that look like formulas: the model must get them as they are.
  const quote = (text: string) => {
    if (FORMULA.test(text) && Number.isNaN(Number(text))) formulas.add(text);
    return quoteCsvCell(text, true);
  };
  const lines = signal ? windowLines(signal, signalLabels!, quote) : [`text\n${texts!.texts.map(quote).join("\n")}\n`];
  await writeFile(file, lines, { ...INPUTS, signal: abort });
  const diagnostics = [...ofSensor, ...formulaWarnings(file, [...formulas])];
  const rows = signal?.count ?? texts!.texts.length;
  const noun = signal ? `windows of ${count(signal.length)} samples of ${signal.channels.join(", ")}` : "texts";
  const title = `Wrote ${count(rows)} ${noun} to ${file}`;
  return {
    data: { file, rows, diagnostics },
    answer: createAnswer({ title, warnings: diagnosticLines(diagnostics, "warning") }),
  };
}

/** The encoders' files need not exist yet. */
function openSensor(request: Request): Sensor {
  const source = readScenario(request.file);
  const readOnce = inputReader();
  const loaded = source.ok
    ? parseScenario(source.bytes, { file: request.file, set: request.set, read: readOnce })
    : source;
  if (!loaded.ok) throw new ScenarioError(loaded.problems);
  const files = collectFiles(loaded.scenario.settings, resolve(dirname(request.file)));
  const skipped = files.filter(({ path }) => path.includes("encoder")).map(({ absolute }) => absolute);
  const read: ReadFile = (file, ...rest) =>
    skipped.includes(file) ? { text: "", sha256: "" } : readOnce(file, ...rest);
  const { scenario, text } = requireOpened(openLoaded(loaded, request, read));
  return withSetupErrors(request, scenario, () => buildSensor(scenario.settings.sensor, text));
}

function* windowLines(signal: SignalWindows, labels: WindowLabels, quote: (text: string) => string): Generator<string> {
  const { length, channels, rateHz, states } = signal;
  const columns = Array.from({ length }, (_, sample) => channels.map((name) => quote(`${name}[${sample}]`))).flat();
  yield `group,recording,start (s),end (s),split,state,${columns.join()}\n`;
  const values = new Float32Array(columns.length);
  for (const [window, { recording, sample }] of windowStarts(signal).entries()) {
    signal.read(window, values);
    const keys = [quote(recording.group), quote(recording.name), sample / rateHz, (sample + length) / rateHz];
    const truth = [recording.isHeldOut ? "held-out" : "training", quote(states[labels.stateOf(window)] ?? "")];
    yield `${[...keys, ...truth].join()},${Array.from(values, shortenFloat32).join()}\n`;
  }
}

function formulaWarnings(file: string, formulas: readonly string[]): readonly Diagnostic[] {
  if (formulas.length === 0) return [];
  const examples = formulas.slice(0, 3);
  const text = `${file} has texts that a spreadsheet would take for formulas (${count(formulas.length)}, such as ${quotedList(examples)}). They are written unchanged: read the file with a program, or import its columns as text.`;
  return [diagnose("formula-cells", text, { values: { file, count: formulas.length, examples } })];
}

/** Nine digits identify any float32, and seven restore most that were read from text. */
function shortenFloat32(value: number): number {
  const short = Number(value.toPrecision(7));
  return Math.fround(short) === value ? short : Number(value.toPrecision(9));
}
