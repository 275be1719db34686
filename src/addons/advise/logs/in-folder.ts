/** Advice on a log with the scenarios, results and page stored in a folder, for the command and the library. */

import { join } from "node:path";
import type { Answer } from "../../../../reports/answer/answer.ts";
import { printable } from "../../../../reports/terminal-text.ts";
import { isModulePath } from "../../../../sim/protocol/custom/custom-kind.ts";
import { codeIdentity } from "../../../bundle/code-identity.ts";
import { saveAdvice } from "../../../features/sweep/advice-file.ts";
import { buildStudyReport } from "../../../features/sweep/study-report.ts";
import { writePageOrWarn } from "../../../features/sweep/write-page.ts";
import { asTrainingNotes, trainMissingModels } from "../../../features/train/index.ts";
import { SCENARIO_FILE } from "../../../study/store/study-files.ts";
import type { StudyAdvice } from "../../../views/study/advice.ts";
import { scenarioPath } from "../draft/draft-scenario.ts";
import { type AnswerOptions, adviceAnswer, buildPageAdvice } from "./answer.ts";
import { FolderRunner, type FolderRunnerOptions } from "./folder-runner.ts";
import { blameOptions, type Notify, prepareEncoder, rankRadios, recommendProtocol } from "./index.ts";
import type { LogQuestion } from "./question.ts";
import { comparisonAnswer, comparisonJson, exclusionLines, type RadioComparison } from "./radios/comparison-text.ts";
import { previewText } from "./recommendation-text.ts";

export interface FolderOptions extends Omit<FolderRunnerOptions, "code"> {
  readonly isAnyRadio: boolean;
  readonly notify: Notify;
}

export interface FolderAdvice {
  /** What `--json` prints. */
  readonly document: StudyAdvice | RadioComparison;
  readonly present: (options: AnswerOptions) => Answer;
  /** Writes the advice and its page into the folder. */
  readonly save: (withLog: boolean) => Promise<void>;
}

/**
 * Recommends a protocol or compares radios.
 * @throws {OptionError | SweepStoreError | NothingKnownError}
 */
export async function adviseInFolder(request: LogQuestion, options: FolderOptions): Promise<FolderAdvice> {
  const { folder, notify } = options;
  // Users give a board module relative to the working directory.
  const { board } = request.deployment;
  const deployment = { ...request.deployment, board: isModulePath(board) ? scenarioPath(folder, board) : board };
  const question = { ...request, deployment };
  await trainEncoder(question, options);
  prepareEncoder(question, join(folder, SCENARIO_FILE));
  const runner = new FolderRunner({ ...options, code: await codeIdentity() });
  try {
    if (options.isAnyRadio) {
      const ranking = await rankRadios(question, runner, {
        onLeftOut: (leftOut) => exclusionLines(leftOut).map(printable).forEach(notify),
      });
      const present = ({ program }: AnswerOptions) => comparisonAnswer(ranking, program);
      return { document: comparisonJson(ranking), present, save: async () => {} };
    }
    const advice = await recommendProtocol(question, runner, { onFirst: (first) => notify(previewText(first)) });
    const document = buildPageAdvice(advice);
    const save = async (withLog: boolean): Promise<void> => {
      saveAdvice(folder, { ...document, logNodes: advice.question.readings.series.flatMap(({ name }) => name ?? []) });
      const logsOf = withLog ? join(folder, SCENARIO_FILE) : undefined;
      await writePageOrWarn(folder, await buildStudyReport(folder, advice.study), { logsOf }, notify);
    };
    return { document, present: (answerOptions) => adviceAnswer(advice, folder, answerOptions), save };
  } finally {
    await runner.close();
  }
}

/** Trains the user's encoder, if it lacks its model file. */
async function trainEncoder(
  { drafted, deployment }: LogQuestion,
  { folder, notify, signal }: FolderOptions,
): Promise<void> {
  if (deployment.encoder === undefined) return;
  const request = {
    file: join(folder, SCENARIO_FILE),
    text: JSON.stringify({ ...drafted, protocols: { mqtt: {} } }),
    set: [`encoder=${deployment.encoder}`],
    seed: undefined,
  };
  await trainMissingModels({ request, command: "run", signal }, asTrainingNotes(notify)).catch(blameOptions);
}
