/** `resonance advise` for a mesh file: answers from the graph first, then from simulation. */
import { basename, extname, join, relative, resolve, sep } from "node:path";
import * as Effect from "effect/Effect";
import { printable, wrap } from "../../../reports/terminal-text.ts";
import { saveAdvice } from "../../features/advise/advice-file.ts";
import { formatMeshAssumptions, whyNotSimulated } from "../../features/mesh/assumptions-text.ts";
import { answersWithPreset, answerTopologyQuestions } from "../../features/mesh/graph-answers.ts";
import { analyzeMesh, areLinksEstimated, type MeshAnalysis } from "../../features/mesh/mesh-analysis.ts";
import { meshPageAdvice } from "../../features/mesh/page-advice.ts";
import { mergeMeshPositions } from "../../features/mesh/parse-mesh.ts";
import { lowPdrAnswers, simulatePerNode } from "../../features/mesh/per-node-results.ts";
import { choosePreset } from "../../features/mesh/preset-choice.ts";
import { answerFromSimulation } from "../../features/mesh/simulation-answers.ts";
import { solarAnswers } from "../../features/mesh/solar-answer.ts";
import type { MeshAnswer } from "../../features/mesh/topology-answers.ts";
import { SCENARIO_FILE } from "../../features/sweep/run-sweep.ts";
import type { ParsedMesh } from "../../input/mesh/parse-mesh.ts";
import { shellQuote } from "../../platform/node/command.ts";
import { writeManaged } from "../../platform/node/managed-files.ts";
import type { Study } from "../../study/study.ts";
import { attempt, attemptSync, type Failure, wrongInput } from "../failure.ts";
import { readMeshFile } from "../inspect-file.ts";
import { runBlocking, withAbortSignal } from "../interruption.ts";
import { print, printToStderr, programName } from "../terminal.ts";
import { type AdviseFlags, adviseProgress, flagName, parseAdviseFlags } from "./options.ts";

/** Flags that do not apply to a mesh, or that its file determines. */
const LOG_ONLY_FLAGS = [
  "alarm",
  "nodes",
  "area",
  "board",
  "radio",
  "mains",
  "sockets",
  "mayMiss",
  "batteryCost",
  "visitCost",
  "unit",
] as const;
/** Default simulation time limit. Our choice: the whole answer takes under a minute. */
const TIME_S = 45;
/** Maximum line length. */
const WIDTH = 100;

const ALL = Number.POSITIVE_INFINITY;
const ANSWERS_FILE = "answers.txt";
const GUESS_CAVEAT = "The results below rest on that guess:";

export interface MeshAdviseFlags extends AdviseFlags {
  readonly places: string | undefined;
  readonly gateway: string | undefined;
}

export const runMeshAdvice = Effect.fnUntraced(function* (file: string, own: ParsedMesh, typed: MeshAdviseFlags) {
  const { deployment, timeS } = yield* parseAdviseFlags(typed);
  const aside = LOG_ONLY_FLAGS.filter((name) => typed[name] !== undefined).map(flagName);
  if (aside.length > 0) yield* printToStderr(`${aside.join(", ")}: for logs only; ignored for a mesh.`);
  const { places: placesFile } = typed;
  const places = placesFile === undefined ? undefined : yield* readPositionsFile(placesFile);
  const mesh = places === undefined ? own : mergeMeshPositions(own, places);
  const name = basename(file, extname(file));
  const folder = typed.out ?? join("out", `advise-${name}`);
  const pathOf = (one: string) => relative(resolve(folder), resolve(one)).split(sep).join("/");
  const found = yield* attemptBlocking(() =>
    analyzeMesh({
      ...{ mesh, title: `The mesh of ${basename(file)}`, file: join(folder, SCENARIO_FILE) },
      paths: { mesh: pathOf(file), places: placesFile && pathOf(placesFile) },
      said: { gateway: typed.gateway, own: places?.linksOf, battery: deployment.battery },
    }),
  );
  const program = programName();
  const { scenario, plan } = found;
  yield* print(paragraphs(formatMeshAssumptions(found)));
  yield* print(answersText(answerTopologyQuestions(found)));
  if (areLinksEstimated(found))
    yield* print(`Then ask again: ${program} advise NEIGHBOURS --places ${shellQuote(placesFile ?? file)}\n`);
  if (scenario === undefined) {
    yield* writeAnswers(folder, found);
    return yield* printToStderr(whyNotSimulated(found));
  }
  if (areLinksEstimated(found)) yield* print(paragraphs(GUESS_CAVEAT));
  const study = yield* sweepMesh(scenario, folder, typed.time !== undefined ? timeS : TIME_S);
  const drafted = join(folder, SCENARIO_FILE);
  const preset = choosePreset(study)?.name;
  const later = (most?: number) => [
    ...answerFromSimulation(study, found.router),
    ...answersWithPreset(found, preset, drafted, most),
  ];
  const first = later();
  yield* print(answersText(first));
  const { lives, arriving } = yield* attemptBlocking(() => simulatePerNode(drafted, study));
  const sun = solarAnswers(plan, lives);
  const last = [...lowPdrAnswers(arriving), ...sun];
  yield* print(answersText(last));
  yield* writeAnswers(folder, found, [...later(ALL), ...lowPdrAnswers(arriving, ALL), ...sun]);
  const advice = meshPageAdvice(found, study, {
    asked: [...answerTopologyQuestions(found), ...first, ...last],
    arriving,
  });
  if (advice !== undefined) yield* attemptBlocking(() => saveAdvice(folder, advice));
  const results = shellQuote(folder);
  yield* print(
    `All results on a page: ${program} report ${results}
The same page, which embeds the input files so that it can simulate: ${program} report ${results} --with-log
To change something and run it again: ${program} sweep ${shellQuote(drafted)} --out ${results}
`,
  );
});

/** Writes the unabridged answers to the result folder. */
const writeAnswers = Effect.fnUntraced(function* (
  folder: string,
  found: MeshAnalysis,
  later: readonly MeshAnswer[] = [],
) {
  const text = `${paragraphs(formatMeshAssumptions(found))}${answersText([...answerTopologyQuestions(found, ALL), ...later])}`;
  yield* attemptBlocking(() => writeManaged(folder, { [ANSWERS_FILE]: text }));
  yield* print(`All answers, with all names: ${join(folder, ANSWERS_FILE)}\n`);
});

function readPositionsFile(file: string): Effect.Effect<ParsedMesh, Failure> {
  return Effect.flatMap(readMeshFile(file), (mesh) =>
    mesh === undefined
      ? Effect.fail(
          wrongInput(
            `--places ${file}: expected a file with the nodes' positions, such as the output of meshtastic --info.`,
          ),
        )
      : Effect.succeed(mesh),
  );
}

function attemptBlocking<A>(work: () => A): Effect.Effect<A, Failure> {
  return attemptSync(() => runBlocking(work));
}

function answersText(answers: readonly MeshAnswer[]): string {
  return answers
    .flatMap(({ question, answer, lines = [] }) => [`${question} ${answer}`, ...lines.map((line) => `- ${line}`)])
    .map(paragraphs)
    .join("");
}

function paragraphs(text: string): string {
  return `${wrap(printable(text), WIDTH, "  ").join("\n")}\n`;
}

/** Returns partial results on timeout or Ctrl-C. */
function sweepMesh(scenario: string, folder: string, timeS: number): Effect.Effect<Study, Failure> {
  const progress = adviseProgress();
  return withAbortSignal(timeS, (signal) =>
    attempt(async () => {
      const { codeIdentity } = await import("../../bundle/code-identity.ts");
      const { sweepDraft: sweepDrafted } = await import("../../features/sweep/drafted-sweep.ts");
      const onProgress = progress.show.bind(undefined, "look");
      return await sweepDrafted(scenario, { folder, code: await codeIdentity(), onProgress, signal });
    }),
  ).pipe(Effect.ensuring(Effect.sync(progress.clear)));
}
